#include "groups/tools/simulate/simulated_recoveries.hpp"

#include <chrono>
#include <utility>
#include <vector>

#include "groups/tools/simulate/site_audit.hpp"

namespace synod::groups::simulated {
namespace {

// Long enough for a fault to strike before or after a job.
constexpr Duration kJobTakesUpTo = std::chrono::milliseconds(100);

}  // namespace

std::vector<std::string> SimulatedRecoveryFiles::find() {
  std::vector<std::string> names;
  names.reserve(files_.size());
  for (const auto& [name, file] : files_) names.push_back(name);
  return names;
}

absl::Status SimulatedRecoveryFiles::write(const ImportFile& file) {
  files_.emplace(recovery_name(*file.recovery), file);
  if (site_.on_recovery_file != nullptr) site_.on_recovery_file(file);
  return absl::OkStatus();
}

SimulatedRecoveries::SimulatedRecoveries(Site& site, simulation::Lane& lane, Machine& machine,
                                         JournalStation& station,
                                         std::shared_ptr<RecoveryFiles> files,
                                         std::set<GroupId>& stored)
    : site_(site),
      lane_(lane),
      id_(machine.shared().options.id),
      environment_(machine.shared().environment),
      station_(station),
      stored_(stored) {
  recoveries_.emplace(RecoveryParts{*this, machine, std::move(files)});
}

void SimulatedRecoveries::run_aside(Job job, Reply<absl::Status> reply) {
  auto run = [&site = site_, &lane = lane_, job = std::move(job),
              reply = std::move(reply)]() mutable {
    site.after(site.prng.between(Duration(1), kJobTakesUpTo), lane,
               [status = job(), reply = std::move(reply)]() mutable { reply(status); });
  };
  site_.after(site_.prng.between(Duration(1), kJobTakesUpTo), lane_, std::move(run));
}

absl::StatusOr<std::unique_ptr<Storage>> SimulatedRecoveries::make_storage(GroupId group) {
  site_.tell(id_, group, "the recovery fills a storage");
  stored_.insert(group);
  if (site_.audit != nullptr) site_.audit->on_filled(id_, group);
  return station_.storage(group, /*is_founded=*/false, environment_.way_back());
}

}  // namespace synod::groups::simulated

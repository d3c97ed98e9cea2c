// What a simulated machine gives to the product's Recoveries.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "groups/recovery/recoveries.hpp"
#include "groups/station/station.hpp"
#include "groups/tools/simulate/site.hpp"

namespace synod::groups::simulated {

// The files of one machine's recoveries. They outlive its process, and no fault damages them.
class SimulatedRecoveryFiles final : public RecoveryFiles {
 public:
  explicit SimulatedRecoveryFiles(Site& site) : site_(site) {}

  [[nodiscard]] std::vector<std::string> find() override;
  [[nodiscard]] absl::Status write(const ImportFile& file) override;
  [[nodiscard]] absl::StatusOr<ImportFile> read(const std::string& name) override {
    return files_.at(name);
  }
  void remove(const std::string& name) override { files_.erase(name); }
  [[nodiscard]] std::string path_of(const std::string& name) const override { return name; }

 private:
  Site& site_;
  std::map<std::string, ImportFile> files_;
};

// As HostRecoveries, for one life of a machine.
class SimulatedRecoveries final : private RecoveryEnvironment {
 public:
  // The references outlive this object. It begins at once.
  SimulatedRecoveries(Site& site, simulation::Lane& lane, Machine& machine, JournalStation& station,
                      std::shared_ptr<RecoveryFiles> files, std::set<GroupId>& stored);

  void recover(RecoveryWish wish, RecoveryCommand::Done done) {
    recoveries_->recover(std::move(wish), std::move(done));
  }
  void stop() { recoveries_->stop(); }

 private:
  [[nodiscard]] std::uint64_t random() override { return site_.prng.next(); }
  // A GroupLedger lists every round, so a simulated group keeps its rounds.
  [[nodiscard]] std::optional<RoundNum> leap_to() const override { return std::nullopt; }
  void log(GroupId group, LogLevel /*level*/, std::string text) override {
    site_.tell(id_, group, text);
  }
  void run_aside(Job job, Reply<absl::Status> reply) override;
  [[nodiscard]] std::optional<StoredRecords> records_of(GroupId group) const override {
    return station_.records_of(group);
  }
  [[nodiscard]] bool has_violation(GroupId group) const override {
    return station_.has_violation(group);
  }
  void erase_storage(GroupId group, Reply<absl::Status> reply) override {
    station_.erase(group, std::move(reply));
  }
  [[nodiscard]] absl::StatusOr<std::unique_ptr<Storage>> make_storage(GroupId group) override;

  Site& site_;
  simulation::Lane& lane_;
  NodeId id_;
  Environment& environment_;
  JournalStation& station_;
  std::set<GroupId>& stored_;
  std::optional<Recoveries> recoveries_;
};

}  // namespace synod::groups::simulated

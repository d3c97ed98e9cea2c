#include "simulation/database/simulated_lanes.hpp"

#include <utility>

namespace synod::simulation {

SimulatedLanes::SimulatedLanes(Scheduler& scheduler, simulation::Lane& node,
                               SimulatedDatabase& database)
    : scheduler_(scheduler),
      node_(node),
      database_(database),
      pause_max_(Duration(16) * (1 << database.prng().below(8))),
      jobs_(std::make_shared<std::map<std::uint64_t, Job>>()) {}

void SimulatedLanes::run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
                         absl::AnyInvocable<void()> done) {
  jobs_->emplace(++last_number_, Job{lane, std::move(job), std::move(done)});
  const Duration slowness = lane == Lane::kWrite ? database_.slowness : Duration::zero();
  const Duration pause = draw_pause(lane);  // In one sum, the compiler would order the two draws.
  go_on_after(delay + pause + database_.prng().between(Duration::zero(), slowness), last_number_);
}

void SimulatedLanes::answer(absl::AnyInvocable<void()> done) {
  jobs_->emplace(++last_number_, Job{Lane::kRead, nullptr, std::move(done)});
  go_on_after(Duration::zero(), last_number_);
}

// A sync takes longer than a commit.
Duration SimulatedLanes::draw_pause(Lane lane) {
  return database_.prng().between(Duration(1), pause_max_ * (lane == Lane::kBackground ? 8 : 1));
}

void SimulatedLanes::go_on_after(Duration pause, std::uint64_t number) {
  scheduler_.at(scheduler_.now().after(pause), node_, [this, number, jobs = std::weak_ptr(jobs_)] {
    if (!jobs.expired()) go_on(number);
  });
}

void SimulatedLanes::go_on(std::uint64_t number) {
  constexpr Duration kBetweenLooks = std::chrono::milliseconds(50);
  Job& job = jobs_->at(number);
  if (job.work == nullptr) return jobs_->extract(number).mapped().done();
  const DatabaseFaults& faults = database_.faults();
  const bool stalls = (job.lane == Lane::kWrite && faults.writer_stalls) ||
                      (job.lane == Lane::kBackground && faults.background_stalls);
  if (stalls) return go_on_after(kBetweenLooks, number);
  std::exchange(job.work, nullptr)();
  go_on_after(draw_pause(job.lane), number);
}

}  // namespace synod::simulation

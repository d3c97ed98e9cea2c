// The threads of a state on disk, in virtual time.
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include <synod/detail/disk_machine.hpp>
#include <synod/simulation/scheduler.hpp>

#include "simulation/database/simulated_database.hpp"

namespace synod::simulation {

// A job runs at a random moment, and the node hears of it at a later one. So the lanes overtake
// each other, and a crash can come between the two. They stand still with the node.
class SimulatedLanes final : public DatabaseLanes {
 public:
  // The arguments must outlive this object.
  SimulatedLanes(Scheduler& scheduler, simulation::Lane& node, SimulatedDatabase& database);

  void run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
           absl::AnyInvocable<void()> done) override;
  void answer(absl::AnyInvocable<void()> done) override;
  void halt() override { jobs_.reset(); }

  [[nodiscard]] bool is_idle() const { return jobs_ == nullptr || jobs_->empty(); }

 private:
  struct Job {
    Lane lane;
    Work work;  // Null once it has run.
    Work done;
  };

  void go_on_after(Duration pause, std::uint64_t number);
  void go_on(std::uint64_t number);
  [[nodiscard]] Duration draw_pause(Lane lane);

  Scheduler& scheduler_;
  simulation::Lane& node_;
  SimulatedDatabase& database_;
  Duration pause_max_;
  // Not in the scheduler, which would keep the views in them for longer than their database.
  std::shared_ptr<std::map<std::uint64_t, Job>> jobs_;
  std::uint64_t last_number_ = 0;
};

}  // namespace synod::simulation

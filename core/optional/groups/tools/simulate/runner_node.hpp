// A GroupNode without Asio.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/simulation/simulated_runtime.hpp>

#include "groups/tools/simulate/node_watch.hpp"

namespace synod::groups::simulated {

// The scheduler has pointers to it, so it must last until the end of its lane's life.
class RunnerNode final : public GroupNode {
 public:
  RunnerNode(simulation::Scheduler& scheduler, simulation::Lane& lane, simulation::ClockDrift drift)
      : runtime_(scheduler, lane, drift) {}

  // Call it once, first. `audit` may be null.
  void build(RunnerOptions options, GroupId group, RunnerParts parts, SiteAudit* audit);

  [[nodiscard]] Runtime& runtime() { return runtime_; }
  // Requires: it has not shut down.
  [[nodiscard]] Runner& runner() { return *runner_; }
  // Requires: it has no database.
  [[nodiscard]] StateMachine& state() { return *state_; }
  [[nodiscard]] bool has_stopped() const { return stopped_.has_value() || runner_ == nullptr; }
  [[nodiscard]] NodeStatus present_status() const;

  // These act at once, and may answer inside a turn.
  void append(Entry entry, Duration timeout, AppendDone done);
  void append(Payload entry, Duration timeout, AppendDone done);
  void read(Duration timeout, Reply<absl::Status> reply);

  void start(Reply<absl::Status> reply) override;
  void found(Reply<absl::StatusOr<ClusterId>> reply) override;
  void wait_stopped(Reply<absl::Status> reply) override;
  void shut_down(Reply<absl::Status> reply) override;
  void status(Reply<NodeStatus> reply) override;
  void copy_snapshot(Reply<absl::StatusOr<SnapshotPtr>> reply) override;
  void run(Task task) override;
  [[nodiscard]] std::string stall() const override { return stall_; }
  void set_stall(std::string text) { stall_ = std::move(text); }

 private:
  void on_event(const Event& event);
  void close_database();
  void end();

  simulation::SimulatedRuntime runtime_;
  std::unique_ptr<NodeWatch> watch_;
  RunnerParts parts_;
  StateMachine* state_ = nullptr;   // Without the watch's wrapper.
  std::unique_ptr<Runner> runner_;  // Null after the shutdown.
  std::string stall_;
  bool has_begun_ = false;
  std::optional<absl::Status> stopped_;
  Reply<absl::Status> on_stopped_;
  Reply<absl::StatusOr<ClusterId>> on_founded_;
  std::vector<Reply<absl::Status>> on_ended_;
};

}  // namespace synod::groups::simulated

// A GroupNode without Asio.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <synod/simulation/simulated_runtime.hpp>

#include "groups/machine/environment.hpp"
#include "node/runner.hpp"

namespace synod::groups::test {

// The scheduler has pointers to it, so it must last until the end of its lane's life.
class RunnerNode final : public GroupNode {
 public:
  RunnerNode(simulation::Scheduler& scheduler, simulation::Lane& lane)
      : runtime_(scheduler, lane, {}) {}

  // Call it once, first.
  void build(RunnerOptions options, std::unique_ptr<StateMachine> state,
             std::unique_ptr<Storage> storage, std::unique_ptr<Communicator> communicator,
             std::vector<std::unique_ptr<Decoration>> decorations) {
    state_ = std::move(state);
    storage_ = std::move(storage);
    communicator_ = std::move(communicator);
    runner_ = std::make_unique<Runner>(std::move(options), runtime_, *storage_, *communicator_,
                                       *state_, nullptr, std::move(decorations));
    runner_->on_event([this](const Event& event) { on_event(event); });
    runner_->on_stopped([this](const absl::Status& status) {
      stopped_ = status;
      if (on_stopped_ != nullptr) std::exchange(on_stopped_, nullptr)(status);
    });
  }

  [[nodiscard]] Runtime& runtime() { return runtime_; }
  [[nodiscard]] Runner& runner() { return *runner_; }
  [[nodiscard]] StateMachine& state() { return *state_; }
  [[nodiscard]] bool has_stopped() const { return stopped_.has_value(); }
  [[nodiscard]] NodeStatus present_status() const {
    NodeStatus status;
    static_cast<ReplicaStatus&>(status) = runner_->view();
    status.peers = runner_->peers();
    status.stats = runner_->stats();
    return status;
  }

  void start(Reply<absl::Status> reply) override {
    run([this, reply = std::move(reply)]() mutable {
      has_begun_ = true;
      runner_->start(std::move(reply));
    });
  }
  void found(Reply<absl::StatusOr<ClusterId>> reply) override {
    run([this, reply = std::move(reply)]() mutable {
      on_founded_ = std::move(reply);
      runner_->found();
    });
  }
  void wait_stopped(Reply<absl::Status> reply) override {
    run([this, reply = std::move(reply)]() mutable {
      if (stopped_.has_value()) return reply(*stopped_);
      on_stopped_ = std::move(reply);
    });
  }
  void shut_down(Reply<absl::Status> reply) override {
    run([this, reply = std::move(reply)]() mutable {
      if (storage_ == nullptr) return reply(absl::OkStatus());
      runner_->shut_down([this, reply = std::move(reply)]() mutable { end(std::move(reply)); });
    });
  }
  void status(Reply<NodeStatus> reply) override {
    run([this, reply = std::move(reply)]() mutable { reply(present_status()); });
  }
  void run(Task task) override {
    runtime_.post([this, task = std::move(task)]() mutable {
      task();
      if (has_begun_ && !has_stopped()) runner_->run_turn();
    });
  }

 private:
  void on_event(const Event& event) {
    const auto* const ended = std::get_if<FoundingEnded>(&event);
    if (ended == nullptr || on_founded_ == nullptr) return;
    absl::StatusOr<ClusterId> result = ended->cluster;
    if (!ended->failure.empty()) {
      result = ended->has_timed_out ? absl::DeadlineExceededError(ended->failure)
                                    : absl::FailedPreconditionError(ended->failure);
    }
    std::exchange(on_founded_, nullptr)(result);
  }
  void end(Reply<absl::Status> reply) {
    runtime_.post([this, reply = std::move(reply)]() mutable {
      storage_.reset();
      reply(absl::OkStatus());
    });
  }

  simulation::SimulatedRuntime runtime_;
  std::unique_ptr<StateMachine> state_;
  std::unique_ptr<Storage> storage_;  // Null after the shutdown.
  std::unique_ptr<Communicator> communicator_;
  std::unique_ptr<Runner> runner_;
  bool has_begun_ = false;
  std::optional<absl::Status> stopped_;
  Reply<absl::Status> on_stopped_;
  Reply<absl::StatusOr<ClusterId>> on_founded_;
};

}  // namespace synod::groups::test

// Brings a state in memory back to the round before the entry at which it has failed, and has that
// entry tried again (ADR 72).
#pragma once

#include <memory>
#include <string>

#include <synod/runtime.hpp>
#include <synod/storage.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// Does what a start does, while the node goes on voting: it loads the node's own snapshot, and lets
// a second replica replay the entries above it into the same state machine. That replica sends and
// writes nothing. The entries come from memory if the node retains them all, else from the storage.
//
// Invariant: it touches the state machine only while the node's replica does not.
class StateRebuild {
 public:
  StateRebuild(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime,
               Storage& storage, StateMachine& state);
  ~StateRebuild();
  StateRebuild(const StateRebuild&) = delete;
  StateRebuild& operator=(const StateRebuild&) = delete;

  // Rebuilds the state if it has failed at a round that is void.
  void review() { is_wanted_ = true; }
  // The node has given up its state. If an entry has thrown, further attempts follow.
  void on_ejected();
  void run_timers();
  [[nodiscard]] Timestamp deadline() const { return retry_at_; }
  // If the state has failed and is gone, rebuilds it, then takes a snapshot of it, and returns
  // true.
  [[nodiscard]] bool defers_snapshot();
  // Call it in each turn.
  void settle() {
    if (is_wanted_ && job_ == nullptr) begin();
  }

 private:
  struct Job;

  void plan_retry();
  void serve_waiters();
  void begin();
  void start_over();
  void load_snapshot();
  void begin_replay();
  void replay_retained(RoundNum from);
  void replay_stored();
  void end_replay();
  void end(const std::string& failure);
  // A callback that runs `work` unless the rebuild is no longer needed.
  template <class Work>
  auto while_needed(Work work);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  Runtime& runtime_;
  Storage& storage_;
  StateMachine& state_;
  bool is_wanted_ = false;
  bool owes_snapshot_ = false;
  bool owes_retry_ = false;
  Timestamp retry_at_ = Timestamp::max();
  std::shared_ptr<Job> job_;  // It has one call under way, which holds it weakly.
};

}  // namespace synod

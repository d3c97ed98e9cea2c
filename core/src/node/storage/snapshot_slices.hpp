// Limits how long the pieces of a snapshot hold the node's thread.
#pragma once

#include <chrono>
#include <utility>

#include <synod/runtime.hpp>

#include "node/shared/runner_shared.hpp"

namespace synod {

// The state makes pieces for one slice of a turn. A short rest follows, so that the several turns
// of one append do not each wait for a slice.
class SnapshotSlices {
 public:
  SnapshotSlices(const RunnerShared& shared, Runtime& runtime)
      : shared_(shared), runtime_(runtime) {}

  // Whether the state may make another piece now. Call it inside a turn.
  [[nodiscard]] bool has_time() {
    if (rests_until_ != Timestamp::max()) return false;
    const Timestamp now = runtime_.now();
    if (std::exchange(turn_, shared_.now) != shared_.now) began_ = now;
    if (now.since(began_) < kSlice) return true;
    rests_until_ = now.after(kRest);
    return false;
  }

  [[nodiscard]] Timestamp deadline() const { return rests_until_; }
  void run_timers() {
    if (rests_until_ > shared_.now) return;
    rests_until_ = Timestamp::max();
    shared_.step(protocol::Tick{});
  }

 private:
  static constexpr Duration kSlice = std::chrono::milliseconds(5);
  static constexpr Duration kRest = std::chrono::milliseconds(1);

  const RunnerShared& shared_;
  Runtime& runtime_;
  Timestamp turn_ = Timestamp::max();  // The time of the turn in which the slice began.
  Timestamp began_;
  Timestamp rests_until_ = Timestamp::max();
};

}  // namespace synod

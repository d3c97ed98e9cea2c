// Stretches the time-outs of a node while its messages wait in queues (ADR 64).
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>

#include <synod/detail/recorded.hpp>
#include <synod/tuning.hpp>

namespace synod::protocol {

// With thousands of nodes on a machine, fixed time-outs make an overload feed itself:
// 1. Messages wait longer than the time-outs. 2. The nodes repeat them, beat and campaign.
// 3. That lengthens the queues, and keeps the nodes from resting.
// So all time-outs and pauses are multiplied by one factor, which makes `retransmit_after` as long
// as the wait. Nodes may have any values, so no rule of safety depends on it.
//
// Invariant: the factor falls by at most half at a time, at most once in two beats, and not during
// a longer pause. So a leader does not resign for a pause that it has planned itself.
class Slowdown {
 public:
  // A follower believes in a trust of at most ten of its own quorum_timeouts.
  static constexpr std::int64_t kFactorMax = 10;

  explicit Slowdown(const Tuning& given);

  [[nodiscard]] std::int64_t factor() const { return factor_; }
  void note_beat(Timestamp now) { asked_at_ = std::min(asked_at_, now); }
  void note_echo(Duration round_trip, Timestamp now, Tuning& tuning);
  // The node sends no beat before `end`. The factor does not fall until that beat has its echoes.
  void note_pause(Timestamp end, Duration beat) { held_until_ = end.after(beat); }
  // A node at rest waits for no echo, and for no beat.
  void note_rest() {
    asked_at_ = Timestamp::max();
    held_until_ = Timestamp();
  }
  // The node's timer should fire then.
  void expect_turn(Timestamp due) { due_ = due; }
  // Call it before each input. A timer that is late shows the queue of this machine before any
  // answer can.
  void begin_step(Timestamp now, Tuning& tuning);

 private:
  [[nodiscard]] Timestamp next_fall() const { return std::max(falls_at_, held_until_); }
  void note_wait(Duration wait, Timestamp now, Tuning& tuning);
  void set(std::int64_t factor, Timestamp from, Tuning& tuning);

  std::array<Duration, 6> given_;
  std::int64_t factor_ = 1;
  Timestamp falls_at_ = Timestamp::max();
  Timestamp held_until_;
  Timestamp due_ = Timestamp::max();
  Timestamp asked_at_ = Timestamp::max();  // Of the first beat since the last echo.

  SYNOD_RECORDED(given_, factor_, falls_at_, due_, asked_at_, held_until_);
};

}  // namespace synod::protocol

// Measures how long a quorum takes to answer, and stretches the time-outs to match.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>

#include <synod/detail/recorded.hpp>
#include <synod/types.hpp>

#include "protocol/shared/electorate.hpp"

namespace synod::protocol {

// A quorum's answer waits for syncs, on this node's disk and on others. If a leader on slow disks
// gives up sooner, the next one does the same, and nothing is ever chosen. So patience follows the
// measured times: quickly upwards, slowly downwards, and within bounds, since a leader that gets no
// answers must be replaced (H15). Late answers count as well: if every question was given up too
// soon, there are no others.
class Pace {
 public:
  enum class Question : std::uint8_t { kPromise, kAcceptance };

  // The node handed its records to the storage; the storage made them durable.
  void handed_over(std::uint64_t sequence, Timestamp now);
  void written(std::uint64_t sequence, Timestamp now);
  // Discards the current sample: a write that waits for space does not show the disk's speed.
  void forget_writes() { handed_sequence_ = 0; }

  // Times one question of each kind and number, until a quorum of `electorate` has agreed.
  void asked(Question question, const CoordNum& coord, RoundNum round, ElectoratePtr electorate,
             Timestamp now);
  // `from` has agreed for `count` rounds, starting at `first`.
  void answered(Question question, const CoordNum& coord, RoundNum first, std::uint64_t count,
                NodeId from, Incarnation incarnation, Timestamp now);

  // The next quorum will probably take at least so long to answer.
  void expect_answer_after(Duration wait) { answer_ = std::max(answer_, wait); }

  // Four times the measured time, but at least `usual` and at most ten times `usual`.
  [[nodiscard]] Duration patience(Duration usual) const;
  // How long own records have lately taken, or the present ones so far, if that is longer.
  [[nodiscard]] Duration write_time(Timestamp now) const;

 private:
  struct Followed {
    Question question = Question::kPromise;
    CoordNum coord;
    RoundNum round;
    ElectoratePtr electorate;
    AcceptorSet yes = 0;
    Timestamp asked_at;
  };

  static void learn(Duration& smoothed, Duration sample);
  [[nodiscard]] Duration faded_at(Timestamp time) const;

  Duration write_ = Duration::zero();   // From the hand-over of a record until it is durable.
  Duration answer_ = Duration::zero();  // Of a quorum.
  std::uint64_t handed_sequence_ = 0;   // Of the write being timed; 0: none.
  Timestamp handed_at_;
  Timestamp written_at_;
  Duration lately_ = Duration::zero();  // As write_, but it fades while the disk is idle.
  // The last few questions. Even an abandoned one may still get its answer.
  std::array<Followed, 8> followed_;
  unsigned open_ = 0;  // A bit for each that waits for its quorum.
  std::size_t next_ = 0;

  SYNOD_RECORDED(write_, answer_, handed_sequence_, handed_at_, written_at_, lately_, followed_,
                 open_, next_);
};

}  // namespace synod::protocol

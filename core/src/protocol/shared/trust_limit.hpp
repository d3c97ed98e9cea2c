// Shortens the trust that a busy leader asks for, so that its silence is noticed soon (ADR 91).
#pragma once

#include <synod/detail/recorded.hpp>
#include <synod/replica.hpp>

namespace synod::protocol {

// While its log grows, a leader beats often, and asks to be trusted only until its next beat, plus
// a quarter of a second, plus three times the longest delay that it remembers. A delay is
// a round trip, or a pause of the node itself. The leader of an idle cluster has no limit, and
// neither has one whose load is so new that it has not yet seen the delays that this load causes.
//
// Safety depends on none of this: a trust that ends too soon costs an election.
class TrustLimit {
 public:
  explicit TrustLimit(const ReplicaOptions& options)
      : is_on_(options.fails_over_early && !options.rests), timeout_(options.quorum_timeout) {}

  [[nodiscard]] bool is_on() const { return is_on_; }
  // The longest trust that the leader may ask for; max() if there is no limit.
  [[nodiscard]] Duration limit() const { return limit_; }

  // Call it before each beat. It renews the limit, and notes how late the beat is.
  void review(bool leads, RoundNum applied, Timestamp now);
  // Returns the pause between this beat and the next one, which is at most `usual`.
  [[nodiscard]] Duration plan_beat(Duration usual, Timestamp now);
  // A beat that was due, or an echo that was asked for, at `from` has taken until `now`.
  void note_delay(Timestamp from, Timestamp now);

 private:
  [[nodiscard]] Duration longest_delay(Timestamp now) const;

  bool is_on_;
  Duration timeout_;  // The quorum_timeout.
  Duration limit_ = Duration::max();
  Timestamp beat_due_ = Timestamp::max();
  RoundNum applied_;
  Timestamp grew_at_;     // The last beat that found a longer log than the one before.
  Timestamp busy_since_;  // The node has led a growing log since then.
  Duration longest_ = Duration::zero();
  Timestamp longest_at_;
  Timestamp outage_ended_at_;

  SYNOD_RECORDED(is_on_, timeout_, limit_, beat_due_, applied_, grew_at_, busy_since_, longest_,
                 longest_at_, outage_ended_at_);
};

}  // namespace synod::protocol

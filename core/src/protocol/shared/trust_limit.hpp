// Shortens the trust that a busy leader asks for, so that its silence is noticed soon (ADR 91).
#pragma once

#include <synod/detail/recorded.hpp>
#include <synod/tuning.hpp>

namespace synod::protocol {

// The host passes this value if the user has left Tuning::quorum_timeout at its default. It differs
// from the default by a microsecond, so all other time-outs that derive from it stay as they are.
inline constexpr Duration kUnsetQuorumTimeout = Tuning().quorum_timeout + Duration(1);

// While its log grows, a leader beats often, and asks to be trusted only until its next beat, plus
// a quarter of the quorum_timeout, plus three times the longest delay that it remembers. A delay is
// a round trip, or a pause of the node itself. The leader of an idle cluster has no limit, and
// neither has one whose load is so new that it has not yet seen the delays that this load causes.
//
// Safety depends on none of this: a trust that ends too soon costs an election.
class TrustLimit {
 public:
  explicit TrustLimit(const Tuning& tuning)
      : is_on_(tuning.quorum_timeout == kUnsetQuorumTimeout && !tuning.rests) {}

  // False if the user has set the quorum_timeout, or the node rests.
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
  Duration limit_ = Duration::max();
  Timestamp beat_due_ = Timestamp::max();
  RoundNum applied_;
  Timestamp grew_at_;     // The last beat that found a longer log than the one before.
  Timestamp busy_since_;  // The node has led a growing log since then.
  Duration longest_ = Duration::zero();
  Timestamp longest_at_;
  Timestamp outage_ended_at_;

  SYNOD_RECORDED(is_on_, limit_, beat_due_, applied_, grew_at_, busy_since_, longest_, longest_at_,
                 outage_ended_at_);
};

}  // namespace synod::protocol

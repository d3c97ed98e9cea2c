// How time passes in the log: in steps, which are the same on every node. Replicated time-outs
// count these steps (Countdown).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/entry.hpp>
#include <synod/message.hpp>
#include <synod/types.hpp>

#include "protocol/shared/electorate.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/values/time_step.hpp"

namespace synod::protocol {

// Keeps this node's *reading*: how long the cluster has served, beyond what the steps have counted.
// A leader proposes the longest reading that a majority has reached, and a node that has missed
// some time adopts it. So one wrong clock, even the leader's, ends nothing early (ADR 104).
//
// Invariants, if this node's clock is right: the reading begins at most TimeStep::overlap before
// the last step was chosen. And with the steps since any earlier entry of the state, it exceeds the
// true time since that entry by at most kTimeResolution.
class Timekeeper {
 public:
  explicit Timekeeper(Shared& shared) : shared_(shared), served_at_(shared.now) {}

  // --- What the node applies.
  // Begins at zero if a start or a snapshot has brought another last step. A node that `has_past`
  // then asks the others what it has missed.
  void follow(RoundNum step, bool has_past);
  // The state has applied an entry, or has loaded a snapshot.
  void on_entry() { entry_at_ = shared_.now; }
  // The step has taken effect in `round`.
  void on_step(RoundNum round, const TimeStep& step);

  // --- Outages. A long pause between two calls is one too, unless the node rests.
  void observe(bool is_served);
  void set_resting(bool is_resting) { is_resting_ = is_resting; }

  // --- The readings of the others.
  void on(NodeId from, const TimeQuery& query);
  void on(NodeId from, Incarnation incarnation, const TimeAnswer& answer);
  // Whether keep_up() may have something to do.
  [[nodiscard]] bool may_lag() const { return is_served_ && (may_ask() || !answers_.empty()); }
  // Adopts the reading of a majority if that is longer, and asks for it if time was missed.
  void keep_up(const Electorate& electorate);

  // --- At a follower. A leader with a slow clock would not notice that a step is due.
  [[nodiscard]] bool owes_reminder() const { return owes_reminder_; }
  // Sends the reading once the step is due. `leader` may be 0.
  void remind(NodeId leader, Duration shortest_timeout);

  // --- At the leader.
  // Returns the step that the leader must append now, if any. Queries the acceptors first.
  [[nodiscard]] std::optional<TimeStep> due(const Electorate& electorate,
                                            Duration shortest_timeout);
  // When the next step is due by this node's clock; max() if no time-out runs.
  [[nodiscard]] Timestamp due_at(Duration shortest_timeout) const;
  // When to call due() again.
  [[nodiscard]] Timestamp deadline(Duration shortest_timeout) const;

  // Whether this node leads, and the state's entries get the time.
  [[nodiscard]] bool is_read() const { return is_read_; }
  void set_read(bool is_read) { is_read_ = is_read; }
  // Whether an entry would get an old time now, and no short step is on its way.
  [[nodiscard]] bool is_stale(Duration shortest_timeout) const {
    return is_read_ && shortest_timeout > timeout_for_step(kClockTick) && passed() >= kClockTick;
  }
  // The leader proposes nothing until due() has returned a step. A majority may not answer, so it
  // waits for a tick at most, and only once for each step. Returns the time-out to give to due().
  [[nodiscard]] Duration hold_proposals();
  [[nodiscard]] bool holds_proposals() const { return holds_until_ > shared_.now; }

 private:
  struct Answer {
    NodeId node;
    Incarnation incarnation;
    Duration passed;
  };
  // For each step. A peer that is down must not cause questions without end.
  static constexpr std::uint32_t kQuestionsMax = 8;

  void begin(RoundNum step, Duration reading);
  [[nodiscard]] bool may_ask() const { return has_missed_time_ && questions_ < kQuestionsMax; }
  [[nodiscard]] Duration time_to_notice() const;
  [[nodiscard]] bool is_in_outage() const;
  [[nodiscard]] Duration passed() const;
  [[nodiscard]] Duration measured(const Electorate& electorate) const;

  Shared& shared_;
  std::optional<RoundNum> step_;  // Nothing before the first turn.
  Timestamp since_;               // When the reading was zero.
  Timestamp entry_at_;
  std::vector<Answer> answers_;  // At most one a node.

  Timestamp served_at_;
  bool is_served_ = false;
  bool is_resting_ = false;

  bool has_missed_time_ = false;
  std::uint32_t questions_ = 0;
  Timestamp question_at_;
  bool owes_reminder_ = false;

  Timestamp rests_until_;  // After a proposal.
  Timestamp ask_at_;
  Duration shortest_timeout_ = Duration::max();  // From which these two pauses were computed.
  bool is_read_ = false;
  std::optional<Timestamp> holds_until_;

  SYNOD_RECORDED(step_, since_, entry_at_, answers_, served_at_, is_served_, is_resting_,
                 has_missed_time_, questions_, question_at_, owes_reminder_, rests_until_, ask_at_,
                 shortest_timeout_, is_read_, holds_until_);
};

}  // namespace synod::protocol

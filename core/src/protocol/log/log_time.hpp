// How time passes in the log: in steps, which are the same on every node. Replicated time-outs
// count these steps (Countdown).
#pragma once

#include <optional>
#include <vector>

#include <synod/entry.hpp>
#include <synod/message.hpp>
#include <synod/types.hpp>

#include "protocol/shared/electorate.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/values/time_step.hpp"

namespace synod::protocol {

// Measures how long ago this node applied the last step. A leader asks the acceptors, and proposes
// the longest duration that a majority has measured. So one wrong clock, even the leader's, ends no
// session early.
class Timekeeper {
 public:
  explicit Timekeeper(Shared& shared) : shared_(shared) {}

  // The last step that was applied here; called once a turn.
  void follow(RoundNum step);
  void on(NodeId from, const TimeQuery& query);
  void on(NodeId from, Incarnation incarnation, const TimeAnswer& answer);

  // Returns the step that the leader must append now, if any. Queries the acceptors first.
  [[nodiscard]] std::optional<TimeStep> due(const Electorate& electorate,
                                            Duration shortest_timeout);
  // When the next step is due by this node's clock; max() if no time-out runs.
  [[nodiscard]] Timestamp due_at(Duration shortest_timeout) const;
  // When to call due() again.
  [[nodiscard]] Timestamp deadline(Duration shortest_timeout) const;

  // Whether the state's entries get the time, as far as this node knew when it last led.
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
  [[nodiscard]] Duration passed() const { return shared_.now.since(since_); }
  [[nodiscard]] Duration measured(const Electorate& electorate) const;

  Shared& shared_;
  std::optional<RoundNum> step_;  // Nothing before the first turn.
  Timestamp since_;
  Timestamp rests_until_;  // After a proposal.
  Timestamp ask_at_;
  Duration shortest_timeout_ = Duration::max();  // From which these two pauses were computed.
  std::vector<Answer> answers_;                  // At most one a node.
  bool is_read_ = false;
  std::optional<Timestamp> holds_until_;

  SYNOD_RECORDED(step_, since_, rests_until_, ask_at_, shortest_timeout_, answers_, is_read_,
                 holds_until_);
};

}  // namespace synod::protocol

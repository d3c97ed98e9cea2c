// When a node with nothing to do sends no beats, polls no peer and holds no election (ADR 64).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/replica.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/doubt/rollback_alarm.hpp"
#include "protocol/leader/beats.hpp"
#include "protocol/leader/leadership.hpp"
#include "protocol/leader/roll_call.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/log/log_time.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/proposer/proposer_role.hpp"
#include "protocol/reads/reads.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/slowdown.hpp"

namespace synod::protocol {

// Without Tuning::rests a node is always awake. In every state it answers each message as usual, so
// no vote, read or lease depends on this part.
//
//   kStarting -> kResting  it has found a leader, and all members are level
//   kStarting -> kAwake    it leads, has news, hears a search for a leader, or has waited in vain
//   kAwake   <-> kResting  its work ends, or new work comes
//
// At rest, members do not call former founders (H26), and a leader that shuts down names no
// successor. ReplicaStatus::leader and `silent` stay as they were. A node that was removed while it
// was cut off learns of that only when it has work.
class Rest {
 public:
  enum class State : std::uint8_t {
    kStarting,  // It sends summaries instead of beats, and takes no pre-vote (rest_start.cpp).
    kAwake,
    kResting,
  };

  Rest(Shared& shared, const Electorates& electorates, const Learner& learner,
       const Participant& participant, const AcceptorRole& acceptor, const Reads& reads,
       const Timekeeper& timekeeper, Peers& peers, Leadership& leadership, ProposerRole& proposer,
       Fetcher& fetcher, Beats& beats, RollbackAlarm& alarm)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        participant_(participant),
        acceptor_(acceptor),
        reads_(reads),
        timekeeper_(timekeeper),
        peers_(peers),
        leadership_(leadership),
        proposer_(proposer),
        fetcher_(fetcher),
        beats_(beats),
        alarm_(alarm),
        state_(shared.options.rests ? State::kStarting : State::kAwake) {}

  [[nodiscard]] bool is_starting() const { return state_ == State::kStarting; }
  [[nodiscard]] bool is_awake() const { return state_ == State::kAwake; }
  [[nodiscard]] bool is_resting() const { return state_ == State::kResting; }

  // --- Inputs. Only the first four may be called without Tuning::rests.
  void on(const Demand& demand) { has_demand_ = demand.exists; }
  void handed_over(std::uint64_t sequence) { awaited_sequence_ = sequence; }
  void written(std::uint64_t sequence) {
    if (sequence >= awaited_sequence_) awaited_sequence_ = 0;
  }
  // Call it before each input. Returns whether the time-outs have become shorter.
  [[nodiscard]] bool begin_step();
  void on(const PeerSeen& seen);
  // Of a member.
  void on(NodeId from, Incarnation incarnation, const Beat& beat);
  // It is newer than that member's last echo.
  void on(NodeId from, Incarnation incarnation, const Echo& echo);
  // A proposal without entries.
  void on_roll(NodeId leader, const Propose& roll);
  [[nodiscard]] RollCall& roll_call() { return roll_call_; }

  // --- A turn.
  // Whether callers, open rounds or other members need this node. Any other step of a turn can keep
  // it awake too (replica/turn.cpp).
  [[nodiscard]] bool has_work() const;
  // Requires: it rests, and has work.
  void wake_for_work();
  // Requires: it is awake or starting, and has no work.
  void begin_rest();
  // Call it in each turn, before the proposer sends the commits that are due.
  void announce_rest_if_due() {
    if (is_resting() && commits_due_at() <= shared_.now) announce_rest();
  }
  [[nodiscard]] Timestamp commits_due_at() const {
    return proposer_.leads() ? proposer_.leading()->commits_due_at() : Timestamp::max();
  }
  void note_beat();
  // The node's timer should fire then.
  void expect_turn(Timestamp due) { slowdown_.expect_turn(due); }
  // When has_work() may change without an input. Requires: it rests.
  [[nodiscard]] Timestamp deadline() const;
  // Whether the members need a beat, now that another leader or route has replaced `before`.
  [[nodiscard]] bool must_announce(const Leader& before) const;
  // By the word of the host, which is all that a node at rest knows of an outage.
  [[nodiscard]] bool hears_majority() const;
  // Corrects the row by what the host and the summaries have said.
  void amend(PeerStatus& peer) const;

  // --- The start.
  // Whether it is starting, and its journal lets it go on with a summary.
  [[nodiscard]] bool starts_at_rest() const;
  // Whether the message leads to no vote, and the members are checking the node's first summary for
  // a rollback. If one misses it, the start ends with beats or another summary, whose echoes count.
  [[nodiscard]] bool is_answer_to_start(const Message& message) const;
  // Both require is_starting(), and belong to each turn: before the campaigns, and before the
  // beats.
  void reclaim_lead();
  void go_on_starting(const PeerReport& report);
  // Ask in each turn. A node that wakes owes it at once, so that it does not replace later news.
  [[nodiscard]] bool owes_last_summary() const {
    return last_summary_at_ != Timestamp::max() && (is_awake() || last_summary_at_ <= shared_.now);
  }
  [[nodiscard]] Timestamp last_summary_at() const { return last_summary_at_; }
  void send_last_summary(const PeerReport& report);

 private:
  // Only while the node is starting, from its first summary on.
  struct Start {
    Timestamp at;
    RoundNum told;                     // By the last summary.
    RoundNum goal = {};                // The furthest that a member has applied.
    std::vector<NodeId> unmoved = {};  // These have this node's promise, and no later round.
    bool has_caught_up = false;        // It has sent a later summary, or planned one.
  };

  void wake();
  void announce_rest();
  [[nodiscard]] bool holds_commits() const { return commits_due_at() != Timestamp::max(); }
  [[nodiscard]] bool seems_to_lead(const Leader& leader) const;
  [[nodiscard]] bool has_callers() const {
    return has_demand_ || !proposer_.waiting().appends().empty() ||
           (proposer_.leads() && !proposer_.leading()->has_finished());
  }
  [[nodiscard]] bool has_open_rounds() const;
  [[nodiscard]] bool is_settled_member() const;
  [[nodiscard]] bool follows_directly() const;
  [[nodiscard]] bool is_unheard_by_leader() const;
  // Whether this node has sent no beat since that member's summary, which then stands for an echo.
  [[nodiscard]] bool has_fresh_summary(NodeId node) const;
  [[nodiscard]] Timestamp next_step_of_time() const;

  void compare(NodeId node, Incarnation incarnation, const PeerReport& report);
  [[nodiscard]] Timestamp end_of_start() const;
  void end_start();

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Participant& participant_;
  const AcceptorRole& acceptor_;
  const Reads& reads_;
  const Timekeeper& timekeeper_;
  Peers& peers_;
  Leadership& leadership_;
  ProposerRole& proposer_;
  Fetcher& fetcher_;
  Beats& beats_;
  RollbackAlarm& alarm_;

  State state_;
  std::optional<Start> start_;
  Timestamp last_summary_at_ = Timestamp::max();
  RollCall roll_call_{shared_, peers_};
  Slowdown slowdown_{shared_.options};
  bool has_demand_ = false;
  std::uint64_t awaited_sequence_ = 0;  // Of the last records that are not lazy; 0 once written.

  SYNOD_RECORDED(state_, start_, last_summary_at_, roll_call_, slowdown_, has_demand_,
                 awaited_sequence_);
};

}  // namespace synod::protocol

// The members remember each other's last votes, and remind a node that starts (ADR 48).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include <synod/message.hpp>
#include <synod/record.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A vote leaves a node only when it is durable. So a peer that knows of a vote which this node
// neither found at its start nor cast since has proof of a rollback. There are no false alarms, but
// the proof may be missing or late: only the doubt at the start makes a rollback safe.
class RollbackAlarm {
 public:
  RollbackAlarm(Shared& shared, const Electorates& electorates, const Learner& learner,
                const AcceptorRole& acceptor)
      : shared_(shared), electorates_(electorates), learner_(learner), acceptor_(acceptor) {}

  // --- This node's votes.
  // Call it after the replay. `found` covers every vote that the journal accounts for.
  void start(const VoteMark& found) { at_start_ = found; }
  // Asks `node` unless it has answered. Call it before the answer to any of its messages, so that
  // the question is ahead of this process's votes.
  void ask(NodeId node, const Message& message);
  // The node has sent a summary, which each member checks. So it does not ask at a message that
  // leads to no vote, and shows nothing that its journal lacked.
  void rely_on_summaries() { has_sent_summary_ = true; }
  // The proof, for a person; empty if there is none.
  [[nodiscard]] std::optional<std::string> on(NodeId from, const VoteReminder& reminder);

  // --- The votes of the others.
  void note(NodeId node, Incarnation incarnation, const VoteMark& vote);
  void on(NodeId from, Incarnation incarnation, const VoteQuery& query);
  // Makes a node that starts ask, if this one remembers a later vote than its `report` shows.
  void check(NodeId node, Incarnation incarnation, const PeerReport& report);
  void restore(const PeerVoteRecord& record);
  void write_anew();

  // Reports this node's last vote, and records those of the others, once in an idle_interval.
  void settle();

  // --- With Tuning::rests. Time at rest does not count towards that interval.
  void end_rest() { report_at_ = shared_.now.after(shared_.options.idle_interval); }
  // The leader has seen the acceptances of the others, so only it reports. If all its votes
  // `are_durable`, the report waits for no write.
  void begin_rest(bool leads, bool are_durable);

 private:
  struct Remembered {
    Incarnation incarnation;
    VoteMark last;
    VoteMark recorded = {};
    std::uint64_t start = 0;  // Of the peer's last question.
    VoteMark before = {};     // `last` when that question first came.
  };

  void ask_if_due(NodeId node, const Message& message);
  void record_peers();
  void report(bool are_durable);
  [[nodiscard]] bool shows_nothing_new(NodeId node, const Message& message) const;
  [[nodiscard]] bool is_founded() const { return electorates_.genesis().has_value(); }
  [[nodiscard]] std::uint64_t own_start() const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const AcceptorRole& acceptor_;

  std::optional<VoteMark> at_start_;  // Empty before the start, and after an alarm.
  std::set<NodeId> answered_;
  std::map<NodeId, Timestamp> asked_at_;
  bool has_sent_summary_ = false;
  VoteMark reported_;
  Timestamp report_at_;
  std::map<NodeId, Remembered> peers_;

  SYNOD_RECORDED(at_start_, answered_, asked_at_, reported_, report_at_, peers_, has_sent_summary_);
};

}  // namespace synod::protocol

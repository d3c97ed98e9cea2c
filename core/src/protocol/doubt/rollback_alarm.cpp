#include "protocol/doubt/rollback_alarm.hpp"

#include <utility>
#include <variant>
#include <vector>

#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "protocol/leader/beats.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

std::uint64_t RollbackAlarm::own_start() const { return mix(shared_.options.seed) | 1; }

bool RollbackAlarm::shows_nothing_new(NodeId node, const Message& message) const {
  const auto is_covered = [this](const PeerReport& report) {
    return report.promised <= at_start_->coord && report.applied <= at_start_->round;
  };
  if (const auto* const echo = std::get_if<Echo>(&message)) return is_covered(echo->report);
  if (const auto* const beat = std::get_if<Beat>(&message)) {
    return is_summary(node, *beat) && is_covered(beat->report);
  }
  const auto* const answer = std::get_if<ReadAnswer>(&message);
  return answer != nullptr && answer->untouched_from <= at_start_->round.next();
}

void RollbackAlarm::ask(NodeId node, const Message& message) {
  if (at_start_.has_value() && !answered_.contains(node)) ask_if_due(node, message);
}

void RollbackAlarm::ask_if_due(NodeId node, const Message& message) {
  if (!is_founded() || !electorates_.has_member(node)) return;
  if (has_sent_summary_ && shows_nothing_new(node, message)) return;
  const auto [asked, is_first] = asked_at_.try_emplace(node, shared_.now);
  if (!is_first && shared_.now.since(asked->second) < shared_.options.retransmit_after) return;
  asked->second = shared_.now;
  shared_.outbox.send(node, VoteQuery{own_start()});
}

std::optional<std::string> RollbackAlarm::on(NodeId from, const VoteReminder& reminder) {
  if (!at_start_.has_value() || reminder.start != own_start()) return std::nullopt;
  answered_.insert(from);
  const VoteMark& seen = reminder.last;
  // A vote of this process may have overtaken its question.
  if (seen <= *at_start_ || acceptor_.votes_cast().contains(seen)) return std::nullopt;
  SYNOD_MARK("rollback-alarm.goes-off");
  const VoteMark found = *std::exchange(at_start_, std::nullopt);
  const auto text_of = [](const VoteMark& vote) {
    return "round " + to_string(vote.round) + " at number " + to_string(vote.coord);
  };
  return "node " + to_string(from) + " saw its votes up to " + text_of(seen) +
         ", but its journal ended with " + text_of(found);
}

void RollbackAlarm::note(NodeId node, Incarnation incarnation, const VoteMark& vote) {
  Remembered& known = peers_[node];
  if (known.incarnation != incarnation || known.last < vote) known.last = vote;
  known.incarnation = incarnation;
}

void RollbackAlarm::on(NodeId from, Incarnation incarnation, const VoteQuery& query) {
  Remembered& known = peers_[from];
  if (std::exchange(known.start, query.start) != query.start) {
    known.before = is_same_journal(known.incarnation, incarnation) ? known.last : VoteMark();
    note(from, incarnation, {});
  }
  shared_.outbox.send(from, VoteReminder{query.start, known.before});
}

void RollbackAlarm::check(NodeId node, Incarnation incarnation, const PeerReport& report) {
  const auto known = peers_.find(node);
  if (known == peers_.end() || !is_same_journal(known->second.incarnation, incarnation)) return;
  if (known->second.last > VoteMark{report.promised, report.applied}) shared_.outbox.call({node});
}

void RollbackAlarm::restore(const PeerVoteRecord& record) {
  peers_[record.node] = {record.incarnation, record.last, record.last};
}

void RollbackAlarm::write_anew() {
  std::erase_if(peers_, [this](const auto& each) { return !electorates_.has_member(each.first); });
  if (!is_founded()) return;
  for (auto& [node, known] : peers_) {
    known.recorded = known.last;
    if (known.last == VoteMark()) continue;
    shared_.outbox.record(PeerVoteRecord{node, known.incarnation, known.last});
  }
}

void RollbackAlarm::settle() {
  if (shared_.now < report_at_ && !shared_.is_shut_down) return;
  report_at_ = shared_.now.after(shared_.options.idle_interval);
  if (!is_founded()) return;
  record_peers();
  report(false);
}

void RollbackAlarm::begin_rest(bool leads, bool are_durable) {
  report_at_ = Timestamp::max();
  if (!is_founded()) return;
  record_peers();
  if (leads) report(are_durable);
}

void RollbackAlarm::record_peers() {
  for (auto& [node, known] : peers_) {
    if (std::exchange(known.recorded, known.last) == known.last) continue;
    // It waits for the next write: a cluster at rest must not sync for this.
    shared_.outbox.lazy_record(PeerVoteRecord{node, known.incarnation, known.last},
                               Timestamp::max());
  }
}

// Only the leader sees acceptances, and no node sees those of the leader.
void RollbackAlarm::report(bool are_durable) {
  const VoteMark& last = acceptor_.votes_cast().highest;
  if (std::exchange(reported_, last) == last) return;
  std::vector<NodeId> others =
      shared_.without_self(electorates_.acceptors_from(learner_.applied().next()));
  if (are_durable) return shared_.outbox.send(std::move(others), VoteReport{last});
  shared_.outbox.send_after_records(std::move(others), VoteReport{last});
}

}  // namespace synod::protocol

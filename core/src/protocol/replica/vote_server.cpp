#include "protocol/replica/vote_server.hpp"

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include <synod/probe.hpp>

#include "protocol/learning/witness.hpp"

namespace synod::protocol {

void VoteServer::serve(NodeId from, const Prepare& prepare) {
  acceptor_.note_counter(prepare.coord);
  if (!participant_.may_vote()) {
    // This node may be unable to vote only because it lacks the lower rounds.
    return fetcher_.gap_below(prepare.round.previous(), from);
  }
  // A node that left the cluster, or a stranger, may not unseat a leader. A node that is behind
  // cannot tell whether the candidate is one.
  const ElectoratePtr& electorate = electorates_.at_or_newest(prepare.round);
  const bool stranger = electorate != nullptr && !electorate->has_member(from);
  if (stranger && !fetcher_.is_behind(learner_.applied())) {
    SYNOD_MARK("replica.stranger-prepares");
    return;
  }
  const bool repeated = prepare.coord == acceptor_.promised();
  Acceptor::PrepareAnswer answer = acceptor_.prepare(prepare);
  if (auto* conflict = std::get_if<Conflict>(&answer)) {
    shared_.outbox.send(from, std::move(*conflict));
  } else if (auto* abstention = std::get_if<Abstention>(&answer)) {
    shared_.outbox.send(from, std::move(*abstention));
  } else if (auto* promising = std::get_if<Acceptor::Promising>(&answer)) {
    shared_.report_directive(DirectiveKind::kPrepare, prepare.round, prepare.coord);
    if (!repeated) canvass_.stand_back(from);
    std::vector<Promise> pages = acceptor_.pages(prepare, std::move(promising->vote));
    const bool is_needed = !peers_.heard_quorums(shared_.lately(), false, from);
    if (!promises_.send({prepare.coord, prepare.page, repeated, is_needed}, std::move(pages)))
      beats_.send_soon();
    // This node has just promised a number above its own mandate.
    if (proposer_.leads() && proposer_.coord() < prepare.coord) {
      SYNOD_MARK("replica.leader-promises-another");
      candidate_.resign(prepare.coord, AppendErrorKind::kLost);
    }
  }
}

void VoteServer::serve(NodeId leader, const Propose& propose, bool listens) {
  const std::uint64_t ahead = shared_.options.limits.accepted_ahead_max;
  const RoundNum last = propose.first.plus(propose.entries.size() - 1);
  Acceptor::Accepting answer =
      acceptor_.accept(propose.coord, propose.first, propose.entries, propose.bound);
  if (!answer.violation.empty()) return violations_.report_contradiction(answer.violation);
  if (!answer.rejected.empty()) SYNOD_MARK("replica.voter-refuses");
  if (answer.too_far) fetcher_.gap_below(propose.first.previous());
  if (last.above(learner_.applied()) <= ahead) learner_.saw(last);

  if (!answer.accepted.empty()) {
    shared_.report_directive(DirectiveKind::kAccept, last, propose.coord);
    if (proposer_.leads() && proposer_.coord() < propose.coord) {
      SYNOD_MARK("replica.leader-accepts-from-another");
      candidate_.resign(propose.coord, AppendErrorKind::kLost);
    }
  }
  for (Acceptance& acceptance : answer.accepted) {
    // A member that only learns keeps the entry for its commit, but has no vote to send.
    const ElectoratePtr& voters = electorates_.at(acceptance.first);
    const NodeId self = shared_.options.id;
    const bool only_learns = voters != nullptr ? std::ranges::count(voters->acceptors(), self) == 0
                                               : electorates_.needs_no_memory(self);
    if (only_learns) continue;
    // A repeated proposal writes nothing, so no Written would follow.
    if (listens && shared_.outbox.has_records()) own_votes_.hold(acceptance);
    shared_.outbox.send_after_records(
        recipients_of(propose, shared_.options, shared_.spares.recipients.take()),
        std::move(acceptance));
  }
  shared_.take_back(answer.accepted);
  for (Rejection& rejection : answer.rejected) {
    shared_.outbox.send(leader, std::move(rejection));
  }
  if (answer.conflict.has_value()) shared_.outbox.send(leader, std::move(*answer.conflict));
}

}  // namespace synod::protocol

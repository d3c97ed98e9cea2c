#include "protocol/paxos/own_votes.hpp"

#include <synod/probe.hpp>

namespace synod::protocol {

std::optional<CoordNum> OwnVotes::vote_on(Proposer::Batch& batch) {
  const CoordNum coord = proposer_.coord();
  if (batch.electorate->bit_of(shared_.options.id, shared_.options.incarnation) == 0)
    return std::nullopt;
  Acceptor::Accepting own = acceptor_.accept(coord, batch.first, batch.entries, batch.bound);
  if (!own.violation.empty()) {
    violations_.report_contradiction(own.violation);
    return std::nullopt;
  }
  if (own.conflict.has_value() && own.conflict->promised > coord) {
    SYNOD_MARK("replica.own-acceptor-promised-another");
    return own.conflict->promised;
  }
  proposer_.replace_refused(batch, own.rejected);
  for (const Rejection& rejection : own.rejected) {
    const std::size_t place = static_cast<std::size_t>(rejection.round.above(batch.first));
    Acceptor::Accepting filler =
        acceptor_.accept(coord, rejection.round, batch.entries.slice(place, 1));
    for (Acceptance& acceptance : filler.accepted) own.accepted.push_back(std::move(acceptance));
  }
  for (Acceptance& acceptance : own.accepted) {
    if (!batch.listeners.empty()) shared_.outbox.send_after_records(batch.listeners, acceptance);
    hold(std::move(acceptance));
  }
  shared_.take_back(own.accepted);
  return std::nullopt;
}

std::optional<OwnVotes::Vote> OwnVotes::take_durable(std::uint64_t sequence) {
  if (held_.empty() || held_.front().sequence > sequence) return std::nullopt;
  std::optional<Vote> vote = std::move(held_.front().vote);
  held_.pop_front();
  return vote;
}

}  // namespace synod::protocol

#include "protocol/paxos/listener.hpp"

#include <algorithm>

namespace synod::protocol::paxos {

void Listener::on(const Propose& propose, std::vector<PlacedEntry>& chosen) {
  const RoundNum stop = std::min(propose.first.plus(propose.entries.size()), end());
  for (RoundNum at = std::max(propose.first, tallies_.first()); at < stop; at = at.next()) {
    const Entry& entry = propose.entries[at.above(propose.first)];
    Tally* const tally = tally_of(at, propose.coord);
    if (tally == nullptr || tally->entry.has_value()) continue;
    if (bytes_ + entry.payload.size() > limits_.ahead_bytes_max) continue;
    tally->entry = entry;
    bytes_ += tally->bytes();
    report_if_chosen(at, *tally, chosen);
  }
}

void Listener::on(NodeId from, Incarnation incarnation, const Acceptance& acceptance,
                  std::vector<PlacedEntry>& chosen) {
  const RoundNum stop = std::min(acceptance.first.plus(acceptance.count), end());
  for (RoundNum at = std::max(acceptance.first, tallies_.first()); at < stop; at = at.next()) {
    const ElectoratePtr& electorate = electorates_.at(at);
    if (electorate == nullptr) return;  // The later rounds have none either.
    const Votes vote = electorate->vote_of(from, incarnation);
    Tally* const tally = vote.all == 0 ? nullptr : tally_of(at, acceptance.coord);
    if (tally == nullptr) continue;
    tally->accepted |= vote;
    report_if_chosen(at, *tally, chosen);
  }
}

// Acceptances at different ballots do not add up: only a quorum at one ballot chooses an entry.
Listener::Tally* Listener::tally_of(RoundNum round, const Ballot& ballot) {
  if (Tally* const known = tallies_.find(round)) {
    if (known->ballot == ballot) return known;
    if (known->ballot > ballot) return nullptr;
    bytes_ -= known->bytes();
  }
  return &tallies_.put(round, {ballot});
}

void Listener::report_if_chosen(RoundNum round, const Tally& tally,
                                std::vector<PlacedEntry>& chosen) const {
  const ElectoratePtr& electorate = electorates_.at(round);
  if (!tally.entry.has_value() || electorate == nullptr) return;
  if (electorate->chooses(tally.accepted, assurances_)) {
    chosen.push_back({round, tally.ballot, *tally.entry});
  }
}

void Listener::forget_applied(RoundNum applied) {
  for (RoundNum at = tallies_.first(); at <= applied && at < tallies_.end(); at = at.next()) {
    if (const Tally* const tally = tallies_.find(at)) bytes_ -= tally->bytes();
  }
  tallies_.drop_below(applied.next());
}

}  // namespace synod::protocol::paxos

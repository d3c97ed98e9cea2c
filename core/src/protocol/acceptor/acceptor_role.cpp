// What both phases of the acceptor share, and its records in the journal.
#include "protocol/acceptor/acceptor_role.hpp"

#include <algorithm>
#include <limits>

#include <synod/detail/check.hpp>

namespace synod::protocol {

// The promise never falls, so one huge counter could use up the ballots of all later campaigns. The
// highest counter is never reasonable, because next_ballot() would wrap around after it.
bool AcceptorRole::is_reasonable(const Ballot& ballot) const {
  if (ballot.counter == std::numeric_limits<std::uint64_t>::max()) return false;
  const std::uint64_t base = std::max(counter_seen_, rules_.promised().counter);
  return ballot.counter <= base || ballot.counter - base <= shared_.options.limits.counter_jump_max;
}

void AcceptorRole::note_counter(const Ballot& ballot) {
  if (is_reasonable(ballot)) counter_seen_ = std::max(counter_seen_, ballot.counter);
}

// The promise is durable and covers every ballot that this node has used, so none is used twice
// (H7).
Ballot AcceptorRole::next_ballot() const {
  const std::uint64_t highest = std::max(counter_seen_, promised().counter);
  return {highest + 1, shared_.options.id, shared_.options.incarnation};
}

bool AcceptorRole::is_barred(const Ballot& ballot) {
  if (!lessor_.bars(ballot)) return false;
  lessor_.yield();
  return true;
}

Conflict AcceptorRole::conflict_with(const Ballot& ballot, RoundNum round) const {
  Conflict conflict{ballot, round, promised(), learner_.settled_to(), std::nullopt};
  if (const PlacedRun* const settled = learner_.settled(round))
    conflict.settled = settled->placed(round);
  return conflict;
}

void AcceptorRole::note_votes(const VoteMark& first, const VoteMark& last) {
  if (last <= at_start_) return;
  const bool is_first = cast_.highest == VoteMark();
  cast_ = {is_first ? first : std::min(cast_.lowest, first), std::max(cast_.highest, last)};
}

std::optional<AcceptorRole::OwnVote> AcceptorRole::take_durable(std::uint64_t sequence) {
  if (held_.empty() || held_.front().sequence > sequence) return std::nullopt;
  std::optional<OwnVote> vote = std::move(held_.front().vote);
  held_.pop_front();
  return vote;
}

void AcceptorRole::installed(RoundNum round) { drop_applied(round); }

void AcceptorRole::end_replay() {
  SYNOD_CHECK(cast_.highest == VoteMark(), "a node votes only after its replay");
  lessor_.end_replay(promised());
  at_start_ = {promised(), std::max(votes_end().previous(), shared_.floor)};
  const RunTable& table = rules_.accepted();
  table.visit_from(table.first(), [this](RoundNum round, const Entry& entry) {
    ahead_.charge(Learner::cost(entry), round, shared_.options.limits);
  });
}

void AcceptorRole::write_anew() {
  shared_.outbox.record(PromiseRecord{promised()});
  lessor_.write_anew();
  for (AcceptedRecord& record : rules_.renew_records(shared_.outbox.sequence()))
    shared_.outbox.record(std::move(record));
}

}  // namespace synod::protocol

// Phases 1 and 2: the routes of their messages, and the proposals of a turn.
#include <algorithm>
#include <utility>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(From from, const Prepare& prepare) {
  if (is_own_number(from, prepare.coord)) vote_server_.serve(from.first, prepare);
}

void Replica::Implementation::on(From from, const Promise& promise) {
  note_vote(from, {promise.coord, {}});
  candidate_.on(from.first, from.second, promise);
}

void Replica::Implementation::on(From from, const Conflict& conflict) {
  acceptor_.note_counter(conflict.promised);
  fetcher_.settled_elsewhere(from.first, conflict.settled_to);
  if (conflict.settled.has_value()) commits_.commit(*conflict.settled, from.first);
  // A settled round is an answer, not a refusal.
  if (conflict.promised > conflict.coord) {
    candidate_.conclude(election_.on(from.first, from.second, conflict));
    if (proposer_.on(from.first, from.second, conflict)) {
      candidate_.resign(conflict.promised, AppendErrorKind::kLost);
    }
  }
}

void Replica::Implementation::on(From from, const Abstention& abstention) {
  candidate_.conclude(election_.on(from.first, from.second, abstention));
}

void Replica::Implementation::on(From from, const Rejection& rejection) {
  if (!proposer_.on(from.first, from.second, rejection)) return;
  // The round is stuck at this number, and a number proposes one entry per round only: a new
  // campaign finds the round's accepted entry, or finds the round free.
  candidate_.resign({}, AppendErrorKind::kNoQuorum);
  election_.overtaken();
}

void Replica::Implementation::on(From from, const SettleRequest& request) {
  (void)from;
  // Nothing above the window can be open.
  if (learner_.has_state()) settle_requests_.want(std::min(request.round, window_.last()));
}

void Replica::Implementation::on(From from, const Propose& propose) {
  if (propose.first == RoundNum(0)) return;
  if (repair_.is_passed_on(propose)) return repair_.take(propose);
  if (!is_own_number(from, propose.coord)) return;
  // A leader whose proposal is not accepted repeats it. A node that lacks the rounds below, and
  // whose vote the leader may need, must go on asking for them.
  if (!propose.commits.empty() || propose.first <= learner_.applied().next()) fetcher_.heard();
  acceptor_.note_counter(propose.coord);
  // Even if this node promised more: a leader that a quorum follows works without its vote (H15).
  if (recency_.admit(propose)) {
    leadership_.shown(propose.coord, propose.trust);
    if (shared_.options.rests && rest_.is_awake() && leader().hops == 1) beats_.extend_pause();
  }
  for (const CommitRun& run : propose.commits) commits_.commit_by_id(run, from.first);
  if (propose.entries.empty()) {
    if (shared_.options.rests) rest_.on_roll(from.first, propose);
    return;
  }
  const bool listens = std::ranges::count(propose.listeners, shared_.options.id) > 0;
  if (may_vote()) vote_server_.serve(from.first, propose, listens);
  if (!listens || violations_.any()) return;
  std::vector<PlacedEntry> chosen;
  witness_.on(propose, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::propose() {
  if (!proposer_.leads()) return;
  if (settle_requests_.is_open()) proposer_.settle_up_to(settle_requests_.round());
  // A change of members or memories binds once the rounds before it are settled.
  proposer_.settle_up_to(electorates_.last_change().previous());
  while (std::optional<Proposer::Batch> batch = proposer_.next_batch(window_.last())) {
    // A read by the lease would have to wait for that round.
    if (!lease_.is_wanted()) proposer_.let_origin_listen(*batch);
    if (const auto rival = own_votes_.vote_on(*batch))
      candidate_.resign(*rival, AppendErrorKind::kLost);
    if (!proposer_.leads() || violations_.any()) return;
    const RoundNum last = batch->first.plus(batch->entries.size() - 1);
    learner_.saw(last);
    shared_.report_directive(DirectiveKind::kAccept, last, proposer_.coord());
    proposer_.send(std::move(*batch));
  }
}

void Replica::Implementation::count_own_votes(std::uint64_t sequence) {
  const From self{shared_.options.id, shared_.options.incarnation};
  while (!violations_.any()) {
    const std::optional<OwnVotes::Vote> own = own_votes_.take_durable(sequence);
    if (!own.has_value()) return;
    if (const auto* const promise = std::get_if<Promise>(&*own)) lease_.spend(promise->coord);
    std::visit([&](const auto& vote) { on(self, vote); }, *own);
  }
}

void Replica::Implementation::on(From from, const Acceptance& acceptance) {
  const RoundNum last = acceptance.first.plus(acceptance.count).previous();
  note_vote(from, {acceptance.coord, last});
  if (shared_.options.rests) rest_.roll_call().holds(from.first, last);
  if (acceptance.coord.proposer == shared_.options.id) {
    shared_.pace.answered(Pace::Question::kAcceptance, acceptance.coord, acceptance.first,
                          acceptance.count, from.first, from.second, shared_.now);
    shared_.outbox.frequent_event([&] {
      return VoteReceived{from.first,       true,
                          acceptance.coord, acceptance.first,
                          acceptance.vote,  proposer_.sent_at(acceptance.first)};
    });
    return commit_chosen(proposer_.on(from.first, from.second, acceptance));
  }
  std::vector<PlacedEntry> chosen;
  witness_.on(from.first, from.second, acceptance, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::commit_chosen(const std::vector<PlacedRun>& chosen) {
  if (chosen.empty()) return;
  election_.forgive();
  fetcher_.heard();
  const RoundNum last = chosen.back().last();
  const CoordNum coord = chosen.back().coord;
  for (const PlacedRun& run : chosen) commits_.commit(run, shared_.options.id);
  if (coord == proposer_.coord()) shared_.report_directive(DirectiveKind::kCommit, last, coord);
}

}  // namespace synod::protocol

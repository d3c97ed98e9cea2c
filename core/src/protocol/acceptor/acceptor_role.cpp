#include "protocol/acceptor/acceptor_role.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/limits.hpp>
#include <synod/probe.hpp>
#include <synod/voter.hpp>

#include "base/add_once.hpp"

namespace synod::protocol {

// Returns the vote of `ask_voter()`, with as many of its first sections as fit into a message. A
// voter that throws has said no.
template <class AskVoter>
[[nodiscard]] auto trimmed_vote(const Limits& limits, AskVoter ask_voter) -> decltype(ask_voter()) {
  try {
    auto vote = ask_voter();
    std::size_t bytes = 0;
    const auto overflows = [&](const VoteSection& section) {
      bytes += section.name.size() + section.bytes.size();
      return bytes > limits.vote_bytes_max;
    };
    if (!vote.sections.empty())
      vote.sections.erase(std::ranges::find_if(vote.sections, overflows), vote.sections.end());
    return vote;
  } catch (...) {
    return {false, {}};
  }
}

// --- What both phases of the acceptor share, and its records in the journal.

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

// --- Phase 1b: the acceptor gets a Prepare, and answers with a promise.

namespace {

// A hash of the pages' content and boundaries; 0 for a single page. A repeated answer has the same
// hash, so the candidate can combine pages from both.
std::uint32_t telling_of(const std::vector<Promise>& pages) {
  if (pages.size() == 1) return 0;
  std::uint64_t telling = 0;
  for (const Promise& page : pages) {
    telling = mix(telling + page.accepted.size());
    for (const PlacedEntry& placed : page.accepted) {
      telling = mix(telling ^ mix(placed.round.value()) ^ mix(placed.coord.counter) ^
                    hash_of(placed.entry.id));
    }
  }
  return static_cast<std::uint32_t>(telling) | 1;
}

}  // namespace

AcceptorRole::PrepareAnswer AcceptorRole::prepare(const Prepare& prepare) {
  const Ballot& ballot = prepare.coord;
  if (!is_reasonable(ballot)) return std::monostate();
  note_counter(ballot);
  if (rules_.refuses(ballot)) {
    SYNOD_MARK("acceptor.prepare-outranked");
    return conflict_with(ballot, prepare.round);
  }
  // The same campaign asks again, because its answer may have been lost. The record exists already.
  if (ballot == promised()) {
    SYNOD_MARK("acceptor.prepare-repeated");
    note_votes({ballot, {}}, {ballot, {}});
    return Promising{{}, true};
  }
  if (is_barred(ballot)) return std::monostate();
  CandidateVote vote = trimmed_vote(shared_.options.limits, [&] {
    return voter_.vote_on_candidate({prepare.round, ballot, shared_.now});
  });
  if (!vote.yea) return Abstention{ballot, prepare.round, std::move(vote.sections)};

  shared_.outbox.record(rules_.promise(ballot));
  note_votes({ballot, {}}, {ballot, {}});
  return Promising{std::move(vote.sections)};
}

bool AcceptorRole::answer(const Prepare& prepare, PrepareAnswer answer) {
  const NodeId candidate = prepare.coord.proposer;
  if (auto* const conflict = std::get_if<Conflict>(&answer)) {
    shared_.outbox.send(candidate, std::move(*conflict));
  } else if (auto* const abstention = std::get_if<Abstention>(&answer)) {
    shared_.outbox.send(candidate, std::move(*abstention));
  } else if (auto* const promising = std::get_if<Promising>(&answer)) {
    return sender_.send({prepare.coord, prepare.page, promising->is_repeated},
                        pages(prepare, std::move(promising->vote)));
  }
  return true;
}

// A node can know the chosen entry of a round, and have neither applied it nor kept its acceptance:
// a checkpoint has dropped that, and after a restart the state fails or a lower round is open. The
// chosen entry then stands for the acceptance (H17).
//
// The ballot at which the entry was chosen may be lower than that of the acceptance. So the entry
// is reported at a ballot that outranks all other reports, and that no proposer has. That is safe
// whether or not this node accepted it, because no other entry can be chosen in the round.
std::optional<PlacedEntry> AcceptorRole::report_on(RoundNum round, const Ballot& asked) const {
  const bool is_applied = round <= learner_.applied();
  if (const PlacedRun* const chosen = is_applied ? nullptr : learner_.settled(round)) {
    return PlacedEntry{round, {asked.counter + 1, NodeId(0), Incarnation(0)}, chosen->at(round)};
  }
  return rules_.report(round);
}

std::vector<Promise> AcceptorRole::pages(const Prepare& prepare, VoteSections vote) const {
  SYNOD_CHECK(prepare.coord == promised(), "only a ballot that is promised gets the reports");
  const Limits& limits = shared_.options.limits;
  std::vector<Promise> pages(1);
  // The promise covers no round that the candidate can fetch: the acceptor may have dropped those
  // acceptances (H17).
  const RoundNum speaks_from = std::max(prepare.round, learner_.settled_to().next());
  std::size_t bytes = 0;
  for (RoundNum round = speaks_from, end = votes_end(); round < end; round = round.next()) {
    std::optional<PlacedEntry> report = report_on(round, prepare.coord);
    if (!report.has_value()) continue;
    const bool is_full = pages.back().accepted.size() >= limits.promise_page_entries_max ||
                         bytes + report->entry.payload.size() > limits.promise_page_bytes_max;
    if (is_full && !pages.back().accepted.empty()) {
      SYNOD_MARK("acceptor.promise-in-pages");
      pages.emplace_back();
      bytes = 0;
    }
    bytes += room_of(report->entry);
    pages.back().accepted.push_back(*std::move(report));
  }
  const std::uint32_t telling = telling_of(pages);
  for (std::size_t i = 0; i < pages.size(); ++i) {
    pages[i].telling = telling;
    pages[i].coord = prepare.coord;
    pages[i].round = prepare.round;
    pages[i].speaks_from = speaks_from;
    pages[i].page = static_cast<std::uint32_t>(i);
    pages[i].pages = static_cast<std::uint32_t>(pages.size());
  }
  pages.front().vote = std::move(vote);
  if (SYNOD_BUGGIFY("acceptor.pages-in-reverse")) std::ranges::reverse(pages);
  return pages;
}

// A node that missed the election, and has fetched all entries since, has not promised to this
// leader yet.
void AcceptorRole::grant(const LeaseRequest& request) {
  const Ballot& ballot = request.coord;
  if (!is_reasonable(ballot) || rules_.refuses(request.coord) || is_barred(ballot)) return;
  if (ballot > promised()) {
    note_counter(ballot);
    shared_.outbox.record(rules_.promise(ballot));
  }
  lessor_.on(request);
}

// --- Phase 2b: the acceptor gets a Propose, and answers with acceptances.

namespace {

// Neighbouring rounds with the same vote share one message.
void add_acceptance(Acceptance&& acceptance, std::vector<Acceptance>& accepted) {
  if (!accepted.empty()) {
    Acceptance& last = accepted.back();
    if (last.first.plus(last.count) == acceptance.first && last.vote == acceptance.vote) {
      last.count += acceptance.count;
      return;
    }
  }
  accepted.push_back(std::move(acceptance));
}

}  // namespace

// Works through the run in stretches of rounds that get the same answer. Usually that is one
// stretch, and one record.
[[gnu::flatten]] AcceptorRole::Accepting AcceptorRole::accept(const Ballot& ballot, RoundNum first,
                                                              const EntryRun& entries,
                                                              std::uint32_t bound) {
  Accepting result;
  if (!is_reasonable(ballot)) return result;
  note_counter(ballot);
  if (rules_.refuses(ballot)) {
    SYNOD_MARK("acceptor.proposal-outranked");
    result.conflict = conflict_with(ballot, first);
    return result;
  }
  // Accepting would raise the promise, which the lease forbids.
  if (is_barred(ballot)) return result;
  result.accepted = take_buffer<Acceptance>();
  Hearing hearing{{first, ballot, entries}, first.plus(bound), first, result};
  RoundNum round = first;
  for (std::size_t left = entries.size(); left > 0;) {
    const auto [judged, end] = judge(hearing, round);
    if (judged == Judged::kStop) break;
    if (judged == Judged::kNew) {
      ask_voter(hearing, round, end);
    } else {
      accept_and_record(hearing, round);
      hearing.unrecorded_from = end;
    }
    left -= end.above(std::exchange(round, end));
  }
  accept_and_record(hearing, round);
  return result;
}

// Judges the round `from`, and as many rounds after it as are in the same position.
AcceptorRole::Judgement AcceptorRole::judge(Hearing& hearing, RoundNum from) {
  const PlacedRun& run = hearing.run;
  const RunTable::Stretch settled = learner_.settled_from(from);
  RoundNum to = std::min(run.end(), settled.end);
  if (from <= learner_.applied() || settled.run != nullptr) {
    SYNOD_MARK("acceptor.proposal-for-a-settled-round");
    // The conflict names the promise, which the rounds before this one may raise.
    accept_and_record(hearing, from);
    if (!hearing.result.conflict.has_value())
      hearing.result.conflict = conflict_with(run.coord, from);
    if (settled.run == nullptr) to = std::min(to, learner_.applied().next());
    return {Judged::kAnswered, to};
  }
  const auto [before, end] = accepted_from(from);
  // A leader's own proposals are bounded by its window, and it would not repeat them to itself.
  const bool is_free = before != nullptr || run.coord.proposer == shared_.options.id;
  to = take_room(run, from, std::min(to, end), is_free);
  if (to == from) {
    SYNOD_MARK("acceptor.proposal-too-far-ahead");
    hearing.result.too_far = true;
    return {Judged::kStop, from};
  }
  if (before == nullptr) return {Judged::kNew, to};
  if (before->coord == run.coord) return judge_repeat(hearing, *before, from, to);
  SYNOD_CHECK(before->coord < run.coord, "an acceptance is replaced only at a higher ballot");
  SYNOD_MARK("acceptor.accepts-again-higher");
  return {Judged::kNew, to};
}

// The leader repeats a proposal whose acceptance it has missed. It gets the answer again, unless it
// now proposes another entry at the same ballot.
[[gnu::noinline]] AcceptorRole::Judgement AcceptorRole::judge_repeat(Hearing& hearing,
                                                                     const PlacedRun& before,
                                                                     RoundNum from, RoundNum to) {
  const PlacedRun& run = hearing.run;
  const auto is_same = [](const Entry& a, const Entry& b) {
    return a.id == b.id && a.kind == b.kind;
  };
  const auto again = entries_in(run, from, to);
  const auto same = static_cast<std::uint32_t>(
      std::ranges::mismatch(again, entries_in(before, from, to), is_same).in1 - again.begin());
  if (same == 0) {
    hearing.result.violation = "round " + to_string(from) + " has two entries at " +
                               to_string(run.coord) + ": " + to_string(before.at(from).id) +
                               " and " + to_string(run.at(from).id);
    return {Judged::kStop, from};
  }
  SYNOD_MARK("acceptor.proposal-repeated");
  add_acceptance({run.coord, from, same, {}}, hearing.result.accepted);
  return {Judged::kAnswered, from.plus(same)};
}

// Returns the end of those rounds among [from, to) for which the limits leave room. The next round
// to be applied always has room. With `is_free`, only the number of rounds is limited.
RoundNum AcceptorRole::take_room(const PlacedRun& run, RoundNum from, RoundNum to, bool is_free) {
  const RoundNum next = learner_.applied().next();
  const Limits& limits = shared_.options.limits;
  to = std::max(from, std::min(to, next.plus(limits.accepted_ahead_max)));
  RoundNum round = from == next ? from.next() : from;
  if (is_free || round >= to) return to;
  const std::uint64_t bytes = Learner::cost(entries_in(run, round, to));
  const bool is_whole = ahead_.fits_into_step(bytes, limits) &&
                        ahead_.take(bytes, to.previous(), learner_.applied(), limits);
  if (is_whole) return to;
  while (round < to && take_room(round, run.at(round))) round = round.next();
  return round;
}

// When some proposals are lost, later ones can use up the budget. Without a reserve for the gap,
// each repeat of the leader would then settle only one round.
inline bool AcceptorRole::take_room(RoundNum round, const Entry& entry) {
  const Limits& limits = shared_.options.limits;
  const RoundNum applied = learner_.applied();
  const std::uint64_t bytes = Learner::cost(entry);
  if (ahead_.take(bytes, round, applied, limits)) return true;
  const bool is_near = round.above(applied) <= limits.ahead_bytes_max / bytes;
  return is_near && round < accepted_end() && reserve_.take(bytes, round, applied, limits);
}

void AcceptorRole::ask_voter(Hearing& hearing, RoundNum from, RoundNum to) {
  const Ballot& ballot = hearing.run.coord;
  const auto count = static_cast<std::uint32_t>(discriminates(voter_) ? 1 : to.above(from));
  for (RoundNum round = from; round < to; round = round.plus(count)) {
    const Entry& entry = hearing.run.at(round);
    ProposalVote vote = trimmed_vote(shared_.options.limits, [&] {
      return voter_.vote_on_proposal({round, ballot, entry, shared_.now});
    });
    // The voter may refuse neither a built-in entry nor one that may be chosen already. No node can
    // apply later rounds before this one, so a refusal would stall the cluster.
    const bool is_refusable = entry.kind == EntryKind::kState ||
                              (entry.kind == EntryKind::kComponent && !entry.is_upgrade());
    const bool is_bound = round < hearing.bound_end;
    if (!vote.yea && is_refusable && !is_bound) {
      hearing.result.rejected.push_back({ballot, round, std::move(vote.sections)});
      accept_and_record(hearing, round);
      hearing.unrecorded_from = round.plus(count);
      continue;
    }
    if (!vote.yea) vote.sections.clear();  // They would explain a refusal.
    add_acceptance({ballot, round, count, std::move(vote.sections)}, hearing.result.accepted);
  }
}

// Accepts the rounds below `end` that have got a yes since the last record.
void AcceptorRole::accept_and_record(Hearing& hearing, RoundNum end) {
  const RoundNum from = std::exchange(hearing.unrecorded_from, end);
  if (from == end) return;
  SYNOD_CHECK(from > learner_.applied(), "an applied round gets no vote");
  const PlacedRun& run = hearing.run;
  note_votes({run.coord, from}, {run.coord, end.previous()});
  shared_.outbox.record(rules_.accept(part_to_keep(run, from, end), shared_.outbox.sequence()));
}

std::vector<NodeId> recipients_of(const Propose& propose, const ReplicaOptions& options,
                                  std::vector<NodeId> buffer) {
  std::vector<NodeId> recipients = std::move(buffer);
  // Only a hostile list is longer than the cluster can be.
  if (propose.listeners.size() <= options.limits.members_max) {
    for (const NodeId listener : propose.listeners) {
      if (listener != options.id) add_once(recipients, listener);
    }
  }
  add_once(recipients, propose.coord.proposer);
  return recipients;
}

void AcceptorRole::answer(const Propose& propose, Accepting&& answer,
                          const Electorates& electorates, bool listens) {
  SYNOD_CHECK(answer.violation.empty(), "a proposer that contradicts itself gets no answer");
  const NodeId self = shared_.options.id;
  for (Acceptance& acceptance : answer.accepted) {
    // A member that only learns keeps the entry for its commit, but has no vote to send.
    const ElectoratePtr& voters = electorates.at(acceptance.first);
    const bool only_learns = voters != nullptr ? !std::ranges::contains(voters->acceptors(), self)
                                               : electorates.needs_no_memory(self);
    if (only_learns) continue;
    // A repeated proposal writes nothing, so a held vote would wait for ever.
    if (listens && shared_.outbox.has_records()) hold(acceptance);
    shared_.outbox.send_after_records(
        recipients_of(propose, shared_.options, take_buffer<NodeId>()), std::move(acceptance));
  }
  give_buffer(answer.accepted);
  const NodeId leader = propose.coord.proposer;
  for (Rejection& rejection : answer.rejected) shared_.outbox.send(leader, std::move(rejection));
  if (answer.conflict.has_value()) shared_.outbox.send(leader, std::move(*answer.conflict));
}

}  // namespace synod::protocol

#include "protocol/paxos/acceptor.hpp"

#include <algorithm>
#include <exception>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

namespace {

// Keeps as many of the sections as fit, from the front.
void trim(VoteSections& sections, std::size_t bytes_max) {
  std::size_t bytes = 0;
  const auto overflows = [&](const VoteSection& section) {
    bytes += section.name.size() + section.bytes.size();
    return bytes > bytes_max;
  };
  sections.erase(std::ranges::find_if(sections, overflows), sections.end());
}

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

void Acceptor::note_counter(const CoordNum& coord) {
  if (reasonable(coord)) counter_seen_ = std::max(counter_seen_, coord.counter);
}

// The promise never falls, so one huge counter could use up the numbers for all later campaigns.
bool Acceptor::reasonable(const CoordNum& coord) const {
  const std::uint64_t base = std::max(counter_seen_, promised_.counter);
  return coord.counter <= base || coord.counter - base <= shared_.options.limits.counter_jump_max;
}

bool Acceptor::is_outranked(const CoordNum& coord) const { return coord < promised_; }

bool Acceptor::is_barred(const CoordNum& coord) {
  if (!lessor_.bars(coord)) return false;
  lessor_.yield();
  return true;
}

// A node that missed the election, and fetched all entries since, has not promised to this leader.
void Acceptor::grant(const LeaseRequest& request) {
  if (!reasonable(request.coord) || is_outranked(request.coord) || is_barred(request.coord)) return;
  if (request.coord > promised_) {
    note_counter(request.coord);
    promised_ = request.coord;
    shared_.outbox.record(PromiseRecord{promised_});
  }
  lessor_.on(request);
}

Conflict Acceptor::conflict_with(CoordNum coord, RoundNum round) const {
  Conflict conflict;
  conflict.coord = coord;
  conflict.round = round;
  conflict.promised = promised_;
  conflict.settled_to = learner_.settled_to();
  if (const PlacedRun* settled = learner_.settled(round); settled != nullptr) {
    conflict.settled = settled->placed(round);
  }
  return conflict;
}

// Phase 1b (Lamport, "Paxos Made Simple", section 2.2). One promise covers all rounds (section 3).
Acceptor::PrepareAnswer Acceptor::prepare(const Prepare& prepare) {
  if (!reasonable(prepare.coord)) return std::monostate();
  note_counter(prepare.coord);
  if (is_outranked(prepare.coord)) {
    SYNOD_MARK("acceptor.prepare-outranked");
    return conflict_with(prepare.coord, prepare.round);
  }
  // The same campaign asks again: its answer may have been lost. The promise is already recorded.
  if (prepare.coord == promised_) {
    SYNOD_MARK("acceptor.prepare-repeated");
    note_votes({promised_, {}}, {promised_, {}});
    return Promising{};
  }
  if (is_barred(prepare.coord)) return std::monostate();

  CandidateVote vote;
  try {
    vote = voter_.vote_on_candidate({prepare.round, prepare.coord, shared_.now});
  } catch (...) {
    vote = {false, {}};
  }
  trim(vote.sections, shared_.options.limits.vote_bytes_max);
  if (!vote.yea) return Abstention{prepare.coord, prepare.round, std::move(vote.sections)};

  promised_ = prepare.coord;
  shared_.outbox.record(PromiseRecord{promised_});
  note_votes({promised_, {}}, {promised_, {}});
  return Promising{std::move(vote.sections)};
}

void Acceptor::note_votes(const VoteMark& first, const VoteMark& last) {
  if (last <= at_start_) return;
  const bool is_first = cast_.highest == VoteMark();
  cast_ = {is_first ? first : std::min(cast_.lowest, first), std::max(cast_.highest, last)};
}

// 1. The node accepts an entry and applies it. 2. A checkpoint keeps the entry as committed, and
// drops the acceptance. 3. After a restart the node cannot apply the round again, because its state
// fails or a lower round is open. The committed entry then stands for the acceptance (H17).
//
// Its own number may be lower than that of the acceptance. So it is reported at a number that
// outranks all other reports, and that no proposer has. That is safe whether or not the node
// accepted it: no other entry can be chosen in this round.
std::optional<PlacedEntry> Acceptor::report_on(RoundNum round, const CoordNum& asked) const {
  const bool is_applied = round <= learner_.applied();
  if (const PlacedRun* const committed = is_applied ? nullptr : learner_.settled(round)) {
    return PlacedEntry{round, {asked.counter + 1, NodeId(0), Incarnation(0)}, committed->at(round)};
  }
  const HeldRun* const accepted = accepted_.find(round);
  return accepted != nullptr ? std::optional(accepted->placed(round)) : std::nullopt;
}

std::vector<Promise> Acceptor::pages(const Prepare& prepare, VoteSections vote) const {
  const Limits& limits = shared_.options.limits;
  std::vector<Promise> pages(1);
  // The promise covers no round that the candidate can fetch: the acceptor may have dropped those
  // acceptances (H17).
  const RoundNum speaks_from = std::max(prepare.round, learner_.settled_to().next());
  std::size_t bytes = 0;
  for (RoundNum round = speaks_from, end = votes_end(); round < end; round = round.next()) {
    std::optional<PlacedEntry> report = report_on(round, prepare.coord);
    if (!report.has_value()) continue;
    const bool full = pages.back().accepted.size() >= limits.promise_page_entries_max ||
                      bytes + report->entry.payload.size() > limits.promise_page_bytes_max;
    if (full && !pages.back().accepted.empty()) {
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
  if (SYNOD_BUGGIFY("acceptor.pages-in-reverse")) std::reverse(pages.begin(), pages.end());
  return pages;
}

// Phase 2b: the acceptor accepts unless it has promised a higher number ("Paxos Made Simple", P1a).
[[gnu::flatten]] Acceptor::Accepting Acceptor::accept(const CoordNum& coord, RoundNum first,
                                                      const EntryRun& entries,
                                                      std::uint32_t bound) {
  Accepting result;
  if (!reasonable(coord)) return result;
  note_counter(coord);
  if (is_outranked(coord)) {
    SYNOD_MARK("acceptor.proposal-outranked");
    result.conflict = conflict_with(coord, first);
    return result;
  }
  // Accepting would raise the promise.
  if (is_barred(coord)) return result;
  result.accepted = shared_.spares.acceptances.take();
  Hearing hearing{{first, coord, entries}, first.plus(bound), first, result};
  RoundNum round = first;
  for (std::size_t left = entries.size(); left > 0;) {
    const auto [judged, end] = judge(hearing.run, round, result);
    if (judged == Judged::kStop) break;
    judged == Judged::kOpen ? vote_on(hearing, round, end) : pass_over(hearing, round, end);
    left -= end.above(std::exchange(round, end));
  }
  pass_over(hearing, round, round);
  return result;
}

// The answer for the new rounds leaves only after their record is durable.
void Acceptor::pass_over(Hearing& hearing, RoundNum from, RoundNum to) {
  const PlacedRun& run = hearing.run;
  const RoundNum new_from = std::exchange(hearing.new_from, to);
  if (new_from == from) return;
  SYNOD_CHECK(run.coord == promised_, "an acceptance raises the promise to its number");
  PlacedRun part = part_to_keep(run, new_from, from);
  note_votes({run.coord, new_from}, {run.coord, from.previous()});
  accepted_.put(part, shared_.outbox.sequence());
  shared_.outbox.record(AcceptedRecord{std::move(part)});
}

Acceptor::Judgement Acceptor::judge(const PlacedRun& run, RoundNum from, Accepting& result) {
  const RunTable::Stretch settled = learner_.settled_from(from);
  RoundNum to = std::min(run.end(), settled.end);
  if (from <= learner_.applied() || settled.run != nullptr) {
    SYNOD_MARK("acceptor.proposal-for-a-settled-round");
    if (!result.conflict.has_value()) result.conflict = conflict_with(run.coord, from);
    if (settled.run == nullptr) to = std::min(to, learner_.applied().next());
    return {Judged::kNothingToKeep, to};
  }
  const auto [before, end] = accepted_.from(from);
  // A leader's own proposals are bounded by its window, and it would not repeat them to itself.
  const bool is_free = before != nullptr || run.coord.proposer == shared_.options.id;
  to = take_room(run, from, std::min(to, end), is_free);
  if (to == from) {
    SYNOD_MARK("acceptor.proposal-too-far-ahead");
    result.too_far = true;
    return {Judged::kStop, from};
  }
  if (before == nullptr) return {Judged::kOpen, to};
  if (before->coord == run.coord) return judge_repeat(run, *before, from, to, result);
  SYNOD_CHECK(before->coord < run.coord, "accepted above the promise");
  SYNOD_MARK("acceptor.accepts-again-higher");
  return {Judged::kOpen, to};
}

[[gnu::noinline]] Acceptor::Judgement Acceptor::judge_repeat(const PlacedRun& run,
                                                             const PlacedRun& before, RoundNum from,
                                                             RoundNum to, Accepting& result) {
  const auto is_same = [](const Entry& a, const Entry& b) {
    return a.id == b.id && a.kind == b.kind;
  };
  const auto again = entries_in(run, from, to);
  const auto same = static_cast<std::uint32_t>(
      std::ranges::mismatch(again, entries_in(before, from, to), is_same).in1 - again.begin());
  if (same == 0) {
    result.violation = "round " + to_string(from) + " has two entries at " + to_string(run.coord) +
                       ": " + to_string(before.at(from).id) + " and " + to_string(run.at(from).id);
    return {Judged::kStop, from};
  }
  SYNOD_MARK("acceptor.proposal-repeated");
  add_acceptance({run.coord, from, same, {}}, result);
  return {Judged::kNothingToKeep, from.plus(same)};
}

void Acceptor::vote_on(Hearing& hearing, RoundNum from, RoundNum to) {
  const CoordNum& coord = hearing.run.coord;
  const auto count = static_cast<std::uint32_t>(discriminates(voter_) ? 1 : to.above(from));
  for (RoundNum round = from; round < to; round = round.plus(count)) {
    const Entry& entry = hearing.run.at(round);
    ProposalVote vote = ask_voter(round, coord, entry);
    // The voter may refuse neither a built-in entry nor one that may be chosen already. No node can
    // apply later rounds before this one, so a refusal would stall the cluster.
    const bool is_refusable =
        entry.kind == EntryKind::kState || entry.kind == EntryKind::kComponent;
    const bool is_bound = round < hearing.bound_end;
    const bool may_refuse = is_refusable && !is_bound;
    if (!vote.yea && may_refuse) {
      hearing.result.rejected.push_back({coord, round, std::move(vote.sections)});
      pass_over(hearing, round, round.plus(count));
      continue;
    }
    if (!vote.yea) vote.sections.clear();  // They explain a refusal.
    // This node may have missed the Prepare. Without the promise, a lower number could later
    // replace this acceptance, although a quorum has counted it.
    promised_ = coord;
    add_acceptance({coord, round, count, std::move(vote.sections)}, hearing.result);
  }
}

[[gnu::flatten]] RoundNum Acceptor::take_room(const PlacedRun& run, RoundNum from, RoundNum to,
                                              bool is_free) {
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

// 1. Some proposals are lost. 2. Later ones use up the budget. 3. Without a reserve for the next
// rounds, each repeat of the leader would settle only one of them.
inline bool Acceptor::take_room(RoundNum round, const Entry& entry) {
  const Limits& limits = shared_.options.limits;
  const RoundNum applied = learner_.applied();
  const std::uint64_t bytes = Learner::cost(entry);
  if (ahead_.take(bytes, round, applied, limits)) return true;
  const bool is_near = round.above(applied) <= limits.ahead_bytes_max / bytes;
  return is_near && round < accepted_.end() && reserve_.take(bytes, round, applied, limits);
}

inline ProposalVote Acceptor::ask_voter(RoundNum round, const CoordNum& coord, const Entry& entry) {
  try {
    ProposalVote vote = voter_.vote_on_proposal({round, coord, entry, shared_.now});
    if (!vote.sections.empty()) trim(vote.sections, shared_.options.limits.vote_bytes_max);
    return vote;
  } catch (...) {
    return {false, {}};
  }
}

inline void Acceptor::add_acceptance(Acceptance&& acceptance, Accepting& result) {
  if (!result.accepted.empty()) {
    Acceptance& last = result.accepted.back();
    if (last.first.plus(last.count) == acceptance.first && last.vote == acceptance.vote) {
      last.count += acceptance.count;
      return;
    }
  }
  result.accepted.push_back(std::move(acceptance));
}

void Acceptor::installed(RoundNum round) { drop_applied(round); }

void Acceptor::restore(const PromiseRecord& record) {
  promised_ = std::max(promised_, record.coord);
  counter_seen_ = std::max(counter_seen_, promised_.counter);
}

void Acceptor::restore(const AcceptedRecord& record) {
  const PlacedRun& run = record.run;
  // Accepting raises the promise without a PromiseRecord, so the replay must raise it too.
  restore(PromiseRecord{run.coord});
  for (RoundNum at = std::max(run.first, accepted_.first()); at < run.end(); at = at.next()) {
    const HeldRun* const before = accepted_.find(at);
    if (before == nullptr || before->coord <= run.coord) accepted_.put(run.part(at, at.next()), 0);
  }
}

void Acceptor::end_replay() {
  lessor_.end_replay(promised_);
  at_start_ = {promised_, std::max(votes_end().previous(), shared_.floor)};
  accepted_.visit_from(accepted_.first(), [this](RoundNum round, const Entry& entry) {
    ahead_.charge(Learner::cost(entry), round, shared_.options.limits);
  });
}

void Acceptor::write_anew() {
  shared_.outbox.record(PromiseRecord{promised_});
  lessor_.write_anew();
  accepted_.renew(accepted_.first(), shared_.outbox.sequence(),
                  [this](const PlacedRun& run) { shared_.outbox.record(AcceptedRecord{run}); });
}

}  // namespace synod::protocol

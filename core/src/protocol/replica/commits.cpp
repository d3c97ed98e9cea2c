#include "protocol/replica/commits.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/paxos/commit_by_id.hpp"

namespace synod::protocol {

void Commits::on(NodeId from, const Commit& message) {
  if (!message.entries.empty() || !message.by_id.empty()) fetcher_.heard();
  RoundNum highest;
  CoordNum coord;
  for (const PlacedRun& run : runs_of(message.entries)) {
    commit(run, from);
    highest = std::max(highest, run.last());
    coord = std::max(coord, run.coord);
  }
  for (const CommitRun& run : message.by_id) {
    commit_by_id(run, from);
    if (!run.ids.empty()) highest = std::max(highest, run.first.plus(run.ids.size() - 1));
    coord = std::max(coord, run.coord);
  }
  if (coord.proposer == from) shared_.report_directive(DirectiveKind::kCommit, highest, coord);
}

RunTable::Stretch Commits::holder_of(const PlacedRun& run, RoundNum from) const {
  const auto [held, end] = acceptor_.accepted_from(from);
  const RoundNum to = std::min({run.end(), end, learner_.settled_from(from).end});
  if (held == nullptr || &held->at(from) == &run.at(from)) return {held, to};
  const bool is_same = held->at(from) == run.at(from);
  RoundNum round = from.next();
  while (round < to && (held->at(round) == run.at(round)) == is_same) round = round.next();
  return {is_same ? held : nullptr, round};
}

// Learns each stretch of new rounds with one holder as a whole. Usually that is the whole run.
void Commits::commit(const PlacedRun& run, NodeId told_by) {
  using enum Learner::Learned;
  const RoundNum end = run.end();
  RoundNum from = run.first;
  const HeldRun* holder = nullptr;
  for (RoundNum at = from; at < end;) {
    const auto [held, held_to] = holder_of(run, at);
    const auto [learned, to] = learner_.admit(run, at, held_to, held != nullptr);
    if (learned != kNew || held != holder) {
      if (from < at) learn(part_to_keep(run, from, at), holder, told_by);
      if (learned == kContradiction) return violate_by_two_entries(at, run.at(at).id, told_by);
      if (learned == kTooFar) fetcher_.settled_elsewhere(told_by, learner_.applied().next());
      from = learned == kNew ? at : to;
      holder = held;
    }
    at = to;
  }
  if (from < end) learn(part_to_keep(run, from, end), holder, told_by);
}

void Commits::learn(PlacedRun run, const HeldRun* holder, NodeId told_by) {
  SYNOD_CHECK(holder == nullptr || (holder->first <= run.first && run.end() <= holder->end()),
              "the record of the holder covers all these rounds");
  learner_.keep(run, holder != nullptr ? std::optional(holder->sequence) : std::nullopt, holder);
  learner_.saw(run.last());
  if (run.first == learner_.applied().next()) strangers_.supplied_by(told_by);
  proposer_.settled(run);
  if (discriminates(voter_)) show_to_voter(run);
  shared_.outbox.frequent_event([&run] { return Committed{std::move(run)}; });
}

void Commits::show_to_voter(const PlacedRun& run) {
  for (RoundNum at = run.first, end = run.end(); at < end; at = at.next()) {
    try {
      voter_.observe_commit({at, run.coord, run.at(at), shared_.now});
    } catch (...) {
      shared_.outbox.event(Warning{"the voter threw an exception in observe_commit()"});
    }
  }
}

RunTable::Stretch Commits::resolve(const CommitRun& run, RoundNum round, NodeId told_by) {
  const EntryId& id = run.ids[round.above(run.first)];
  const auto [known, known_to] = learner_.settled_from(round);
  const RoundNum to = std::min(run.first.plus(run.ids.size()), known_to);
  if (known != nullptr) {
    if (known->at(round).id != id) violate_by_two_entries(round, id, told_by);
    return {nullptr, paxos::end_of_same_ids(*known, run, round.next(), to)};
  }
  if (round <= learner_.applied()) return {nullptr, std::min(to, learner_.applied().next())};
  using enum paxos::CommitById::Verdict;
  const RunTable::Stretch accepted = acceptor_.accepted_from(round);
  const auto [verdict, end] = paxos::judge_commit_by_id(run, round, to, accepted);
  if (verdict == kHeld) return {accepted.run, end};
  if (verdict == kContradiction) {
    violations_.report_contradiction("round " + to_string(round) + " is committed at " +
                                     to_string(run.coord) +
                                     " with another entry than this node accepted at that number");
    return {nullptr, end};
  }
  SYNOD_MARK("replica.commit-of-what-it-does-not-hold");
  if (verdict == kOtherId) SYNOD_MARK("replica.commit-of-another-id-than-it-holds");
  fetcher_.gap_below(end.previous(), told_by);
  return {nullptr, end};
}

void Commits::commit_by_id(const CommitRun& run, NodeId told_by) {
  const RoundNum end = run.first.plus(run.ids.size());
  RoundNum from = run.first;
  const HeldRun* holder = nullptr;
  const auto commit_below = [&](RoundNum to) {
    if (holder != nullptr)
      commit({from, run.coord, part_to_keep(*holder, from, to).entries}, told_by);
    from = to;
  };
  for (RoundNum at = from; at < end;) {
    const auto [held, to] = resolve(run, at, told_by);
    if (held == nullptr && violations_.any()) return;
    if (held != holder) commit_below(at);
    holder = held;
    at = to;
  }
  commit_below(end);
}

void Commits::violate_by_two_entries(RoundNum round, const EntryId& id, NodeId told_by) {
  violations_.report_contradiction(
      "round " + to_string(round) + " is committed with two entries: " + to_string(id) +
      " at node " + to_string(told_by) + ", and another one at this node");
}

}  // namespace synod::protocol

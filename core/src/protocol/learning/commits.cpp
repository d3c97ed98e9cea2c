#include "protocol/learning/commits.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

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

inline const HeldRun* Commits::holder_of(const PlacedRun& run, RoundNum round) const {
  const HeldRun* const held = acceptor_.accepted(round);
  const Entry& entry = run.at(round);
  return held != nullptr && (&held->at(round) == &entry || held->at(round) == entry) ? held
                                                                                     : nullptr;
}

// Learns each stretch of new rounds with one holder as a whole. Usually that is the whole run.
void Commits::commit(const PlacedRun& run, NodeId told_by) {
  using enum Learner::Learned;
  const RoundNum end = run.end();
  RoundNum from = run.first;
  const HeldRun* holder = nullptr;
  for (RoundNum at = from; at < end; at = at.next()) {
    const HeldRun* const held = holder_of(run, at);
    const Learner::Learned learned = learner_.admit(run, at, held != nullptr);
    if (learned == kNew && held == holder) continue;
    if (from < at) learn(part_to_keep(run, from, at), holder, told_by);
    if (learned == kContradiction) return violate_by_two_entries(at, run.at(at).id, told_by);
    if (learned == kTooFar) fetcher_.settled_elsewhere(told_by, learner_.applied().next());
    from = learned == kNew ? at : at.next();
    holder = held;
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
  for (RoundNum at = run.first, end = run.end(); at < end; at = at.next()) {
    try {
      voter_.observe_commit({at, run.coord, run.at(at), shared_.now});
    } catch (...) {
      shared_.outbox.event(Warning{"the voter threw an exception in observe_commit()"});
    }
  }
  shared_.outbox.event(Committed{std::move(run)});
}

// Every proposal at the chosen number or above has the chosen entry (Lamport, "Paxos Made Simple",
// P2b). An acceptance at a lower number proves nothing.
inline const HeldRun* Commits::resolve(const CommitRun& run, RoundNum round, NodeId told_by) {
  const EntryId& id = run.ids[round.above(run.first)];
  const PlacedRun* const known = learner_.settled(round);
  if (known != nullptr && known->at(round).id != id) violate_by_two_entries(round, id, told_by);
  if (known != nullptr || round <= learner_.applied()) return nullptr;
  const HeldRun* const accepted = acceptor_.accepted(round);
  const bool held = accepted != nullptr && accepted->coord >= run.coord;
  if (held && accepted->at(round).id == id) return accepted;
  if (held && accepted->coord == run.coord) {
    violations_.report_contradiction("round " + to_string(round) + " is committed at " +
                                     to_string(run.coord) +
                                     " with another entry than this node accepted at that number");
    return nullptr;
  }
  SYNOD_MARK("replica.commit-of-what-it-does-not-hold");
  if (held) SYNOD_MARK("replica.commit-of-another-id-than-it-holds");
  fetcher_.gap_below(round, told_by);
  return nullptr;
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
  for (RoundNum at = from; at < end; at = at.next()) {
    const HeldRun* const held = resolve(run, at, told_by);
    if (held == nullptr && violations_.any()) return;
    if (held != holder) commit_below(at);
    holder = held;
  }
  commit_below(end);
}

void Commits::violate_by_two_entries(RoundNum round, const EntryId& id, NodeId told_by) {
  violations_.report_contradiction(
      "round " + to_string(round) + " is committed with two entries: " + to_string(id) +
      " at node " + to_string(told_by) + ", and another one at this node");
}

}  // namespace synod::protocol

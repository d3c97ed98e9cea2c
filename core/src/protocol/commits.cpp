#include "protocol/commits.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/probe.hpp>

#include "base/mutants.hpp"

namespace synod {

void Commits::on(NodeId from, const Commit& message) {
  if (!message.entries.empty() || !message.by_id.empty()) fetcher_.heard();
  RoundNum highest;
  CoordNum coord;
  for (const PlacedEntry& placed : message.entries) {
    commit(placed, from);
    highest = std::max(highest, placed.round);
    coord = std::max(coord, placed.coord);
  }
  for (const CommitRun& run : message.by_id) {
    commit_by_id(run, from);
    if (!run.ids.empty()) highest = std::max(highest, run.first.plus(run.ids.size() - 1));
    coord = std::max(coord, run.coord);
  }
  if (coord.proposer == from) shared_.report_directive(DirectiveKind::kCommit, highest, coord);
}

void Commits::commit(PlacedEntry placed, NodeId told_by) {
  if (placed.round == RoundNum(0)) return;
  const Acceptor::Accepted* accepted = acceptor_.accepted(placed.round);
  const bool held = accepted != nullptr && accepted->entry == placed.entry;
  const auto held_by = held ? std::optional(accepted->sequence) : std::nullopt;
  switch (learner_.learn(placed, held_by)) {
    case Learner::Learned::kContradiction:
      return violate_by_two_entries(placed.round, placed.entry.id, told_by);
    case Learner::Learned::kTooFar:
      return fetcher_.settled_elsewhere(told_by, learner_.applied().next());
    case Learner::Learned::kKnown:
      return;
    case Learner::Learned::kNew:
      break;
  }
  learner_.saw(placed.round);
  if (placed.round == learner_.applied().next()) strangers_.supplied_by(told_by);
  proposer_.settled(placed);
  try {
    voter_.observe_commit({placed.round, placed.coord, placed.entry, shared_.now});
  } catch (...) {
    shared_.outbox.event(Warning{"the voter threw an exception in observe_commit()"});
  }
  shared_.outbox.event(Committed{std::move(placed)});
}

void Commits::commit_by_id(const CommitRun& run, NodeId told_by) {
  RoundNum round = run.first;
  for (const EntryId& id : run.ids) {
    if (const PlacedEntry* known = learner_.settled(round); known != nullptr) {
      if (known->entry.id != id) {
        return violate_by_two_entries(round, id, told_by);
      }
    } else if (round > learner_.applied()) {
      const Acceptor::Accepted* accepted = acceptor_.accepted(round);
      const bool anything = SYNOD_MUTANT("commit-by-id-without-number");
      const bool held = accepted != nullptr && (accepted->coord >= run.coord || anything);
      if (held && accepted->coord == run.coord && accepted->entry.id != id && !anything) {
        return violations_.report_contradiction(
            "round " + to_string(round) + " is committed at " + to_string(run.coord) +
            " with another entry than this node accepted at that number");
      }
      if (held && (accepted->entry.id == id || anything)) {
        commit({round, run.coord, accepted->entry}, told_by);
      } else {
        SYNOD_MARK("replica.commit-of-what-it-does-not-hold");
        if (held) SYNOD_MARK("replica.commit-of-another-id-than-it-holds");
        fetcher_.gap_below(round, told_by);
      }
    }
    round = round.next();
  }
}

void Commits::violate_by_two_entries(RoundNum round, const EntryId& id, NodeId told_by) {
  violations_.report_contradiction(
      "round " + to_string(round) + " is committed with two entries: " + to_string(id) +
      " at node " + to_string(told_by) + ", and another one at this node");
}

}  // namespace synod

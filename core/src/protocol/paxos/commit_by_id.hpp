// Commit-by-id: a leader tells an acceptor what is chosen without sending the entry again. It names
// only the round, the ballot and the id. ballot.hpp has the terms.
#pragma once

#include <algorithm>
#include <cstdint>

#include <synod/detail/check.hpp>
#include <synod/message.hpp>

#include "protocol/shared/run_table.hpp"

namespace synod::protocol::paxos {

// What a commit by id means at one acceptor, from some round up to `end`.
struct CommitById {
  enum class Verdict : std::uint8_t {
    kHeld,           // The accepted entries are the chosen ones.
    kMissing,        // Nothing is accepted at that ballot or above, so the node must fetch.
    kOtherId,        // Another id is accepted at a higher ballot. The node must fetch too.
    kContradiction,  // One ballot has two entries. Some node has broken the rules, so this stops.
  };
  Verdict verdict;
  RoundNum end;
};

// The first of the rounds [from, to) in which `held` has another id than `run` names; else `to`.
[[nodiscard]] inline RoundNum end_of_same_ids(const PlacedRun& held, const CommitRun& run,
                                              RoundNum from, RoundNum to) {
  const EntryId* id = run.ids.data() + from.above(run.first);
  const auto entries = entries_in(held, from, to);
  const auto differs = [&id](const Entry& entry) { return entry.id != *id++; };
  return from.plus(std::ranges::find_if(entries, differs) - entries.begin());
}

// The commit refers to an accepted entry only if that has the id, and the commit's ballot or a
// higher one: every such proposal has the chosen entry (section 2.2, P2b). An acceptance at a
// lower ballot proves nothing, even with that id: a client's retry keeps its id, but may differ in
// Entry::released_below, and all nodes must apply the same.
//
// Judges the rounds from `round` on, and at most up to `to`, as far as they have one verdict.
// `accepted` is the stretch of Acceptor::accepted() that begins at `round`.
[[nodiscard]] inline CommitById judge_commit_by_id(const CommitRun& commit, RoundNum round,
                                                   RoundNum to, const RunTable::Stretch& accepted) {
  using enum CommitById::Verdict;
  const bool is_named =
      commit.first <= round && round < to && to.above(commit.first) <= commit.ids.size();
  SYNOD_CHECK(is_named, "the commit names these rounds");
  const HeldRun* const held = accepted.run;
  const RoundNum end = std::min(to, accepted.end);
  if (held == nullptr || held->coord < commit.coord) return {kMissing, end};
  const RoundNum same_end = end_of_same_ids(*held, commit, round, end);
  if (same_end > round) return {kHeld, same_end};
  return {held->coord == commit.coord ? kContradiction : kOtherId, round.next()};
}

}  // namespace synod::protocol::paxos

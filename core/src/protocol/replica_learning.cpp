// Learning: commits, applying in order, fetching, and reading a journal back.
#include <algorithm>
#include <utility>

#include <synod/check.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod {

// --- Commits.

void Replica::Implementation::violate_by_two_entries(RoundNum round, const EntryId& id,
                                                     NodeId told_by) {
  violations_.report_contradiction(
      "round " + to_string(round) + " is committed with two entries: " + to_string(id) +
      " at node " + to_string(told_by) + ", and another one at this node");
}

void Replica::Implementation::commit(PlacedEntry placed, NodeId told_by) {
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

// H6: only what was accepted at that number, or at a later one with the same id, is what is meant.
void Replica::Implementation::commit_by_id(const CommitRun& run, NodeId told_by) {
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

void Replica::Implementation::on(From from, const Commit& message) {
  if (!message.entries.empty() || !message.by_id.empty()) fetcher_.heard();
  RoundNum highest;
  CoordNum coord;
  for (const PlacedEntry& placed : message.entries) {
    commit(placed, from.first);
    highest = std::max(highest, placed.round);
    coord = std::max(coord, placed.coord);
  }
  for (const CommitRun& run : message.by_id) {
    commit_by_id(run, from.first);
    if (!run.ids.empty()) highest = std::max(highest, run.first.plus(run.ids.size() - 1));
    coord = std::max(coord, run.coord);
  }
  if (coord.proposer == from.first)
    shared_.report_directive(DirectiveKind::kCommit, highest, coord);
}

// --- Applying.

std::uint64_t Replica::Implementation::concurrency() const {
  return std::clamp<std::uint64_t>(state_.concurrency(), 1, Electorates::kWindowMax);
}

// The members are settled further ahead where the window shrank.
// A leader does not propose where its own acceptor would not accept yet: nothing would repeat that vote.
RoundNum Replica::Implementation::window_end() const {
  const Limits& limits = shared_.options.limits;
  const RoundNum applied = learner_.applied();
  // A change binds after the largest recent window. A small one would take minutes to get there.
  const std::uint64_t to_change = electorates_.last_change().previous().above(applied);
  const std::uint64_t window =
      std::min({std::max(concurrency(), to_change), limits.window_max, limits.accepted_ahead_max});
  return std::min(electorates_.known_to(), applied.plus(window));
}

bool Replica::Implementation::extend_window(std::uint64_t rounds) {
  if (!learner_.has_state() || !electorates_.genesis().has_value()) return true;
  const RoundNum known_to = learner_.applied().plus(rounds);
  const std::shared_ptr<const Cluster> wanted = state_.cluster();
  if (const std::string_view fault = state_.fault(); !fault.empty()) {
    eject(std::string(fault));
    return false;
  }
  electorates_.extend(known_to, wanted);
  return true;
}

// Applies the next round, with what its entry says of the members.
void Replica::Implementation::apply(const PlacedEntry& placed) {
  Applied step{placed, std::nullopt, 0, std::nullopt};
  const ApplyResult result = learner_.apply(step);
  const auto& [round, coord, entry] = placed;
  if (entry.kind == EntryKind::kMembers) {
    MembersChange change;
    if (decode(entry.payload, change)) reconfiguration_.apply(change, round);
  } else if (entry.kind == EntryKind::kReadmit) {
    Readmit readmit;
    if (decode(entry.payload, readmit) && electorates_.readmit(readmit, round)) {
      peers_.admitted(readmit.node);
    }
  }
  if (result.ejected) return eject("round " + to_string(round) + ": " + result.reason);
  const std::uint64_t window = concurrency();
  step.concurrency = window;
  if (!learner_.is_replaying()) shared_.outbox.event(std::move(step));
  (void)extend_window(window);
}

void Replica::Implementation::apply_ready() {
  // No electorate is known before the genesis: nothing can have been chosen.
  if (learner_.next() == nullptr || !electorates_.genesis().has_value()) return;
  while (const PlacedEntry* const placed = learner_.next()) apply(*placed);
  const RoundNum applied = learner_.applied();
  learner_.saw(applied);
  acceptor_.drop_applied(applied);
  proposer_.forget_applied();
  witness_.forget_applied(applied);
  electorates_.forget_below(applied);
}

void Replica::Implementation::eject(const std::string& reason) {
  if (!learner_.has_state()) return;
  resign({}, AppendErrorKind::kDisoriented);
  const AppendError error{.kind = AppendErrorKind::kDisoriented, .fate = Fate::kDidNotHappen};
  proposer_.fail_queue(error);
  reads_.fail_all(error);
  election_.stop();
  snapshots_.saver().abandon();
  learner_.drop_state();
  fetcher_.lost_state();
  ejected_ = "the node dropped its state: " + reason;
  shared_.outbox.event(Ejected{learner_.applied(), reason});
}

// --- Fetching.

// For a mutant: an acceptance alone says nothing about what is chosen.
void Replica::Implementation::take_accepted_for_committed() {
  for (RoundNum round = learner_.applied().next(); round < acceptor_.accepted_end();
       round = round.next()) {
    const Acceptor::Accepted* accepted = acceptor_.accepted(round);
    if (accepted != nullptr) commit({round, accepted->coord, accepted->entry}, shared_.options.id);
  }
}

void Replica::Implementation::on(From from, const Fetch& fetch) {
  if (SYNOD_MUTANT("fetch-serves-accepted")) take_accepted_for_committed();
  const Limits& limits = shared_.options.limits;
  Entries answer;
  answer.nonce = fetch.nonce;
  answer.first = fetch.first;
  answer.settled_to = learner_.applied();
  answer.retained_from = learner_.retained_from();
  answer.durable_to = learner_.durably_applied();
  std::size_t bytes = 0;
  for (RoundNum round = fetch.first; round <= fetch.last; round = round.next()) {
    const PlacedEntry* placed = learner_.settled(round);
    if (placed == nullptr || answer.entries.size() >= limits.fetch_entries_max) break;
    bytes += room_of(placed->entry);
    if (bytes > limits.fetch_bytes_max && !answer.entries.empty()) break;
    if (SYNOD_BUGGIFY("replica.answers-a-fetch-in-part")) break;
    answer.entries.push_back(*placed);
  }
  doorkeeper_.charge(from.first, bytes);
  shared_.outbox.send(from.first, std::move(answer));
}

void Replica::Implementation::on(From from, const Entries& entries) {
  for (const PlacedEntry& placed : entries.entries) commit(placed, from.first);
  if (from.first == snapshots_.receiver().sender() && !entries.entries.empty()) {
    snapshots_.receiver().made_progress(learner_.applied());
  }
  fetcher_.on(from.first, entries);
  const std::uint64_t ahead = shared_.options.limits.accepted_ahead_max;
  learner_.saw(std::min(entries.settled_to, learner_.applied().plus(ahead)));
  shared_.outbox.event(PeerProgress{from.first, entries.settled_to, entries.retained_from});
  if (removal_.on(from.first, from.second, entries)) {
    const RoundNum first = entries.settled_to.next();
    on(from, Fetch{0, first, first.plus(shared_.options.limits.fetch_entries_max)});
  }
}

// --- Time.

void Replica::Implementation::on(From from, const TimeQuery& query) {
  if (may_vote()) timekeeper_.on(from.first, query);
}

void Replica::Implementation::on(From from, const TimeAnswer& answer) {
  timekeeper_.on(from.first, from.second, answer);
}

void Replica::Implementation::pass_time() {
  timekeeper_.follow(learner_.time_step());
  if (!proposer_.leads() || !learner_.has_state()) return;
  const Duration shortest = learner_.shortest_timeout();
  if (shortest == Duration::max()) return;
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  if (electorate == nullptr) return;
  const auto step = timekeeper_.due(*electorate, shortest);
  // Steps go before the clients' entries. If rounds are slow, repeats would fill the window.
  if (!step.has_value() || proposer_.is_under_way(EntryKind::kTime)) return;
  proposer_.enqueue_built_in(EntryKind::kTime, encode(*step));
}

// --- Reading a journal back.

void Replica::Implementation::replay(Recovered recovered) {
  learner_.begin_replay();
  journal_.replay_genesis(recovered.records);
  if (const GenesisMap* const map = founding_.complete_map()) {
    cluster_id_ = identity_of(shared_.options.cluster, *map);
  }
  if (recovered.snapshot.has_value()) install(*recovered.snapshot);
  if (violations_.any()) return;
  journal_.replay(recovered.records);
  // The node was stopped after it had saved another node's snapshot, and before the checkpoint: what
  // is recorded from here on rests on it, and the storage has to know (H19).
  if (recovered.snapshot.has_value() &&
      journal_.replayed_mark() < recovered.snapshot->saved.round) {
    snapshots_.want_checkpoint(recovered.snapshot->saved.round);
  }
  found();
  if (!violations_.any()) apply_ready();
  learner_.saw(std::max(learner_.applied(), acceptor_.accepted_end().previous()));
  learner_.end_replay();
  acceptor_.end_replay();
  lease_.spend(acceptor_.promised());
}

}  // namespace synod

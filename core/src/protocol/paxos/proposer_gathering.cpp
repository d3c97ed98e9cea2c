// What the leader proposes for the next rounds: bound entries, appends, or no-ops.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/paxos/proposer.hpp"

namespace synod::protocol {

bool Proposer::is_expected(RoundNum round) const {
  // H14: a new leader closes every hole below what it learned of, without waiting for an append.
  // A late promise can report rounds above those that the leader has set out to settle.
  const bool is_below_bound = round < mandate_->forced_end();
  return round <= settle_to_ || round < learner_.end() || is_below_bound;
}

[[gnu::noinline]] bool Proposer::must_fill(RoundNum round, RoundNum window_end) const {
  if (is_expected(round)) return true;
  return std::any_of(queue_.begin(), queue_.end(), [&](const QueuedRun& run) {
    return run.append.rounds.first > round && run.append.rounds.first <= window_end;
  });
}

// The first run that may take `round`. Fails those before it that can take no round any more.
inline AppendQueue::Iterator Proposer::next_append(RoundNum round) {
  for (auto waiting = queue_.begin(); waiting != queue_.end();) {
    const Append& wish = waiting->append;
    if (wish.rounds.first > round) {
      ++waiting;
      continue;
    }
    const bool is_late = wish.deadline <= shared_.now;
    const bool fits = wish.rounds.last >= round;
    if (fits && !is_late) return waiting;
    fail(waiting, {.kind = is_late ? AppendErrorKind::kDeadline : AppendErrorKind::kRangeFull,
                   .fate = Fate::kDidNotHappen});
    waiting = queue_.erase(waiting);
  }
  return queue_.end();
}

inline bool Proposer::has_room(const Gathering& batch) const {
  const Limits& limits = shared_.options.limits;
  return next_ < batch.end && gathered_.size() < batch.entries_max &&
         batch.bytes < limits.batch_bytes_max && unchosen_bytes_ <= limits.window_bytes_max;
}

inline void Proposer::note_gathered(Gathering& batch, std::size_t count, std::uint64_t payload) {
  batch.bytes += payload + count * kEntryOverhead;
  unchosen_bytes_ += payload;
  if (unchosen_ == 0) waiting_since_ = shared_.now;
  unchosen_ += count;
  next_ = next_.plus(count);
}

// A run that waits for later rounds has the first claim to them, so a run behind it gives one entry
// at a time.
inline void Proposer::add_appends(Gathering& batch, AppendQueue::Iterator run) {
  const RoundNum last = run == queue_.begin() ? run->append.rounds.last : next_;
  const Limits& limits = shared_.options.limits;
  const auto most =
      std::min<std::uint64_t>({run->size(), std::min(batch.end.previous(), last).above(next_) + 1,
                               batch.entries_max - gathered_.size()});
  const std::uint64_t bytes_left = limits.batch_bytes_max - batch.bytes;
  const std::uint64_t window_left = limits.window_bytes_max - unchosen_bytes_;
  const Entry* const entries = &(*run)[0];
  std::size_t count = 0;
  std::uint64_t payload = 0;
  do {
    const Entry& entry = entries[count++];
    payload += entry.payload.size();
    allowance_.spend(Learner::cost(entry), shared_.now);
  } while (count < most && payload + count * kEntryOverhead < bytes_left &&
           payload <= window_left && allowance_.is_left(shared_.now));
  queue_.take(run, count, payload, gathered_);
  note_gathered(batch, count, payload);
  if (run->size() > 0) return SYNOD_MARK("proposer.takes-part-of-a-run");
  queue_.erase(run);
}

// Phase 2a. An entry that the promises report may be chosen already, so the leader must propose it
// again (Lamport, "Paxos Made Simple", P2c). It fills the gaps between such entries with no-ops,
// because no node can apply a round behind a gap (section 3).
inline std::optional<Provenance> Proposer::add_entries(Gathering& batch, RoundNum window_end) {
  const bool is_bound = next_ < mandate_->forced_end();
  if (!is_bound) {
    if (!queue_.empty() && !allowance_.is_left(shared_.now)) return std::nullopt;
    if (const auto run = next_append(next_); run != queue_.end()) {
      const NodeId origin = run->append.on_behalf_of;
      add_appends(batch, run);
      return Provenance{.is_appended_here = true, .is_bound = is_bound, .tell_at_once = origin};
    }
  } else if (const Mandate::Forced* const forced = mandate_->forced(next_)) {
    SYNOD_MARK("proposer.proposes-what-binds");
    gathered_.add(Entry(forced->entry));
    note_gathered(batch, 1, forced->entry.payload.size());
    return Provenance{.is_bound = true};
  }
  if (!must_fill(next_, window_end)) return std::nullopt;
  SYNOD_MARK("proposer.fills-a-hole");
  Entry noop;
  noop.id = shared_.prng.entry_id();
  gathered_.add(std::move(noop));
  note_gathered(batch, 1, 0);
  return Provenance{.is_appended_here = true, .is_bound = is_bound};
}

bool Proposer::waits_for_open_rounds() const {
  if (queue_.empty() || next_ < mandate_->forced_end()) return false;
  const EntryKind kind = (*queue_.begin())[0].kind;
  const bool says_who_votes = kind == EntryKind::kReadmit || kind == EntryKind::kMembers;
  return says_who_votes && unchosen_ > 0;
}

bool Proposer::is_idle() const {
  if (!queue_.empty()) return false;
  return !leads() || (!is_expected(next_) && electorates_.at(next_) == covered_);
}

[[gnu::flatten]] std::optional<Proposer::Batch> Proposer::next_batch(RoundNum window_end) {
  if (!leads() || wants_renewal()) return std::nullopt;
  const std::size_t entries_max =
      SYNOD_BUGGIFY("proposer.batch-of-one") ? 1 : shared_.options.limits.batch_entries_max;
  next_ = std::max(next_, learner_.applied().next());
  std::optional<Batch> batch = is_idle() ? std::nullopt : gather(window_end, entries_max);
  mandate_->forget_below(next_);
  return batch;
}

// Only the first round of a batch may have a new electorate, and a settled round ends the batch.
[[gnu::noinline, gnu::flatten]] std::optional<Proposer::Batch> Proposer::gather(
    RoundNum window_end, std::size_t entries_max) {
  if (!has_room({RoundNum::max(), entries_max})) return std::nullopt;
  RunTable::Stretch open = learner_.settled_from(next_);
  for (; open.run != nullptr && next_ <= window_end; open = learner_.settled_from(next_)) {
    SYNOD_MARK("proposer.round-settled-elsewhere");
    next_ = std::min(open.end, window_end.next());
  }
  if (next_ > window_end) return std::nullopt;
  Batch batch{.first = next_, .entries = {}, .electorate = electorates_.at(next_)};
  if (batch.electorate == nullptr || !covers(batch.electorate, next_)) return std::nullopt;
  provenances_.clear();
  fill({std::min(open.end, window_end.next()), entries_max}, batch.electorate, window_end);
  if (gathered_.size() == 0) return std::nullopt;
  batch.entries = gathered_.take();
  batch.listeners = listening_learners(*batch.electorate);
  launch(batch);
  return batch;
}

void Proposer::fill(Gathering batch, const ElectoratePtr& electorate, RoundNum window_end) {
  batch.end = std::min(batch.end, electorates_.end_of_epoch(next_));
  while (has_room(batch) && !waits_for_open_rounds()) {
    const RoundNum first = next_;
    const std::optional<Provenance> provenance = add_entries(batch, window_end);
    if (!provenance.has_value()) break;
    if (provenances_.empty() || provenances_.back().provenance != *provenance)
      provenances_.push_back({*provenance});
    provenances_.back().rounds += next_.above(first);
  }
  if (gathered_.size() == 0) return;
  SYNOD_CHECK(electorates_.at(next_.previous()) == electorate, "a batch has one electorate");
}

// Makes one flight of each stretch of rounds with the same provenance.
void Proposer::launch(Batch& batch) {
  std::size_t from = 0;
  for (const auto& [provenance, rounds] : provenances_) {
    flights_.add({.run = {batch.first.plus(from), coord(), batch.entries.slice(from, rounds)},
                  .electorate = batch.electorate,
                  .provenance = provenance,
                  .sent_at = shared_.now,
                  .asked_at = shared_.now});
    if (provenance.is_bound) batch.bound += static_cast<std::uint32_t>(rounds);
    from += rounds;
  }
  SYNOD_CHECK(from == batch.entries.size(), "each entry has a provenance");
}

}  // namespace synod::protocol

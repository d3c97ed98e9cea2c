#include "protocol/replica/log_below_store.hpp"

#include <algorithm>
#include <variant>

#include "protocol/log/attempt_sum.hpp"
#include "protocol/log/commit_mark.hpp"
#include "protocol/log/learner.hpp"

namespace synod::protocol {

LogBelowStore::LogBelowStore(Point snapshot, Point store, const Limits& limits)
    : reached_(snapshot),
      store_(store),
      entries_max_(limits.retained_entries_max),
      bytes_max_(limits.retained_bytes_max) {
  accepted_.drop_below(snapshot.round.next());
  committed_.drop_below(snapshot.round.next());
}

void LogBelowStore::add(const Record& record) {
  const auto put = [this](RunTable& table, const PlacedRun& run) {
    const RoundNum from = std::max(run.first, reached_.round.next());
    const RoundNum to = std::min(run.end(), store_.round.next());
    if (from >= to || has_gap_) return;
    // No node holds entries so far above its commit mark, unless it has skipped the rounds between.
    constexpr std::uint64_t kAheadMax = 1u << 24;
    if (from.above(reached_.round) < kAheadMax) table.put(run.part(from, to), 0);
  };
  if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    put(accepted_, accepted->run);
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    put(committed_, committed->placed);
  } else if (const auto* const mark = std::get_if<CommitMarkRecord>(&record)) {
    walk_to(std::min(mark->round, store_.round));
  }
}

void LogBelowStore::walk_to(RoundNum round) {
  while (reached_.round < round && !has_gap_) {
    const RoundNum next = reached_.round.next();
    const HeldRun* const committed = committed_.find(next);
    const HeldRun* const held = chosen_entry(next, round, committed, accepted_.find(next));
    has_gap_ = held == nullptr;
    if (has_gap_) return;
    if (held != committed) committed_.put(held->part(next, next.next()), 0);
    const Entry& entry = committed_.find(next)->at(next);
    reached_.round = next;
    reached_.digest = Learner::digest_after(reached_.digest, next, entry);
    if (entry.is_upgrade()) {
      // It has had no effect if the database lacks its format.
      reached_.format =
          std::min(store_.format, std::max(reached_.format, version_of(entry).format));
    }
    if (reached_.format < kAttemptSumFormat) unsummed_to_ = next;
    reached_.attempts += print_of_attempt(next, entry, reached_.format);
    bytes_ += Learner::cost(entry);
    accepted_.drop_below(next.next());
  }
  for (RoundNum first = committed_.first(); first <= reached_.round; first = first.next()) {
    if (reached_.round.above(first) < entries_max_ && bytes_ <= bytes_max_) break;
    bytes_ -= Learner::cost(committed_.find(first)->at(first));
    committed_.drop_below(first.next());
  }
}

LogBelowStore::Verdict LogBelowStore::finish() {
  const RoundNum marked = reached_.round;
  walk_to(store_.round);
  if (has_gap_) return Verdict::kHasGap;
  const bool has_its_ids = reached_.digest == store_.digest;
  if (marked == store_.round) return has_its_ids ? Verdict::kLeadsThere : Verdict::kContradicts;
  // Beyond the mark, an acceptance need not be the chosen entry.
  const bool has_its_attempts =
      store_.format < kAttemptSumFormat || (has_its_sum() && unsummed_to_ <= marked);
  return has_its_ids && has_its_attempts ? Verdict::kLeadsThere : Verdict::kHasGap;
}

}  // namespace synod::protocol

#include "protocol/proposer/batcher.hpp"

#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

// A new leader closes every hole below the rounds that it has heard of, without waiting for an
// append (H14). A late promise can report rounds above those that it has set out to settle.
bool Batcher::is_expected(const paxos::Phase1& phase1) const {
  const bool is_below_bound = next_ < phase1.bound_end();
  return next_ <= waiting_.settle_to() || next_ < learner_.end() || is_below_bound;
}

std::optional<RoundNum> Batcher::find_open_rounds(RoundNum window_end) {
  if (open_bytes_ > shared_.options.limits.window_bytes_max) return std::nullopt;
  RunTable::Stretch open = learner_.settled_from(next_);
  for (; open.run != nullptr && next_ <= window_end; open = learner_.settled_from(next_)) {
    SYNOD_MARK("proposer.round-settled-elsewhere");
    next_ = std::min(open.end, window_end.next());
  }
  if (next_ > window_end) return std::nullopt;
  return std::min(open.end, window_end.next());
}

void Batcher::fill(Batch& batch, const paxos::Phase1& phase1, const Bounds& bounds) {
  SYNOD_CHECK(batch.first == next_, "a batch begins at the next round");
  stretches_.clear();
  gathered_bytes_ = 0;
  while (has_room(bounds) && !waits_for_open_rounds(phase1, bounds)) {
    const RoundNum first = next_;
    const std::optional<Provenance> provenance = add_entries(phase1, bounds);
    if (!provenance.has_value()) break;
    if (stretches_.empty() || stretches_.back().provenance != *provenance)
      stretches_.push_back({*provenance});
    stretches_.back().rounds += next_.above(first);
    if (provenance->is_bound) batch.bound += static_cast<std::uint32_t>(next_.above(first));
  }
  if (gathered_.size() > 0) batch.entries = gathered_.take();
}

inline bool Batcher::has_room(const Bounds& bounds) const {
  const Limits& limits = shared_.options.limits;
  return next_ < bounds.end && gathered_.size() < bounds.entries_max &&
         gathered_bytes_ < limits.batch_bytes_max && open_bytes_ <= limits.window_bytes_max;
}

// An entry that changes who votes waits until all earlier rounds are chosen. If only its leader
// holds it and stops, the next leader's first entry then replaces it. Behind open rounds it could
// be chosen much later, when the nodes that it admits are gone (H28).
bool Batcher::waits_for_open_rounds(const paxos::Phase1& phase1, const Bounds& bounds) const {
  const AppendQueue& appends = waiting_.appends();
  if (appends.empty() || next_ < phase1.bound_end()) return false;
  const EntryKind kind = (*appends.begin())[0].kind;
  const bool says_who_votes = kind == EntryKind::kReadmit || kind == EntryKind::kMembers;
  return says_who_votes && (bounds.follows_open_rounds || gathered_.size() > 0);
}

// Adds entries of one provenance from the next round on, or returns nothing if there are none yet.
// Bound entries come before all appends. The gaps between them get no-ops, because no node can
// apply a round behind a gap (Lamport, "Paxos Made Simple", section 3).
inline std::optional<Provenance> Batcher::add_entries(const paxos::Phase1& phase1,
                                                      const Bounds& bounds) {
  const bool is_bound = next_ < phase1.bound_end();
  if (!is_bound) {
    AppendQueue& appends = waiting_.appends();
    if (!appends.empty() && !waiting_.allowance().is_left(shared_.now)) return std::nullopt;
    if (const auto run = next_append(); run != appends.end()) {
      const NodeId origin = run->append.on_behalf_of;
      add_appends(run, bounds);
      return Provenance{.is_appended_here = true, .is_bound = is_bound, .tell_at_once = origin};
    }
  } else if (const Entry* const bound = phase1.bound_entry(next_)) {
    SYNOD_MARK("proposer.proposes-what-binds");
    gathered_.add(Entry(*bound));
    note_gathered(1, bound->payload.size());
    return Provenance{.is_bound = true};
  }
  if (!must_fill(phase1, bounds.window_end)) return std::nullopt;
  SYNOD_MARK("proposer.fills-a-hole");
  Entry noop;
  noop.id = shared_.prng.entry_id();
  gathered_.add(std::move(noop));
  note_gathered(1, 0);
  return Provenance{.is_appended_here = true, .is_bound = is_bound};
}

// Returns the first run that may take the next round, and fails those before it that can take no
// round any more.
inline AppendQueue::Iterator Batcher::next_append() {
  AppendQueue& appends = waiting_.appends();
  for (auto run = appends.begin(); run != appends.end();) {
    const Append& wish = run->append;
    if (wish.rounds.first > next_) {
      ++run;
      continue;
    }
    const bool is_late = wish.deadline <= shared_.now;
    const bool fits = wish.rounds.last >= next_;
    if (fits && !is_late) return run;
    waiting_.fail(run, {.kind = is_late ? AppendErrorKind::kDeadline : AppendErrorKind::kRangeFull,
                        .fate = Fate::kDidNotHappen});
    run = appends.erase(run);
  }
  return appends.end();
}

// Takes as many entries of `run` as fit. A run that waits for later rounds has the first claim to
// them, so a run behind it gives one entry at a time.
inline void Batcher::add_appends(AppendQueue::Iterator run, const Bounds& bounds) {
  AppendQueue& appends = waiting_.appends();
  Allowance& allowance = waiting_.allowance();
  const RoundNum last = run == appends.begin() ? run->append.rounds.last : next_;
  const Limits& limits = shared_.options.limits;
  const auto most =
      std::min<std::uint64_t>({run->size(), std::min(bounds.end.previous(), last).above(next_) + 1,
                               bounds.entries_max - gathered_.size()});
  const std::uint64_t bytes_left = limits.batch_bytes_max - gathered_bytes_;
  const std::uint64_t window_left = limits.window_bytes_max - open_bytes_;
  const Entry* const entries = &(*run)[0];
  std::size_t count = 0;
  std::uint64_t payload = 0;
  do {
    const Entry& entry = entries[count++];
    payload += entry.payload.size();
    allowance.spend(Learner::cost(entry), shared_.now);
  } while (count < most && payload + count * kEntryOverhead < bytes_left &&
           payload <= window_left && allowance.is_left(shared_.now));
  appends.take(run, count, payload, gathered_);
  note_gathered(count, payload);
  if (run->size() > 0) return SYNOD_MARK("proposer.takes-part-of-a-run");
  appends.erase(run);
}

// Whether the next round gets a no-op: it is expected, or an append waits for a later round.
[[gnu::noinline]] bool Batcher::must_fill(const paxos::Phase1& phase1, RoundNum window_end) const {
  if (is_expected(phase1)) return true;
  return std::ranges::any_of(std::as_const(waiting_).appends(), [&](const QueuedRun& run) {
    return run.append.rounds.first > next_ && run.append.rounds.first <= window_end;
  });
}

inline void Batcher::note_gathered(std::size_t count, std::uint64_t payload) {
  gathered_bytes_ += payload + count * kEntryOverhead;
  open_bytes_ += payload;
  next_ = next_.plus(count);
}

// The batch is not proposed yet, so its ballot still has only one entry for each round.
void Batcher::replace_refused(Batch& batch, const std::vector<Rejection>& rejections) {
  if (rejections.empty()) return;
  std::vector<Entry> entries(batch.entries.begin(), batch.entries.end());
  for (const Rejection& rejection : rejections) {
    const std::size_t place = rejection.round.above(batch.first);
    Entry& entry = entries.at(place);
    shared_.outbox.event(AppendFailed{entry.id,
                                      {.kind = AppendErrorKind::kUnacceptable,
                                       .fate = Fate::kDidNotHappen,
                                       .rejections = {{shared_.options.id, rejection.vote}}}});
    open_bytes_ -= entry.payload.size();
    entry = {};
    entry.id = shared_.prng.entry_id();
    provenance_of_its_own(place).is_appended_here = false;
  }
  batch.entries = std::move(entries);
}

// Makes the entry at this place of the batch a stretch by itself, and returns its provenance.
Provenance& Batcher::provenance_of_its_own(std::size_t place) {
  auto stretch = stretches_.begin();
  for (; place >= stretch->rounds; ++stretch) place -= stretch->rounds;
  SYNOD_CHECK(!stretch->provenance.is_bound,
              "an entry that may be chosen already is never replaced");
  const Stretch after{stretch->provenance, stretch->rounds - place - 1};
  stretch->rounds = 1;
  if (place > 0) stretch = stretches_.insert(stretch, {after.provenance, place}) + 1;
  if (after.rounds > 0) stretch = stretches_.insert(stretch + 1, after) - 1;
  return stretch->provenance;
}

}  // namespace synod::protocol

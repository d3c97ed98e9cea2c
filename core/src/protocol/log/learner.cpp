#include "protocol/log/learner.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/prefetch.hpp"
#include "protocol/log/attempt_sum.hpp"

namespace synod::protocol {

[[gnu::noinline]] RoundNum Learner::known_to() const {
  RoundNum round = std::max(applied_, ready_to_).next();
  for (auto known = log_.from(round); known.run != nullptr; known = log_.from(round)) {
    round = known.end;
  }
  return round.previous();
}

RoundNum Learner::take_room(const PlacedRun& run, RoundNum from, RoundNum to, bool is_free) {
  const Limits& limits = shared_.options.limits;
  to = std::max(from, std::min(to, applied_.plus(limits.accepted_ahead_max).next()));
  if (is_free) return to;
  RoundNum round = from;
  // The next entry always fits: it is how the node catches up.
  if (round < to && has_state() && round == applied_.next()) round = round.next();
  while (round < to && ahead_.take(cost(run.at(round)), round, applied_, limits)) {
    round = round.next();
  }
  return round;
}

Learner::Verdict Learner::admit(const PlacedRun& run, RoundNum from, RoundNum to,
                                bool is_accepted) {
  const auto [known, end] = log_.from(from);
  if (known != nullptr) {
    const auto told = entries_in(run, from, std::min(to, end));
    const std::size_t same =
        std::mismatch(told.begin(), told.end(), &known->at(from)).first - told.begin();
    return same > 0 ? Verdict{Learned::kKnown, from.plus(same)}
                    : Verdict{Learned::kContradiction, from.next()};
  }
  to = std::min(to, end);
  if (from < open_from()) return {Learned::kKnown, std::min(to, open_from())};
  // Entries that can be applied in this turn need no room.
  const bool is_ready = applies_at_once() && from == std::max(applied_, ready_to_).next();
  const bool is_free = is_ready || is_accepted || run.coord.proposer == shared_.options.id;
  // The limits do not apply during a replay: the journal's entries have passed them before.
  const RoundNum new_to = replaying_ ? to : take_room(run, from, to, is_free);
  if (new_to == from) {
    SYNOD_MARK("learner.too-far-ahead");
    return {Learned::kTooFar, to};
  }
  if (is_ready) ready_to_ = new_to.previous();
  return {Learned::kNew, new_to};
}

void Learner::keep(const PlacedRun& run, const std::optional<std::uint64_t>& held_by,
                   const HeldRun* holder) {
  SYNOD_CHECK(run.first > applied_, "an applied round is not learned again");
  if (run.first > applied_.next()) SYNOD_MARK("learner.out-of-order");
  const std::size_t before = log_.count();
  // A state on disk waits for these records, so they are not lazy.
  const bool is_urgent = shared_.is_on_disk && !held_by.has_value() && !replaying_;
  const bool is_whole = holder != nullptr && holder->coord == run.coord &&
                        holder->entries.size() == run.entries.size() && holder->sequence == held_by;
  is_whole ? log_.share(*holder)
           : log_.put(run, is_urgent ? shared_.outbox.sequence() : held_by.value_or(0));
  SYNOD_CHECK(log_.count() == before + run.end().above(run.first), "a committed entry stays");
  pending_ += run.entries.size();
  if (shared_.is_on_disk) unapplied_bytes_ += cost(entries_in(run, run.first, run.end()));
  if (!applies_at_once()) ready_to_ = settled_to();
  gaps_stale_ = true;
  if (held_by.has_value() || replaying_) return;
  // Without these records, a replay would take an older acceptance for the committed entry (H18).
  SYNOD_MARK("learner.committed-and-not-accepted");
  // The mark takes them along if it is due earlier.
  const Timestamp by = shared_.now.after(longest_wait());
  for (RoundNum at = run.first; at < run.end(); at = at.next()) {
    is_urgent ? shared_.outbox.record(CommittedRecord{run.placed(at)})
              : shared_.outbox.lazy_record(CommittedRecord{run.placed(at)}, by);
  }
}

Learner::Learned Learner::learn(const PlacedRun& one, const std::optional<std::uint64_t>& held_by) {
  SYNOD_CHECK(one.entries.size() == 1, "learn() takes one round");
  const Learned learned = admit(one, one.first, one.end(), held_by.has_value()).learned;
  if (learned == Learned::kNew) keep(one, held_by);
  return learned;
}

std::optional<SkipReason> skip_reason(Origins& origins, RoundNum& time_step, RoundNum round,
                                      const Entry& entry, bool is_void) {
  if (entry.kind == EntryKind::kState || entry.kind == EntryKind::kComponent) {
    if (!is_void) return origins.admit(round, entry);
    origins.refuse(round, entry);
    return SkipReason::kVoid;
  }
  if (entry.kind == EntryKind::kOrigin) {
    if (OriginChange change; decode(entry.shared_content(), change))
      origins.obey(round, change, entry.caller().user);
  } else if (entry.kind == EntryKind::kTime) {
    TimeStep step;
    if (!decode(entry.payload, step)) return SkipReason::kNoop;
    // Two leaders may have measured the same stretch.
    if (step.after != time_step) return SkipReason::kNoop;
    time_step = round;
    origins.pass(step.after, step.passed, step.overlap);
    return SkipReason::kTime;
  }
  return SkipReason::kNoop;
}

RoundNum first_misapplied(const std::vector<RoundNum>& voids, RoundNum round,
                          const std::vector<RoundNum>& voided) {
  for (const RoundNum each : voids) {
    if (each <= round && !std::ranges::binary_search(voided, each)) return each;
  }
  return RoundNum(0);
}

// Warns once, until the cluster can open a session again.
void Learner::warn_of_sessions(const Entry& entry) {
  OriginChange change;
  if (!decode(entry.shared_content(), change)) return;
  const OpenOrigin* open = std::get_if<OpenOrigin>(&change);
  if (open == nullptr) open = std::get_if<OpenOrdered>(&change);
  if (open == nullptr || open->timeout <= Duration::zero()) return;
  const bool refused = !origins_.find(open->nonce, entry.caller().user).has_value();
  if (refused && !refuses_sessions_) {
    shared_.outbox.event(Warning{
        "the cluster refuses new sessions, because " + std::to_string(origins_.sessions().count) +
        " are open, the maximum (half of Tuning::origins_max). Close clients that are no longer "
        "needed. A session that was not used for a minute makes room for a new one"});
  }
  refuses_sessions_ = refused;
}

Duration Learner::shortest_timeout() const {
  return std::min({origins_.sessions().shortest_timeout, origins_.keys().shortest_timeout(),
                   state_.shortest_timeout()});
}

[[gnu::noinline]] std::optional<Payload> Learner::keep_outcome(const Entry& entry,
                                                               bool is_of_session) {
  Bytes bytes = take_buffer<std::byte>();
  const bool is_saved = state_.save_outcome(bytes);
  origins_.remember(entry,
                    is_saved ? std::optional(std::span<const std::byte>(bytes)) : std::nullopt,
                    version_.format);
  std::optional<Payload> outcome;
  if (is_saved && is_of_session)
    origins_.keep_outcome(entry.id, outcome.emplace(Payload::copy_of(bytes)));
  give_buffer(bytes);
  return outcome;
}

// The state has only its last outcome, and an entry with another tag may raise the version.
inline std::size_t Learner::size_of_stretch(const Plan& plan, std::span<const Entry> entries) {
  if (entries.size() == 1 || plan.admission.is_of_session() || entries.front().has_key()) return 1;
  std::size_t size = 1;
  while (size < entries.size() && entries[size].tag == entries.front().tag &&
         !entries[size].has_key())
    ++size;
  return size;
}

// The table of origins hears of an entry only afterwards: its round may fail, and become void.
inline RunApplied Learner::give_to_state(const Plan& plan, std::span<const Entry> entries,
                                         Step& step) {
  RunApplied run = state_.apply_run(step.round, entries);
  const std::span<const Entry> applied = entries.first(run.count);
  count_applied(applied);
  const bool is_of_session =
      !applied.empty() && origins_.took_effect(plan.admission, applied_, applied);
  step.round = applied_;
  if (run.count == entries.size() && (is_of_session || entries.back().has_key()))
    step.outcome = keep_outcome(entries.back(), is_of_session);
  return run;
}

// Where the entries lie that forget_old() will measure once the next rounds are applied. It is 0 if
// there are none.
[[gnu::noinline]] std::uintptr_t Learner::address_of_expiring() const {
  const std::uint64_t retained = applied_.next().above(retained_from_);
  const std::uint64_t retained_max = shared_.options.limits.retained_entries_max;
  if (retained < retained_max) return 0;
  const RoundNum round = retained_from_.plus(retained - retained_max);
  const HeldRun* const run = log_.find(round);
  return run != nullptr ? std::bit_cast<std::uintptr_t>(&run->at(round).payload) : 0;
}

// The expiring entries have left the processor's caches. They come back while the digest is made.
inline void Learner::count_applied(std::span<const Entry> entries) {
  RoundNum round = applied_;
  std::uint64_t digest = digest_;
  std::uint64_t bytes = 0;
  std::uintptr_t expiring = entries.size() > 1 ? address_of_expiring() : 0;
  for (const Entry& entry : entries) {
    if (expiring != 0) prefetch_line(std::exchange(expiring, expiring + sizeof(Entry)));
    round = round.next();
    digest = digest_after(digest, round, entry);
    bytes += cost(entry);
    if (shared_.is_on_disk) attempts_ += print_of_attempt(round, entry, version_.format);
  }
  applied_ = round;
  digest_ = digest;
  pending_ -= entries.size();
  gaps_stale_ = gaps_stale_ || !entries.empty();
  retained_bytes_ += bytes;
  applied_bytes_ += bytes;
  if (shared_.is_on_disk) unapplied_bytes_ -= bytes;
}

[[gnu::noinline]] void Learner::pass_over(const Entry& entry, Step& step) {
  const RoundNum round = step.round;
  const bool is_void_round = is_void(round);
  step.skipped = skip_reason(origins_, time_step_, round, entry, is_void_round);
  SYNOD_CHECK(step.skipped.has_value(), "the table of origins judges an entry the same twice");
  if (is_void_round) voided_.push_back(round);
  if (entry.kind == EntryKind::kOrigin && !replaying_) warn_of_sessions(entry);
  state_.skip(round, entry, *step.skipped);
}

Learner::Plan Learner::plan(std::span<const Entry> entries) {
  const RoundNum first = applied_.next();
  const EntryKind kind = entries.front().kind;
  const bool is_for_state = kind == EntryKind::kState || kind == EntryKind::kComponent;
  if (!is_for_state || is_void(first)) return {first.next(), {}};
  const auto next_void = std::ranges::upper_bound(voids_, first);
  if (next_void != voids_.end() && next_void->above(first) < entries.size())
    entries = entries.first(next_void->above(first));
  const Origins::Admission admission =
      origins_.admission_of(kind == EntryKind::kState ? entries : entries.first(1));
  return {first.plus(std::max<std::size_t>(admission.count(), 1)), admission};
}

RunApplied Learner::apply(const Plan& plan, std::span<const Entry> entries, Step& step) {
  SYNOD_CHECK(applied_.plus(entries.size()) < plan.end, "rounds are applied as planned");
  const Entry& first = entries.front();
  step.round = applied_.next();
  // The place of a key in the index has left the processor's caches.
  constexpr std::size_t kKeysAhead = 4;
  if (first.has_envelope && entries.size() > kKeysAhead)
    origins_.keys().prefetch(entries[kKeysAhead]);
  if (plan.admission.count() == 0 || !origins_.allows_key_of(first)) {
    pass_over(first, step);
    if (first.is_marker() && !replaying_) step.digest = state_.digest();
    count_applied({&first, 1});
    return {.count = 1, .result = {}};
  }
  if (first.tag != 0 && !version_.includes(version_of(first))) return upgrade(plan, first, step);
  return give_to_state(plan, entries.first(size_of_stretch(plan, entries)), step);
}

// The round counts as one of the raised version, unless the state fails in it.
[[gnu::noinline]] RunApplied Learner::upgrade(const Plan& plan, const Entry& entry, Step& step) {
  const RoundNum round = applied_.next();
  const Version before = std::exchange(version_, version_.raised_to(version_of(entry)));
  RunApplied run;
  if (shared_.versions.contains(version_)) run = give_to_state(plan, {&entry, 1}, step);
  if (run.result.ejected) {
    version_ = before;
  } else {
    upgraded_in_ = round;
  }
  return run;
}

RoundNum Learner::held_round() const {
  const std::optional<EntryHold>& hold = shared_.options.hold;
  if (!hold.has_value()) return RoundNum::max();
  if (hold->round != RoundNum(0)) {
    return hold->round > applied_ && !is_void(hold->round) ? hold->round : RoundNum::max();
  }
  RoundNum round = applied_.next();
  while (is_void(round)) round = round.next();
  return round;
}

RoundNum Learner::last_allowed() const {
  return std::min(leap_.has_value() ? leap_->from : replay_limit_,
                  std::min(held_round(), shared_.first_pledged(applied_)).previous());
}

void Learner::look_for_leap() {
  const RoundNum last = end().previous();
  const PlacedRun* const run = last > applied_ ? settled(last) : nullptr;
  if (run != nullptr) leap_ = leap_in(run->at(last));
}

bool Learner::is_held() const {
  return shared_.options.hold.has_value() && next() == held_round() && next() <= replay_limit_;
}

void Learner::written(std::uint64_t sequence) {
  durable_sequence_ = std::max(durable_sequence_, sequence);
  if (mark_sequence_ <= durable_sequence_) {
    durably_applied_ = std::max(durably_applied_, mark_in_flight_);
  }
  if (last_mark_sequence_ <= durable_sequence_) {
    durably_applied_ = std::max(durably_applied_, last_mark_);
  }
}

// The mark may pass a round once its record is durable. It need not wait for an earlier lazy
// record, because the storage writes those in order, before the mark.
void Learner::emit_mark(RoundNum awaited) {
  // A node that comes to rest has no later turn.
  if (!shared_.options.rests && SYNOD_BUGGIFY("learner.mark-a-turn-later")) return;
  if (marks_wait_for_ != RoundNum(0)) return;
  RoundNum mark = marked_;
  while (mark < applied_) {
    const auto [run, end] = log_.from(mark.next());
    if (run == nullptr || run->sequence > durable_sequence_) {
      SYNOD_MARK("learner.mark-waits-for-a-record");
      break;
    }
    mark = std::min(applied_, end.previous());
  }
  if (mark == marked_) return;
  const bool may_wait = shared_.options.commits_may_wait && marked_ >= awaited;
  const Duration wait = may_wait ? wait_of_mark(mark) : shared_.options.lazy_after;
  marked_ = mark;
  shared_.outbox.lazy_record(CommitMarkRecord{mark}, shared_.now.after(wait));
  last_mark_ = mark;
  last_mark_sequence_ = shared_.outbox.sequence();
  // Track one earlier mark too: under load, the latest mark is never durable yet.
  if (mark_sequence_ <= durable_sequence_) {
    mark_in_flight_ = mark;
    mark_sequence_ = shared_.outbox.sequence();
  }
}

// Where commits may wait, few appends follow each other closely, and a write for the mark alone
// would be a third of the work. And a machine that restarts should serve all its nodes before it
// writes what each has missed. Only changes of members, and states on disk, need a durable commit.
Duration Learner::longest_wait() const {
  constexpr int kTimesAsLazy = 50;
  const Duration usual = shared_.options.lazy_after;
  const bool may_wait = shared_.options.commits_may_wait && !shared_.is_on_disk;
  return may_wait && usual <= Duration::max() / kTimesAsLazy ? kTimesAsLazy * usual : usual;
}

Duration Learner::wait_of_mark(RoundNum mark) const {
  const Duration usual = shared_.options.lazy_after;
  const auto may_wait = [](const Entry& entry) {
    return entry.kind == EntryKind::kState || entry.kind == EntryKind::kOrigin ||
           entry.kind == EntryKind::kNoop;
  };
  for (RoundNum round = marked_.next(); round <= mark;) {
    const auto [run, end] = log_.from(round);
    if (!std::ranges::all_of(entries_in(*run, round, std::min(end, mark.next())), may_wait))
      return usual;
    round = end;
  }
  return longest_wait();
}

void Learner::refresh_gaps() {
  if (!gaps_stale_) return;
  gaps_stale_ = false;
  if (pending_ == 0 && gaps_.empty()) return;
  constexpr std::size_t kGapsMax = 64;
  std::vector<GapRange> found;
  for (RoundNum round = open_from(); round < log_.end() && found.size() < kGapsMax;) {
    const auto [run, end] = log_.from(round);
    if (run == nullptr && end < log_.end()) found.push_back({shared_.now, round, end.previous()});
    round = end;
  }
  // A gap that shrinks or splits keeps its age.
  for (GapRange& gap : found) {
    for (const GapRange& old : gaps_) {
      if (old.first <= gap.first && gap.last <= old.last) gap.since = old.since;
    }
  }
  if (found == gaps_) return;
  gaps_ = std::move(found);
  shared_.outbox.event(Gaps{gaps_});
}

void Learner::forget_old(RoundNum needed_from) {
  const Limits& limits = shared_.options.limits;
  const std::uint64_t entries_max =
      SYNOD_BUGGIFY("learner.forgets-early") ? 1 : limits.retained_entries_max;
  // emit_mark() still needs the rounds that the mark has not passed.
  const RoundNum end = std::min(marked_.next(), needed_from);
  while (retained_from_ < end) {
    const std::uint64_t later = applied_.above(retained_from_);
    if (later < entries_max && retained_bytes_ <= limits.retained_bytes_max) break;
    forget_from_run(retained_from_.plus(later - std::min(later, entries_max) + 1), end);
  }
}

void Learner::forget_from_run(RoundNum least, RoundNum end) {
  SYNOD_MARK("learner.forgets-applied-entries");
  const auto [run, run_end] = log_.from(retained_from_);
  end = std::min(end, run_end);
  const RoundNum from = std::exchange(retained_from_, std::min(least, end));
  if (run != nullptr) {
    retained_bytes_ -= cost(entries_in(*run, from, retained_from_));
    while (retained_from_ < end && retained_bytes_ > shared_.options.limits.retained_bytes_max) {
      retained_bytes_ -= cost(run->at(retained_from_));
      retained_from_ = retained_from_.next();
    }
  }
  log_.drop_below(retained_from_);
}

void Learner::drop_state() {
  use_ = StateUse::kDropped;
  ready_to_ = settled_to();
  state_.drop();
}

void Learner::keep_state() {
  use_ = StateUse::kKept;
  ready_to_ = settled_to();
}

void Learner::resume() {
  use_ = StateUse::kApplies;
  has_failed_ = false;
}

void Learner::restart(RoundNum round, std::uint64_t digest, RoundNum time_step, Origins origins) {
  SYNOD_CHECK(round >= applied_, "a snapshot may not take a node back");
  if (leap_.has_value() && round > leap_->from) leap_.reset();
  applied_ = round;
  digest_ = digest;
  time_step_ = time_step;
  origins_ = std::move(origins);
  use_ = StateUse::kApplies;
  log_.drop_below(round.next());
  retained_from_ = round.next();
  retained_bytes_ = 0;
  pending_ = log_.count();
  unapplied_bytes_ = 0;
  if (shared_.is_on_disk) {
    log_.visit_from(log_.first(),
                    [this](RoundNum, const Entry& entry) { unapplied_bytes_ += cost(entry); });
  }
  gaps_stale_ = true;
  marked_ = std::max(marked_, round);
  durably_applied_ = round;
  snapshot_saved(round);
}

void Learner::forget_replayed(RoundNum mark) {
  marked_ = std::max(marked_, std::min(mark, applied_));
  forget_old(RoundNum::max());
}

void Learner::lose_snapshot(RoundNum round) {
  if (keeps_state()) drop_state();
  log_.drop_below(round.next());
}

void Learner::retain(RunTable entries, RoundNum last) {
  if (retained_from_ != last.next() || log_.first() != retained_from_) return;
  retained_from_ = entries.first();
  for (RoundNum round = retained_from_; round <= last; round = round.next()) {
    retained_bytes_ += cost(entries.find(round)->at(round));
  }
  log_.renew(log_.first(), 0, [&entries](const PlacedRun& run) { entries.put(run, 0); });
  log_ = std::move(entries);
}

void Learner::end_replay() {
  replaying_ = false;
  marked_ = applied_;
  durably_applied_ = applied_;
  ahead_ = {};
  log_.visit_from(open_from(), [this](RoundNum round, const Entry& entry) {
    ahead_.charge(cost(entry), round, shared_.options.limits);
  });
}

void Learner::write_anew(RoundNum round, const std::function<bool(RoundNum)>& accepted) {
  SYNOD_CHECK(retained_from_ <= round.next(),
              "a checkpoint without the entries above its snapshot");
  log_.renew(round.next(), shared_.outbox.sequence(), [&](const PlacedRun& run) {
    for (RoundNum at = run.first; at < run.end(); at = at.next()) {
      if (!accepted(at)) shared_.outbox.record(CommittedRecord{run.placed(at)});
    }
  });
  if (marked_ > round) shared_.outbox.record(CommitMarkRecord{marked_});
}

}  // namespace synod::protocol

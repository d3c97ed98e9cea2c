// Learning: applying in order, fetching, and reading a journal back.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

// --- Applying.

bool Replica::Implementation::extend_window(std::uint64_t rounds) {
  if (!learner_.has_state() || !electorates_.genesis().has_value()) return true;
  const RoundNum known_to = electorates_.window_end(learner_.applied(), rounds);
  const std::shared_ptr<const Cluster> wanted = state_.cluster();
  if (eject_if_faulty()) return false;
  electorates_.extend(known_to, wanted);
  return true;
}

bool Replica::Implementation::eject_if_faulty() {
  const std::string_view fault = state_.fault();
  if (fault.empty()) return false;
  // Damage says nothing of the program, and a snapshot mends it.
  if (!shared_.is_on_disk || !feeder_.progress().is_damaged) learner_.note_failure();
  eject(std::string(fault));
  return true;
}

// Applies rounds of [first, end), as far as they form a run. The state may change its window or its
// members with any entry, unless they are fixed, and all nodes must hear of that after the same
// round.
[[gnu::flatten]] void Replica::Implementation::apply(const PlacedRun& run, RoundNum first,
                                                     RoundNum end) {
  const Learner::Plan plan = learner_.plan(entries_in(run, first, end));
  const bool is_fixed = plan.end > first.next() && state_.has_fixed_window();
  std::uint64_t window = 0;
  for (RoundNum round = first; round < plan.end; round = learner_.applied().next()) {
    const bool asks = !is_fixed || round == first;
    const std::span<const Entry> entries = entries_in(run, round, asks ? round.next() : plan.end);
    Learner::Step step;
    auto [count, result] = learner_.apply(plan, entries, step);
    const std::optional<SkipReason> skipped = step.skipped;
    if (count > 0) {
      if (failure_ != nullptr) leave_failure_behind();
      if (learner_.upgraded_in() == round) note_upgrade();
      entries[0].kind == EntryKind::kState ? timekeeper_.on_entry()
                                           : obey_built_in(entries[0], round);
      if (asks) window = window_.concurrency();
      if (!learner_.is_replaying())
        shared_.outbox.applied(run, round, round > first && !skipped, std::move(step), skipped,
                               window);
    }
    if (count == 0 || result.ejected) {
      if (is_fixed && round > first) extend_known_window(window);
      if (!result.ejected) return stop_if_too_old();
      return fail_at_next(FailureKind::kThrew, std::move(result.reason), result.is_undone);
    }
    if (asks && !extend_window(window)) return;
    if (skipped.has_value()) break;
  }
  if (is_fixed) extend_known_window(window);
}

// For a state with a fixed window, which wants the founders.
[[gnu::noinline]] void Replica::Implementation::extend_known_window(std::uint64_t rounds) {
  electorates_.extend(electorates_.window_end(learner_.applied(), rounds), nullptr);
}

[[gnu::noinline]] void Replica::Implementation::note_upgrade() {
  if (!learner_.is_replaying())
    shared_.outbox.event(Upgraded{learner_.applied(), learner_.version()});
  snapshots_.want();  // The next program may no longer read the earlier version.
}

[[gnu::noinline]] void Replica::Implementation::obey_built_in(const Entry& entry, RoundNum round) {
  calm_.reset();
  if (entry.kind == EntryKind::kMembers) {
    MembersChange change;
    if (decode(entry.payload, change)) reconfiguration_.apply(change, round);
  } else if (entry.kind == EntryKind::kReadmit) {
    Readmit readmit;
    if (decode(entry.payload, readmit) && electorates_.readmit(readmit, round)) {
      peers_.admitted(readmit.node);
    }
  } else if (learner_.time_step() == round) {
    TimeStep step;
    if (decode(entry.payload, step)) timekeeper_.on_step(round, step);
  }
}

// A state on disk takes new void rounds only between two batches, so possibly after this one.
void Replica::Implementation::apply_ready() {
  const bool has_voids = !shared_.skips.voids.empty();
  if (has_voids) obey_voids();
  shared_.is_on_disk ? apply_prepared() : apply_up_to(RoundNum::max());
  if (has_voids) obey_voids();
}

void Replica::Implementation::apply_up_to(RoundNum last) {
  // No electorate is known before the genesis: nothing can have been chosen.
  if (learner_.next() == RoundNum(0) || !electorates_.genesis().has_value()) return;
  last = std::min(last, learner_.last_allowed());
  const auto goes_on = [&] {
    return learner_.has_state() && learner_.applied() < last && !violations_.any();
  };
  for (RoundNum round = learner_.next(); round != RoundNum(0) && goes_on();
       round = learner_.next()) {
    const auto [run, settled_end] = learner_.settled_from(round);
    const RoundNum end = std::min(settled_end.previous(), last).next();
    for (; round < end && goes_on(); round = learner_.applied().next()) apply(*run, round, end);
  }
  if (learner_.is_held()) {
    fail_at_next(shared_.options.hold->kind, shared_.options.hold->cause, true);
  }
  const RoundNum applied = learner_.applied();
  learner_.saw(applied);
  acceptor_.drop_applied(applied);
  proposer_.forget_applied();
  listener_.forget_applied(applied);
  electorates_.forget_below(applied);
}

void Replica::Implementation::mark_applied() {
  const bool may_wait = shared_.options.commits_may_wait;
  learner_.emit_mark(may_wait ? electorates_.last_change().previous() : RoundNum(0));
  learner_.refresh_gaps();
}

[[gnu::noinline]] void Replica::Implementation::stop_if_too_old() {
  if (shared_.versions.newest.includes(learner_.version())) return;
  violations_.stop(refusal(shared_.versions, learner_.version()));
}

// A node with applied rounds of its own does not start: all nodes may be in the same position.
void Replica::Implementation::leave_old_version() {
  if (journal_.replayed_mark() > RoundNum(0))
    return violations_.stop(refusal(shared_.versions, learner_.version()));
  eject("the log begins at version " + to_string(learner_.version()) +
        ", which this program no longer supports, so the node needs a snapshot");
}

[[gnu::noinline]] void Replica::Implementation::eject(const std::string& reason) {
  if (!learner_.has_state()) return;
  clear_failure();
  ejected_ = "the node dropped its state: " + reason;
  stop_serving();
  learner_.drop_state();
  shared_.outbox.event(Ejected{learner_.applied(), reason});
}

void Replica::Implementation::stop_serving() {
  calm_.reset();
  proposer_.step_down(StepDownReason::kStateDropped, {}, ejected_);
  reads_.fail_all(
      {.kind = AppendErrorKind::kNoState, .fate = Fate::kDidNotHappen, .detail = ejected_});
  snapshots_.saver().abandon();
  fetcher_.lost_state();
}

// --- Fetching.

void Replica::Implementation::fetch_what_is_missing() {
  if (learner_.has_pending()) fetcher_.gap_below(learner_.end().previous());
  // Entries are of no use before the genesis map is known, and would be fetched over and over.
  if (may_fetch() && !rest_.is_resting()) {
    const std::vector<NodeId>& known = sources_.all();
    if (!growth_.is_asking() && !known.empty()) {
      fetcher_.settle(learner_.settled_to(), known);
    } else {
      // A node that is a quorum alone may know no other node, or not those that are further.
      fetcher_.settle(learner_.settled_to(), growth_.is_asking() ? growth_.with_further(known)
                                                                 : strangers_.with_trusted({}));
    }
  }
  if (lacks_state()) {
    const std::vector<NodeId>& right = fetcher_.right_sources();
    fetcher_.fetch_state(failure_ != nullptr ? failure_->round : learner_.applied(),
                         strangers_.with_trusted(right.empty() ? sources_.all() : right));
  }
}

Timestamp Replica::Implementation::next_fetch() const {
  if (may_fetch()) return fetcher_.deadline(learner_.settled_to());
  return lacks_state() ? fetcher_.state_deadline() : Timestamp::max();
}

void Replica::Implementation::on(From from, const Fetch& fetch) {
  if (growth_.has_open_claim(from.first)) return;
  // The files may hold later rounds than the answer would name (H32).
  if (GrowthCheck::is_question(fetch) && participant_.has_files_aside()) return;
  const RoundNum last = electorates_.last_round_for(from.first, shared_.options.peers);
  doorkeeper_.charge(from.first, fetch_server_.serve(from.first, fetch, last));
}

void Replica::Implementation::on(From from, const Entries& entries) {
  for (const PlacedRun& run : runs_of(entries.entries)) commits_.commit(run, from.first);
  repair_.lower_floor();
  if (from.first == snapshots_.receiver().sender() && !entries.entries.empty()) {
    snapshots_.receiver().made_progress(learner_.applied());
  }
  fetcher_.on(from.first, entries);
  const std::uint64_t ahead = shared_.options.limits.accepted_ahead_max;
  learner_.saw(std::min(entries.settled_to, learner_.applied().plus(ahead)));
  shared_.outbox.event(PeerProgress{from.first, entries.settled_to, entries.retained_from});
  if (!GrowthCheck::is_question({entries.nonce, {}, {}})) removal_.note_shut_out(entries);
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
  // If the state reads the time, an append can need a step of time at once.
  if (!may_be_due() && !timekeeper_.is_read()) return;
  timekeeper_.follow(learner_.time_step(), learner_.applied() > RoundNum(0));
  timekeeper_.observe(rest_.is_resting() ? rest_.hears_majority() : leader().is_known());
  const bool leads = proposer_.leads();
  if (!leads && timekeeper_.owes_reminder()) {
    const bool can_tell = may_vote() && leader().is_another();
    timekeeper_.remind(can_tell ? leader().id() : NodeId(), learner_.shortest_timeout());
  }
  timekeeper_.set_read(leads && learner_.has_state() && state_.reads_time());
  if (!learner_.has_state() || !(leads || (timekeeper_.may_lag() && may_vote()))) return;
  Duration shortest = learner_.shortest_timeout();
  if (shortest == Duration::max() && !state_.reads_time()) return;
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  if (electorate == nullptr) return;
  if (timekeeper_.may_lag()) timekeeper_.keep_up(*electorate);
  if (!leads) return;

  // While appends wait, the proposer's deadline brings the turns that ask again or end the hold.
  if (timekeeper_.is_stale(shortest) && proposer_.is_under_way(EntryKind::kState))
    shortest = timekeeper_.hold_proposals();
  std::optional<TimeStep> step = timekeeper_.due(*electorate, shortest);
  // Steps go before the clients' entries. If rounds are slow, repeats would fill the window.
  if (!step.has_value() || proposer_.is_under_way(EntryKind::kTime)) return;
  // Only the short steps of a state's clock would lose much, and an overlap delays each Countdown.
  if (timekeeper_.is_read() && learner_.version().format >= kTimeFormat) step->overlap = kClockTick;
  proposer_.waiting().enqueue_built_in(EntryKind::kTime, encode(*step));
}

Timestamp Replica::Implementation::next_turn_of_time() const {
  if (proposer_.leads()) return timekeeper_.deadline(learner_.shortest_timeout());
  return timekeeper_.owes_reminder() ? timekeeper_.due_at(learner_.shortest_timeout())
                                     : Timestamp::max();
}

// --- Reading a journal back.

void Replica::Implementation::begin_replay(const Recovered& recovered) {
  learner_.begin_replay();
  journal_.replay_genesis(recovered.records);
  if (const GenesisMap* const map = founding_.complete_map()) {
    cluster_id_ = identity_of(shared_.options.cluster, *map);
  }
  if (recovered.stored.has_value()) {
    start_from_store(recovered);
  } else if (recovered.snapshot.has_value()) {
    install(*recovered.snapshot);
  }
  if (!recovered.loss.has_value()) return;
  KnownLoss loss = *recovered.loss;
  // A database that is as far makes up for a lost snapshot.
  if (recovered.stored.has_value() && loss.snapshot <= learner_.applied()) loss.snapshot = {};
  if (loss.snapshot > RoundNum(0)) {
    found();  // The initial state names the members that the node can ask.
    ejected_ = "the node has lost its snapshot";
  }
  journal_.expect(loss);
  repair_.begin();
}

void Replica::Implementation::replay(Timestamp now, const RecordPart& part) {
  shared_.now = now;
  if (part.follows_hole) journal_.skip_hole();
  if (!violations_.any()) journal_.replay(part.records);
  if (below_store_.has_value()) {
    if (part.follows_hole) below_store_->skip_hole();
    for (const Record& record : part.records) below_store_->add(record);
  }
  // A round that no mark has passed may turn out to be void, or pledged.
  learner_.limit_replay(part.is_last ? RoundNum::max() : journal_.replayed_mark());
  if (part.is_last) {
    if (!violations_.any()) end_replay();
    return start();
  }
  // found() must know whether the node has applied rounds of its own.
  if (violations_.any() || journal_.replayed_mark() == RoundNum(0)) return;
  found();
  if (!violations_.any()) apply_ready();
  if (shared_.is_on_disk && !violations_.any()) feeder_.feed();
  learner_.forget_replayed(journal_.replayed_mark());
}

void Replica::Implementation::end_replay() {
  journal_.end_replay();
  // The node was stopped after it had saved another node's snapshot, and before the checkpoint:
  // later records depend on that snapshot, and the storage has to know (H19).
  const std::optional<SnapshotName>& saved = snapshots_.saver().saved();
  const bool lacks_checkpoint = saved.has_value() && journal_.replayed_mark() < saved->round;
  if (lacks_checkpoint) snapshots_.want_checkpoint(saved->round);
  if (below_store_.has_value()) join_journal_to_store();
  found();
  // An older program applies a leap as any no-op, and may have voted in the rounds behind it.
  const bool may_leap = electorates_.is_survivor(shared_.options.id, shared_.options.incarnation) &&
                        acceptor_.promised() == CoordNum();
  if (may_leap) learner_.look_for_leap();
  if (!violations_.any()) apply_ready();
  // Without a mark, a later program could fail at these rounds, and agree to skip them (H31).
  const bool is_unmarked = learner_.applied() > journal_.replayed_mark() && !lacks_checkpoint;
  if (is_unmarked && !shared_.is_on_disk && !violations_.any())
    shared_.outbox.lazy_record(CommitMarkRecord{learner_.applied()}, shared_.now);
  learner_.saw(std::max({learner_.applied(), acceptor_.accepted_end().previous(), shared_.floor}));
  learner_.end_replay();
  acceptor_.end_replay();
  lease_.spend(acceptor_.promised());
}

}  // namespace synod::protocol

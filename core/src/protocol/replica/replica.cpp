#include <synod/replica.hpp>

#include <algorithm>
#include <string>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/earliest.hpp"
#include "protocol/recording/recorder_wrapper.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

AppendError reads_no_further() {
  return {.kind = AppendErrorKind::kWrongNode,
          .fate = Fate::kDidNotHappen,
          .detail = "this node is no member, so it gets no new entries: ask a member"};
}

}  // namespace

void Output::clear() {
  messages.clear();
  records.clear();
  after_records.clear();
  lazy_records.clear();
  write_lazy_by = Timestamp::max();
  checkpoint = false;
  checkpoint_round = RoundNum(0);
  snapshot_part.reset();
  snapshot_reads.clear();
  held_snapshot.reset();
  events.clear();
}

constinit thread_local RecorderWrapper* RecorderWrapper::current = nullptr;

static std::unique_ptr<Recorder> recorder_for(const ReplicaOptions& options, StateMachine& state,
                                              Voter& voter) {
  std::unique_ptr<Recorder> recorder =
      options.recording_bytes > 0 ? Recorder::make(state, voter, options.recording_bytes) : nullptr;
  if (RecorderWrapper::current == nullptr) return recorder;
  return RecorderWrapper::current->wrap(std::move(recorder), options.id, state, voter);
}

Replica::Replica(const ReplicaOptions& options, StateMachine& state, Voter& voter,
                 Recovered recovered, Timestamp now)
    : recorder_(recorder_for(options, state, voter)),
      implementation_(std::make_unique<Implementation>(
          options, recorder_ ? recorder_->state() : state, recorder_ ? recorder_->voter() : voter,
          std::move(recovered), now)) {}
Replica::~Replica() = default;
void Replica::replay(Timestamp now, RecordPart part) { implementation_->replay(now, part); }
void Replica::step(Timestamp now, Input input) {
  if (recorder_) return recorder_->step(*implementation_, now, std::move(input));
  implementation_->step(now, std::move(input));
}
void Replica::take_output(Output& output) {
  take_output(output, applied_);
  spell_out(applied_, output.events, events_);
  applied_.clear();
}
void Replica::take_output(Output& output, std::vector<AppliedRun>& applied) {
  if (recorder_) return recorder_->take_output(*implementation_, output, applied);
  implementation_->take_output(output, applied);
}
bool Replica::take_votes(Output& output) {
  if (!implementation_->has_votes_before_work()) return false;
  recorder_ ? recorder_->take_records(*implementation_, output)
            : implementation_->take_records(output);
  return true;
}
bool Replica::may_have_output() const { return implementation_->may_have_output(); }
void Replica::take_back(Outgoing&& sent) {
  give_buffer(sent.to);
  auto* const propose = std::get_if<Propose>(&sent.message);
  if (propose == nullptr || propose->commits.empty()) return;
  give_buffer(propose->commits.front().ids);
  give_buffer(propose->commits);
}
// A replay compares all events, and this is no input.
void Replica::set_listeners(bool exist, bool want_votes) {
  const Listeners listeners = !exist       ? Listeners::kNone
                              : want_votes ? Listeners::kOfAll
                                           : Listeners::kOfRounds;
  implementation_->set_listeners(recorder_ ? Listeners::kOfAll : listeners);
}
std::vector<Payload> Replica::recording() {
  return recorder_ ? recorder_->parts() : std::vector<Payload>();
}
Timestamp Replica::deadline() const { return implementation_->deadline(); }
ReplicaView Replica::view() const { return implementation_->view(); }
Incarnation Replica::incarnation() const { return implementation_->incarnation(); }
Leader Replica::leader() const { return implementation_->leader(); }
RoundNum Replica::applied() const { return implementation_->learner().applied(); }
std::uint64_t Replica::held_bytes() const { return implementation_->held_bytes(); }
AppendError Replica::why_no_leader() const { return implementation_->why_no_leader(); }
std::string Replica::why_stuck() const { return implementation_->why_stuck(); }
std::optional<PlacedEntry> Replica::committed(RoundNum round) const {
  const PlacedRun* const run = implementation_->learner().settled(round);
  return run != nullptr ? std::optional(run->placed(round)) : std::nullopt;
}
bool Replica::may_read_at_once(Timestamp now, Duration lease) const {
  return implementation_->may_read_at_once(now, lease);
}
std::vector<PeerStatus> Replica::peers(Timestamp now) const { return implementation_->peers(now); }
const std::string& Replica::violation() const { return implementation_->violation(); }
EntryFate Replica::fate_of(const EntryId& id) const {
  return implementation_->learner().fate_of(id);
}
std::optional<Payload> Replica::outcome_of(const EntryId& id) const {
  const Payload* const outcome = implementation_->learner().origins().outcome_of(id);
  return outcome == nullptr ? std::nullopt : std::optional(*outcome);
}
std::optional<OriginId> Replica::origin_of(std::uint64_t nonce, std::string_view user) const {
  return implementation_->learner().origins().find(nonce, user);
}
std::string_view Replica::user_of(const OriginId& origin) const {
  return implementation_->learner().origins().user_of(origin);
}
bool Replica::is_process(const OriginId& origin) const {
  return implementation_->learner().origins().is_process(origin);
}
bool Replica::knows(NodeId id) const { return implementation_->knows(id); }
void Replica::check_invariants() const { implementation_->check_invariants(); }

Replica::Implementation::Implementation(const ReplicaOptions& options, StateMachine& state,
                                        Voter& voter, Recovered recovered, Timestamp now)
    : shared_(options, now),
      state_(state),
      learner_(shared_, state),
      peers_(shared_, electorates_),
      leadership_(shared_, peers_),
      acceptor_(shared_, learner_, peers_, voter),
      reads_(shared_, electorates_),
      lease_(shared_, electorates_),
      timekeeper_(shared_),
      snapshots_(shared_, state, cluster_id_, electorates_, learner_, feeder_),
      fetcher_(shared_, peers_, snapshots_.receiver()),
      founding_(shared_),
      readmission_(shared_, electorates_, learner_),
      reconfiguration_(shared_, cluster_id_, electorates_, peers_, readmission_),
      participant_(shared_, electorates_, learner_, founding_),
      removal_(shared_, electorates_, learner_),
      strangers_(shared_, electorates_, learner_),
      violations_(shared_),
      proposer_(shared_, electorates_, learner_, peers_, leadership_, acceptor_, participant_,
                fetcher_, violations_),
      journal_(shared_, founding_, doubts_, alarm_, participant_, acceptor_, learner_, voids_,
               violations_),
      sources_(shared_, state, electorates_),
      doorkeeper_(shared_, cluster_id_, electorates_, sources_, strangers_, fetcher_),
      greeter_(shared_, electorates_, peers_, participant_),
      beats_(shared_, electorates_, peers_),
      settle_requests_(shared_, acceptor_, learner_),
      losses_(shared_, electorates_, learner_, peers_, participant_, fetcher_),
      window_(shared_, state, electorates_, learner_),
      commits_(shared_, voter, acceptor_, learner_, proposer_, fetcher_, strangers_, violations_),
      fetch_server_(shared_, learner_),
      read_server_(shared_, electorates_, learner_, acceptor_, proposer_, participant_, reads_,
                   lease_, settle_requests_) {
  if (options.hashes_outcomes) state.sum_outcomes();
  shared_.versions = state.versions();
  shared_.is_on_disk = state.state_store() != nullptr;
  learner_.set_version(shared_.versions.newest);
  begin_replay(recovered);
  replay(now, {.records = std::move(recovered.records), .is_last = !recovered.has_more_records});
}

// The replay has ended, and the node has sent nothing yet.
void Replica::Implementation::start() {
  // A node that has never known its cluster cannot have applied anything.
  if (cluster_id_ == ClusterId()) shared_.options.knows_all_applied = true;
  begin_doubts();
  fetcher_.heard();
  founding_.start();
  found();
  const GenesisMap* const map = founding_.complete_map();
  if (map != nullptr && map->origins_max != shared_.options.origins_max) {
    shared_.outbox.event(Warning{"origins_max is " + std::to_string(shared_.options.origins_max) +
                                 " in this node's options, but the cluster was founded with " +
                                 std::to_string(map->origins_max) + ", which holds for good"});
  }
  update_participation();
  standing_ = standing();
  shared_.outbox.event(Started{standing_, learner_.applied()});
}

void Replica::Implementation::step(Timestamp now, Input&& input) {
  SYNOD_CHECK(now >= shared_.now, "time went back");
  shared_.now = now;
  if (violations_.any()) return;
  if (!is_steady(input)) calm_.reset();
  if (shared_.options.rests) begin_step_of_rest();
  const bool may_stay_still = is_still() && is_vote(input);
  std::visit([this](auto&& taken) { on(std::forward<decltype(taken)>(taken)); }, std::move(input));
  may_stay_still && !has_reason_to_settle() ? check_stillness() : stir();
}

void Replica::Implementation::take_output(Output& output, std::vector<AppliedRun>& applied) {
  if (!violations_.any() && !is_still()) settle();
  shared_.outbox.take(output);
  shared_.outbox.take(applied);
  output.held_snapshot = snapshots_.sender().held();
  if (!output.records.empty()) note_hand_over(output.sequence);
  if (!violations_.any()) return;
  // After a violation, the node sends no messages and writes no records.
  output.messages.clear();
  output.after_records.clear();
  output.records.clear();
  output.lazy_records.clear();
}

void Replica::Implementation::take_records(Output& output) {
  SYNOD_MARK("replica.writes-before-it-applies");
  shared_.outbox.take_records(output);
  note_hand_over(output.sequence);
}

inline void Replica::Implementation::note_hand_over(std::uint64_t sequence) {
  shared_.pace.handed_over(sequence, shared_.now);
  rest_.handed_over(sequence);
}

void Replica::Implementation::settle() {
  tick();
  if (shared_.is_on_disk) {
    go_on_installing();
    if (shared_.state_hangs) leave_lead_to_a_quicker_state();
  }
  if (skip_command_.runs() || !shared_.skips.pledges.empty()) settle_skips();
  apply_ready();
  if (violations_.any()) return;
  if (!rest_.is_awake()) wake_for_work();
  if (!stays_calm()) review_roles();
  if (may_be_due() || timekeeper_.is_read()) pass_time();
  if (!calm_.has_value()) campaign_if_due();
  if (!reads_.empty() && removal_.is_shut_out()) reads_.fail_all(reads_no_further());
  if (!reads_.empty()) read_server_.settle(leader());
  repair_.settle();
  if (!calm_.has_value()) resign_if_unfit();
  if (may_be_due()) survey_versions();
  if (!timekeeper_.holds_proposals()) propose();
  settle_requests_.ask(leader());
  if (!calm_.has_value() && !shared_.is_shut_down) snapshots_.settle();
  fetch_what_is_missing();
  learner_.emit_mark(shared_.options.rests ? electorates_.last_change().previous() : RoundNum(0));
  learner_.refresh_gaps();
  proposer_.tell_origins();
  if (!stays_calm()) report_roles();
  if (may_be_due()) speak_if_due();
  if (!calm_.has_value()) leave_if_removed();
  update_standing();
  if (may_be_due()) losses_.watch(leader().is_known(), greeter_.asked_for_cluster_at());
  if (!calm_.has_value()) {
    if (const auto round = snapshots_.take_due_checkpoint()) journal_.write_checkpoint(*round);
  }
  if (shared_.is_on_disk) feeder_.feed(snapshots_.is_joining_journal());
  calm_.has_value() ? check_calm() : calm_down();
  if (shared_.options.rests) review_rest();
  learner_.forget_old(snapshots_.needed_from());
  become_still();
}

void Replica::Implementation::speak_if_due() {
  if (rest_.is_starting()) rest_.go_on_starting(report());
  if (rest_.owes_last_summary()) rest_.send_last_summary(report());
  if (!rest_.is_resting()) {
    beat();
    greeter_.greet();
  }
  alarm_.settle();
}

void Replica::Implementation::on(const MemoryLimits& lower) {
  Limits& limits = shared_.options.limits;
  limits.retained_bytes_max = lower.retained_bytes_max;
  limits.ahead_bytes_max = lower.ahead_bytes_max;
  limits.window_bytes_max = lower.window_bytes_max;
  limits.queue_bytes_max = lower.queue_bytes_max;
  limits.backlog_bytes_max = lower.backlog_bytes_max;
  if (lower.retained_bytes_max > 0) return;
  learner_.forget_old(snapshots_.needed_from());
  learner_.trim();
  acceptor_.trim_table();
  witness_.trim();
  proposer_.trim();
}

void Replica::Implementation::on(Deliver&& deliver) {
  if (deliver.from == shared_.options.id || deliver.from == NodeId(0)) return;
  const bool founding = std::visit(
      [](const auto& message) { return kConcernsFounding<std::decay_t<decltype(message)>>; },
      deliver.message);
  const Speaker speaker{deliver.from, deliver.incarnation, deliver.cluster, deliver.reached};
  if (founding) return hear_of_founding(speaker, deliver.message);
  if (cluster_id_ == ClusterId()) founding_.called_by(speaker);
  if (!doorkeeper_.is_ours(deliver)) return;
  if (growth_.awaits_answers()) {
    const auto* const entries = std::get_if<Entries>(&deliver.message);
    if (entries != nullptr) growth_.on(deliver.from, *entries, may_vote());
    if (violations_.any()) return;
  }
  const bool is_known = knows(deliver.from);
  if (!is_known) doubt(deliver.from);
  if (voids_.has_any() && !voids_.admits(deliver.from, deliver.incarnation, deliver.message))
    return;
  if (!is_known && !doorkeeper_.believes(deliver.from, deliver.message) &&
      !hears_of_skips_from(deliver.from, deliver.message)) {
    return;
  }
  const From from{deliver.from, deliver.incarnation};
  hear(from, deliver.message);
  if (!rest_.is_starting() || !rest_.is_answer_to_start(deliver.message))
    alarm_.ask(from.first, deliver.message);
  std::visit([&](const auto& message) { on(from, message); }, deliver.message);
  auto* const propose = shared_.options.rests ? std::get_if<Propose>(&deliver.message) : nullptr;
  if (propose != nullptr) give_buffer(propose->commits);
}

void Replica::Implementation::on(const FetchRange& range) {
  shared_.outbox.send(range.peer, Fetch{shared_.prng.next(), range.first, range.last});
}

void Replica::Implementation::on(const Written& written) {
  shared_.pace.written(written.sequence, shared_.now);
  rest_.written(written.sequence);
  learner_.written(written.sequence);
  founding_.written(written.sequence);
  participant_.written(written.sequence);
  voids_.written(written.sequence);
  count_own_votes(written.sequence);
}

void Replica::Implementation::on(const StorageTrouble& trouble) {
  if (participant_.has_storage_trouble() == trouble.trouble) return;
  SYNOD_MARK("replica.storage-trouble");
  participant_.set_storage_trouble(trouble.trouble ? std::optional(trouble.why) : std::nullopt);
  shared_.pace.forget_writes();
  if (trouble.trouble) {
    proposer_.step_down(StepDownReason::kStorage);
    shared_.outbox.event(
        Warning{"this node does not vote until its storage takes records again: " + trouble.why});
  } else {
    shared_.outbox.event(Warning{"this node's storage takes records again"});
  }
}

// A node that has no state heeds a verdict only if it waits for one. It always heeds an operator.
void Replica::Implementation::on(const Eject& given) {
  const bool is_verdict = !given.sources.empty() || given.waits;
  // A verdict also holds for the state that waits before a failed round.
  if (failure_ != nullptr && failure_->keeps_state && is_verdict) learner_.resume();
  const bool is_awaited = fetcher_.waits() && !snapshots_.is_installing();
  if (is_verdict && !learner_.has_state() && !is_awaited) return;
  fetcher_.restrict_sources(given);
  eject(given.reason);
  if (shared_.is_on_disk && !given.sources.empty() && !given.may_be_right)
    state_.state_store()->distrust();
}

void Replica::Implementation::on(const ShutDown& /*shut_down*/) {
  if (shared_.is_shut_down) return;
  shared_.is_shut_down = true;
  snapshots_.receiver().end();
  hand_over(proposer_.succession().best_successor(), StepDownReason::kShutdown);
  reads_.fail_all({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen});
}

void Replica::Implementation::on(const StepDown& /*step_down*/) {
  proposer_.step_down(StepDownReason::kAskedTo);
}

void Replica::Implementation::on(const Tick& /*tick*/) {}

// Each part checks its own deadlines, so any turn serves them. An append may set one of the
// proposer's that is due at once.
void Replica::Implementation::tick() {
  if (may_be_due()) founding_.tick();
  rest_.announce_rest_if_due();
  if (proposer_.tick(may_be_due())) beats_.send_soon();
  if (!may_be_due()) return;
  // The other nodes may be waiting for this one to elect a leader.
  if (acceptor_.lessor().tick() && leadership_.out_of_touch_since().has_value()) beats_.send_soon();
  if (!reads_.empty()) reads_.tick(learner_.applied());
}

Timestamp Replica::Implementation::deadline() const {
  if (violations_.any()) return Timestamp::max();
  // Never return a past time: this turn has handled everything that was due.
  constexpr Duration kBreath = Duration(200);
  const Timestamp earliest = is_still()           ? calm_->deadline
                             : rest_.is_resting() ? rest_.deadline()
                                                  : deadline_awake();
  return std::max(earliest, shared_.now.after(kBreath));
}

Timestamp Replica::Implementation::task_deadline() const {
  return earliest_of(reads_.empty() ? Timestamp::max() : reads_.deadline(),
                     settle_requests_.deadline(),
                     calm_.has_value() ? Timestamp::max() : chore_deadline());
}

[[gnu::noinline, gnu::flatten]] Timestamp Replica::Implementation::chore_deadline() const {
  return earliest_of(founding_.deadline(), proposer_.chore_deadline(), readmission_.deadline(),
                     snapshots_.deadline(), acceptor_.promise_sender().deadline(),
                     survey_.deadline(), reconfiguration_.deadline(), removal_.deadline(),
                     pledges_.deadline(), skip_command_.deadline(), growth_.deadline());
}

[[gnu::noinline, gnu::flatten]] Timestamp Replica::Implementation::deadline_awake() const {
  Timestamp deadline =
      earliest_of(task_deadline(), proposer_.deadline(), leadership_.deadline(), next_beat(),
                  acceptor_.lessor().deadline(), greeter_.deadline(), rest_.last_summary_at());
  if (may_fetch()) deadline = earliest_of(deadline, fetcher_.deadline(learner_.settled_to()));
  if (lacks_state()) deadline = earliest_of(deadline, fetcher_.state_deadline());
  if (reads_.waits_for_lease()) deadline = earliest_of(deadline, lease_.deadline());
  if (proposer_.leads()) {
    deadline = earliest_of(deadline, timekeeper_.deadline(learner_.shortest_timeout()));
  }
  if (wants_newer_format()) deadline = earliest_of(deadline, survey_.unasked_at());
  if (participant_.seeks_admission()) deadline = earliest_of(deadline, readmission_.announce_at());
  return deadline;
}

}  // namespace synod::protocol

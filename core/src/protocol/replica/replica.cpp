#include <synod/replica.hpp>

#include <algorithm>
#include <string>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/recording/recorder_wrapper.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

bool concerns_founding(const Message& message) {
  return std::visit([]<class Kind>(const Kind&) { return kConcernsFounding<Kind>; }, message);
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
  at_gate = SnapshotAtGate::kNone;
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
Recollection Replica::recall(const Entry& entry) const {
  return implementation_->learner().origins().recall(entry);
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

void Replica::Implementation::take_output(Output& output, std::vector<AppliedRun>& applied) {
  if (!violations_.any() && !is_still()) settle();
  shared_.outbox.take(output);
  shared_.outbox.take(applied);
  output.held_snapshot = snapshots_.sender().held();
  output.at_gate = snapshots_.take_news_of_gate();
  if (!output.records.empty()) note_hand_over(output.sequence);
  if (!violations_.any()) return;
  // After a violation, the node sends no messages and writes no records.
  output.messages.clear();
  output.after_records.clear();
  output.records.clear();
  output.lazy_records.clear();
}

// To take the records early only puts settle() off, as a further input would.
bool Replica::Implementation::has_votes_before_work() const {
  return calm_.has_value() && learner_.has_pending() && !violations_.any() &&
         shared_.outbox.may_take_records();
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
  listener_.trim();
  proposer_.trim();
}

// A message from another node. It reaches its handler only if it is from this cluster, and from a
// node that may say such a thing.
void Replica::Implementation::on(Deliver&& deliver) {
  // No honest peer uses these ids. A vote under this node's id would count as its own.
  if (deliver.from == shared_.options.id || deliver.from == NodeId(0)) return;
  const Message& message = deliver.message;

  // 1. The founding is what gives the cluster its identity, so its messages cannot carry that yet.
  const Speaker speaker{deliver.from, deliver.incarnation, deliver.cluster, deliver.reached};
  if (concerns_founding(message)) return hear_of_founding(speaker, message);

  // 2. The votes and entries of another cluster must never mix with this one's (H26). A node that
  // has no cluster yet must ask such a caller before it founds one: it may have been its member.
  if (cluster_id_ == ClusterId()) founding_.called_by(speaker);
  if (!doorkeeper_.is_ours(deliver)) return;

  // 3. The sender's log may prove that this node has begun a second history (H33). That counts even
  // from a stranger, because a node that was rolled back does not know the later members.
  if (growth_.awaits_answers()) {
    const auto* const entries = std::get_if<Entries>(&message);
    if (entries != nullptr) growth_.on(deliver.from, *entries, may_vote());
    if (violations_.any()) return;
  }

  // 4. Drop what this sender may not say.
  if (!screen_sender(deliver)) return;

  // 5. Each message shows that its sender lives. The sender may also remember a vote that this node
  // has forgotten, and the question about that must leave before any new vote does. A node that
  // starts at rest has asked already, with its first beat.
  const From from{deliver.from, deliver.incarnation};
  note_alive(from, message);
  if (!rest_.is_starting() || !rest_.is_answer_to_start(message)) alarm_.ask(from.first, message);

  // 6. Handle it. Each on(From, …) relies on the steps above.
  SYNOD_CHECK(cluster_id_ != ClusterId() && deliver.cluster == cluster_id_,
              "only messages of this node's cluster are handled");
  std::visit([&](const auto& kind) { on(from, kind); }, message);
  // The next Propose that is decoded on this thread can use that buffer again.
  auto* const propose = std::get_if<Propose>(&deliver.message);
  if (propose != nullptr && shared_.options.frees_idle_buffers) give_buffer(propose->commits);
}

// Returns whether the message counts. A *stranger* is a node that neither this node's options nor
// its log name.
bool Replica::Implementation::screen_sender(const Deliver& deliver) {
  const bool is_stranger = !knows(deliver.from);
  // It may have joined in a round that this node lacks, so this node asks it for the log.
  if (is_stranger) note_stranger(deliver.from);
  // A sender that has missed a skip could spread the skipped entry's effect, and while this node
  // has pledged to skip one, it must neither vote for it nor learn it (H31).
  if (voids_.has_any() && !voids_.admits(deliver.from, deliver.incarnation, deliver.message))
    return false;
  // A stranger may ask and answer a few things, but must not vote, lead or commit (H29).
  return !is_stranger || doorkeeper_.allows_from_stranger(deliver.from, deliver.message) ||
         hears_of_skips_from(deliver.from, deliver.message);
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

// It only causes a turn.
void Replica::Implementation::on(const Tick& /*tick*/) {}

}  // namespace synod::protocol

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/earliest.hpp"
#include "node/runner.hpp"
#include "node/shared/buffers.hpp"

namespace synod {
namespace {

// A turn that feeds itself (a decoration that appends on every event, over a storage that is done
// at once) goes on in the next one after this many passes, so that others get their turns too.
constexpr int kPassesMax = 32;

// Whether the message carries entries that the node must write.
bool brings_entries(const Message& message) {
  const auto* const commit = std::get_if<protocol::Commit>(&message);
  return std::holds_alternative<protocol::Propose>(message) ||
         std::holds_alternative<protocol::Entries>(message) ||
         (commit != nullptr && !commit->entries.empty());
}

// A Prepare is no vote. It may leave at once if the candidate's own promise is durable, which
// Campaigning checks.
bool is_vote(const Outgoing& outgoing) {
  return std::holds_alternative<protocol::Promise>(outgoing.message) ||
         std::holds_alternative<protocol::Acceptance>(outgoing.message);
}

// It takes less time to apply fewer entries than to run another turn for them.
constexpr std::size_t kManyCommits = 64;

std::size_t commits_in(const protocol::Propose& propose) {
  std::size_t commits = 0;
  for (const protocol::CommitRun& run : propose.commits) commits += run.ids.size();
  return commits;
}

}  // namespace

// --- Requests from outside, which wait for a turn ------------------------------------------------

void Runner::schedule_turn() {
  if (busy_ || turn_promised_ || std::exchange(turn_posted_, true)) {
    return;
  }
  runtime_.post(lifetime_.guard([this] {
    turn_posted_ = false;
    if (requests_wait()) {
      run_turn();
    }
  }));
}

void Runner::append(AppendRun&& run, Cancellation* cancellation) {
  if (cancellation != nullptr) listen_to(*cancellation);
  if (store_ != nullptr || reads_date_) stamp_before(run);
  appends_.queue(std::move(run), hooks_.size(), cancellation);
  schedule_turn();
}

void Runner::listen_to(Cancellation& cancellation) {
  const auto look = lifetime_.guard([this] {
    if (phase_ == Phase::kLoading) return appends_.end_cancelled_before_start();
    appends_.note_cancellation();
    schedule_turn();
  });
  cancellation.listen(look);
  if (cancellation.ends_with(Fate::kDidNotHappen)) runtime_.post(look);
}

void Runner::read(ReadRequest request) {
  reads_.push_back(std::move(request));
  schedule_turn();
}

void Runner::queue(protocol::Input input) {
  inputs_.push_back(std::move(input));
  schedule_turn();
}

void Runner::ask_for_snapshot(SnapshotCallers::Done done, bool needs_state) {
  storage_work_.snapshot_callers().add(view().applied, std::move(done), needs_state);
  // The tick only causes a turn.
  const bool waits = needs_state && rebuild_.defers_snapshot();
  waits ? queue(protocol::Tick{}) : queue(protocol::TakeSnapshot{needs_state});
}

// The replica must know at once: its next turn might replace the snapshot by a stub.
std::optional<SavedSnapshot> Runner::hold_snapshot() {
  if (store_ == nullptr) return storage_work_.holds().lend();
  const std::optional<SavedSnapshot> saved = view().snapshots.saved;
  if (!saved.has_value() || saved->is_stub) return std::nullopt;
  const std::optional<SavedSnapshot> lent = storage_work_.holds().lend();
  step(protocol::SnapshotLent{lent.has_value()});
  schedule_turn();
  return lent;
}

void Runner::release_snapshot() {
  storage_work_.holds().take_back();
  if (store_ == nullptr) return;
  step(protocol::SnapshotLent{false});
  schedule_turn();
}

// --- Messages from other nodes -------------------------------------------------------------------

// One turn for all messages that have arrived together, so that their votes share one sync.
void Runner::receive(std::span<Received> received) {
  if (!active()) return;
  begin_turn();
  SYNOD_CHECK(output_.records.empty() && output_.after_records.empty(),
              "The write queue has all records of earlier turns, so no vote overtakes them.");

  // 1. Deliver. The replica votes in memory; nothing is written, sent or applied yet.
  Delivered delivered;
  for (Received& one : received) deliver(one, delivered);

  // 2. Write the votes. A Propose also carries the commits of earlier ones. The leader waits for
  // the vote and not for the state machine, so the disk starts before those entries are applied.
  // The replica allows that only while it is calm, and no other message would be overtaken.
  const bool has_begun_write = delivered.has_proposals && write_votes();

  // 3. Apply, send and answer. A shared journal begins the write only once this turn is over, so
  // there many commits get a turn of their own.
  if (has_begun_write && options_.replica.shares_journal && active() &&
      (delivered.commits >= kManyCommits || SYNOD_BUGGIFY("runner.applies-a-turn-later"))) {
    busy_ = false;  // This turn ends without its output, which the next one takes.
    return schedule_turn();
  }
  end_turn_if(delivered.has_notes);
}

// A note is for a decoration or the rota, and every other message is for the replica.
inline void Runner::deliver(Received& one, Delivered& delivered) {
  ++stats_.messages_received;
  silences_.heard(one.from);
  if (const auto* note = std::get_if<protocol::Note>(&one.message)) {
    delivered.has_notes = true;
    hooks_due_ = kMayBeDue;  // The note may change a decoration's deadline.
    // The replica checks the senders of its own messages, but a decoration cannot.
    const bool is_of_this_cluster = founded_ != ClusterId() && one.cluster == founded_;
    if (!is_of_this_cluster || !replica_->knows(one.from)) return;
    if (note->name == SnapshotRota::kNoteName) return rota_.on_note(one.from, note->bytes.bytes());
    return hooks_.deliver(one.from, *note);
  }
  // Back pressure: entries must not pile up in memory before a slow disk. Paxos tolerates the loss
  // of any message. The leader retransmits, or this node fetches the entries later.
  if (brings_entries(one.message) && storage_work_.is_behind())
    return SYNOD_MARK("runner.entries-do-not-wait-for-the-disk");

  // The storage may still have entries that the replica has dropped.
  if (const auto* fetch = std::get_if<protocol::Fetch>(&one.message)) past_.hear(one.from, *fetch);
  if (const auto* propose = std::get_if<protocol::Propose>(&one.message)) {
    delivered.has_proposals = true;
    delivered.commits += commits_in(*propose);
  }
  shared_.step(std::in_place_type<protocol::Deliver>, one.from, one.incarnation,
               std::move(one.message), one.cluster, one.reached);
}

// Returns whether it has begun a write. If not, the votes go with the rest of the turn's output.
bool Runner::write_votes() {
  if (!active() || !storage_work_.may_write() || !replica_->take_votes(output_)) return false;
  SYNOD_CHECK(output_.messages.empty() && !output_.checkpoint,
              "Only records, and the messages that wait for them, go ahead of a turn's output.");
  storage_work_.gather(output_);
  output_.clear();
  storage_work_.start_write();
  if (active()) send_all();  // A synchronous storage has made the votes durable already.
  return true;
}

// Most writes only release a vote, which needs no pass. An input that the communicator queues
// during the send has posted no turn, so it needs this one.
void Runner::run_end_of_write(absl::FunctionRef<void()> work) {
  begin_turn();
  work();
  const bool is_idle = active() && !stepped_ && storage_work_.is_idle_until(armed_);
  if (is_idle) send_all();
  end_turn_if(!is_idle || !inputs_.empty());
}

void Runner::warn(std::string text) {
  if (active()) {
    turn([&] { show(Warning{std::move(text)}); });
  }
}

bool Runner::has_replaced(ClusterId cluster) const {
  return active() && Replacement::has_replaced(view(), cluster);
}

void Runner::met_stranger(NodeId node, ClusterId cluster, bool is_successor) {
  if (!active()) return;
  turn([&] {
    const std::string why = is_successor ? Replacement::on_successor(view(), node, cluster)
                                         : replacement_.on_stranger(view(), node, cluster, now_);
    if (why.empty()) return;
    if (is_successor) storage_.keep_violation(why);
    fail(absl::FailedPreconditionError(why));
  });
}

// --- The turn ------------------------------------------------------------------------------------

// Requests that arrive while the node loads wait until it has started.
void Runner::run_turn_at(Timestamp now) {
  turn_promised_ = false;
  if (busy_ || phase_ == Phase::kLoading) return;
  begin_turn(now);
  hooks_due_ = kMayBeDue;  // The caller may have changed a decoration.
  end_turn();
}

inline bool Runner::has_queued() const {
  return appends_.has_queued() || !reads_.empty() || !inputs_.empty();
}

inline bool Runner::has_work_for_pass() const {
  return stepped_ || has_queued() || appends_.may_go_on() || has_demand_changed();
}

bool Runner::requests_wait() const {
  switch (phase_) {
    case Phase::kNew:
      return stop_wanted_;
    case Phase::kLoading:
      return false;
    case Phase::kRunning:
      return has_work_for_pass() || stop_wanted_ || !leaving_.empty();
    case Phase::kStopping:
      // Without space, another turn makes no progress. A pending save starts the last turn.
      return has_queued() || (stepped_ && !storage_work_.lacks_space());
    case Phase::kFailed:
    case Phase::kStopped:
      return has_queued() || !stop_done_.empty();
  }
  return false;
}

void Runner::begin_turn(Timestamp now) {
  SYNOD_CHECK(!busy_, "A storage or a communicator must not call back inside a call of the node.");
  busy_ = true;
  ++stats_.turns;
  now_ = std::max(now_, now);
}

void Runner::end_turn() {
  settle();
  finish_turn();
  busy_ = false;
  if (requests_wait()) {
    schedule_turn();
  }
}

void Runner::end_turn_if(bool has_more) {
  if (has_more || stepped_ || may_be_due()) return end_turn();
  // Nothing has happened that concerns another part. A request has posted a turn of its own.
  busy_ = false;
}

void Runner::settle() {
  if (active() && stop_wanted_) {
    begin_stopping();
  }
  if (active()) {
    run_timers();
    storage_work_.watch_disk();
  }
  const int passes_max = SYNOD_BUGGIFY("runner.turn-ends-early") ? 1 : kPassesMax;
  for (int pass = 0; pass < passes_max && active(); ++pass) {
    if (pass > 0 && !has_work_for_pass() && hooks_due_ > now_) {
      return;
    }
    run_pass();
  }
  if (!active()) {
    refuse_requests();
  }
  for (int pass = 0; pass < kPassesMax && phase_ == Phase::kStopping; ++pass) {
    if (storage_work_.lacks_space()) return;
    if (stepped_) {
      take_output();
      storage_work_.want_all();  // A stopping node does not wake for batches that could wait.
    }
    storage_work_.start_write();
  }
}

// Fails the requests that arrive once the node no longer runs.
void Runner::refuse_requests() {
  if (phase_ == Phase::kFailed && !failure_told_) return;
  inputs_.clear();
  end_waiters();
}

void Runner::run_pass() {
  if (hooks_due_ <= now_) hooks_.run_deadlines(now_);
  hand_over_requests();
  if (stepped_) {
    take_output();
  }
  if (active()) {
    storage_work_.start_write();
  }
  if (active()) rebuild_.settle();
  hooks_due_ = hooks_.deadline();
}

void Runner::run_timers() {
  // A replica that was stepped in this turn looks at its deadlines anyway. Unless it was stepped at
  // all, the timer is set for its deadline or earlier.
  if (stepped_at_ != now_ && (stepped_ || may_be_due()) && replica_->deadline() <= now_) {
    step(protocol::Tick{});
    take_output();  // The replica goes first, because its errors are more precise.
  }
  if (!active() || !(may_be_due() || storage_work_.owes_snapshot())) {
    return;
  }
  std::apply([](auto&... part) { (part.run_timers(), ...); }, timed_parts());
}

void Runner::hand_over_requests() {
  if (!inputs_.empty()) {
    for (protocol::Input& input : std::exchange(inputs_, {})) step(std::move(input));
  }
  if (appends_.has_queued() || appends_.may_go_on()) appends_.hand_over(storage_work_.load());
  if (has_demand_changed()) {
    has_demand_ = !has_demand_;
    step(protocol::Demand{has_demand_});
  }
  if (reads_.empty()) return;
  // A lease must be checked against a time after the read began, which may have been in this turn
  // (H10).
  now_ = std::max(now_, runtime_.now());
  for (ReadRequest& request : std::exchange(reads_, {})) {
    ++stats_.reads;
    accept(std::move(request));
  }
}

void Runner::take_output() {
  rota_.set_gate();
  stepped_ = false;
  replica_->take_output(output_, applied_);
  if (output_.at_gate != protocol::SnapshotAtGate::kNone) rota_.on(output_.at_gate);
  // The writes that begin now must not seem as old as the turn.
  if (output_.at_gate == protocol::SnapshotAtGate::kPassed) now_ = std::max(now_, runtime_.now());
  if (!applied_.empty() && options_.watched != nullptr)
    options_.watched->note_applied(applied_.back().end.previous());
  if (replica_->incarnation() != options_.replica.incarnation) {
    options_.replica.incarnation = replica_->incarnation();
    communicator_.become(options_.replica.incarnation);
    storage_work_.note_lost_votes();
  }
  if (const std::string& violation = replica_->violation(); !violation.empty()) {
    // A newer program may continue where one that is too old has stopped.
    const ReplicaView view = replica_->view();
    const bool is_too_old = !view.supported.newest.includes(view.version);
    if (!shared_.has_ended() && !is_too_old) storage_.keep_violation(violation);
    fail(is_too_old ? absl::FailedPreconditionError(violation) : absl::InternalError(violation));
  }
  if (active()) past_.take_answers(output_.messages);
  const bool speaks = active() || phase_ == Phase::kStopping;
  if (speaks && !output_.messages.empty()) {
    SYNOD_CHECK(std::ranges::none_of(output_.messages, is_vote),
                "A vote leaves only through the write queue, which holds it until it is durable.");
    if (leaving_.empty()) leaving_.swap(output_.messages);
    std::ranges::move(output_.messages, std::back_inserter(leaving_));
  }
  if (speaks) storage_work_.gather(output_);
  if (active()) storage_work_.pass_on_snapshot_work(output_);
  const auto show_it = [this](const auto& each) { show(each); };
  visit_in_order(std::as_const(output_.events), applied_, show_it, show_it);
  appends_.after_events();
  for (protocol::AppliedRun& run : applied_) give_buffer(run.details);
  if (options_.replica.frees_idle_buffers) {
    release_unless_busy(output_.events);
    release_unless_busy(applied_);
    release_unless_busy(output_.records);
    release_unless_busy(output_.lazy_records);
  }
  output_.clear();
  applied_.clear();
}

void Runner::finish_turn() {
  if (phase_ == Phase::kStopping) send_all();  // A leader names its successor as it stops.
  if (!active()) progress_stopping();
  belong();
  if (!leaving_.empty()) send_all();
  if (active()) {
    reach_members();
  }
  run_completions();
  arm();
}

void Runner::send_all() {
  if (leaving_.empty() || !communicator_started_) {
    return;
  }
  for (const Outgoing& outgoing : leaving_) {
    stats_.messages_sent += outgoing.to.size();
  }
  communicator_.send(leaving_);
  silences_.sent(leaving_, now_);
  for (Outgoing& sent : leaving_) replica_->take_back(std::move(sent));
  if (options_.replica.frees_idle_buffers) release_unless_busy(leaving_);
  leaving_.clear();
}

// A completion may be a decoration's.
inline void Runner::run_completions() {
  if (!appends_.has_completions() && !read_waiters_.has_completions()) return;
  appends_.run_completions();
  read_waiters_.run_completions();
  hooks_due_ = hooks_.deadline();
}

void Runner::belong() {
  if (founded_ != ClusterId() || !active()) {
    return;
  }
  founded_ = replica_->view().cluster_id;
  if (founded_ != ClusterId()) {
    communicator_.belong(founded_);
    membership_may_have_changed_ = true;
  }
}

void Runner::reach_members() {
  if (!std::exchange(membership_may_have_changed_, false)) {
    return;
  }
  const ReplicaView view = replica_->view();
  if (addresses_.follow(view.cluster, view.wanted)) communicator_.reach(addresses_.members());
}

// --- Time ----------------------------------------------------------------------------------------

Timestamp Runner::deadline() const {
  return active() ? std::min(deadline_without_hooks(), hooks_.deadline()) : Timestamp::max();
}

Timestamp Runner::deadline_without_hooks() const {
  return std::apply(
      [this](const auto&... part) { return earliest_of(replica_->deadline(), part.deadline()...); },
      timed_parts());
}

void Runner::arm() {
  const Timestamp wanted =
      active() ? std::min(deadline_without_hooks(), hooks_due_) : Timestamp::max();
  if (wanted != armed_) {
    armed_ = wanted;
    runtime_.wake_at(wanted);
  }
}

// --- Looking inside ------------------------------------------------------------------------------

ReplicaView Runner::view() const {
  if (replica_ != nullptr) {
    ReplicaView running = replica_->view();
    running.divergence = shared_.divergence;
    running.slow = shared_.slow_members;
    return running;
  }
  ReplicaView view;
  view.id = options_.replica.id;
  view.incarnation = options_.replica.incarnation;
  return view;
}

// --- Events --------------------------------------------------------------------------------------

// An event goes to the decorations, then to the part that it concerns, then to the observer.
void Runner::show(const Event& event) {
  hooks_.show(event);
  hooks_due_ = kMayBeDue;
  obey(event);
  if (observer_) {
    observer_(event);
  }
}

// The runner makes an Applied only for those that want it.
void Runner::show(const protocol::AppliedRun& applied) {
  const bool hooks_want_each = hooks_.want_each_entry(EntryStage::kApplied);
  const bool shows_each = hooks_want_each || (observes_each_entry_ && observer_);
  const RoundNum last = applied.end.previous();
  for (RoundNum round = applied.first; shows_each && round < last; round = round.next()) {
    hooks_want_each ? show_applied(applied, round, false)
                    : observer_(Event(std::in_place_type<Applied>, applied.event_of(round)));
  }
  if (shows_each || hooks_.size() > 0) show_applied(applied, last, true);
  if (state_.may_change_members() && !state_.has_fixed_window())
    membership_may_have_changed_ = true;
  appends_.on(applied);
}

void Runner::show_applied(const protocol::AppliedRun& applied, RoundNum round, bool is_for_all) {
  const Event event(std::in_place_type<Applied>, applied.event_of(round));
  hooks_.show(event, is_for_all);
  hooks_due_ = kMayBeDue;
  if (observer_ && observes_each_entry_) observer_(event);
}

// The runner's own reaction to an event.
void Runner::obey(const Event& event) {
  if (const auto* failed = std::get_if<AppendFailed>(&event)) {
    appends_.on(*failed);
  } else if (const auto* ready = std::get_if<ReadReady>(&event)) {
    read_waiters_.end(ready->ticket, absl::OkStatus());
  } else if (const auto* read_failed = std::get_if<ReadFailed>(&event)) {
    on(*read_failed);
  } else if (const auto* taken = std::get_if<SnapshotTaken>(&event)) {
    storage_work_.on(*taken);
  } else if (const auto* installed = std::get_if<Installed>(&event)) {
    membership_may_have_changed_ = true;
    rota_.on_installed();
    if (!installed->is_resumed) appends_.on_installed();
  } else if (const auto* transfer = std::get_if<TransferEnded>(&event)) {
    rota_.on(*transfer);
  } else if (const auto* ended = std::get_if<SkipEnded>(&event)) {
    skip_callers_.on(*ended);
    rebuild_.review();
  } else if (std::holds_alternative<Ejected>(event)) {
    rebuild_.on_ejected();
  } else if (std::holds_alternative<ParticipationChanged>(event) ||
             std::holds_alternative<ClusterChanged>(event) ||
             std::holds_alternative<Started>(event)) {
    membership_may_have_changed_ = true;
  }
}

}  // namespace synod

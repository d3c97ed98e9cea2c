// File: runner.hpp
//
// Runs a replica with its decorations and its I/O, and obeys the replica's one rule. It works in
// turns. In each turn it steps every waiting input, takes one output, sends its messages and writes
// its records. Messages that wait for the records leave when these are durable.
//
// It routes requests and events to its parts: Appends, StorageWork, SnapshotRota, PastServer,
// StateRebuild and Hooks.
// runner.cpp holds its life, runner_turn.cpp its turns and the routes of events,
// runner_reads.cpp the reads, runner_store.cpp what a state on disk needs.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/communicator.hpp>
#include <synod/decoration.hpp>
#include <synod/detail/lifetime.hpp>
#include <synod/detail/state_store.hpp>
#include <synod/node_status.hpp>
#include <synod/replica.hpp>
#include <synod/runtime.hpp>
#include <synod/storage.hpp>

#include "node/address_book.hpp"
#include "node/appends/appends.hpp"
#include "node/hook_context.hpp"
#include "node/past_server.hpp"
#include "node/read_waiters.hpp"
#include "node/replacement.hpp"
#include "node/shared/hooks.hpp"
#include "node/shared/runner_shared.hpp"
#include "node/silence_watch.hpp"
#include "node/skip_callers.hpp"
#include "node/state_rebuild.hpp"
#include "node/storage/snapshot_rota.hpp"
#include "node/storage/snapshot_slices.hpp"
#include "node/storage/storage_driver.hpp"
#include "node/storage/storage_work.hpp"
#include "node/storage/store_scrubber.hpp"

namespace synod {

namespace protocol {
class SnapshotPeek;
}

// Call all methods on the runtime's thread. Arguments passed by reference must outlive the runner.
class Runner final : private Receiver, private StorageDriver, private HookContext::Driver {
 public:
  Runner(RunnerOptions options, Runtime& runtime, Storage& storage, Communicator& communicator,
         StateMachine& state, std::unique_ptr<Voter> voter,
         std::vector<std::unique_ptr<Decoration>> decorations);
  ~Runner() override;

  // Loads, starts the communicator, tells the decorations. Called once.
  void start(absl::AnyInvocable<void(absl::Status)> done);

  // `request.done` is called exactly once, on this thread, at the end of a turn.
  void append(AppendRequest&& request) { append(AppendRun(std::move(request))); }
  // The same for each append of a run, until its caller cancels it. The callers must keep
  // `cancellation` alive.
  void append(AppendRun&& run, Cancellation* cancellation = nullptr);
  void read(ReadRequest request) override;
  // Handles the waiting requests now. Otherwise the runner posts a turn for them by itself.
  void run_turn() { run_turn_at(runtime_.now()); }
  // The same, for a caller that has just read the runtime's clock.
  void run_turn_at(Timestamp now);
  // The caller promises to call run_turn() after its next requests, so they need not post a turn.
  void promise_turn() { turn_promised_ = true; }

  // Takes a snapshot and saves it in the storage. FailedPrecondition: there is no state,
  // or it cannot be saved. ResourceExhausted: the storage has no space.
  // Unless it `needs_state`, a state on disk saves a stub. With `needs_state`, a node that has
  // failed at an entry saves the state from before that entry.
  void take_snapshot(SnapshotDone done, bool needs_state = false) {
    ask_for_snapshot(std::move(done), needs_state);
  }
  // The same, and then reads the whole snapshot into memory.
  void copy_snapshot(SnapshotCopied done) { ask_for_snapshot(std::move(done), true); }
  // The newest snapshot that the storage has saved since the start, unless that is a stub. The
  // caller may read it from the storage until it calls release_snapshot(). There is one such caller
  // at a time.
  [[nodiscard]] std::optional<SavedSnapshot> hold_snapshot();
  void release_snapshot();
  // As SnapshotRota::before_pause().
  void before_pause(absl::AnyInvocable<void()> observer) {
    rota_.before_pause(std::move(observer));
  }
  // As StoreLife::scrub(), for a host that paces many databases.
  [[nodiscard]] bool scrub_database(std::uint64_t bytes, const StoreLife::ScrubStepDone& done) {
    return active() && store_ != nullptr && store_->life()->scrub(bytes, done);
  }
  void install_snapshot(SnapshotPtr snapshot) {
    queue(protocol::InstallSnapshot{std::move(snapshot)});
  }
  void eject(std::string reason, std::vector<NodeId> sources = {}) {
    queue(Eject{std::move(reason), std::move(sources)});
  }

  // Asks the leader to hand over to `successor`. The event TransferEnded follows.
  void transfer_leadership(NodeId successor) { queue(protocol::Transfer{successor}); }
  // The event VersionsHeard follows.
  void ask_versions() { queue(protocol::AskVersions{}); }
  // The event FoundingEnded follows.
  void found(bool may_be_alone = false) { queue(protocol::FoundCluster{may_be_alone}); }
  void waive() { queue(protocol::Waive{}); }
  // Voids the entry of `round`, at which this node has failed (docs/protocol/skipping.md). The
  // operator vouches that the members in `vouched` have not applied it. `done` runs after a turn.
  // Ok: the round is void. FailedPrecondition: nothing has changed. Unknown: it may become void.
  void skip(RoundNum round, std::vector<NodeId> vouched, SkipCallers::Done done) {
    skip_callers_.add(round, std::move(done));
    queue(protocol::Skip{round, std::move(vouched)});
  }

  // Sees every event after the decorations did.
  void on_event(absl::AnyInvocable<void(const Event&)> observer) {
    observer_ = std::move(observer);
  }
  // Whether that observer wants the events Applied, and those of each batch. It does by default.
  void observe_each_entry(bool wants) {
    observes_each_entry_ = wants;
    if (replica_ == nullptr) return;
    replica_->set_listeners(wants || hooks_.size() > 0, wants || hooks_.want_votes());
  }

  // Refuses new work, ends everything that waits with kShutDown, finishes the write that is under
  // way, stops the communicator, then calls `done`; never blocks. Also after the node stopped by
  // itself.
  void shut_down(absl::AnyInvocable<void()> done);
  // Called once with the reason, when the node stopped by itself or was shut down (Ok).
  void on_stopped(absl::AnyInvocable<void(absl::Status)> observer) {
    stop_observer_ = std::move(observer);
  }

  [[nodiscard]] ReplicaView view() const;
  // The same as view().cluster_id, but cheap once the node knows it.
  [[nodiscard]] ClusterId cluster_id() const {
    return founded_ != ClusterId() ? founded_ : view().cluster_id;
  }
  [[nodiscard]] Leader leader() const {
    return replica_ != nullptr ? replica_->leader() : Leader();
  }
  // The same as view().applied, but cheap.
  [[nodiscard]] RoundNum applied() const {
    return replica_ != nullptr ? replica_->applied() : RoundNum(0);
  }
  // The row that a session opened with `nonce`, as far as the log is applied here; see Replica.
  [[nodiscard]] std::optional<OriginId> origin_of(std::uint64_t nonce,
                                                  std::string_view user = {}) const {
    return replica_ == nullptr ? std::nullopt : replica_->origin_of(nonce, user);
  }
  // For the rest of the table of origins. It is null until the node has started.
  [[nodiscard]] const protocol::Replica* replica() const { return replica_.get(); }
  [[nodiscard]] bool is_process(const OriginId& row) const {
    return replica_ != nullptr && replica_->is_process(row);
  }
  [[nodiscard]] std::vector<Payload> recording() {
    return replica_ != nullptr ? replica_->recording() : std::vector<Payload>();
  }
  // For the simulator. Requires: the node has started.
  void check_invariants() const { replica_->check_invariants(); }
  [[nodiscard]] const RunnerStats& stats() const { return stats_; }
  [[nodiscard]] std::vector<PeerStatus> peers() const {
    return replica_ != nullptr ? replica_->peers(runtime_.now()) : std::vector<PeerStatus>();
  }
  // When the node needs its next turn; max() if it needs none.
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] Timestamp time_of_turn() const { return now_; }
  [[nodiscard]] DiskStatus disk() const;
  [[nodiscard]] bool writes_take_time() const { return storage_work_.writes_take_time(); }
  // Waits until the node has applied all that its earlier processes had, and tells the replica so.
  // Requires: the node runs.
  void catch_up(absl::AnyInvocable<void(bool has_succeeded)> done);

 private:
  using Phase = RunnerPhase;

  void receive(std::span<Received> received) override;
  void warn(std::string text) override;
  void gone(NodeId node) override { queue(protocol::PeerGone{node}); }
  [[nodiscard]] bool follows_transit() const override { return true; }
  void in_transit(const Transit& transit) override { queue(transit); }
  void sees(NodeId node, Presence presence) override {
    if (options_.replica.rests) queue(protocol::PeerSeen{node, presence});
  }
  [[nodiscard]] bool has_replaced(ClusterId cluster) const override;
  void met_stranger(NodeId node, ClusterId cluster, bool is_successor) override;
  // Stepped in the next turn.
  void queue(protocol::Input input) override;
  void ask_for_snapshot(SnapshotCallers::Done done, bool needs_state);

  // --- Life (runner.cpp) ---
  void loaded(absl::StatusOr<Loaded> loaded);
  void recall_earlier_runs(const Loaded& loaded);
  void recover(Loaded loaded, protocol::Recovered recovered);
  void remember_identity(protocol::Recovered recovered);
  void load_state(SnapshotLoader loader, protocol::Recovered recovered);
  void begin(protocol::Recovered recovered);
  void replay();
  void end_replay();
  void run();
  void start_failed(absl::Status status);
  void fail(absl::Status status) override;
  void begin_stopping();
  void progress_stopping();
  void end_failed();
  void end_waiters() {
    appends_.end_all(refusal());
    end_reads();
    skip_callers_.stop();
  }
  [[nodiscard]] AppendError refusal() const;
  void stop_communicator();
  void report_stopped(absl::Status status);

  // --- A state on disk (runner_store.cpp) ---
  void open_store(Loaded loaded);
  void read_head(protocol::SnapshotPeek peek, Loaded loaded);
  void choose_start(Loaded loaded, std::optional<LoadedSnapshot> snapshot);
  // During the start, these call `next` when the store has done its work, and when the replica has
  // applied all that it can. For a state in memory that is at once.
  void after_store(absl::AnyInvocable<void()> next);
  void catch_up_with_journal(absl::AnyInvocable<void()> next);
  [[nodiscard]] bool waits_for_store() const;
  void on_store_progress();
  // Queues a stamp, if one is due before these appends.
  void stamp_before(const AppendRun& run);
  [[nodiscard]] std::optional<Entry> take_stamp();

  // --- Turns (runner_turn.cpp) ---
  void schedule_turn() override;
  void listen_to(Cancellation& cancellation);
  // Runs `work`, and whatever it leads to, as one turn.
  template <class Work>
  void turn(Work work) {
    begin_turn();
    work();
    end_turn();
  }
  void run_as_turn(absl::FunctionRef<void()> work) override { turn(work); }
  void run_end_of_write(absl::FunctionRef<void()> work) override;
  void begin_turn() { begin_turn(runtime_.now()); }
  void begin_turn(Timestamp now);
  void end_turn();
  // For a turn that has only stepped the replica, which then often has nothing to say.
  void end_turn_if(bool has_more);
  [[nodiscard]] bool may_be_due() const { return armed_ <= now_ || armed_ == Timestamp::max(); }
  void run_pass();
  void refuse_requests();
  void settle();
  void finish_turn();
  // The parts that have timers, in the order in which these run. Each has run_timers() and
  // deadline(), so a part that is named here both acts and wakes the node.
  [[nodiscard]] auto timed_parts(this auto& self) {
    return std::tie(self.appends_, self.past_, self.rebuild_, self.storage_work_,
                    self.store_scrubber_, self.rota_, self.slices_);
  }
  void run_timers();
  void step(protocol::Input&& input) { shared_.step(std::move(input)); }
  void hand_over_requests();
  // A replica that may rest must know of the appends that it does not see, such as forwarded ones.
  [[nodiscard]] bool has_demand_changed() const {
    return options_.replica.rests && has_demand_ != appends_.has_any();
  }
  // What the messages of one receive() have brought.
  struct Delivered {
    bool has_notes = false;
    bool has_proposals = false;
    std::size_t commits = 0;  // The entries that the proposals commit.
  };
  void deliver(Received& one, Delivered& delivered);
  [[nodiscard]] bool write_votes();
  void take_output();
  void send_all();
  void run_completions();
  [[nodiscard]] Timestamp deadline_without_hooks() const;
  void arm();
  void reach_members();
  // Tells the communicator the cluster's identity, once the node knows it.
  void belong();
  [[nodiscard]] bool requests_wait() const;
  [[nodiscard]] bool has_queued() const;
  [[nodiscard]] bool has_work_for_pass() const;
  [[nodiscard]] bool active() const { return phase_ == Phase::kRunning; }

  // --- Reads (runner_reads.cpp) ---
  void accept(ReadRequest request);
  bool offer(ReadRequest& request);
  void on(const ReadFailed& failed);
  void end_reads();

  // --- Events (runner_turn.cpp) ---
  void show(const Event& event) override;
  void show(const protocol::AppliedRun& applied);
  void show_applied(const protocol::AppliedRun& applied, RoundNum round, bool is_for_all);
  void obey(const Event& event);

  // For the owner.
  absl::AnyInvocable<void(const Event&)> observer_;
  bool observes_each_entry_ = true;
  absl::AnyInvocable<void(absl::Status)> stop_observer_;
  RunnerStats stats_;

  // Constant after construction.
  RunnerOptions options_;
  Runtime& runtime_;
  Storage& storage_;
  Communicator& communicator_;
  StateMachine& state_;
  StateStore* const store_ = state_.state_store();  // Null for a state in memory.
  const bool reads_date_ = state_.reads_date();
  // Outlives the voter that the decorations have wrapped.
  Hooks hooks_{options_.watched};

  // Life.
  Lifetime lifetime_;
  Phase phase_ = Phase::kNew;
  std::unique_ptr<Voter> voter_;
  std::unique_ptr<protocol::Replica> replica_;
  std::unique_ptr<protocol::Replica> replaying_;  // The replica, until it has all records.
  Prng prng_;
  absl::AnyInvocable<void(absl::Status)> start_done_;
  absl::AnyInvocable<void()> after_store_;
  std::vector<absl::AnyInvocable<void()>> stop_done_;
  bool stop_wanted_ = false;
  bool communicator_started_ = false;
  bool failure_told_ = false;
  bool stop_reported_ = false;
  absl::Status failure_;

  // The turn.
  Timestamp now_;
  bool busy_ = false;
  bool turn_posted_ = false;
  bool turn_promised_ = false;
  bool stepped_ = false;
  bool has_demand_ = false;  // As the replica knows it.
  Timestamp stepped_at_;
  bool membership_may_have_changed_ = true;
  Timestamp armed_ = Timestamp::max();
  // The decorations' earliest deadline, as they named it after the last pass or completion. It
  // saves the next pass from asking them all again.
  static constexpr Timestamp kMayBeDue = Timestamp();  // One of them may have changed since.
  Timestamp hooks_due_ = kMayBeDue;
  protocol::Output output_;
  std::vector<protocol::AppliedRun> applied_;
  std::vector<Outgoing> leaving_;
  std::vector<ReadRequest> reads_;
  std::vector<protocol::Input> inputs_;
  AddressBook addresses_{options_.replica.founders.members, options_.peers};
  SilenceWatch silences_{communicator_, options_.replica.quorum_timeout};
  Replacement replacement_;
  ClusterId founded_;  // The identity that the communicator has.

  // Stamps.
  Timestamp next_stamp_at_;  // max() once the database makes them.
  bool log_takes_dates_ = false;

  // The parts.
  const RunnerShared shared_{.options = options_,
                             .now = now_,
                             .phase = phase_,
                             .in_turn = busy_,
                             .replica = replica_,
                             .prng = prng_,
                             .stepped = stepped_,
                             .stepped_at = stepped_at_};
  StorageWork storage_work_{shared_, *this, runtime_, storage_, state_, stats_, leaving_};
  SnapshotRota rota_{shared_, *this, runtime_, state_, storage_work_, leaving_};
  SnapshotSlices slices_{shared_, runtime_};
  PastServer past_{shared_, *this, runtime_, storage_, store_, storage_work_, leaving_};
  StoreScrubber store_scrubber_{shared_, *this, store_};
  ReadWaiters read_waiters_;
  SkipCallers skip_callers_{runtime_};
  StateRebuild rebuild_{shared_, *this, runtime_, storage_, state_};
  Appends appends_{shared_, hooks_, state_, stats_};
  const HookContext::Surroundings surroundings_{shared_, *this,    runtime_, communicator_,
                                                state_,  appends_, leaving_};
};

}  // namespace synod

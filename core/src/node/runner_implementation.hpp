// File: runner_implementation.hpp
//
// The inside of a Runner. runner.cpp holds its life, runner_turn.cpp its turns,
// runner_storage.cpp writes and snapshots, runner_appends.cpp the attempts at appends,
// runner_fates.cpp their ends, runner_origin.cpp the numbers of entries, runner_reads.cpp the
// reads, runner_decorations.cpp the hooks.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/check.hpp>
#include <synod/origin.hpp>
#include <synod/runner.hpp>

#include "node/address_book.hpp"
#include "node/append_waiters.hpp"
#include "node/disk_watch.hpp"
#include "node/log_questions.hpp"
#include "node/read_waiters.hpp"
#include "node/snapshot_callers.hpp"
#include "node/snapshot_holds.hpp"
#include "node/snapshot_schedule.hpp"
#include "node/write_queue.hpp"

namespace synod {

class Runner::Implementation {
 public:
  Implementation(RunnerOptions options, Runtime& runtime, Storage& storage,
                 Communicator& communicator, StateMachine& state, std::unique_ptr<Voter> voter,
                 std::vector<std::unique_ptr<Decoration>> decorations, Receiver& receiver);
  ~Implementation();

  void start(absl::AnyInvocable<void(absl::Status)> done);
  void append(AppendRequest&& request, std::size_t below);
  void append(AppendRequest&& request) { append(std::move(request), hooks_.size()); }
  void read(ReadRequest request);
  void run_turn();
  void promise_turn() { turn_promised_ = true; }
  void receive(std::span<Received> received);
  void warn(std::string text);
  void take_snapshot(SnapshotCallers::Done done);
  [[nodiscard]] SnapshotHolds& holds() { return holds_; }
  // Stepped in the next turn.
  void queue(Input input);
  void shut_down(absl::AnyInvocable<void()> done);

  [[nodiscard]] ReplicaView view() const;
  [[nodiscard]] const Replica* replica() const { return replica_.get(); }
  [[nodiscard]] std::vector<PeerStatus> peers() const {
    return replica_ != nullptr ? replica_->peers(runtime_.now()) : std::vector<PeerStatus>();
  }
  [[nodiscard]] DiskStatus disk() const { return disk_watch_.status(runtime_.now()); }

  absl::AnyInvocable<void(const Event&)> observer;
  absl::AnyInvocable<void(absl::Status)> stop_observer;
  RunnerStats stats;

  [[nodiscard]] std::string describe() const;

 private:
  // What one decoration sees of the node. Its requests only queue.
  class Context final : public DecorationContext {
   public:
    Context(Implementation& runner, std::size_t place) : runner_(&runner), place_(place) {}
    Timestamp now() const override { return runner_->now_; }
    ReplicaView replica() const override { return runner_->view(); }
    Leader leader() const override { return runner_->replica_->leader(); }
    std::vector<PeerStatus> peers() const override { return runner_->peers(); }
    const StateMachine& state() const override { return runner_->state_; }
    void read(ReadRequest request) override { runner_->read(std::move(request)); }
    std::string address_refusal(const std::string& address) const override {
      return runner_->communicator_.address_refusal(address);
    }
    Prng& prng() override { return runner_->prng_; }
    void append(AppendRequest request) override { runner_->append(std::move(request), place_); }
    void resume(const EntryId& id) override;
    void fail(const EntryId& id, AppendError error) override;
    void fetch(FetchRange range) override { runner_->queue(range); }
    void send(std::span<const NodeId> to, std::span<const std::byte> bytes) override;
    void eject(Eject eject) override { runner_->queue(std::move(eject)); }
    void transfer_leadership(NodeId successor) override { runner_->queue(Transfer{successor}); }
    void take_snapshot() override { runner_->queue(TakeSnapshot{}); }
    void warn(std::string text) override;

   private:
    Implementation* runner_;
    std::size_t place_;
  };
  struct Hook {
    std::unique_ptr<Decoration> decoration;
    std::unique_ptr<Context> context;
  };
  struct QueuedAppend {
    AppendRequest request;
    std::size_t below;
    // Other appends wait for it: it is taken also where too many do.
    bool is_awaited = false;
  };
  struct Completion {
    AppendDone done;
    absl::StatusOr<AppendReceipt> result;
  };
  struct Retry {
    Timestamp due;
    WaiterHandle waiter;
  };
  // An attempt that a decoration took and could not complete.
  struct Failure {
    std::size_t place;
    EntryId id;
    AppendError error;
  };
  enum class Phase : std::uint8_t {
    kNew,
    kLoading,
    kRunning,
    kStopping,  // Was told to shut down; a write may be under way.
    kFailed,    // Stopped by itself.
    kStopped,
  };

  // --- Life (runner.cpp) ---
  void loaded(absl::StatusOr<Loaded> loaded);
  void remember_identity(Recovered recovered);
  void load_state(SnapshotLoader loader, Recovered recovered);
  void begin(Recovered recovered);
  void start_failed(absl::Status status);
  void fail(absl::Status status);
  void begin_stopping();
  void progress_stopping();
  void end_failed();
  void stop_communicator();
  void report_stopped(absl::Status status);

  // --- Turns (runner_turn.cpp) ---
  void schedule_turn();
  // Runs `work`, and whatever it leads to, as one turn.
  template <class Work>
  void turn(Work work);
  void begin_turn();
  void run_pass();
  void refuse_requests();
  void settle();
  void finish_turn();
  void run_timers();
  void step(Input&& input);
  void hand_over_requests();
  void take_output();
  void send_all();
  void run_completions();
  void arm();
  void reach_members();
  // More waits for the disk than this node may hold in memory.
  [[nodiscard]] bool disk_is_behind() const;
  [[nodiscard]] bool lacks_space() const { return write_again_ != Timestamp::max(); }
  // Tells the communicator what was founded, once that is known.
  void belong();
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] bool requests_wait() const;
  [[nodiscard]] bool more_to_do() const;
  [[nodiscard]] bool active() const { return phase_ == Phase::kRunning; }

  // --- Writes and snapshots (runner_storage.cpp) ---
  void start_write();
  void write_in_flight();
  void on_write_done(const absl::Status& status);
  void on_trouble(std::string why);
  void watch_disk();
  void on(const SnapshotTaken& taken);
  void snapshot_if_due();
  void pass_on_snapshot_work();
  void start_read(const SnapshotRead& read);
  [[nodiscard]] bool writes_wait() const {
    return part_.has_value() && schedule_.puts_first(*part_);
  }
  void on_part_saved(const absl::Status& status);
  void on_read(SnapshotRead read, const absl::StatusOr<Payload>& bytes);

  // --- Appends (runner_appends.cpp) ---
  // Why the node cannot take this append now.
  [[nodiscard]] std::optional<AppendError> overload(const AppendRequest& request);
  void accept(QueuedAppend&& queued);
  void attempt(AppendWaiter&& waiter);
  void step_or_share(AppendWaiter&& waiter);
  [[nodiscard]] bool offer(AppendWaiter& waiter);
  void resume(WaiterSlot slot);
  void go_on();
  [[nodiscard]] bool may_go_on() const;
  void on(const AppendFailed& failed);
  void attempt_failed(WaiterSlot slot, AppendError error);
  void run_retries();

  // --- Their ends (runner_fates.cpp) ---
  void on(const Applied& applied);
  void on_installed();
  void end_by_fate(WaiterSlot slot);
  void complete(WaiterSlot slot, AppendReceipt&& receipt);
  void complete(WaiterSlot slot, AppendError error);
  void end(WaiterSlot slot, AppendError error);
  void fail_overdue();
  void end_appends();
  void end_waiters() {
    end_appends();
    end_reads();
  }
  [[nodiscard]] AppendError refusal() const;
  void ask_log();
  void on_question_failed(const LogQuestions::Failure& failure);

  // --- The own row (runner_origin.cpp) ---
  void draw_origin();
  // False where there is no row yet.
  [[nodiscard]] bool number(AppendWaiter& waiter);
  void wait_for_number(AppendWaiter&& waiter);
  void number_those_that_wait();
  void open_row(const AppendRequest& request);
  void look_for_row(bool by_snapshot);
  void lose_row(bool by_snapshot);
  void append_awaited(AppendRequest request);
  void on_origin_change(const Entry& entry);

  // --- Reads (runner_reads.cpp) ---
  void accept(ReadRequest request);
  bool offer(ReadRequest& request);
  void on(const ReadFailed& failed);
  void end_reads();

  // --- Hooks (runner_decorations.cpp) ---
  void show(const Event& event);
  void obey(const Event& event);
  void deliver_note(NodeId from, const Note& note);
  void run_decoration_deadlines();
  void shut_decorations_down();

  // Constant after construction.
  RunnerOptions options_;
  Runtime& runtime_;
  Storage& storage_;
  Communicator& communicator_;
  StateMachine& state_;
  Receiver& receiver_;
  std::vector<Hook> hooks_;
  std::shared_ptr<RetryPolicy> default_retry_;

  // Life.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  // Completions look whether it is.
  Phase phase_ = Phase::kNew;
  std::unique_ptr<Voter> voter_;
  std::unique_ptr<Replica> replica_;
  Prng prng_;
  absl::AnyInvocable<void(absl::Status)> start_done_;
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
  Timestamp stepped_at_;
  bool membership_may_have_changed_ = true;
  Timestamp armed_ = Timestamp::max();
  Output output_;
  std::vector<Outgoing> leaving_;
  std::vector<QueuedAppend> appends_;
  std::vector<QueuedAppend> appends_at_hand_;
  std::vector<ReadRequest> reads_;
  std::vector<Input> inputs_;
  std::vector<Completion> completions_;
  std::vector<Completion> completions_at_hand_;
  AddressBook addresses_{options_.replica.founders.members, options_.peers};
  ClusterId founded_;  // What the communicator was told.

  // Writes and snapshots.
  WriteQueue writes_;
  std::shared_ptr<WriteBatch> identity_batch_;
  Timestamp write_again_ = Timestamp::max();  // After a write that found no space.
  Timestamp read_again_ = Timestamp::max();
  std::vector<SnapshotRead> postponed_reads_;  // They found no file descriptor, for instance.
  DiskWatch disk_watch_;
  // The disk is full, hangs, or has not yet written what piled up meanwhile.
  bool trouble_ = false;
  bool told_of_postponed_read_ = false;
  SnapshotSchedule schedule_{options_.snapshot_every_bytes, options_.storage_retry};
  SnapshotCallers snapshot_callers_{runtime_, storage_};
  std::optional<SnapshotPart> part_;  // Until it is saved.
  SnapshotHolds holds_{storage_};

  // Those that wait.
  ReadWaiters read_waiters_;
  AppendWaiters waiters_;
  std::vector<Retry> retries_;               // A heap, the earliest on top.
  std::vector<WaiterHandle> resumed_;        // To be attempted in this turn.
  std::vector<Failure> failures_;
  Timestamp overdue_at_ = Timestamp::max();  // No waiter's deadline is earlier.
  LogQuestions questions_;

  // The own row.
  Origin origin_;
  bool opens_row_ = false;
  std::optional<AppendError> row_failed_;
  bool table_changed_ = false;  // In a way that the own row may have gone.
  std::vector<WaiterHandle> without_number_;
};

template <class Work>
void Runner::Implementation::turn(Work work) {
  SYNOD_CHECK(!busy_, "A storage or a communicator must not call back inside a call of the node.");
  busy_ = true;
  begin_turn();
  work();
  settle();
  finish_turn();
  busy_ = false;
  if (requests_wait()) {
    schedule_turn();
  }
}

}  // namespace synod

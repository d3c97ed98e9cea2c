// File: host/hosted_node.hpp
//
// The only implementation of NodeCore. It owns the runtime, storage, communicator and runner, and
// moves calls from any thread to the strand.
#pragma once

#include <atomic>
#include <exception>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <synod/asio_runtime.hpp>
#include <synod/detail/node_core.hpp>
#include <synod/leader_term.hpp>
#include <synod/node_link.hpp>

#include "host/activity_record.hpp"
#include "host/event_reporter.hpp"
#include "host/inbox.hpp"
#include "host/node_backups.hpp"
#include "host/recording_files.hpp"
#include "host/shared/context_member.hpp"
#include "host/shared/quick_strand.hpp"
#include "host/shared/turn_shares.hpp"
#include "host/shared/waiters.hpp"
#include "host/watch/node_watch.hpp"
#include "node/runner.hpp"
#include "node/sessions.hpp"
#include "node/streams.hpp"
#include "node/upgrades.hpp"

namespace synod {

class LeaderWorks;

class HostedNode final : public NodeCore,
                         public std::enable_shared_from_this<HostedNode>,
                         public ContextMember {
 public:
  HostedNode(const asio::any_io_executor& executor, NodeOptions options,
             CommunicatorFactory communicator, StorageFactory storage,
             std::unique_ptr<StateMachine> state);

  // --- On any thread ---
  void add(std::unique_ptr<Decoration> decoration) override;
  Decoration* find_or_add(std::unique_ptr<Decoration> decoration) override;
  // As add() in synod/leader_term.hpp.
  void add_work(leader_work_detail::Launcher launch);
  void start(Done<absl::Status> done) override;
  void append(std::unique_ptr<PendingAppends> appends) override;
  [[nodiscard]] bool join(const void* kind, const AppendOptions& options, Join add) override;
  void run(absl::AnyInvocable<void()> work) override;
  // The owner calls this once to give up its reference. The core is destroyed on its strand.
  static void abandon(std::shared_ptr<HostedNode> core);
  void drop() override;
  [[nodiscard]] const Strand& strand() const { return runtime_.strand(); }
  [[nodiscard]] const std::string& cluster_name() const override { return options_.cluster; }
  [[nodiscard]] asio::any_io_executor executor() const override { return strand(); }
  [[nodiscard]] asio::any_io_executor context_at_work() const override {
    return kept_at_work(strand().get_inner_executor());
  }
  void queue_handler(absl::AnyInvocable<void()> handler) override;
  [[nodiscard]] Poster poster() const override;
  [[nodiscard]] bool uses_tls() const override { return uses_tls_; }
  [[nodiscard]] std::optional<Stall> stall() const override { return watch_.stall(); }
  [[nodiscard]] NodeStatus last_status() const override;
  void skip(RoundNum round, std::vector<NodeId> vouched, Done<absl::Status> done) override;

  // --- On the strand ---
  void read(ReadOptions options, Done<absl::Status> done) override;
  void read_when_ready(ReadOptions options, WaitingQueryPtr query) override;
  void open_session(SessionOptions options, Done<absl::StatusOr<SessionId>> done) override;
  void end_session(SessionId session, Caller caller, Done<absl::Status> done) override;
  void take_snapshot(Done<absl::StatusOr<SavedSnapshot>> done) override;
  void copy_snapshot(Done<absl::StatusOr<SnapshotPtr>> done) override;
  void back_up(std::string directory, BackupOptions options, BackupDemand demand,
               NodeBackups::Done done) override;
  void install_snapshot(SnapshotPtr snapshot) override;
  void eject(std::string reason) override;
  void transfer_leadership(NodeId successor, Done<absl::Status> done) override;
  void ask_versions(Upgrades::Done done) override;
  void upgrade(Upgrades::Done done) override;
  void found(bool may_be_alone, Done<absl::StatusOr<ClusterId>> done) override;
  void waive(Done<absl::Status> done) override;
  void scrub_database(std::uint64_t bytes, Done<std::uint64_t> done) override;
  void save_recording(RecordingFiles::Done done) override;
  void on_event(absl::AnyInvocable<void(const Event&)> observer) override;
  void shut_down(Done<absl::Status> done) override;
  void before_pause(absl::AnyInvocable<void()> observer) override {
    pause_observers_.push_back(std::move(observer));
  }
  void wait_stopped(Done<absl::Status> done) override;
  void wait_stopped_until(CancellationPtr cancellation, Done<absl::Status> done) override;
  void add_port(absl::AnyInvocable<bool()> finish) override { ports_.push_back(std::move(finish)); }
  [[nodiscard]] bool finish_ports() override;
  void on_client_refused(RefusalReason reason, std::string text) override;
  void throw_later(std::exception_ptr thrown) override;
  // An error unless the node runs.
  [[nodiscard]] absl::StatusOr<NodeLink::Decorations> decorations() const;
  // For reading the table of origins. It is null unless the node takes requests.
  [[nodiscard]] const protocol::Replica* replica() const {
    return takes_requests() ? runner_->replica() : nullptr;
  }
  void status(Done<NodeStatus> done) override;
  [[nodiscard]] NodeStatus status_without_digest() const override;
  [[nodiscard]] ReplicaView view() const override;
  [[nodiscard]] ClusterId cluster_id() const override;
  [[nodiscard]] Leader leader() const override;

 private:
  enum class Phase : std::uint8_t { kNew, kRunning, kStopped };

  class Calls;
  // Appends whose handlers are to be called.
  struct CompletedAppends {
    std::shared_ptr<Calls> calls;
    std::size_t next = 0;
    std::size_t end = 0;
  };
  using Completed = std::variant<CompletedAppends, absl::AnyInvocable<void()>>;

  // hosted_appends.cpp
  void put(Inbox::Item&& item);
  void drain();
  void take_all(std::vector<Inbox::Item>& items);
  void take_up(std::unique_ptr<PendingAppends> appends);
  [[nodiscard]] Timestamp taken_at();
  void pass_on(const PendingAppends& appends, AppendRun&& run, std::size_t count);
  [[nodiscard]] std::optional<AppendError> refusal_of_all(const AppendOptions& options,
                                                          std::size_t count) const;
  void complete(Calls& calls, std::size_t place, const RunResult& result);
  void deliver_later();
  void deliver();
  void call_handlers();

  // hosted_requests.cpp
  void on(const TransferEnded& ended);
  void on(const FoundingEnded& ended);
  void save_last_recording();

  // hosted_watch.cpp
  void begin_watch();
  void post_weakly(std::function<void(HostedNode&)> work);
  void answer_probe();
  void catch_up();
  void end_watch();
  [[nodiscard]] RunnerOptions watched_runner_options(const Storage& storage);
  void skip_on_strand(RoundNum round, std::vector<NodeId> vouched, Done<absl::Status> done);

  [[nodiscard]] bool runs() const { return phase_ == Phase::kRunning && !shutting_down_; }
  [[nodiscard]] bool takes_requests() const { return runner_ != nullptr && !shutting_down_; }
  [[nodiscard]] AppendError why_not_running() const;
  [[nodiscard]] Timestamp deadline_after(Duration timeout);

  void start_on_strand(Done<absl::Status> done);
  void leave_out_replaced_decorations();
  [[nodiscard]] absl::Status build();
  void show(const Event& event);
  void on(const ClusterChanged& changed);
  void stopped(absl::Status status);
  [[nodiscard]] NodeId hand_over_work();
  void after_work(absl::AnyInvocable<void()> then);
  void close_state();
  void ended();

  // Constant after construction.
  NodeOptions options_;
  ClusterId cluster_;
  CommunicatorFactory make_communicator_;
  StorageFactory make_storage_;

  // Any thread.
  Inbox inbox_;
  std::atomic<bool> start_begun_ = false;
  std::atomic<bool> uses_tls_ = false;

  // On the strand only. Declared in dependency order.
  AsioRuntime runtime_;
  // Any thread may post to it.
  const std::shared_ptr<const QuickStrand> strand_ = runtime_.quick_strand();
  watch::NodeWatch watch_{options_};  // Any thread may use it.
  std::unique_ptr<StateMachine> state_;
  std::unique_ptr<Storage> storage_;
  std::unique_ptr<Communicator> communicator_;
  std::vector<std::unique_ptr<Decoration>> decorations_;  // Until the start.
  std::vector<Decoration*> added_;                        // The same, also afterwards.
  std::unique_ptr<Runner> runner_;
  std::optional<Sessions> sessions_;    // While there is a runner.
  std::optional<Upgrades> upgrades_;    // Likewise.
  std::optional<Streams> streams_;      // Likewise.
  std::optional<NodeBackups> backups_;  // Likewise.
  std::shared_ptr<LeaderWorks> works_;  // Null unless the program has work at the leader.
  std::shared_ptr<Waiters> waiters_;    // From the first query that may wait on.
  RecordingFiles recordings_{options_, runtime_};
  Phase phase_ = Phase::kNew;
  bool shutting_down_ = false;
  bool ended_ = false;     // Nothing runs any more.
  bool reported_ = false;  // stop_reason_ is set.
  bool warned_of_founding_ = false;
  absl::Status stop_reason_;
  ActivityRecord record_;
  std::vector<Completed> completed_;
  std::size_t delivered_ = 0;  // Of completed_.
  std::size_t waiting_ = 0;    // Appends that have not ended.
  std::optional<Timestamp> taken_at_;
  TurnShares turns_;                          // Of the appends of this drain.
  std::optional<QuickStrand::Hold> at_work_;  // While appends are pending.
  EventReporter reporter_;
  std::vector<absl::AnyInvocable<bool()>> ports_;  // See add_port().
  std::vector<Done<absl::Status>> shut_down_waiters_;
  std::vector<std::pair<CancellationPtr, Done<absl::Status>>> stop_waiters_;
  std::vector<absl::AnyInvocable<void()>> pause_observers_;
  std::multimap<NodeId, Done<absl::Status>> transfer_waiters_;  // By successor.
  std::vector<Done<absl::StatusOr<ClusterId>>> founding_waiters_;
};

}  // namespace synod

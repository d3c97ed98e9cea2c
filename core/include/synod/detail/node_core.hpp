// File: node_core.hpp
//
// The part of a Node that does not depend on the type of its state, so it is compiled once. Not for
// applications: they use synod/node.hpp.
#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/functional/function_ref.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <asio/any_io_executor.hpp>

#include <synod/backup.hpp>
#include <synod/cancellation.hpp>
#include <synod/detail/bound_handler.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/pending_appends.hpp>
#include <synod/detail/service/waiting_query.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/node_options.hpp>
#include <synod/node_status.hpp>
#include <synod/replica_view.hpp>
#include <synod/request_options.hpp>
#include <synod/snapshot.hpp>
#include <synod/stall.hpp>
#include <synod/state_machine.hpp>

namespace synod {

class Decoration;  // synod/decoration.hpp
class NodeLink;    // synod/node_link.hpp

// Whether a backup must have every entry that was acknowledged before it began. Only a linearizable
// read can confirm that, and such a read needs a quorum.
enum class BackupDemand : std::uint8_t {
  kComplete,    // The backup fails if the read does.
  kIfPossible,  // The backup is stale unless the read succeeds within a second.
  kNone,        // The node does not read, and the backup is stale.
};

// The inside of a Node. It calls every `done` exactly once, on the node's strand. It outlives the
// Node while it shuts down, and while an operation that has not begun refers to it.
class NodeCore {
 public:
  template <class Result>
  using Done = absl::AnyInvocable<void(Result)>;

  virtual ~NodeCore() = default;

  // --- On any thread ---
  [[nodiscard]] virtual asio::any_io_executor executor() const = 0;
  [[nodiscard]] virtual const std::string& cluster_name() const = 0;
  [[nodiscard]] virtual bool uses_tls() const = 0;  // False before the start.
  // Keeps the node's execution context running while the result lives.
  [[nodiscard]] virtual asio::any_io_executor context_at_work() const {
    return kept_at_work(executor());
  }
  // Calls a completion handler on the strand, but neither inside this call nor inside a turn.
  virtual void queue_handler(absl::AnyInvocable<void()> handler) {
    post_to(executor(), std::move(handler));
  }
  // Posts to the node's strand, also when the node has gone. It is cheaper to make than executor().
  using Poster = absl::AnyInvocable<void(absl::AnyInvocable<void()> work)>;
  [[nodiscard]] virtual Poster poster() const {
    return [to = executor()](absl::AnyInvocable<void()> work) { post_to(to, std::move(work)); };
  }
  // What the watchdog reports at present. It needs no turn of the node.
  [[nodiscard]] virtual std::optional<Stall> stall() const { return std::nullopt; }
  // For the time of a stall: the status at the watchdog's last probe, or else only the node's
  // names.
  [[nodiscard]] virtual NodeStatus last_status() const { return {}; }
  // Voids the entry of `round`, as Node::async_skip() describes. If the node's thread or its writer
  // hangs in that round, it calls `done` inside this call, and otherwise on the strand.
  virtual void skip(RoundNum /*round*/, std::vector<NodeId> /*vouched*/, Done<absl::Status> done) {
    done(absl::UnimplementedError("this node cannot skip an entry"));
  }
  // Requires: start() has not been called.
  virtual void add(std::unique_ptr<Decoration> decoration) = 0;
  // Returns the node's decoration of that name. If it has none, it adds this one, or returns null
  // if start() has been called. Do not call it at the same time as start() or add().
  virtual Decoration* find_or_add(std::unique_ptr<Decoration> decoration);
  // These four share one inbox, so they reach the strand in the order of their calls.
  virtual void start(Done<absl::Status> done) = 0;
  virtual void append(std::unique_ptr<PendingAppends> appends) = 0;
  virtual void run(absl::AnyInvocable<void()> work) = 0;
  // Calls `add` with the last item of the inbox and the size that it will probably reach, if that
  // item is of this `kind` and is_continued_by(options). Returns whether it has. No other thread
  // uses that item meanwhile.
  using Join = absl::FunctionRef<void(PendingAppends&, std::size_t)>;
  [[nodiscard]] virtual bool join(const void* /*kind*/, const AppendOptions& /*options*/,
                                  Join /*add*/) {
    return false;
  }
  // Calls one of the methods below.
  template <class... Parameters>
  void post(void (NodeCore::*method)(Parameters...), std::type_identity_t<Parameters>... given) {
    // The core owns the inbox, so a plain pointer will do.
    run([this, method, ... kept = std::move(given)]() mutable {
      (this->*method)(std::move(kept)...);
    });
  }

  // --- On the strand. Node describes them. ---
  virtual void read(ReadOptions options, Done<absl::Status> done) = 0;
  virtual void open_session(SessionOptions options, Done<absl::StatusOr<SessionId>> done) = 0;
  virtual void end_session(SessionId session, Caller caller, Done<absl::Status> done) = 0;
  virtual void take_snapshot(Done<absl::StatusOr<SavedSnapshot>> done) = 0;
  virtual void copy_snapshot(Done<absl::StatusOr<SnapshotPtr>> done) = 0;
  virtual void back_up(std::string directory, BackupOptions options, BackupDemand demand,
                       Done<absl::StatusOr<Backup>> done) = 0;
  virtual void install_snapshot(SnapshotPtr snapshot) = 0;
  virtual void eject(std::string reason) = 0;
  virtual void transfer_leadership(NodeId successor, Done<absl::Status> done) = 0;
  virtual void ask_versions(Done<absl::StatusOr<VersionReport>> done) = 0;
  virtual void upgrade(Done<absl::StatusOr<VersionReport>> done) = 0;
  virtual void found(bool may_be_alone, Done<absl::StatusOr<ClusterId>> done) = 0;
  virtual void waive(Done<absl::Status> done) = 0;
  // As Database::scrub(), for a host that paces many databases.
  virtual void scrub_database(std::uint64_t /*bytes*/, Done<std::uint64_t> done) { done(0); }
  virtual void save_recording(Done<absl::StatusOr<std::string>> done) = 0;
  virtual void on_event(absl::AnyInvocable<void(const Event&)> observer) = 0;
  virtual void status(Done<NodeStatus> done) = 0;
  virtual void shut_down(Done<absl::Status> done) = 0;
  virtual void wait_stopped(Done<absl::Status> done) = 0;
  // The same, but the node may destroy `done` without a call once it is cancelled.
  virtual void wait_stopped_until(CancellationPtr /*cancellation*/, Done<absl::Status> done) {
    wait_stopped(std::move(done));
  }
  // `observer` runs each time that the node is about to pause for a long snapshot, if the other
  // members can serve its clients meanwhile.
  virtual void before_pause(absl::AnyInvocable<void()> /*observer*/) {}
  virtual void on_client_refused(RefusalReason reason, std::string text) = 0;
  // Lets an observer's exception leave the io_context's run(), but only after the node's turn.
  virtual void throw_later(std::exception_ptr thrown) = 0;
  // A digest can take long for a large state.
  [[nodiscard]] virtual NodeStatus status_without_digest() const = 0;
  [[nodiscard]] virtual ReplicaView view() const = 0;
  [[nodiscard]] virtual ClusterId cluster_id() const { return view().cluster_id; }
  [[nodiscard]] virtual Leader leader() const { return view().leader; }
  // Checks the query after a read, and again until it has a result or `options.timeout` is over.
  virtual void read_when_ready(ReadOptions /*options*/, WaitingQueryPtr query) {
    query->end(absl::UnimplementedError("no query can wait at this node"));
  }
  // For a planned stop. From its first call on, `finish` makes a port refuse new appends. It
  // returns whether the answers to all earlier ones have reached their clients.
  virtual void add_port(absl::AnyInvocable<bool()> /*finish*/) {}
  // Calls that function of each port, and returns whether all have finished.
  [[nodiscard]] virtual bool finish_ports() { return true; }
};
using NodeCorePtr = std::shared_ptr<NodeCore>;

[[nodiscard]] inline asio::any_io_executor strand_of(const NodeCorePtr& core) {
  return core->executor();
}
[[nodiscard]] inline asio::any_io_executor strand_at(const NodeCore* const& core) {
  return core->executor();
}
[[nodiscard]] std::shared_ptr<NodeLink> link_to(const NodeCorePtr& core);

// Makes a core. The destructor begins its shutdown, and returns at once.
class NodeOwner {
 public:
  NodeOwner(const asio::any_io_executor& executor, NodeOptions options,
            CommunicatorFactory communicator, StorageFactory storage,
            std::unique_ptr<StateMachine> state);
  // Only refers to the core of another owner, and so never begins its shutdown.
  explicit NodeOwner(NodeCorePtr core) : core_(std::move(core)), is_borrowed_(true) {}
  ~NodeOwner();
  NodeOwner(NodeOwner&&) noexcept = default;
  NodeOwner& operator=(NodeOwner&& other) noexcept;

  [[nodiscard]] const NodeCorePtr& core() const { return core_; }

 private:
  NodeCorePtr core_;
  bool is_borrowed_ = false;
};

}  // namespace synod

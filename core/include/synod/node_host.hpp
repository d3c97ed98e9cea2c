// File: node_host.hpp
//
// The part of a Node that does not depend on the type of its state, so it is compiled once. Not for
// applications: they use synod/node.hpp.
#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <asio/any_io_executor.hpp>

#include <synod/request_options.hpp>
#include <synod/backup.hpp>
#include <synod/bound_handler.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/node_options.hpp>
#include <synod/node_state.hpp>
#include <synod/node_status.hpp>
#include <synod/replica_view.hpp>
#include <synod/snapshot.hpp>

namespace synod {

class Decoration;  // synod/decoration.hpp
class NodeLink;    // synod/node_link.hpp

// One append on its way through the inbox. Made on any thread, completed on the node's.
class PendingAppend {
 public:
  virtual ~PendingAppend() = default;
  // Converts the receipt to the handler's result. After kHeld, call deliver() on the node's strand,
  // but not from within the turn.
  virtual Completion complete(const absl::StatusOr<AppendReceipt>& result) = 0;
  virtual void deliver() {}

  Entry entry;
  AppendOptions options;
  std::string refusal;  // Why it cannot be appended at all; empty where it can.
};

// A cheap handle that owns a running node. It may be called from any thread. It calls every
// function that it is given exactly once, on the node's strand.
class NodeHost {
 public:
  NodeHost(const asio::any_io_executor& executor, NodeOptions options,
           CommunicatorFactory communicator, StorageFactory storage,
           std::unique_ptr<NodeState> state);
  // Shuts down and returns at once; the node lives until that is done.
  ~NodeHost();
  NodeHost(NodeHost&&) noexcept;
  NodeHost& operator=(NodeHost&&) noexcept;

  // Outlives the handle while an operation that has not begun refers to it.
  class Core;
  [[nodiscard]] const std::shared_ptr<Core>& core() const { return core_; }

  // Requires: not started yet.
  void add(std::unique_ptr<Decoration> decoration);
  void install_snapshot(SnapshotPtr snapshot);
  void eject(std::string reason);
  void on_event(absl::AnyInvocable<void(const Event&)> observer);
  [[nodiscard]] asio::any_io_executor get_executor() const;
  // On the strand alone.
  [[nodiscard]] ReplicaView view() const;
  [[nodiscard]] std::string describe() const;

 private:
  std::shared_ptr<Core> core_;
};

using NodeCorePtr = std::shared_ptr<NodeHost::Core>;

// What a Node's asynchronous calls begin.
namespace node_calls {

[[nodiscard]] asio::any_io_executor executor_of(const NodeCorePtr& core);
[[nodiscard]] std::shared_ptr<NodeLink> link_to(const NodeCorePtr& core);
// The cluster's name.
[[nodiscard]] const std::string& name_of(const NodeCorePtr& core);
// On the strand alone; 0 before the founding is known.
[[nodiscard]] ClusterId cluster_of(const NodeCorePtr& core);
void start(const NodeCorePtr& core, absl::AnyInvocable<void(absl::Status)> done);
void append(const NodeCorePtr& core, std::unique_ptr<PendingAppend> append);
void read(const NodeCorePtr& core, ReadOptions options,
          absl::AnyInvocable<void(absl::Status)> done);
void open_session(const NodeCorePtr& core, SessionOptions options,
                  absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done);
void end_session(const NodeCorePtr& core, SessionId session,
                 absl::AnyInvocable<void(absl::Status)> done);
void take_snapshot(const NodeCorePtr& core,
                   absl::AnyInvocable<void(absl::StatusOr<SavedSnapshot>)> done);
void copy_snapshot(const NodeCorePtr& core,
                   absl::AnyInvocable<void(absl::StatusOr<SnapshotPtr>)> done);
void back_up(const NodeCorePtr& core, std::string directory, BackupOptions options,
             absl::AnyInvocable<void(absl::StatusOr<Backup>)> done);
void transfer_leadership(const NodeCorePtr& core, NodeId successor,
                         absl::AnyInvocable<void(absl::Status)> done);
void status(const NodeCorePtr& core, absl::AnyInvocable<void(NodeStatus)> done);
void shut_down(const NodeCorePtr& core, absl::AnyInvocable<void(absl::Status)> done);
void wait_stopped(const NodeCorePtr& core, absl::AnyInvocable<void(absl::Status)> done);
// Runs `work` on the strand, after everything that was asked for before.
void run(const NodeCorePtr& core, absl::AnyInvocable<void()> work);
// On the strand: what an observer threw leaves the io_context's run(), as what a handler throws, but
// only after the node's turn.
void throw_later(const NodeCorePtr& core, std::exception_ptr thrown);

}  // namespace node_calls
}  // namespace synod

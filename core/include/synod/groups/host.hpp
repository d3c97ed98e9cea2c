// File: host.hpp
//
// Runs many groups in one process, with one port and on one executor. Each group is a Node, with
// its own state, members and decorations. Link synod::groups. ADR 66 and 67 have the design.
//
//   groups::Host host(executor, std::move(options), tcp(address), groups::shared_journal("data"));
//   host.define("counter", [](groups::NodeParts parts) { return parts.make<Counter>(); });
//   co_await host.async_start(asio::use_awaitable);
//   co_await host.async_create(groups::GroupId(7), plan, asio::use_awaitable);
//   auto counter = co_await host.async_open<Counter>(groups::GroupId(7), asio::use_awaitable);
//
// Calls take completion tokens, and may come from any thread, as those of a Node. They ignore
// cancellations. Those about one group end by the time-outs of HostOptions::machines.
//
// Nothing may block the strand of group 0: the messages, writes and clients of all groups pass it.
// It runs the functions of define(), the host's decorations, and each completion that has no
// executor of its own.
//
// A replica that has had a violation is not erased when its group moves away. It stays until the
// group is removed.
#pragma once

#include <chrono>
#include <concepts>
#include <cstdint>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <synod/groups/detail/host_core.hpp>
#include <synod/groups/group_storages.hpp>
#include <synod/groups/host_options.hpp>
#include <synod/groups/node_parts.hpp>

namespace synod::groups {

// The destructor never blocks: the host and its nodes shut down in the background. The execution
// context must outlive the host and all nodes that it gave out.
class Host {
 public:
  // How long async_move() and async_drain() wait, unless they are told.
  static constexpr Duration kDefaultWait = std::chrono::minutes(10);

  // Group 0 and each other group get a strand of their own on `executor`.
  Host(const asio::any_io_executor& executor, HostOptions options, CommunicatorFactory communicator,
       std::unique_ptr<GroupStorages> storages);
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- Before the start --------------------------------------------------------------------------

  // Says how to make the node of a group of this kind: `Node<S> make(NodeParts)`. It may decorate
  // the node, but must not start it. It runs on the strand of group 0, each time this machine
  // begins to run such a group, so it must be quick. If it throws, the group fails here. Each kind
  // has one definition.
  template <std::invocable<NodeParts> Make>
  void define(const std::string& kind, Make make) {
    using Typed = std::invoke_result_t<Make&, NodeParts>;
    core_->define(kind, [make = std::move(make)](NodeParts parts) mutable {
      const auto node = std::make_shared<Typed>(make(std::move(parts)));
      return AnyNode{node, &typeid(Typed), node->core().get()};
    });
    if constexpr (kIsNodeOnDisk<Typed>) core_->note_on_disk(kind);
  }
  // Adds a decoration to group 0. Use decorate_recommended(host): without delegation, each machine
  // that changes the catalog of groups takes the lead of group 0. The host adds MemberControl if
  // you do not.
  template <std::derived_from<Decoration> T>
  T& decorate(std::unique_ptr<T> decoration) {
    T& reference = *decoration;
    core_->decorate(std::move(decoration));
    return reference;
  }
  // Erases what the application keeps of a group on this machine, such as its database. The host
  // calls it when the group is removed, moved or recovered, after the node has stopped, and again
  // after an error or a crash, until it has erased the storage. It runs on a strand of its own, for
  // one group at a time, and at the same time as the functions of define(). If it blocks, it takes
  // one thread of the executor. A shutdown waits for the call that runs, and leaves the other
  // groups to the next start.
  // The host knows its old groups only by their storages. So after it has lost these, and always
  // with memories(), there is no call for a group that left while the machine was down.
  void on_erase(absl::AnyInvocable<absl::Status(GroupId)> eraser) {
    core_->on_erase(std::move(eraser));
  }

  // --- Life --------------------------------------------------------------------------------------

  // Binds the port, and loads the storage: void(absl::Status). The groups of this machine start by
  // themselves, once a quorum of the machines answers.
  template <class Token>
  auto async_start(Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::start);
  }
  // Shuts all groups down, and then group 0: void(absl::Status).
  template <class Token>
  auto async_shut_down(Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::shut_down);
  }
  // Completes when the host has stopped: void(absl::Status), Ok after a shutdown. It stops by
  // itself, with the reason, if the node of group 0 or the shared journal fails.
  template <class Token>
  auto async_wait_stopped(Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::wait_stopped);
  }
  // void(HostStatus).
  template <class Token>
  auto async_status(Token&& token) {
    return call<HostStatus, Token>(token, &HostCore::status);
  }
  // The node of group 0, for the ports of the library. Its members are the machines.
  [[nodiscard]] const NodeCorePtr& core() const { return core_->machines(); }
  // Likewise.
  [[nodiscard]] const HostCorePtr& host_core() const { return core_; }

  // --- Groups ------------------------------------------------------------------------------------

  // Records a new group, at any machine: void(absl::Status). Its members then found it. From format
  // 9 on, others take the place of members that are down, or a group that can move begins with a
  // majority of its copies. Ok also if the group exists with this plan, so a repeat is harmless.
  // AlreadyExists: it has another plan. FailedPrecondition: it was removed, or there are too few
  // machines. ResourceExhausted: HostOptions::groups_max or disk_groups_max. InvalidArgument: the
  // plan is invalid. Other errors are an append's.
  template <class Token>
  auto async_create(GroupId group, const GroupPlan& plan, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::create, group, plan);
  }
  // The same for up to 65,536 groups. It records all of them or none.
  template <class Token>
  auto async_create_all(const std::vector<GroupId>& groups, const GroupPlan& plan, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::create_all, groups, plan);
  }
  // Records a group whose storage was put on this machine before the start: void(absl::Status).
  // FailedPrecondition: there is no such storage. Otherwise as async_create(). If another group
  // has this id, the host takes the storage for an old copy of that one, and may erase it.
  template <class Token>
  auto async_adopt(GroupId group, const AdoptedGroup& adopted, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::adopt, group, adopted);
  }
  // Waits until the group serves on this machine: void(absl::StatusOr<std::shared_ptr<Node<S>>>).
  // The host shuts the node down if the group is removed, moves away or fails; then open it again.
  // NotFound: the group was never created, or is removed. FailedPrecondition: this machine is no
  // member. DeadlineExceeded: it does not serve yet. Other errors are those of a read, or the
  // reason why the node has failed, hangs or is suspended.
  template <class S, class Token>
  auto async_open(GroupId group, Token&& token) {
    using Result = absl::StatusOr<std::shared_ptr<Node<S>>>;
    return begin<Result, Token>(token, [group](HostCore& core, auto done) {
      core.open(group, [group, done = std::move(done)](const absl::StatusOr<AnyNode>& any) mutable {
        done(typed<Node<S>>(group, any));
      });
    });
  }
  // Says where the group runs: void(absl::StatusOr<GroupLocation>). It asks the other machines only
  // if this one does not know the group, so the answer may be old. NotFound: the group was never
  // created, or is removed. Other errors are those of a read.
  template <class Token>
  auto async_locate(GroupId group, Token&& token) {
    return call<absl::StatusOr<GroupLocation>, Token>(token, &HostCore::locate, group);
  }
  // The same for all groups, by ascending id, after a linearizable read:
  // void(absl::StatusOr<std::vector<GroupLocation>>).
  template <class Token>
  auto async_list(Token&& token) {
    return call<absl::StatusOr<std::vector<GroupLocation>>, Token>(token, &HostCore::list);
  }
  // Records that the group is removed, for good: void(absl::Status). Each member stops its node and
  // erases its storage when it learns of that; until then the node may still answer. Ok also if the
  // group was removed before. NotFound: it was never created. Other errors are an append's.
  template <class Token>
  auto async_remove(GroupId group, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::remove, group);
  }

  // Stops the group's nodes on all machines, also after their restarts, and keeps its data:
  // void(absl::Status), once that is recorded. NotFound: there is no such group.
  // FailedPrecondition: group 0 has memories(). Other errors are an append's.
  template <class Token>
  auto async_suspend(GroupId group, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::suspend, group, true);
  }
  // Starts them again: void(absl::Status), with the same errors.
  template <class Token>
  auto async_resume(GroupId group, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::suspend, group, false);
  }
  // Changes how many copies up to 65,536 groups have, for all of them or none: void(absl::Status),
  // once that is recorded. They then grow or shrink by one copy at a time. FailedPrecondition: the
  // text says why one cannot. Otherwise as async_suspend().
  template <class Token>
  auto async_set_copies(const std::vector<GroupId>& groups, std::uint32_t copies, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::set_copies, groups, copies);
  }

  // --- Placement ---------------------------------------------------------------------------------
  // Call these at any machine. After DeadlineExceeded the work goes on, and a repeat waits again.

  // Moves the group's copy from one machine to another: void(absl::Status). Ok also if it is there
  // already. FailedPrecondition: the text says why it cannot move. Aborted: the target has failed.
  template <class Token>
  auto async_move(GroupId group, NodeId from, NodeId to, Duration wait, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::move, group, from, to, wait);
  }
  template <class Token>
  auto async_move(GroupId group, NodeId from, NodeId to, Token&& token) {
    return async_move(group, from, to, kDefaultWait, std::forward<Token>(token));
  }
  // Moves the machine's leads and copies to others, and gives it no new ones, also after its
  // restart: void(absl::StatusOr<Remainder>), when nothing more can move. Aborted: it was undone.
  template <class Token>
  auto async_drain(NodeId machine, Duration wait, Token&& token) {
    return call<absl::StatusOr<Remainder>, Token>(token, &HostCore::drain, machine, wait);
  }
  template <class Token>
  auto async_drain(NodeId machine, Token&& token) {
    return async_drain(machine, kDefaultWait, std::forward<Token>(token));
  }
  // Undoes that: void(absl::Status). The machine takes its share again.
  template <class Token>
  auto async_undrain(NodeId machine, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::undrain, machine);
  }

 private:
  template <class Result, class Token, class Start>
  auto begin(Token& token, Start start) {
    const auto with_handler = [start = std::move(start)](auto handler, const HostCorePtr& core) {
      start(*core, bind_handler<Result>(std::move(handler), strand_of_host(core)));
    };
    return initiate<Result, Token>(
        token,
        InitiationAt<HostCorePtr, strand_of_host, decltype(with_handler)>(core_, with_handler));
  }
  template <class Result, class Token, class Method, class... Arguments>
  auto call(Token& token, Method method, Arguments... arguments) {
    return begin<Result, Token>(
        token, [=](HostCore& core, auto done) { (core.*method)(arguments..., std::move(done)); });
  }

  HostCorePtr core_;
};

}  // namespace synod::groups

// File: host.hpp
//
// Runs many groups in one process, with one port and on one executor. Each group is a Node, with
// its own state, members and decorations. Link synod::groups. ADR 66 has the design.
//
//   groups::Host host(io.get_executor(), std::move(options), tcp(address),
//   groups::shared_journal("data")); host.define("counter", [](groups::NodeParts parts) { return
//   parts.make<Counter>(); }); co_await host.async_start(asio::use_awaitable); co_await
//   host.async_create(groups::GroupId(7), plan, asio::use_awaitable); auto counter = co_await
//   host.async_open<Counter>(groups::GroupId(7), asio::use_awaitable);
//
// Calls take completion tokens, and may come from any thread, as those of a Node. They ignore
// cancellations. Those about one group end by the time-outs of HostOptions::machines.
#pragma once

#include <concepts>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include <synod/groups/detail/host_core.hpp>
#include <synod/groups/group_storages.hpp>
#include <synod/groups/host_options.hpp>
#include <synod/groups/node_parts.hpp>

namespace synod::groups {

// The destructor never blocks: the host and its nodes shut down in the background. The execution
// context must outlive the host and all nodes that it gave out.
class Host {
 public:
  // Group 0 and each other group get a strand of their own on `executor`.
  Host(const asio::any_io_executor& executor, HostOptions options, CommunicatorFactory communicator,
       std::unique_ptr<GroupStorages> storages);
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- Before the start --------------------------------------------------------------------------

  // Says how to make the node of a group of this kind: `Node<S> make(NodeParts)`. It may decorate
  // the node, but must not start it. It runs on the strand of group 0, each time this machine
  // begins to run such a group. If it throws, the group fails here. Each kind has one definition.
  template <std::invocable<NodeParts> Make>
  void define(const std::string& kind, Make make) {
    using Typed = std::invoke_result_t<Make&, NodeParts>;
    core_->define(kind, [make = std::move(make)](NodeParts parts) mutable {
      const auto node = std::make_shared<Typed>(make(std::move(parts)));
      return AnyNode{node, &typeid(Typed), node->core().get()};
    });
  }
  // Adds a decoration to group 0. Use decorate_recommended(host): without delegation, each machine
  // that changes the catalog of groups takes the lead of group 0.
  template <std::derived_from<Decoration> T>
  T& decorate(std::unique_ptr<T> decoration) {
    T& reference = *decoration;
    core_->machines()->add(std::move(decoration));
    return reference;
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
  // void(HostStatus).
  template <class Token>
  auto async_status(Token&& token) {
    return call<HostStatus, Token>(token, &HostCore::status);
  }
  // The node of group 0, for the ports of the library. If it stops, all groups here are cut off.
  [[nodiscard]] const NodeCorePtr& core() const { return core_->machines(); }
  // Likewise.
  [[nodiscard]] const HostCorePtr& host_core() const { return core_; }

  // --- Groups ------------------------------------------------------------------------------------

  // Records a new group, at any machine: void(absl::Status). Its members then found it, as soon as
  // all of them run. Ok also if the group exists with this plan, so a repeat is harmless.
  // AlreadyExists: it has another plan. FailedPrecondition: it was removed. ResourceExhausted:
  // HostOptions::groups_max. InvalidArgument: the plan is invalid. Other errors are an append's.
  template <class Token>
  auto async_create(GroupId group, const GroupPlan& plan, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::create, group, plan);
  }
  // Waits until the group serves on this machine: void(absl::StatusOr<std::shared_ptr<Node<S>>>).
  // The host shuts the node down when the group is removed. NotFound: the group was never created,
  // or is removed. FailedPrecondition: this machine is no member. DeadlineExceeded: the group is
  // not founded yet. Other errors are those of a read, or the reason why the node has failed.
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
  // Records that the group is removed, for good: void(absl::Status). Each member stops its node and
  // erases its storage when it learns of that; until then the node may still answer. Ok also if the
  // group was removed before. NotFound: it was never created. Other errors are an append's.
  template <class Token>
  auto async_remove(GroupId group, Token&& token) {
    return call<absl::Status, Token>(token, &HostCore::remove, group);
  }

 private:
  template <class Result, class Token, class Start>
  auto begin(Token& token, Start start) {
    const auto with_handler = [start](auto handler, const HostCorePtr& core) {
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

// File: group_client.hpp
//
// Uses the groups of some machines from a process that runs no host. Link synod::groups_client.
//
//   groups::GroupClient client(io.get_executor(), {.nodes = {"10.0.0.1:7201"}, .cluster = "shop"});
//   client.group<Counter>(groups::GroupId(7)).async_append(Add{1}, [](absl::StatusOr<int> sum) {});
//
// The client has one connection to each machine that it uses, and sends each request to the leader
// of its group. The machines serve it through a GroupPort. See docs/how-to/groups.md.
//
// Calls take completion tokens, may come from any thread, and can be cancelled, as those of a
// Client.
//
// The client ends a session that has been idle for a third of session_timeout, if it has other
// requests then.
//
// An ordinary Client reaches one group under a cluster name like "shop/7" or "shop/7:KIND", at the
// ports of that group's members.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include <synod/client.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/groups/host_options.hpp>

namespace synod::groups {

// What a GroupClient needs besides its ClientOptions.
struct GroupClientOptions {
  // The client keeps the session and the leader of this many groups without pending requests.
  // Beyond it, it ends the session that has been idle for longest.
  std::size_t idle_groups_max = 16'384;
};

class GroupClient {
 public:
  // `options.nodes` are the client ports of some machines; the client learns the others from them.
  // `options.cluster` is the name of the machines' cluster. It is required, and `cluster_id` must
  // be 0. `requests_max` counts all groups together; `ordered` orders the appends within each
  // group.
  GroupClient(const asio::any_io_executor& executor, ClientOptions options,
              GroupClientOptions more = {});
  // As that of a Client. Later calls for its groups fail with kShutDown.
  ~GroupClient();
  GroupClient(GroupClient&&) noexcept = default;
  GroupClient& operator=(GroupClient&&) = delete;

  // The calls for one group, whose state must be S. They fail with NotFound if the group was never
  // created, or is removed. The result is only a handle: it sends nothing by itself, and its
  // destructor ends nothing. Its async_close() ends the group's pending requests and its present
  // session; a later append opens a new one.
  //
  // The machines refuse the calls unless the group is of `kind`. An empty one stands for the first
  // kind that they offer, and "*" for any.
  template <class S>
  [[nodiscard]] Client<S> group(GroupId id, std::string kind = {}) const {
    return Client<S>(core_of(id, std::move(kind)));
  }

  // As Host::async_create() and Host::async_remove(): void(absl::Status). PermissionDenied: the
  // user may not administer. After a time-out or a cancellation the change may still happen.
  template <class Token>
  auto async_create(GroupId id, const GroupPlan& plan, Token&& token) {
    return call<Token>(token, &GroupClient::order, creation(id, plan));
  }
  // See async_create().
  template <class Token>
  auto async_remove(GroupId id, Token&& token) {
    return call<Token>(token, &GroupClient::order, removal(id));
  }

  // Ends pending requests with kShutDown, and then the sessions that the client still holds:
  // void(absl::Status). One that it has given up earlier ends by its time-out.
  template <class Token>
  auto async_close(Token&& token) {
    return call<Token>(token, &client_calls::close);
  }

 private:
  template <class Token, class Function, class... Arguments>
  auto call(Token& token, Function function, Arguments... arguments) {
    const auto start = [=](auto handler, const ClientCorePtr& core) {
      const asio::any_io_executor strand = client_calls::executor_of(core);
      const CancellationPtr cancellation =
          cancellation_of(handler, [&] { return asio::any_io_executor(strand); });
      function(core, arguments...,
               bind_until_cancelled<absl::Status>(std::move(handler), strand, cancellation,
                                                  Fate::kUnknown));
    };
    return initiate<absl::Status, Token>(
        token,
        InitiationAt<ClientCorePtr, client_calls::executor_of, decltype(start)>(core_, start));
  }
  [[nodiscard]] ClientCorePtr core_of(GroupId id, std::string kind) const;
  [[nodiscard]] static Payload creation(GroupId id, const GroupPlan& plan);
  [[nodiscard]] static Payload removal(GroupId id);
  static void order(const ClientCorePtr& core, Payload order,
                    absl::AnyInvocable<void(absl::Status)> done);

  ClientCorePtr core_;
};

}  // namespace synod::groups

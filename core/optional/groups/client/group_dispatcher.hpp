// Finds the node for each request that comes to the port of a host.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <synod/groups/group_port.hpp>

#include "client/port_book.hpp"
#include "groups/client/group_calls.hpp"
#include "groups/client/group_messages.hpp"

namespace synod::groups {

// Runs on the strand of group 0. It keeps nothing of a group but the calls that wait for the host,
// so it never uses a node that the host has replaced.
//
// Invariant: it has at most one question about each group open at the host.
//
// It answers "no such group" only after a linearizable read of the catalog that began after the
// request came. Of each limit of the port, a group may hold half of what the others leave.
class GroupDispatcher final : public std::enable_shared_from_this<GroupDispatcher> {
 public:
  GroupDispatcher(Host& host, const GroupPortOptions& options);

  // These two may come from any thread.
  [[nodiscard]] const NodeCorePtr& machines() const { return host_->machines(); }
  void offer(std::string kind, GroupPort::ServiceMaker maker);

  void route(const client_detail::Request& request, client_detail::ClientRouter::AdminCheck check,
             client_detail::ClientRouter::Reply reply, QueryObserverPtr observer = nullptr);

 private:
  struct Waiting {
    GroupCalls calls;
    std::size_t asked_for = 0;  // So many of them came before the host was asked.
    std::uint64_t since = 0;    // `arrivals_` when the first of them came.
  };

  void refuse_name(GroupCall& call) const;
  void obey(GroupCall call, client_detail::ClientRouter::AdminCheck check);
  // Empty if the caller may create and remove groups.
  [[nodiscard]] std::string refusal_of_change(client_detail::ClientRouter::AdminCheck check) const;
  void make_room();
  void locate(GroupId group);
  void on_located(GroupId group, const absl::StatusOr<GroupLocation>& location);
  void on_absent(GroupId group, const absl::Status& status);
  void on_opened(GroupId group, const std::string& kind, GroupRoute route,
                 const absl::StatusOr<AnyNode>& node);
  [[nodiscard]] GroupCalls take(GroupId group);
  void refuse_all(GroupId group, AppendErrorKind kind, const std::string& why,
                  const Payload& hint = {});
  [[nodiscard]] GroupRoute route_to(const std::vector<NodeId>& members, NodeId leader) const;
  [[nodiscard]] GroupRoute all_machines() const;

  const HostCorePtr host_;
  client_detail::PortBook& book_;  // The node of group 0 owns it.
  const bool has_users_;
  const bool clients_change_groups_;
  const std::shared_ptr<GroupCourier> courier_;
  std::map<std::string, GroupPort::ServiceMaker> makers_;  // By kind.
  std::string first_kind_;
  std::map<GroupId, Waiting> waiting_;
  std::size_t waiting_calls_ = 0;
  std::uint64_t arrivals_ = 0;
};

}  // namespace synod::groups

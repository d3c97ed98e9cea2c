// Takes requests of clients to the strand of their group, and the answers back.
#pragma once

#include <memory>
#include <vector>

#include <synod/groups/group_port.hpp>

#include "client/client_router.hpp"
#include "groups/client/group_messages.hpp"

namespace synod::groups {

struct GroupCall {
  client_detail::Request request;
  bool wants_leader = false;
  client_detail::ClientRouter::Reply reply;
  QueryObserverPtr observer = nullptr;
  std::string kind = {};  // As GroupTarget::kind.

  // On the port's strand. The request has had no effect here.
  void refuse(AppendErrorKind error, std::string why, Payload hint = {});
};
using GroupCalls = std::vector<GroupCall>;

// All threads share it.
class GroupCourier final : public std::enable_shared_from_this<GroupCourier> {
 public:
  explicit GroupCourier(asio::any_io_executor port) : port_(std::move(port)) {}

  // The leader in `route` counts only if the node knows none.
  void deliver(const AnyNode& node, GroupPort::ServiceMaker maker, GroupRoute route,
               GroupCalls calls);

 private:
  void serve(const AnyNode& node, ClientService& service, GroupRoute route, GroupCalls calls);
  void refuse(GroupCall call, AppendErrorKind kind, std::string why, Payload hint = {});
  void answer(client_detail::ClientRouter::Reply reply, ClusterId cluster,
              absl::StatusOr<Payload> result);

  const asio::any_io_executor port_;
};

}  // namespace synod::groups

#include "groups/client/group_calls.hpp"

#include <utility>

#include "requests/serve.hpp"

namespace synod::groups {

using client_detail::ClientRouter;

void GroupCall::refuse(AppendErrorKind error, std::string why, Payload hint) {
  const ClientRouter::Postscript postscript{.hint = std::move(hint)};
  reply(to_status({.kind = error,
                   .fate = client_detail::fate_if_refused(request),
                   .detail = std::move(why)}),
        &postscript);
}

void GroupCourier::deliver(const AnyNode& node, GroupPort::ServiceMaker maker, GroupRoute route,
                           GroupCalls calls) {
  post_to(node.core->executor(), [self = shared_from_this(), node, maker, route = std::move(route),
                                  calls = std::move(calls)]() mutable {
    if (const std::unique_ptr<ClientService> service = maker(node)) {
      return self->serve(node, *service, std::move(route), std::move(calls));
    }
    for (GroupCall& call : calls) {
      self->refuse(std::move(call), AppendErrorKind::kInvalid,
                   "GroupPort::offer() and Host::define() name different states for this kind");
    }
  });
}

void GroupCourier::serve(const AnyNode& node, ClientService& service, GroupRoute route,
                         GroupCalls calls) {
  const ReplicaView view = node.core->view();
  if (view.leader.is_known()) route.leader = view.leader.id();
  for (GroupCall& call : calls) {
    if (call.wants_leader && route.leader != route.from && route.leader != NodeId()) {
      refuse(std::move(call), AppendErrorKind::kLost,
             "machine " + to_string(route.leader) + " leads the group", to_payload(route));
      continue;
    }
    call.request.name.clear();
    client_detail::serve(
        service, call.request,
        [self = shared_from_this(), reply = std::move(call.reply),
         cluster = view.cluster_id](absl::StatusOr<Payload> result) mutable {
          self->answer(std::move(reply), cluster, std::move(result));
        },
        call.observer);
  }
}

void GroupCourier::refuse(GroupCall call, AppendErrorKind kind, std::string why, Payload hint) {
  post_to(port_,
          [call = std::move(call), kind, why = std::move(why), hint = std::move(hint)]() mutable {
            call.refuse(kind, std::move(why), std::move(hint));
          });
}

void GroupCourier::answer(ClientRouter::Reply reply, ClusterId cluster,
                          absl::StatusOr<Payload> result) {
  post_to(port_, [reply = std::move(reply), cluster, result = std::move(result)]() mutable {
    const ClientRouter::Postscript postscript{.cluster = cluster};
    reply(std::move(result), &postscript);
  });
}

}  // namespace synod::groups

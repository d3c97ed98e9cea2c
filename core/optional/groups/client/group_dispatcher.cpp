#include "groups/client/group_dispatcher.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include <synod/fields.hpp>

namespace synod::groups {
namespace {

using client_detail::ClientRouter;

constexpr std::size_t kWaitingCallsMax = 16'384;
// Past this, only groups that the catalog knows are looked up.
constexpr std::size_t kOpenQuestionsMax = 16'384;

// After an error that is no verdict, the client asks another machine.
HostCore::Done<absl::Status> answering(GroupCall call) {
  return [call = std::move(call)](const absl::Status& status) mutable {
    const std::string text(status.message());
    if (append_error(status).has_value()) return call.reply(status, nullptr);
    if (absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status)) {
      return call.refuse(AppendErrorKind::kNoQuorum, text);
    }
    call.reply(to_payload(CatalogVerdict{static_cast<std::uint32_t>(status.code()),
                                         Payload::copy_of(text)}),
               nullptr);
  };
}

// The errors are those that end a request of any client. The sessions have gone with the group.
void refuse_as_absent(GroupCall& call, const std::string& why) {
  if (std::holds_alternative<client_detail::EndRequest>(call.request.what))
    return call.reply(Payload(), nullptr);
  const bool may_have_happened = client_detail::fate_if_refused(call.request) == Fate::kUnknown;
  call.refuse(may_have_happened ? AppendErrorKind::kSessionEnded : AppendErrorKind::kInvalid, why,
              to_payload(GroupRoute()));
}

}  // namespace

GroupDispatcher::GroupDispatcher(Host& host, const GroupPortOptions& options)
    : host_(host.host_core()),
      book_(host.decorate(std::make_unique<client_detail::PortBook>())),
      has_users_(options.port.users.has_value()),
      clients_change_groups_(options.clients_change_groups),
      courier_(std::make_shared<GroupCourier>(machines()->executor())) {}

void GroupDispatcher::offer(std::string kind, GroupPort::ServiceMaker maker) {
  post_to(machines()->executor(), [self = shared_from_this(), kind = std::move(kind), maker] {
    if (self->makers_.empty()) self->first_kind_ = kind;
    self->makers_[kind] = maker;
  });
}

void GroupDispatcher::route(const client_detail::Request& request, ClientRouter::AdminCheck check,
                            ClientRouter::Reply reply, QueryObserverPtr observer) {
  const std::optional<GroupTarget> target = target_in(request.name, machines()->cluster_name());
  GroupCall call{request, target.has_value() && target->wants_leader, std::move(reply),
                 std::move(observer)};
  if (!target.has_value()) return refuse_name(call);
  call.kind = target->kind.empty() ? first_kind_ : target->kind;
  if (target->group == GroupId(0)) return obey(std::move(call), check);
  if (waiting_.size() >= kOpenQuestionsMax && !host_->knows(target->group)) {
    return call.refuse(AppendErrorKind::kOverloaded, "too many unknown groups are being looked up");
  }
  make_room();
  const auto [waiting, is_new] = waiting_.try_emplace(target->group);
  if (waiting->second.calls.empty()) waiting->second.since = arrivals_;
  waiting->second.calls.push_back(std::move(call));
  ++arrivals_;
  ++waiting_calls_;
  if (is_new) locate(target->group);
}

void GroupDispatcher::refuse_name(GroupCall& call) const {
  const std::string& own = machines()->cluster_name();
  const std::string& name = call.request.name;
  if (name.empty() || name == own || name.starts_with(own + "/")) {
    return call.refuse(AppendErrorKind::kInvalid,
                       std::string(kNamesNoGroup) +
                           ": use a GroupClient, or name one group, as in \"" + own + "/7\"");
  }
  call.reply(to_status(*client_detail::misdirected(call.request, own, ClusterId())), nullptr);
}

void GroupDispatcher::obey(GroupCall call, ClientRouter::AdminCheck check) {
  const auto* const ask = std::get_if<client_detail::AskRequest>(&call.request.what);
  CatalogRequest order;
  if (ask == nullptr || !from_bytes(ask->query.bytes(), order)) {
    return call.refuse(AppendErrorKind::kInvalid,
                       "this is no valid request to the catalog of groups");
  }
  if (order.verb == CatalogVerb::kList) return call.reply(to_payload(all_machines()), nullptr);
  if (const std::string why = refusal_of_change(check); !why.empty()) {
    return call.refuse(AppendErrorKind::kUnacceptable, why);
  }
  const std::string& user = call.request.caller->user;
  AdminPort::log_command(
      *machines(), user.empty() ? "a client" : "user " + user,
      (order.verb == CatalogVerb::kRemove ? "groups remove " : "groups create ") +
          std::to_string(order.group.value()));
  if (order.verb == CatalogVerb::kRemove)
    return host_->remove(order.group, answering(std::move(call)));
  GroupPlan plan;
  if (!from_bytes(order.plan.bytes(), plan)) {
    return call.refuse(AppendErrorKind::kInvalid, "the plan is malformed, or has too long a name");
  }
  host_->create(order.group, std::move(plan), answering(std::move(call)));
}

std::string GroupDispatcher::refusal_of_change(ClientRouter::AdminCheck check) const {
  if (has_users_) return check();
  if (clients_change_groups_) return {};
  return "this port lets no client create or remove groups: list a user with the right `admin`, or "
         "allow it to all with groups.clients_change_groups (GroupPortOptions)";
}

// Calls for a group that runs hardly wait, so it spares the groups whose calls are all recent.
void GroupDispatcher::make_room() {
  if (waiting_calls_ < kWaitingCallsMax) return;
  for (auto& [group, waiting] : waiting_) {
    if (arrivals_ - waiting.since <= kWaitingCallsMax / 2) continue;
    waiting_calls_ -= waiting.calls.size();
    waiting.asked_for = 0;
    for (GroupCall& call : std::exchange(waiting.calls, {})) {
      call.refuse(AppendErrorKind::kOverloaded,
                  "too many requests wait for unknown or starting groups");
    }
  }
}

void GroupDispatcher::locate(GroupId group) {
  Waiting& waiting = waiting_.at(group);
  waiting.asked_for = waiting.calls.size();
  host_->locate(group,
                [weak = weak_from_this(), group](const absl::StatusOr<GroupLocation>& location) {
                  if (const auto self = weak.lock()) self->on_located(group, location);
                });
}

void GroupDispatcher::on_located(GroupId group, const absl::StatusOr<GroupLocation>& location) {
  if (absl::IsNotFound(location.status())) return on_absent(group, location.status());
  if (!location.ok()) {
    return refuse_all(
        group, AppendErrorKind::kNoQuorum,
        "cannot look " + describe(group) + " up: " + std::string(location.status().message()));
  }
  GroupRoute route = route_to(location->members, location->leader);
  if (!std::ranges::contains(location->members, route.from)) {
    return refuse_all(group, AppendErrorKind::kWrongNode,
                      describe(group) + " does not run on machine " + to_string(route.from),
                      to_payload(route));
  }
  if (!makers_.contains(location->kind)) {
    return refuse_all(group, AppendErrorKind::kInvalid,
                      describe(group) +
                          " serves no clients: there is no GroupPort::offer() for the kind \"" +
                          location->kind + "\"");
  }
  host_->open(group, [weak = weak_from_this(), group, kind = location->kind,
                      route = std::move(route)](const absl::StatusOr<AnyNode>& node) mutable {
    if (const auto self = weak.lock()) self->on_opened(group, kind, std::move(route), node);
  });
}

// 1. The host begins its read. 2. A client creates the group, and sends a request. 3. The read ends
// without the group. So a call that came later needs a read of its own.
void GroupDispatcher::on_absent(GroupId group, const absl::Status& status) {
  const std::size_t asked_for = waiting_.at(group).asked_for;
  const std::uint64_t since = waiting_.at(group).since;
  GroupCalls calls = take(group);
  const auto later = calls.begin() + static_cast<std::ptrdiff_t>(asked_for);
  std::for_each(calls.begin(), later,
                [&](GroupCall& call) { refuse_as_absent(call, std::string(status.message())); });
  if (later == calls.end()) return;
  waiting_calls_ += calls.size() - asked_for;
  std::move(later, calls.end(), std::back_inserter(waiting_[group].calls));
  waiting_.at(group).since = since;
  locate(group);
}

// If the group has just moved or gone, the client's next attempt learns that.
void GroupDispatcher::on_opened(GroupId group, const std::string& kind, GroupRoute route,
                                const absl::StatusOr<AnyNode>& node) {
  if (!node.ok())
    return refuse_all(group, AppendErrorKind::kNoState, std::string(node.status().message()));
  GroupCalls calls;
  for (GroupCall& call : take(group)) {
    if (call.kind == kind || call.kind == kAnyKind) {
      calls.push_back(std::move(call));
      continue;
    }
    call.refuse(AppendErrorKind::kInvalid,
                describe(group) + " is of the kind \"" + kind + "\", not \"" + call.kind +
                    "\": correct the id, or name the kind in GroupClient::group()");
  }
  courier_->deliver(*node, makers_.at(kind), std::move(route), std::move(calls));
}

GroupCalls GroupDispatcher::take(GroupId group) {
  GroupCalls calls = std::move(waiting_.at(group).calls);
  waiting_.erase(group);
  waiting_calls_ -= calls.size();
  return calls;
}

void GroupDispatcher::refuse_all(GroupId group, AppendErrorKind kind, const std::string& why,
                                 const Payload& hint) {
  for (GroupCall& call : take(group)) call.refuse(kind, why, hint);
}

GroupRoute GroupDispatcher::route_to(const std::vector<NodeId>& members, NodeId leader) const {
  const ReplicaView view = machines()->view();
  GroupRoute route{view.id, leader};
  for (const NodeId id : members)
    route.machines.push_back({id, book_.address_of(id, view.cluster.get())});
  return route;
}

GroupRoute GroupDispatcher::all_machines() const {
  std::vector<NodeId> ids;
  if (const std::shared_ptr<const Cluster> cluster = machines()->view().cluster) {
    for (const Member& member : cluster->members) ids.push_back(member.id);
  }
  return route_to(ids, NodeId());
}

}  // namespace synod::groups

#include "groups/client/group_lane.hpp"

#include <algorithm>
#include <utility>

#include <synod/fields.hpp>

#include "host/shared/system_seed.hpp"

namespace synod::groups {
namespace {

// Machines with old news may send a client round in a circle.
constexpr std::size_t kTurnsMax = 3;
constexpr Duration kInsistence = std::chrono::seconds(1);

}  // namespace

GroupLane::GroupLane(GroupId group, const ClientOptions& options, MachineTable& machines,
                     std::string kind)
    : group_(group), kind_(std::move(kind)), machines_(machines), requests_(options, system_seed) {}

void GroupLane::send(Timestamp now) {
  if (requests_.idle()) return;
  move_on_if_free();
  if (at_ != nullptr) leave_if_failed(now);
  if (next_ != nullptr) return;
  if (at_ == nullptr) choose();
  if (at_ == nullptr) return;
  if (std::exchange(losses_, at_->losses()) != at_->losses()) omits_kind_ = false;
  if (!at_->is_up()) return at_->dial();
  while (at_->has_room(requests_.in_flight())) {
    const client_detail::Request* const request = requests_.next_to_send(now);
    if (request == nullptr) return;
    // Each member has a feed of its own.
    const bool follows = std::holds_alternative<client_detail::FollowRequest>(request->what);
    at_->send(*request, {group_, !follows && now >= insists_until_, omits_kind_ ? "" : kind_},
              {weak_from_this(), visit_, request->number});
  }
}

void GroupLane::tick(Timestamp now) {
  if (at_ != nullptr && at_->is_receiving()) requests_.heard(at_->heard_at());
  requests_.tick(now);
}

// After a lap, the lane asks any machine: the group may have left all members that it knows.
void GroupLane::leave_if_failed(Timestamp now) {
  if (!requests_.complaint().empty()) {
    insists_until_ = now.after(kInsistence);  // The next member might name this one as the leader.
    leave(at_->address() + ": " + requests_.complaint());
  } else if (at_->is_suspect() ||
             (at_->losses() != losses_ && (requests_.in_flight() > 0 || requests_.has_waiter()))) {
    leave(at_->trouble());
  } else {
    return;
  }
  if (++failures_ > members_.size()) members_.clear();
}

// Other groups share the connection, so the lane cannot hang up, and the machine goes on with the
// queries that it has taken. A deadly one would stop that machine and the next (ADR 86). So if the
// machine falls silent just now, all requests of the group wait until the client gives it up.
void GroupLane::move_on_if_free() {
  if (next_ == nullptr || requests_.awaits_notice()) return;
  ++turns_;
  MachineLinkPtr next = next_;
  leave(next->address() + ": no answer yet");
  at_ = std::move(next);
}

void GroupLane::leave(const std::string& why) {
  next_ = nullptr;
  last_ = std::exchange(at_, nullptr);
  ++visit_;
  omits_kind_ = false;
  requests_.set_node_count(members_.empty() ? machines_.links().size() : members_.size());
  requests_.left_node(why);
}

void GroupLane::choose() {
  MachineTable::Choice choice = machines_.next(members_, last_);
  if (choice.link == nullptr && !members_.empty()) choice.link = machines_.next({}, last_).link;
  if (visit_ == 0) {
    leave(choice.link != nullptr ? choice.link->address() + ": no answer yet" : choice.skipped);
  } else if (choice.link != nullptr && !choice.skipped.empty()) {
    requests_.left_node(choice.skipped);  // A silent machine may have what all others lack.
  }
  at_ = std::move(choice.link);
}

void GroupLane::on(Timestamp now, const LaneTicket& ticket, client_detail::Answer answer) {
  answer.number = ticket.number;
  if (ticket.visit != visit_) {
    if (!answer.error.has_value() && requests_.takes_late_answer(ticket.number))
      requests_.on(now, std::move(answer));
    return;
  }
  requests_.heard(now);
  GroupRoute route;
  if (!answer.error.has_value()) {
    turns_ = failures_ = 0;
  } else if (!kind_.empty() && answer.error->detail.starts_with(kNamesNoGroup)) {
    omits_kind_ = true;
    return requests_.turned_away(ticket.number);
  } else if (from_bytes(answer.value.bytes(), route)) {
    is_absent_ = route.machines.empty();
    if (!is_absent_ && follow(now, ticket.number, route)) return;
    if (!is_absent_) answer.error->kind = AppendErrorKind::kNoState;  // For a retry after a pause.
  }
  requests_.on(now, std::move(answer));
  is_absent_ = false;
}

void GroupLane::on(Timestamp now, const LaneTicket& ticket, client_detail::QueryNews news,
                   const std::string& node) {
  if (ticket.visit == visit_) {
    requests_.heard(now);
  } else if (news == client_detail::QueryNews::kAnnounced) {
    news = client_detail::QueryNews::kAnnouncedElsewhere;
  }
  requests_.on(now, ticket.number, news, node);
}

bool GroupLane::follow(Timestamp now, std::uint64_t number, const GroupRoute& route) {
  machines_.learn(route);
  members_.clear();
  for (const MachineAddress& member : route.machines) members_.push_back(member.id);
  failures_ = 0;
  const bool is_at_member = std::ranges::contains(members_, route.from);
  MachineLinkPtr next = machines_.usable(route.leader);
  if (next == nullptr && !is_at_member) next = machines_.next(members_, last_).link;
  const bool goes = next != nullptr && next != at_ && turns_ < kTurnsMax;
  if (!goes && !is_at_member) return false;
  requests_.turned_away(number);
  next_ = goes ? std::move(next) : nullptr;
  if (!goes) insists_until_ = now.after(kInsistence);
  return true;
}

void GroupLane::on_denied(Timestamp now, const MachineLink& link,
                          const client_detail::Answer& denial) {
  if (at_.get() == &link && losses_ == link.losses()) requests_.on(now, denial);
}

}  // namespace synod::groups

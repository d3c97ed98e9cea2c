#include "groups/client/group_client_core.hpp"

#include <algorithm>

#include <asio/post.hpp>

namespace synod::groups {
namespace {

// The client ends so many idle sessions at a time. When it closes, it gives up after as many
// failures.
constexpr std::size_t kEndingMax = 128;

std::string mistake_for_groups(const ClientOptions& options) {
  if (options.cluster.empty())
    return "a GroupClient needs ClientOptions::cluster, the name of the machines' cluster";
  if (options.cluster_id != ClusterId()) {
    return "ClientOptions::cluster_id must be 0 for a GroupClient: each group has its own identity";
  }
  return client_detail::mistake_in_options(options);
}

// Each lane has a copy, so it should be small.
ClientOptions for_lanes(ClientOptions options) {
  options.nodes.clear();
  options.cluster.clear();
  options.trace = nullptr;
  return options;
}

}  // namespace

GroupClientCore::GroupClientCore(const asio::any_io_executor& executor, ClientOptions options,
                                 GroupClientOptions more)
    : ContextMember(executor),
      options_(std::move(options)),
      lane_options_(for_lanes(options_)),
      more_(more),
      guard_(mistake_for_groups(options_)),
      strand_(executor) {}

// --- Requests ------------------------------------------------------------------------------------

absl::Status GroupClientCore::refusal() const {
  if (std::string why = guard_.refusal(); !why.empty())
    return append_request::invalid(std::move(why));
  if (!is_closed_ && pending_ < options_.requests_max) return absl::OkStatus();
  return to_status({.kind = is_closed_ ? AppendErrorKind::kShutDown : AppendErrorKind::kOverloaded,
                    .fate = Fate::kDidNotHappen,
                    .detail = is_closed_
                                  ? "the client was closed"
                                  : "too many requests are waiting (ClientOptions::requests_max)"});
}

void GroupClientCore::begin_in(const LaneKey& key, Begin request, client_calls::Done done,
                               const CancellationPtr& cancellation) {
  if (absl::Status refused = refusal(); !refused.ok()) return done(std::move(refused));
  const GroupLanePtr lane = lane_of(key);
  ++pending_;
  auto counted = [this, own = lane.get(),
                  then = std::move(done)](absl::StatusOr<Payload> result) mutable {
    --pending_;
    if (!result.ok() && own->is_absent())
      result = client_detail::with_code(result.status(), absl::StatusCode::kNotFound);
    then(std::move(result));
  };
  // The next look drives the lane after a cancellation.
  auto cancel = [weak = std::weak_ptr(lane)](std::uint64_t number, const Cancellation& cancelled) {
    if (const GroupLanePtr alive = weak.lock()) alive->requests().cancel(number, cancelled);
  };
  client_detail::begin_cancellable(lane->requests(), request, std::move(counted), cancellation,
                                   std::move(cancel));
  drive(lane);
  act();
}

void GroupClientCore::note_refused_append_in(const LaneKey& key) {
  if (!options_.ordered || is_closed_ || !guard_.refusal().empty()) return;
  const GroupLanePtr lane = lane_of(key);
  lane->requests().note_refused_append();
  drive(lane);
}

GroupLanePtr GroupClientCore::lane_of(const LaneKey& key) {
  GroupLanePtr& lane = lanes_[key];
  if (lane == nullptr)
    lane = std::make_shared<GroupLane>(key.first, lane_options_, machines_, key.second);
  return lane;
}

void GroupClientCore::drive(const GroupLanePtr& lane) {
  const Timestamp now = AsioRuntime::boot_time();
  idle_.erase({lane->idle_since, lane});
  if (!lane->requests().idle()) {
    active_.insert(lane);
    set_resting(false);
    return lane->send(now);
  }
  active_.erase(lane);
  if (lane->requests().closed() || lane->requests().is_broken()) return;
  lane->idle_since = now;
  idle_.emplace(now, lane);
}

void GroupClientCore::act() {
  retire_idle_lanes();
  if (!active_.empty()) return look_later();
  if (!is_closed_) return;
  machines_.retire();
  for (Closed& done : std::exchange(closers_, {})) done(outcome_);
}

// The handler keeps the core alive, so requests complete even if the client is destroyed first.
void GroupClientCore::look_later() {
  if (std::exchange(will_look_, true)) return;
  timer_.expires_after(client_detail::kLook);
  timer_.async_wait([self = shared_from_this()](const asio::error_code&) { self->look(); });
}

void GroupClientCore::look() {
  will_look_ = false;
  if (guard_.is_forked()) return;  // The connections are the other process's.
  for (const MachineLinkPtr& link : machines_.links()) link->look();
  for (const GroupLanePtr& lane : active()) {
    lane->tick(AsioRuntime::boot_time());
    drive(lane);
  }
  act();
  if (active_.empty()) set_resting(true);
  if (std::ranges::any_of(machines_.links(), &MachineLink::is_dialling)) look_later();
}

// A link may have come up during the rest.
void GroupClientCore::set_resting(bool is_resting) {
  if (!std::exchange(is_resting_, is_resting) && !is_resting) return;
  for (const MachineLinkPtr& link : machines_.links()) link->set_resting(is_resting);
}

// --- What the links report -----------------------------------------------------------------------

void GroupClientCore::on_answer(const LaneTicket& ticket, client_detail::Answer answer) {
  const GroupLanePtr lane = ticket.lane.lock();
  if (lane == nullptr || !active_.contains(lane)) return;
  lane->on(AsioRuntime::boot_time(), ticket, std::move(answer));
  drive(lane);
  act();
}

void GroupClientCore::on_denied(const MachineLink& link, const client_detail::Answer& denial) {
  for (const GroupLanePtr& lane : active_) lane->on_denied(AsioRuntime::boot_time(), link, denial);
}

void GroupClientCore::on_machines(const MachineLinkPtr& link, const GroupRoute& machines) {
  machines_.learn_all(link, machines);
}

void GroupClientCore::on_link_changed() {
  if (std::exchange(will_drive_, true)) return;
  asio::post(strand_, [self = shared_from_this()] {
    self->will_drive_ = false;
    self->look_later();
    if (self->guard_.is_forked()) return;
    for (const GroupLanePtr& lane : self->active()) self->drive(lane);
    self->act();
  });
}

// --- The end of sessions -------------------------------------------------------------------------

// After a third of its time-out, the next append would have to renew a session anyway. After the
// whole, it ends by itself, and a request would only wake the group.
void GroupClientCore::retire_idle_lanes() {
  const Timestamp now = AsioRuntime::boot_time();
  while (!idle_.empty()) {
    const GroupLanePtr lane = idle_.begin()->second;
    const Duration age = now.since(lane->idle_since);
    const bool is_surplus = idle_.size() > more_.idle_groups_max;
    if (!is_closed_ && !is_surplus && age < options_.session_timeout / 3) return;
    const bool is_in_vain = age >= options_.session_timeout || left_behind_ >= kEndingMax;
    if (!is_in_vain && ending_ < kEndingMax) {
      close_lane(lane, nullptr);
    } else if (is_in_vain || is_surplus) {
      idle_.erase(idle_.begin());
      lanes_.erase(lane->key());
    } else {
      return;
    }
  }
}

void GroupClientCore::close_lane(const GroupLanePtr& lane, Closed done) {
  lanes_.erase(lane->key());
  ++ending_;
  lane->requests().close(AsioRuntime::boot_time(),
                         [this, then = std::move(done)](const absl::Status& ended) mutable {
                           --ending_;
                           if (is_closed_ && !ended.ok()) {
                             ++left_behind_;
                             outcome_ = ended;
                           }
                           if (then) then(ended);
                         });
  drive(lane);
}

void GroupClientCore::close_group(const LaneKey& key, Closed done) {
  if (guard_.refuses_to_close(done)) return;
  const auto found = lanes_.find(key);
  if (found == lanes_.end()) return done(absl::OkStatus());
  close_lane(GroupLanePtr(found->second), std::move(done));
  act();
}

void GroupClientCore::close(Closed done) {
  if (guard_.refuses_to_close(done)) return;
  is_closed_ = true;
  if (done) closers_.push_back(std::move(done));
  for (const auto& [key, lane] : std::map(lanes_)) {
    if (!idle_.contains({lane->idle_since, lane})) close_lane(lane, nullptr);
  }
  act();
}

void GroupClientCore::drop() {
  const ClientCorePtr self = shared_from_this();
  for (const GroupLanePtr& lane : active()) lane->requests().drop();
  closers_.clear();
}

}  // namespace synod::groups

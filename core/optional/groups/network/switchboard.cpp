#include "groups/network/switchboard.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>

#include "base/add_once.hpp"
#include "base/thread_buffers.hpp"

namespace synod::groups {
namespace {

constexpr std::uint64_t kDeliveryBytes = 256u << 10;

}  // namespace

LinkStatus Switchboard::status() const {
  const std::lock_guard lock(mutex_);
  LinkStatus status = counts_;
  status.queued_bytes = arrived_bytes_;
  for (const auto& [machine, link] : links_) status.queued_bytes += link.queued_bytes();
  return status;
}

MachineJudge::Traffic Switchboard::traffic() const {
  const std::lock_guard lock(mutex_);
  return traffic_;
}

void Switchboard::count(std::size_t frame_bytes) {
  ++traffic_.messages;
  traffic_.bytes += frame_bytes;
}

void Switchboard::count_malformed() {
  const std::lock_guard lock(mutex_);
  ++counts_.malformed;
}

Link* Switchboard::find_link(NodeId machine) {
  const auto found = links_.find(machine);
  return found != links_.end() ? &found->second : nullptr;
}

// --- For a group ---------------------------------------------------------------------------------

void Switchboard::plug(Plug& plug) {
  const std::lock_guard lock(mutex_);
  const bool is_new = plugs_.emplace(plug.group(), &plug).second;
  SYNOD_CHECK(is_new, "a machine runs each group once");
}

void Switchboard::unplug(Plug& plug) {
  const std::lock_guard lock(mutex_);
  plugs_.erase(plug.group());
  while (!plug.arrived_.empty()) arrived_bytes_ -= plug.arrived_.pop().cost();
}

void Switchboard::repeat_reports(Plug& plug, const std::vector<NodeId>& peers) {
  const std::lock_guard lock(mutex_);
  for (const NodeId machine : unheard_) plug.see(machine, Presence::kUnheard);
  bool has_news = !unheard_.empty();
  for (const NodeId machine : peers) {
    if (links_.contains(machine)) continue;
    unlinked_.insert(machine);
    plug.see(machine, Presence::kUnheard);
    has_news = true;
  }
  if (has_news) plug.sleeper_.wake();
}

void Switchboard::send(GroupId group, std::span<const NodeId> machines, const BundledFrame& frame) {
  const std::lock_guard lock(mutex_);
  for (const NodeId machine : machines) {
    Link* const link = find_link(machine);
    if (link == nullptr) continue;
    if (frame.frame_bytes + kBundleOverheadBytes > frame_bytes_max_) {
      ++counts_.too_long;
      continue;
    }
    count(frame.frame_bytes);
    counts_.dropped += link->add(group, frame.bundle);
    if (link->has_bundles()) carrier_.wake();
  }
}

Switchboard::Delivery Switchboard::take_delivery(Plug& plug) {
  const std::lock_guard lock(mutex_);
  plug.sleeper_.is_woken = false;
  Delivery delivery{std::exchange(plug.sights_, {}), take_buffer<QueuedFrame>(), {}};
  std::uint64_t bytes = 0;
  while (!plug.arrived_.empty() && bytes < kDeliveryBytes)
    bytes += delivery.frames.emplace_back(plug.arrived_.pop()).cost();
  arrived_bytes_ -= bytes;
  // A machine's last messages come before its end.
  if (!plug.arrived_.empty()) {
    plug.sleeper_.wake();
  } else {
    delivery.gone = std::exchange(plug.gone_, {});
  }
  return delivery;
}

// --- For the carrier -----------------------------------------------------------------------------

void Switchboard::open(Waker waker) {
  const std::lock_guard lock(mutex_);
  carrier_ = {std::move(waker)};
}

void Switchboard::close() {
  const std::lock_guard lock(mutex_);
  carrier_ = {};
  links_.clear();
}

void Switchboard::reach(const std::vector<NodeId>& machines) {
  const std::lock_guard lock(mutex_);
  for (const auto& [machine, link] : links_) {
    if (std::ranges::contains(machines, machine)) continue;
    unlinked_.insert(machine);
    if (unheard_.erase(machine) == 0) tell_groups(machine, Presence::kUnheard);
  }
  for (const NodeId machine : machines) {
    links_.try_emplace(machine, options_);
    if (unlinked_.erase(machine) > 0) tell_groups(machine, Presence::kAnew);
  }
  for (const NodeId machine : unlinked_) links_.erase(machine);
}

std::vector<std::pair<NodeId, Payload>> Switchboard::take_bundles() {
  const std::lock_guard lock(mutex_);
  carrier_.is_woken = false;
  std::vector<std::pair<NodeId, Payload>> bundles;
  for (auto& [machine, link] : links_) {
    for (Payload& bundle : link.take_bundles()) bundles.emplace_back(machine, std::move(bundle));
  }
  return bundles;
}

void Switchboard::receive(NodeId machine, Bundle bundle) {
  const std::lock_guard lock(mutex_);
  Link* const link = find_link(machine);
  if (link == nullptr) return;
  link->hear(bundle);
  for (auto& [group, frame] : bundle.frames) {
    const auto found = plugs_.find(group);
    if (found == plugs_.end()) {
      ++counts_.for_unknown_groups;
      counts_.last_unknown_group = group;
      continue;
    }
    count(frame.size());
    arrived_bytes_ += cost_of_frame(frame.size());
    Plug& plug = *found->second;
    plug.arrived_.push({machine, std::move(frame)});
    plug.sleeper_.wake();
    if (arrived_bytes_ > options_.queue_bytes_max) shed_arrivals();
  }
  if (link->has_bundles()) carrier_.wake();
}

void Switchboard::shed_arrivals() {
  std::vector<Lane*> lanes;
  lanes.reserve(plugs_.size());
  for (const auto& [group, plug] : plugs_) lanes.push_back(&plug->arrived_);
  counts_.dropped += shed(lanes, options_.queue_bytes_max, arrived_bytes_);
}

void Switchboard::nudge(NodeId machine) {
  const std::lock_guard lock(mutex_);
  Link* const link = find_link(machine);
  if (link == nullptr) return;
  link->nudge();
  if (link->has_bundles()) carrier_.wake();
}

void Switchboard::discard(NodeId machine) {
  const std::lock_guard lock(mutex_);
  if (Link* const link = find_link(machine)) counts_.dropped += link->discard();
}

void Switchboard::report_gone(NodeId machine) {
  const std::lock_guard lock(mutex_);
  if (find_link(machine) == nullptr) return;
  for (auto& [group, plug] : plugs_) {
    add_once(plug->gone_, machine);
    plug->sleeper_.wake();
  }
}

void Switchboard::report(NodeId machine, Presence presence) {
  const std::lock_guard lock(mutex_);
  unheard_.erase(machine);
  if (presence == Presence::kUnheard) unheard_.insert(machine);
  tell_groups(machine, presence);
}

void Switchboard::tell_groups(NodeId machine, Presence presence) {
  for (auto& [group, plug] : plugs_) {
    plug->see(machine, presence);
    if (presence == Presence::kUnheard) plug->sleeper_.wake();
  }
  if (presence != Presence::kUnheard) unreported_from_ = GroupId(0);
}

void Switchboard::spread_reports() {
  const std::lock_guard lock(mutex_);
  if (!unreported_from_.has_value()) return;
  auto next = plugs_.lower_bound(*unreported_from_);
  for (std::size_t woken = 0; next != plugs_.end() && woken < kReportsAtOnce; ++next) {
    Plug& plug = *next->second;
    if (plug.sights_.empty()) continue;
    plug.sleeper_.wake();
    ++woken;
  }
  unreported_from_ = next != plugs_.end() ? std::optional(next->first) : std::nullopt;
}

void Switchboard::Plug::see(NodeId machine, Presence presence) {
  std::erase(sights_, std::pair(machine, Presence::kHeard));
  std::erase(sights_, std::pair(machine, Presence::kUnheard));
  add_once(sights_, std::pair(machine, presence));
}

}  // namespace synod::groups

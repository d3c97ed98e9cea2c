#include "groups/network/switchboard.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>

#include "base/add_once.hpp"

namespace synod::groups {
namespace {

constexpr std::uint64_t kDeliveryBytes = 256u << 10;

}  // namespace

LinkStatus Switchboard::status() const {
  const std::lock_guard lock(mutex_);
  LinkStatus status = counts_;
  status.queued_bytes = arrived_.bytes();
  for (const auto& [machine, link] : links_) status.queued_bytes += link.queue().bytes();
  return status;
}

MachineJudge::Traffic Switchboard::traffic() const {
  const std::lock_guard lock(mutex_);
  return traffic_;
}

void Switchboard::count(const Payload& frame) {
  ++traffic_.messages;
  traffic_.bytes += frame.size();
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
  const bool is_new = plugs_.emplace(plug.group_, &plug).second;
  SYNOD_CHECK(is_new, "a machine runs each group once");
}

void Switchboard::unplug(const Plug& plug) {
  const std::lock_guard lock(mutex_);
  plugs_.erase(plug.group_);
  std::ignore = arrived_.take(plug.group_, UINT64_MAX);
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

void Switchboard::send(std::span<QueuedFrame> frames) {
  const std::lock_guard lock(mutex_);
  for (QueuedFrame& frame : frames) {
    Link* const link = find_link(frame.machine);
    if (link == nullptr) continue;
    if (frame.bytes.size() + kBundleOverheadBytes > frame_bytes_max_) {
      ++counts_.too_long;
      continue;
    }
    count(frame.bytes);
    counts_.dropped += link->queue().push(std::move(frame));
    if (link->has_bundle()) carrier_.wake();
  }
}

Switchboard::Delivery Switchboard::take_delivery(Plug& plug) {
  const std::lock_guard lock(mutex_);
  plug.sleeper_.is_woken = false;
  Delivery delivery{
      std::exchange(plug.sights_, {}), arrived_.take(plug.group_, kDeliveryBytes), {}};
  // A machine's last messages come before its end.
  if (arrived_.has(plug.group_)) {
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
    if (std::ranges::count(machines, machine) > 0) continue;
    unlinked_.insert(machine);
    if (unheard_.erase(machine) == 0) tell_groups(machine, Presence::kUnheard);
  }
  for (const NodeId machine : machines) {
    links_.try_emplace(machine, options_);
    if (unlinked_.erase(machine) > 0) tell_groups(machine, Presence::kAnew);
  }
  for (const NodeId machine : unlinked_) links_.erase(machine);
}

std::vector<std::pair<NodeId, Bundle>> Switchboard::take_bundles() {
  const std::lock_guard lock(mutex_);
  carrier_.is_woken = false;
  std::vector<std::pair<NodeId, Bundle>> bundles;
  for (auto& [machine, link] : links_) {
    while (link.has_bundle()) bundles.emplace_back(machine, link.take_bundle());
  }
  return bundles;
}

void Switchboard::receive(NodeId machine, Bundle bundle) {
  const std::lock_guard lock(mutex_);
  Link* const link = find_link(machine);
  if (link == nullptr) return;
  link->hear(bundle);
  for (CarriedFrame& carried : bundle.frames) {
    const auto plug = plugs_.find(carried.group);
    if (plug == plugs_.end()) {
      ++counts_.for_unknown_groups;
      counts_.last_unknown_group = carried.group;
      continue;
    }
    count(carried.frame);
    counts_.dropped += arrived_.push({carried.group, machine, std::move(carried.frame)});
    plug->second->sleeper_.wake();
  }
  if (link->has_bundle()) carrier_.wake();
}

void Switchboard::nudge(NodeId machine) {
  const std::lock_guard lock(mutex_);
  Link* const link = find_link(machine);
  if (link == nullptr) return;
  link->nudge();
  if (link->has_bundle()) carrier_.wake();
}

void Switchboard::discard(NodeId machine) {
  const std::lock_guard lock(mutex_);
  if (Link* const link = find_link(machine)) counts_.dropped += link->queue().clear();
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
  auto plug = plugs_.lower_bound(*unreported_from_);
  for (std::size_t woken = 0; plug != plugs_.end() && woken < kReportsAtOnce; ++plug) {
    if (plug->second->sights_.empty()) continue;
    plug->second->sleeper_.wake();
    ++woken;
  }
  unreported_from_ = plug != plugs_.end() ? std::optional(plug->first) : std::nullopt;
}

void Switchboard::Plug::see(NodeId machine, Presence presence) {
  std::erase(sights_, std::pair(machine, Presence::kHeard));
  std::erase(sights_, std::pair(machine, Presence::kUnheard));
  add_once(sights_, std::pair(machine, presence));
}

}  // namespace synod::groups

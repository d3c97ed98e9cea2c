#include "groups/machine/machine_shared.hpp"

#include <algorithm>
#include <utility>

namespace synod::groups {

absl::Status host_is_shut_down() { return absl::UnavailableError("the host is shut down"); }

MachineShared::MachineShared(MachineOptions given, Runtime& runtime, Environment& process)
    : options(std::move(given)), environment(process), runtime_(&runtime) {
  runtime.on_wake([this] { wake(); });
}

// --- Timers --------------------------------------------------------------------------------------

void MachineShared::after(Duration delay, Task task) {
  if (is_closed()) return post(std::move(task));
  timers_.emplace(now().after(delay), std::move(task));
  runtime_->wake_at(timers_.begin()->first);
}

void MachineShared::wake() {
  const Timestamp until = now();
  while (!timers_.empty() && timers_.begin()->first <= until) {
    timers_.extract(timers_.begin()).mapped()();
  }
  if (!timers_.empty()) runtime_->wake_at(timers_.begin()->first);
}

void MachineShared::close() {
  closed_at_ = now();
  std::exchange(runtime_, nullptr)->wake_at(Timestamp::max());
  for (auto& [due, task] : std::exchange(timers_, {})) task();
}

// --- The catalog ---------------------------------------------------------------------------------

// A node that has dropped its state may load an older one, and apply changes again.
const Catalog* MachineShared::catalog() const {
  const Catalog* const present = environment.catalog();
  return present != nullptr && present->changed_in() >= followed_ ? present : nullptr;
}

void MachineShared::follow(const Catalog& catalog, std::optional<GroupId> changed) {
  followed_ = std::max(followed_, catalog.changed_in());
  const GroupRecord* const record = changed.has_value() ? catalog.find(*changed) : nullptr;
  if (record == nullptr || !record->move.has_value() || !record->move->is_abandoned) return;
  // Neither a start, which applies old changes again, nor a drain shows a fault of the target.
  const NodeId target = record->move->to;
  if (is_open(catalog, machines_, target)) {
    shunned_until_[target] = now().after(options.placement.patience);
  }
}

void MachineShared::read(Reply<absl::StatusOr<const Catalog*>> reply) {
  environment.read([this, reply = std::move(reply)](const absl::Status& status) mutable {
    if (is_closed()) return reply(host_is_shut_down());
    if (!status.ok()) return reply(status);
    if (const Catalog* const present = catalog()) return reply(present);
    reply(absl::UnavailableError("this machine has lost its copy of the catalog: try again"));
  });
}

void MachineShared::tell(CatalogChange change) {
  told_.push_back(std::move(change));
  if (!std::exchange(is_telling_, true)) post([this] { append_told(); });
}

void MachineShared::append_told() {
  constexpr std::size_t kToldMax = 1024;
  is_telling_ = !told_.empty() && !is_closed();
  if (!is_telling_) return;
  const auto count = static_cast<std::ptrdiff_t>(std::min(told_.size(), kToldMax));
  const CatalogChanges changes(told_.begin(), told_.begin() + count);
  environment.append(entry_of(changes), [this, count](const absl::Status& status) {
    if (!status.ok()) return after(options.tuning.retransmit_after, [this] { append_told(); });
    told_.erase(told_.begin(), told_.begin() + count);
    append_told();
  });
}

// --- The machines --------------------------------------------------------------------------------

void MachineShared::look_at_machines() {
  const NodeStatus status = environment.status_of_machines();
  leads_machines_ = status.leader.is_self();
  if (status.cluster == nullptr) return;
  const Timestamp moment = now();
  const Machines before = std::exchange(machines_, {.heard = {options.id}});
  for (const PeerStatus& peer : status.peers) {
    if (peer.link == PeerLink::kUp) machines_.heard.insert(peer.id);
  }
  for (const Member& member : status.cluster->members) {
    machines_.members.insert(member.id);
    const auto [heard_at, is_new] = heard_at_.try_emplace(member.id, moment);
    if (is_new) newest_since_ = moment;
    if (machines_.heard.contains(member.id)) heard_at->second = moment;
    if (moment.since(heard_at->second) > options.placement.patience) {
      machines_.lost.insert(member.id);
    }
  }
  if (before.members != machines_.members || before.heard != machines_.heard) have_changed_ = true;
  std::erase_if(heard_at_, [this](auto& each) { return !machines_.members.contains(each.first); });
  std::erase_if(shunned_until_, [moment](const auto& each) { return each.second <= moment; });
  for (const auto& [machine, until] : shunned_until_) machines_.shunned.insert(machine);
}

bool MachineShared::knows_who_runs() const {
  return std::ranges::includes(machines_.heard, machines_.members) ||
         now().since(newest_since_) >= 3 * options.tuning.idle_interval;
}

}  // namespace synod::groups

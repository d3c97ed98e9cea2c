#include "groups/machine/machine_shared.hpp"

#include <algorithm>
#include <utility>

#include <synod/fields.hpp>

#include "groups/machine/change_batch.hpp"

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

void MachineShared::append(const CatalogChanges& changes, Reply<absl::Status> reply) {
  environment.append(entry_of(changes), std::move(reply));
}

void MachineShared::tell(CatalogChange change) {
  told_.push_back(std::move(change));
  if (!std::exchange(is_telling_, true)) post([this] { append_told(); });
}

void MachineShared::append_told() {
  constexpr std::size_t kToldMax = 1024;
  is_telling_ = !told_.empty() && !is_closed();
  if (!is_telling_) return;
  const CatalogChanges changes =
      first_batch_of(std::span(told_).first(std::min(told_.size(), kToldMax)), options.limits);
  const std::ptrdiff_t count = std::ssize(changes);
  append(changes, [this, count](const absl::Status& status) {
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
  if (std::exchange(format_, status.version.format) != status.version.format) have_changed_ = true;
  machines_.cluster = options.cluster;
  machines_.disk_kinds = environment.disk_kinds();
  machines_.disk_groups_max = options.disk_groups_max;
  for (const PeerStatus& peer : status.peers) {
    if (peer.link == PeerLink::kUp) machines_.heard.insert(peer.id);
  }
  read_bulletins(moment);
  for (const Member& member : status.cluster->members) {
    machines_.members.insert(member.id);
    if (member.roles.accept) machines_.voters.insert(member.id);
    const auto [heard_at, is_new] = heard_at_.try_emplace(member.id, moment);
    if (is_new) newest_since_ = moment;
    if (machines_.heard.contains(member.id)) heard_at->second = moment;
  }
  if (before.members != machines_.members || before.heard != machines_.heard) have_changed_ = true;
  std::erase_if(heard_at_, [this](auto& each) { return !machines_.members.contains(each.first); });
  std::erase_if(shunned_until_, [moment](const auto& each) { return each.second <= moment; });
  for (const auto& [machine, until] : shunned_until_) machines_.shunned.insert(machine);
  judge_speed(status.slow, moment);
  judge_silences(moment);
  for (const NodeId machine : machines_.dead) {
    if (before.dead.contains(machine)) continue;
    environment.warn(machine_name(machine) +
                     " has been unheard for placement.replace_after. Groups that were created with "
                     "`copies` leave it, if they have a quorum and there is room: see `synod "
                     "groups`. Start it, or remove it");
  }
}

void MachineShared::judge_speed(const std::vector<NodeId>& slow, Timestamp moment) {
  const bool is_on_probation = probation_.look(std::ranges::contains(slow, options.id), moment);
  if (std::exchange(slow_, slow) != slow && is_on_probation) have_changed_ = true;
  if (std::exchange(is_on_probation_, is_on_probation) == is_on_probation) return;
  have_changed_ = true;
  environment.warn(is_on_probation
                       ? "this machine is slow, so each group that it leads hands the lead over "
                         "after its next entry. Check its links and its processor"
                       : "this machine is fast again, and may lead groups");
}

bool MachineShared::is_fit(NodeId machine) const {
  return machines_.heard.contains(machine) && !std::ranges::contains(slow_, machine);
}

void MachineShared::judge_silences(Timestamp moment) {
  const Duration some_seconds = 3 * options.tuning.idle_interval;
  for (const auto& [machine, heard_at] : heard_at_) {
    const Duration silence = moment.since(heard_at);
    if (silence > some_seconds) machines_.absent.insert(machine);
    if (machines_.absent.contains(machine) && machines_.is_heard_by_others(machine))
      machines_.cuts.insert({{options.id, machine}, {machine, options.id}});
    if (silence > options.placement.patience) machines_.lost.insert(machine);
  }
  // This machine knows nothing of a long time in which it has not looked.
  const Duration step = std::min(moment.since(std::exchange(looked_at_, moment)), some_seconds);
  outages_.judge(step, catalog(), machines_);
}

bool MachineShared::knows_who_runs() const {
  return std::ranges::includes(machines_.heard, machines_.members) ||
         now().since(newest_since_) >= 3 * options.tuning.idle_interval;
}

// --- Bulletins -----------------------------------------------------------------------------------

std::unique_ptr<Decoration> MachineShared::make_herald() const {
  return std::make_unique<Herald>(board_);
}

// A machine that was unheard may have lost its copies.
void MachineShared::read_bulletins(Timestamp moment) {
  std::erase_if(board_->posted, [&](const auto& each) {
    return !machines_.heard.contains(each.first) ||
           moment.since(each.second.at) > 3 * options.tuning.idle_interval;
  });
  for (const auto& [machine, posted] : board_->posted) {
    machines_.bulletins.emplace(machine, posted.bulletin);
    // Both must say so: one alone may not yet have noticed that the other has started.
    for (const NodeId other : posted.bulletin.absent) {
      const auto found = board_->posted.find(other);
      if (found != board_->posted.end() &&
          std::ranges::binary_search(found->second.bulletin.absent, machine))
        machines_.cuts.emplace(machine, other);
    }
  }
}

void MachineShared::send_bulletin() {
  const auto own = board_->posted.find(options.id);
  if (board_->context == nullptr || own == board_->posted.end()) return;
  const std::vector<NodeId> to(machines_.members.begin(), machines_.members.end());
  board_->context->send(to, to_payload(own->second.bulletin).bytes());
}

bool MachineShared::has_bulletins_since(Timestamp since) const {
  return std::ranges::all_of(machines_.heard, [&](NodeId machine) {
    const auto found = board_->posted.find(machine);
    return machine == options.id || (found != board_->posted.end() && found->second.at > since);
  });
}

std::shared_ptr<const void> MachineShared::take_room_on_disk() const {
  if (std::cmp_greater(room_on_disk_.use_count(), options.disk_groups_max)) return nullptr;
  return room_on_disk_;
}

}  // namespace synod::groups

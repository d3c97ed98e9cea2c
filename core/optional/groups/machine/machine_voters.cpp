// How a machine looks after the members and the leader of group 0.
#include <algorithm>
#include <functional>
#include <iterator>

#include "groups/catalog/soundness.hpp"
#include "groups/machine/machine.hpp"

namespace synod::groups {
namespace {

// Fewer voters of group 0 could spare no lost disk.
constexpr std::ptrdiff_t kVotersMin = 3;

// A promotion gives a machine all roles, and fixed quorums fit only one number of voters.
bool can_spare_vote(const Cluster& cluster, NodeId machine) {
  const Member* const member = cluster.find(machine);
  const auto votes = [](const Member& each) { return each.roles.accept; };
  return member != nullptr && member->roles == Roles() && cluster.policy == QuorumPolicy() &&
         std::ranges::count_if(cluster.members, votes) > kVotersMin;
}

}  // namespace

void Machine::steer(MemberControl& control) {
  member_control_ = &control;
  control.guard_commands(std::bind_front(&Machine::check_roster, this));
}

// `after` takes effect only in the place of `before`, so of two removals at once, the second is
// checked against the first. Machines whose removal has yet to take effect go too.
absl::Status Machine::check_roster(const Roster& before, const Roster& after) const {
  const auto leaves = [&after](NodeId machine) { return after.cluster.find(machine) == nullptr; };
  if (std::ranges::none_of(ids_of(before.cluster.members), leaves)) return absl::OkStatus();
  const Catalog* const catalog = shared_.catalog();
  if (catalog == nullptr) {
    return absl::UnavailableError("this machine has lost its copy of the catalog");
  }
  std::vector<NodeId> going;
  std::ranges::copy_if(shared_.machines().members, std::back_inserter(going), leaves);
  return check_going(going, *catalog, shared_.machines());
}

// With dead voters, group 0 would stop at the next loss, although all other groups have healed. A
// demoted machine stays a member, and gets its vote back when it has caught up.
void Machine::demote_dead_machine() {
  if (member_control_ == nullptr || demotion_.use_count() > 1) return;
  const Catalog* const catalog = shared_.catalog();
  if (catalog == nullptr || shared_.machines().dead.empty()) return;
  const std::shared_ptr<const Cluster> present = shared_.environment.status_of_machines().cluster;
  const Cluster& wanted = catalog->roster() != nullptr ? catalog->roster()->cluster : *present;
  for (const NodeId machine : shared_.machines().dead) {
    if (!can_spare_vote(wanted, machine)) continue;
    const auto is_still_spare = [machine](const Roster& before, const Roster& /*after*/) {
      return can_spare_vote(before.cluster, machine)
                 ? absl::OkStatus()
                 : absl::AbortedError("the voters have changed");
    };
    // The next tick repeats a change that was refused.
    return member_control_->change(
        MemberChange().demote(machine).only_if(is_still_spare).within(Duration::zero()),
        [under_way = demotion_](const absl::Status& /*status*/) {});
  }
}

// The leader gets no bulletin over a dead link, so it could neither use nor repair the copies at
// the other end.
void Machine::pass_lead_of_machines() {
  const Machines& machines = shared_.machines();
  const NodeId self = shared_.options.id;
  if (!std::ranges::contains(machines.lasting_cuts, self, &std::pair<NodeId, NodeId>::first))
    return;
  if (shared_.now() < may_pass_lead_at_ || shared_.catalog() == nullptr) return;
  for (const PeerStatus& peer : shared_.environment.status_of_machines().peers) {
    if (!peer.could_lead || machines.has_dead_link(peer.id)) continue;
    if (!is_open(*shared_.catalog(), machines, peer.id)) continue;
    may_pass_lead_at_ = shared_.now().after(shared_.options.placement.patience);
    return shared_.context_of_machines()->transfer_leadership(peer.id);
  }
}

}  // namespace synod::groups

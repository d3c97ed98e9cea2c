// Once all nodes are healed, the links of one follower fail in ways that other traffic would hide
// (I16).
#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>

#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

// For a follower that lost messages in a healthy, idle cluster. It sends a beat each second, and
// fetches from a node that echoes it.
constexpr std::int64_t kConvergeTimeouts = 2;

}  // namespace

void Simulation::leave_behind(const SimulatedNode& follower, SimulatedNode& leader) {
  const auto set_loss = [&](double loss) {
    for (const auto& other : nodes_) {
      world_.network.set_conditions(other->id(), follower.id(), NetworkConditions{.loss = loss});
    }
  };
  world_.trace(follower.id(), "loses messages while the last entry is appended");
  const std::uint64_t lost = world_.network.stats().lost;
  set_loss(prng_.chance(0.5) ? 1 : 0.7);
  append_at(leader, [](const absl::Status&) {});
  (void)run_until(prng_.between(std::chrono::milliseconds(10), std::chrono::seconds(3)),
                  [] { return false; });
  set_loss(0);
  lost_at_rest_ = world_.network.stats().lost - lost;
  world_.trace(follower.id(), "hears all again");
}

// No further append shows a follower what it has missed.
void Simulation::demand_convergence(Duration limit) {
  // Buggify lets a node answer with nothing, any number of times in a row.
  Probes plain(options_.seed, false);
  const ProbeScope scope(plain);
  ++late_client_;  // Stops the appending client.
  const std::vector<Member>& members = world_.checker.next_cluster().members;
  const SimulatedNode& follower = *nodes_[members[prng_.below(members.size())].id.value() - 1];
  if (!follower.ready() || !follower.view().leader.is_another()) return;
  SimulatedNode& leader = *nodes_[follower.view().leader.id().value() - 1];
  if (!leader.ready()) return;
  leave_behind(follower, leader);
  const auto has_all = [&follower, settled = world_.checker.settled_to()] {
    return !follower.ready() || follower.applied() >= settled;
  };
  // Keep waiting while snapshot chunks arrive: with tiny chunks a transfer is slow.
  const Timestamp end = world_.scheduler.now().after(limit);
  do {
    chunks_ = 0;
    if (run_until(patience(kConvergeTimeouts), has_all) || !world_.checker.ok()) return;
  } while (chunks_ > 0 && world_.scheduler.now() < end);
  world_.checker.violation("I16", "node " + to_string(follower.id()) +
                                      " stays behind in an idle cluster: " + standings());
}

// Lone appends keep waking a leader that does not hear one follower (H15).
void Simulation::demand_detour(Duration limit) {
  if (!options_.replica.rests || !is_shielded_by_delegation()) return;
  const auto is_spare_follower = [this](const auto& node) {
    return node->ready() && is_voter(*node) && node->view().leader.is_another() &&
           node->view().wanted == nullptr;
  };
  const auto found = std::ranges::find_if(nodes_, is_spare_follower);
  if (std::ranges::count_if(nodes_, is_spare_follower) < 2) return;  // One must be the way round.
  SimulatedNode& follower = **found;
  if (!can_carry_on(~set_of(follower.id()), nemesis_->intact_memories())) return;
  SimulatedNode& leader = *nodes_[follower.view().leader.id().value() - 1];
  Probes plain(options_.seed, false);
  const ProbeScope scope(plain);
  world_.trace(follower.id(), "no longer reaches the leader");
  world_.network.cut(follower.id(), leader.id());
  const Timestamp end = world_.scheduler.now().after(limit);
  append_now_and_then(&leader, end, ++late_client_);
  const auto answer = std::make_shared<std::optional<absl::Status>>();
  append_at(follower, [answer](const absl::Status& status) { *answer = status; });
  const bool is_served = run_until(limit, [&] { return answer->has_value(); }) && (*answer)->ok();
  ++late_client_;
  world_.network.cut(follower.id(), leader.id(), false);
  if (is_served || !world_.checker.ok()) return;
  world_.checker.violation("I16",
                           "node " + to_string(follower.id()) + " takes no detour: " + standings());
}

}  // namespace synod::simulation

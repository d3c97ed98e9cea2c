#include "simulation/machine_watch.hpp"

namespace synod::simulation {

void MachineWatch::look() {
  for (const auto& node : nodes_) {
    if (!node->ready()) continue;
    Told now{{node->lives(), node->member_lists()}};
    const Told before = told_[node->id()];
    for (const auto& other : nodes_) {
      if (other == node) continue;
      const bool is_heard = hears(*node, *other);
      if (is_heard) now.heard |= set_of(other->id());
      if (before.life_and_list == now.life_and_list && has(before.heard, other->id()) == is_heard)
        continue;
      node->see(other->id(), is_heard ? Presence::kHeard : Presence::kUnheard);
    }
    told_[node->id()] = now;
  }
}

bool MachineWatch::hears(const SimulatedNode& node, const SimulatedNode& other) const {
  return other.ready() && !other.paused() && !world_.network.is_cut(node.id(), other.id()) &&
         !world_.network.is_cut(other.id(), node.id());
}

}  // namespace synod::simulation

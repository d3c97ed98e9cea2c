#include <synod/decorations/membership.hpp>

#include "roster.hpp"

namespace synod {

Roster membership::roster_of(const DecorationContext& context) {
  const Membership* const component = context.component<Membership>();
  const ReplicaView view = context.replica();
  if (component == nullptr || component->roster() == nullptr) {
    const std::shared_ptr<const Cluster> own = context.state().cluster();
    return {own != nullptr ? *own : view.genesis->cluster()};
  }
  Roster roster = *component->roster();
  std::erase_if(roster.swaps, [&view](const Swap& swap) {
    return view.wanted == nullptr || is_voter(*view.cluster, swap.node) ||
           !is_voter(*view.cluster, swap.replaced.id);
  });
  return roster;
}

}  // namespace synod

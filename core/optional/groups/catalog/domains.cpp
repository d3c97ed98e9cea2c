#include "groups/catalog/domains.hpp"

namespace synod::groups {

Crowding crowding_of(NodeId machine, const std::vector<Member>& members, const Domains& domains,
                     NodeId leaving) {
  Crowding crowding;
  const auto own = domains.find(machine);
  if (own == domains.end()) return crowding;
  const Domain& domain = own->second;
  for (const Member& member : members) {
    if (member.id == machine || member.id == leaving) continue;
    const auto other = domains.find(member.id);
    if (other == domains.end() || other->second.zone != domain.zone) continue;
    if (!domain.zone.empty()) ++crowding.in_zone;
    if (!domain.rack.empty() && other->second.rack == domain.rack) ++crowding.in_rack;
  }
  return crowding;
}

}  // namespace synod::groups

#include "groups/client/machine_table.hpp"

#include <algorithm>
#include <utility>

namespace synod::groups {

MachineTable::MachineTable(const ClientOptions& options, Strand strand, MachineLink::Client& client)
    : options_(options), strand_(std::move(strand)), client_(client) {
  for (const std::string& address : options.nodes) (void)link_at(address);
  given_ = links_.size();
}

MachineLinkPtr MachineTable::link_at(const std::string& address) {
  const auto found = std::ranges::find(links_, address, &MachineLink::address);
  if (found != links_.end()) return *found;
  return links_.emplace_back(std::make_shared<MachineLink>(options_, address, strand_, client_));
}

MachineLinkPtr MachineTable::usable(NodeId machine) {
  const auto found = machines_.find(machine);
  if (found == machines_.end()) return nullptr;
  if (!found->second->is_suspect()) return found->second;
  found->second->dial();
  return nullptr;
}

MachineTable::Choice MachineTable::next(const std::vector<NodeId>& members,
                                        const MachineLinkPtr& last) {
  Choice choice;
  std::vector<MachineLinkPtr> ring = members.empty() ? links_ : std::vector<MachineLinkPtr>();
  for (const NodeId id : members) {
    const auto found = machines_.find(id);
    if (found != machines_.end()) ring.push_back(found->second);
    if (found == machines_.end())
      choice.skipped = "machine " + to_string(id) + " has no known client port";
  }
  const auto place = std::ranges::find(ring, last);
  if (place != ring.end()) std::rotate(ring.begin(), place + 1, ring.end());
  for (const MachineLinkPtr& link : ring) {
    if (!link->is_suspect()) {
      choice.link = link;
      break;
    }
    choice.skipped = link->trouble();
    link->dial();
  }
  return choice;
}

void MachineTable::learn(const GroupRoute& route) {
  bool has_replaced = false;
  for (const auto& [id, address] : route.machines) {
    if (address.empty()) continue;
    MachineLinkPtr& link = machines_[id];
    if (link != nullptr && (link->address() == address || !link->is_suspect())) continue;
    has_replaced = has_replaced || link != nullptr;
    link = link_at(address);
  }
  if (has_replaced) drop_unused();
}

// A given address may be spelled otherwise than the advertised one, or lead to several machines.
void MachineTable::learn_all(const MachineLinkPtr& link, const GroupRoute& machines) {
  std::erase_if(machines_, [&](const auto& known) {
    const bool is_listed =
        std::ranges::contains(machines.machines, known.first, &MachineAddress::id);
    return known.second == link || (!is_listed && !machines.machines.empty());
  });
  machines_[machines.from] = link;
  learn(machines);
  drop_unused();
}

void MachineTable::drop_unused() {
  for (std::size_t place = links_.size(); place-- > given_;) {
    if (std::ranges::any_of(machines_,
                            [&](const auto& known) { return known.second == links_[place]; }))
      continue;
    links_[place]->retire();
    links_.erase(links_.begin() + static_cast<std::ptrdiff_t>(place));
  }
}

void MachineTable::retire() {
  for (const MachineLinkPtr& link : std::exchange(links_, {})) link->retire();
  machines_.clear();
}

}  // namespace synod::groups

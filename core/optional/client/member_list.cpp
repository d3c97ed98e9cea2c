#include "client/member_list.hpp"

#include <utility>

#include "base/add_once.hpp"
#include "client/port_book.hpp"

namespace synod::client_detail {

bool MemberList::learn(ClusterId cluster, const MemberPorts& ports) {
  const bool is_usable = !ports.members.empty() && ports.members.size() <= kMembersMax;
  if (discovery_ == Discovery::kNone || !is_usable) return false;
  const std::vector<std::string> before = addresses();
  std::map<NodeId, std::string> known = std::exchange(learned_, {});
  const bool is_first = std::exchange(cluster_, cluster) != cluster;
  if (is_first) {
    ignored_.clear();
    known.clear();
  }
  for (const auto& [id, address] : ports.members) {
    if (is_first && discovery_ == Discovery::kNewMembers) ignored_.insert(id);
    if (ignored_.contains(id)) continue;
    // A node that has just started does not know the port of a member that is down.
    const bool is_sound = !address.empty() && refusal_to_advertise(address).empty();
    is_sound ? (void)learned_.emplace(id, address) : (void)learned_.insert(known.extract(id));
  }
  return addresses() != before;
}

std::vector<std::string> MemberList::addresses() const {
  std::vector<std::string> all = given_;
  for (const auto& [id, address] : learned_) add_once(all, address);
  return all;
}

}  // namespace synod::client_detail

#include "node/address_book.hpp"

#include <algorithm>
#include <utility>

#include "base/add_once.hpp"

namespace synod {
namespace {

// A communicator keeps calling each node in the book, which takes a socket and a name lookup. A
// node that has dropped out of the book still gets answers if it calls.
constexpr std::size_t kFormerMembersMax = 128;

// `absent` has the nodes in the order in which they left. Those in `listed` stay.
void forget_earliest_leavers(std::vector<Member>& absent, const std::vector<Member>& listed) {
  std::vector<NodeId> leavers;
  for (const Member& member : absent) {
    if (!std::ranges::contains(listed, member.id, &Member::id)) add_once(leavers, member.id);
  }
  leavers.resize(leavers.size() - std::min(leavers.size(), kFormerMembersMax));
  std::erase_if(absent,
                [&](const Member& member) { return std::ranges::contains(leavers, member.id); });
}

}  // namespace

AddressBook::AddressBook(std::vector<Member> founders, const std::vector<Member>& peers)
    : listed_(std::move(founders)) {
  listed_.append_range(peers);
  members_ = listed_;
}

bool AddressBook::follow(const std::shared_ptr<const Cluster>& cluster, const Cluster* wanted) {
  const bool is_same_wish = wanted == nullptr ? !wanted_.has_value() : wanted_ == *wanted;
  if (cluster == nullptr || (cluster == cluster_ && is_same_wish)) return false;
  cluster_ = cluster;
  wanted_ = wanted != nullptr ? std::optional(*wanted) : std::nullopt;
  // A node that the state wants as a member may not know this one.
  std::vector<Member> reached = wanted != nullptr ? wanted->members : std::vector<Member>();
  reached.append_range(cluster->members);
  for (const Member& member : reached) {
    std::erase_if(members_, [&](const Member& known) { return known.id == member.id; });
  }
  forget_earliest_leavers(members_, listed_);
  for (const Member& member : reached) {
    add(member);
    for (const Member& listed : listed_) {
      if (listed.id == member.id) add(listed);
    }
  }
  return true;
}

void AddressBook::add(const Member& member) {
  const bool is_known = std::ranges::any_of(members_, [&](const Member& known) {
    return known.id == member.id && (member.address.empty() || known.address == member.address);
  });
  if (!is_known) members_.push_back(member);
}

}  // namespace synod

#include "groups/catalog/group_record.hpp"

#include <algorithm>
#include <utility>

namespace synod::groups {

std::vector<NodeId> ids_of(const std::vector<Member>& members) {
  std::vector<NodeId> ids;
  ids.reserve(members.size());
  for (const Member& member : members) ids.push_back(member.id);
  return ids;
}

std::string machine_name(NodeId machine) { return "machine " + to_string(machine); }

std::string machine_names(const std::vector<NodeId>& machines) {
  std::string ids;
  for (const NodeId machine : machines) ids += (ids.empty() ? "" : ", ") + to_string(machine);
  return (machines.size() == 1 ? "machine " : "machines ") + ids;
}

std::string GroupRecord::name(GroupId group, const std::string& hosts) const {
  return cluster.empty() ? hosts + "/" + std::to_string(group.value()) : cluster;
}

std::size_t GroupRecord::copies_wanted() const {
  if (annex.copies != 0) return annex.copies;
  return plan.copies != 0 ? plan.copies : plan.members.size();
}

bool GroupRecord::has_member(NodeId machine) const {
  return std::ranges::contains(members, machine, &Member::id);
}

bool GroupRecord::has_copy_on(NodeId machine) const {
  return has_member(machine) || (move.has_value() && move->to == machine);
}

bool GroupRecord::is_uncleared(NodeId machine) const {
  return std::ranges::contains(annex.uncleared, machine);
}

std::string GroupRecord::awaited_recovery() const {
  return annex.is_deferred ? "waits for `synod groups restore deferred BACKUP`"
                           : "is being recovered on " + machine_name(annex.survivor);
}

// The target takes the roles and the weight of the source, or those that the plan has for it.
Cluster GroupRecord::after(const Move& change) const {
  std::vector<Member> list = members;
  const auto source = std::ranges::find(list, change.from, &Member::id);
  const auto planned = std::ranges::find(plan.members, change.to, &Member::id);
  if (change.to == NodeId()) {
    std::erase_if(list, [&change](const Member& member) { return member.id == change.from; });
  } else if (source != list.end()) {
    source->id = change.to;
  } else {
    list.push_back(planned != plan.members.end() ? *planned : Member{change.to});
  }
  std::ranges::sort(list, {}, &Member::id);
  return cluster_of(std::move(list));
}

// The plan's quorums may not fit a group that grows.
Cluster GroupRecord::cluster_of(std::vector<Member> list) const {
  Cluster result{std::move(list), plan.policy};
  if (result.policy == QuorumPolicy()) return result;
  const std::size_t size = result.members.size();
  if (size != copies_wanted() || !refusal(result, size).empty()) result.policy = {};
  return result;
}

GroupLocation GroupRecord::location(GroupId group) const {
  return {plan.kind, ids_of(members), leader, group};
}

}  // namespace synod::groups

#include <synod/cluster.hpp>

#include <algorithm>
#include <limits>

#include <synod/bytes.hpp>
#include <synod/hash.hpp>

namespace synod {
namespace {

constexpr std::size_t kAddressBytesMax = 256;

// Checks one member, regardless of the others.
std::string refusal(const Member& member) {
  const std::string name = "Member " + to_string(member.id);
  if (member.id == NodeId()) return "A member has the id 0: ids start at 1.";
  if (member.roles.accept && member.weight == 0) {
    return name + " is an acceptor, but its weight is 0: give it at least 1.";
  }
  if (member.address.size() > kAddressBytesMax) {
    return name + " has an address of more than " + std::to_string(kAddressBytesMax) + " bytes.";
  }
  return {};
}

std::string refusal(const QuorumPolicy& policy, std::uint64_t weight) {
  const std::string total = std::to_string(weight);
  if (weight == 0) return "No member is an acceptor: set roles.accept for at least one.";
  if (weight > std::numeric_limits<std::uint32_t>::max()) {
    return "The acceptors weigh " + total + " together, which is too much.";
  }
  const auto [phase1, phase2] = policy.sizes(weight);
  if (phase1 > weight || phase2 > weight) {
    return "A quorum needs more than the weight of all acceptors, " + total + ".";
  }
  if (phase1 + phase2 <= weight) {
    return "Quorums of " + std::to_string(phase1) + " and " + std::to_string(phase2) + " out of " +
           total + " may have no acceptor in common.";
  }
  return {};
}

}  // namespace

const Member* Cluster::find(NodeId id) const {
  const auto found = std::ranges::find(members, id, &Member::id);
  return found != members.end() ? &*found : nullptr;
}

bool Cluster::has_quorums(const std::vector<NodeId>& ids) const {
  std::uint64_t total = 0;
  std::uint64_t present = 0;
  for (const Member& member : members) {
    if (!member.roles.accept) continue;
    total += member.weight;
    if (std::ranges::contains(ids, member.id)) present += member.weight;
  }
  const QuorumPolicy sizes = policy.sizes(total);
  return present >= std::max(sizes.phase1, sizes.phase2);
}

std::string refusal(const Cluster& cluster, std::size_t members_max) {
  if (cluster.members.empty()) return "A cluster has at least one member.";
  if (cluster.members.size() > members_max) {
    return "The cluster has " + std::to_string(cluster.members.size()) + " members; at most " +
           std::to_string(members_max) + " are allowed.";
  }
  std::uint64_t weight = 0;
  std::vector<NodeId> ids;
  ids.reserve(cluster.members.size());
  for (const Member& member : cluster.members) {
    std::string why = refusal(member);
    if (!why.empty()) return why;
    if (member.roles.accept) weight += member.weight;
    ids.push_back(member.id);
  }
  const bool has_proposer = std::any_of(cluster.members.begin(), cluster.members.end(),
                                        [](const Member& member) { return member.roles.propose; });
  if (!has_proposer) return "At least one member must be a proposer.";
  std::sort(ids.begin(), ids.end());
  const auto twin = std::adjacent_find(ids.begin(), ids.end());
  if (twin != ids.end()) return "Member " + to_string(*twin) + " is named twice.";
  return refusal(cluster.policy, weight);
}

Cluster GenesisMap::cluster() const {
  Cluster cluster;
  cluster.policy = policy;
  cluster.members.reserve(members.size());
  for (const GenesisMember& each : members) cluster.members.push_back(each.member);
  return cluster;
}

Incarnation GenesisMap::incarnation_of(NodeId id) const {
  if (survivor.has_value())
    return survivor->member.id == id ? survivor->incarnation : Incarnation();
  // Every turn asks, and for so few members std::find_if costs more.
  for (const GenesisMember& each : members) {
    if (each.member.id == id) return each.incarnation;
  }
  return {};
}

bool GenesisMap::needs_no_memory(NodeId id) const {
  return std::ranges::any_of(members, [id](const GenesisMember& each) {
    return each.member.id == id && !each.member.roles.accept && each.incarnation == Incarnation(0);
  });
}

bool GenesisMap::is_complete() const {
  std::vector<NodeId> named;
  for (const GenesisMember& each : members) {
    if (each.incarnation != Incarnation(0)) named.push_back(each.member.id);
  }
  return cluster().has_quorums(named);
}

ClusterId identity_of(ClusterId name, const GenesisMap& map) {
  Bytes bytes;
  bytes.reserve(64 + 32 * map.members.size());
  ByteWriter out(bytes);
  out.u64(name.value());
  out.u64(map.policy.phase1);
  out.u64(map.policy.phase2);
  out.u64(map.origins_max);
  for (const GenesisMember& each : map.members) {
    const Roles& roles = each.member.roles;
    out.u64(each.member.id.value());
    out.u64(each.incarnation.value());
    out.u64(std::uint64_t{roles.propose} | std::uint64_t{roles.accept} << 1 |
            std::uint64_t{roles.learn} << 2);
    out.u64(each.member.weight);
  }
  if (map.survivor.has_value()) {
    out.u64(map.survivor->member.id.value());
    out.u64(map.survivor->incarnation.value());
  }
  if (map.window_grows) out.u8(1);
  const std::uint64_t value = fingerprint(bytes);
  return ClusterId(value != 0 ? value : 1);
}

}  // namespace synod

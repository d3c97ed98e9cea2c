#include "compat/migrate/attendance.hpp"

#include <algorithm>

namespace synod::migrate {
namespace {

// The weight that a phase-1 quorum can do without.
std::uint64_t spare_weight(const Cluster& cluster) {
  std::uint64_t total = 0;
  for (const Member& member : cluster.members) total += member.roles.accept ? member.weight : 0;
  return total - std::min(total, cluster.policy.sizes(total).phase1);
}

}  // namespace

void Attendance::add(NodeId node, Incarnation incarnation, std::span<const Record> records) {
  Memory& memory = memories_[{node, incarnation}];
  const auto vote = [&](const CoordNum& coord) {
    memory.promised = std::max(memory.promised, coord);
    CoordNum& campaign = campaigns_[{coord.proposer, coord.incarnation}];
    campaign = std::max(campaign, coord);
  };
  for (const Record& record : records) {
    if (const auto* const promise = std::get_if<PromiseRecord>(&record)) vote(promise->coord);
    if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
      vote(accepted->run.coord);
    }
    if (std::holds_alternative<AdmissionRecord>(record)) memory.has_admission = true;
  }
}

void Attendance::found(const GenesisMap& genesis,
                       std::span<const protocol::IncarnationChange> changes) {
  founders_ = genesis.cluster();
  for (const auto& [member, incarnation] : genesis.members) {
    admitted_[member.id] = {.incarnation = incarnation};
  }
  // The snapshot may have dropped earlier changes, so each one may have replaced a memory.
  for (const protocol::IncarnationChange& change : changes) {
    admitted_[change.node] = {.incarnation = change.incarnation, .replaces_another = true};
  }
}

void Attendance::readmit(const Readmit& readmit) {
  const auto known = admitted_.find(readmit.node);
  const Incarnation last = known != admitted_.end() ? known->second.incarnation : Incarnation();
  if (readmit.incarnation == Incarnation() || readmit.expected != last) return;
  admitted_[readmit.node] = {.incarnation = readmit.incarnation,
                             .replaces_another = last != Incarnation()};
}

std::string Attendance::absence_of(NodeId node) const {
  const auto first = memories_.lower_bound({node, Incarnation()});
  if (first == memories_.end() || first->first.first != node) return "no intact directory is given";
  const auto admitted = admitted_.find(node);
  const auto memory = admitted != admitted_.end()
                          ? memories_.find({node, admitted->second.incarnation})
                          : memories_.end();
  if (memory == memories_.end()) return "its directory is not the one that the cluster admitted";
  // A new memory recorded its admission once it held all rounds in which the old one had voted.
  if (admitted->second.replaces_another && !memory->second.has_admission) {
    return "it was admitted with a new directory, and had not caught up yet";
  }
  // A node made its own promise durable before any other node heard of its campaign.
  const auto campaign = campaigns_.find(memory->first);
  if (campaign != campaigns_.end() && campaign->second > memory->second.promised) {
    return "its directory is an old copy: the node has run since";
  }
  return {};
}

Cluster Attendance::everybody() const {
  Cluster cluster = founders_;
  std::uint32_t heaviest = 1;
  for (const Member& founder : founders_.members) heaviest = std::max(heaviest, founder.weight);
  for (const auto& [node, admitted] : admitted_) {
    if (founders_.find(node) == nullptr)
      cluster.members.push_back({.id = node, .weight = heaviest});
  }
  return cluster;
}

Attendance::Result Attendance::result(const std::optional<Cluster>& members) const {
  Cluster cluster = members.value_or(everybody());
  std::ranges::sort(cluster.members, {}, &Member::id);
  Result result;
  std::uint64_t absent_weight = 0;
  for (const Member& member : cluster.members) {
    result.nodes.push_back(member.id);
    std::string reason = absence_of(member.id);
    if (reason.empty()) continue;
    result.absences.push_back({.node = member.id, .reason = std::move(reason)});
    if (member.roles.accept) absent_weight += member.weight;
  }
  if (absent_weight > spare_weight(members.value_or(founders_))) return result;
  if (members.has_value()) {
    result.quorum = Quorum::kStated;
  } else {
    result.quorum = result.absences.empty() ? Quorum::kAll : Quorum::kAssumed;
  }
  return result;
}

}  // namespace synod::migrate

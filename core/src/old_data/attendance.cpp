#include "old_data/attendance.hpp"

#include <algorithm>

#include "protocol/shared/turnout.hpp"

namespace synod::migrate {
namespace {

// The weight that a phase-1 quorum can do without.
std::uint64_t spare_weight(const Cluster& cluster) {
  std::uint64_t total = 0;
  for (const Member& member : cluster.members) total += member.roles.accept ? member.weight : 0;
  return total - std::min(total, cluster.policy.sizes(total).phase1);
}

}  // namespace

void Attendance::add(NodeId node, Incarnation incarnation, std::span<const Record> records,
                     bool is_doubtful) {
  Memory memory;
  memory.is_doubtful = is_doubtful;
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
    if (std::holds_alternative<AdmissionRecord>(record))
      memory.has_admission = memory.had_admission = true;
    const auto* const successor = std::get_if<SuccessorRecord>(&record);
    if (successor == nullptr) continue;
    // A checkpoint repeats this record, after the admission of the incarnation before.
    memory.has_admission = false;
    if (successor->incarnation != incarnation)
      memory.earlier.push_back(std::exchange(incarnation, successor->incarnation));
  }
  // Of two copies of one journal, the one with the higher promise is the later one.
  const auto [known, is_new] = memories_.try_emplace({node, incarnation}, memory);
  if (!is_new && memory.promised > known->second.promised) known->second = std::move(memory);
}

void Attendance::found(const GenesisMap& genesis,
                       std::span<const protocol::IncarnationChange> changes) {
  genesis_ = genesis;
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

Attendance::Standing Attendance::standing_of(NodeId node) const {
  auto memory = memories_.lower_bound({node, Incarnation()});
  const auto is_of_node = [&] { return memory != memories_.end() && memory->first.first == node; };
  if (!is_of_node())
    return {.presence = Presence::kAbsent, .reason = "no intact directory is given"};
  Standing best{.presence = Presence::kAbsent,
                .reason = "its directory is not the one that the cluster admitted"};
  const auto admitted = admitted_.find(node);
  for (; admitted != admitted_.end() && is_of_node(); ++memory) {
    const Incarnation counts = admitted->second.incarnation;
    if (memory->first.second != counts && !std::ranges::contains(memory->second.earlier, counts))
      continue;
    Standing standing = standing_of(memory->first, admitted->second);
    if (standing.presence >= best.presence) best = std::move(standing);
  }
  return best;
}

// Requires: the journal has, or once had, the incarnation that is admitted.
Attendance::Standing Attendance::standing_of(const MemoryName& name,
                                             const Admitted& admitted) const {
  const Memory& memory = memories_.at(name);
  const auto is_founder = [&](const auto& founder) {
    return founder.member.id == name.first &&
           std::ranges::contains(memory.earlier, founder.incarnation);
  };
  // A new memory recorded its admission once it held all rounds in which the old one had voted.
  if (admitted.replaces_another && !memory.had_admission &&
      std::ranges::none_of(genesis_.members, is_founder)) {
    return {.presence = Presence::kAbsent,
            .reason = "it was admitted with a new directory, and had not caught up yet"};
  }
  // A node made its own promise durable before any other node heard of its campaign.
  const auto campaign = campaigns_.find(name);
  if (campaign != campaigns_.end() && campaign->second > memory.promised) {
    return {.presence = Presence::kAbsent,
            .reason = "its directory is an old copy: the node has run since"};
  }
  if (memory.is_doubtful) {
    return {.presence = Presence::kUnsure,
            .reason = "its last write is incomplete or damaged, so it may have lost votes"};
  }
  const bool is_sure =
      name.second == admitted.incarnation && (memory.earlier.empty() || memory.has_admission);
  if (is_sure) return {};
  return {.presence = Presence::kUnsure,
          .reason = "it may have lost votes before its last start, and was not admitted again"};
}

Cluster Attendance::everybody() const {
  const Cluster founders = genesis_.cluster();
  Cluster cluster = founders;
  std::uint32_t heaviest = 1;
  for (const Member& founder : founders.members) heaviest = std::max(heaviest, founder.weight);
  for (const auto& [node, admitted] : admitted_) {
    if (founders.find(node) == nullptr) cluster.members.push_back({.id = node, .weight = heaviest});
  }
  return cluster;
}

Attendance::Result Attendance::result(const std::optional<Cluster>& members) const {
  Cluster cluster = members.value_or(everybody());
  std::ranges::sort(cluster.members, {}, &Member::id);
  Result result;
  std::vector<Absence> unsure;
  protocol::Turnout turnout;
  std::uint64_t total = 0;
  for (const Member& member : cluster.members) {
    result.nodes.push_back(member.id);
    auto [presence, reason] = standing_of(member.id);
    const std::uint64_t weight = member.roles.accept ? member.weight : 0;
    total += weight;
    if (presence != Presence::kAbsent) turnout.voted += weight;
    if (presence == Presence::kSure) continue;
    if (presence == Presence::kUnsure)
      turnout.heaviest_unsure = std::max(turnout.heaviest_unsure, weight);
    (presence == Presence::kUnsure ? unsure : result.absences)
        .push_back({.node = member.id, .reason = std::move(reason)});
  }
  turnout.is_complete = turnout.voted == total;
  const std::uint64_t spare = spare_weight(members.value_or(genesis_.cluster()));
  if (!turnout.reaches(total - std::min(total, spare))) {
    result.absences.append_range(unsure);
    return result;
  }
  if (members.has_value()) {
    result.quorum = Quorum::kStated;
  } else {
    result.quorum = result.absences.empty() ? Quorum::kAll : Quorum::kAssumed;
  }
  return result;
}

}  // namespace synod::migrate

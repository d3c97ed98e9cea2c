// How groups enter the catalog, and leave it.
#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/hash.hpp>

#include "groups/catalog/catalog.hpp"

namespace synod::groups {
namespace {

absl::Status exists_otherwise(GroupId group) {
  return absl::AlreadyExistsError(describe(group) + " exists with another plan");
}

absl::Status cannot_create(GroupId group, const absl::Status& cause) {
  return {cause.code(), "cannot create " + describe(group) + ": " + std::string(cause.message())};
}

Load load_of(const Loads& loads, NodeId machine) {
  const auto found = loads.find(machine);
  return found != loads.end() ? found->second : Load();
}

}  // namespace

absl::Status check_room(const Loads& loads, NodeId machine, std::uint64_t groups_max) {
  const std::int64_t copies = load_of(loads, machine).copies;
  if (std::cmp_less(copies, groups_max)) return absl::OkStatus();
  return absl::ResourceExhaustedError(machine_name(machine) + " has " + std::to_string(copies) +
                                      " groups, and HostOptions::groups_max is " +
                                      std::to_string(groups_max));
}

NodeId choose_leader(const std::vector<Member>& members, const Loads& loads) {
  const auto rank = [&loads](const Member& member) {
    return std::pair(!member.roles.propose, load_of(loads, member.id).leads);
  };
  return std::ranges::min_element(members, {}, rank)->id;
}

absl::Status Catalog::check_id(GroupId group) const {
  if (is_removed(group)) {
    return absl::FailedPreconditionError(
        "it was removed, and an id serves only once: choose another one");
  }
  if (removed_.size() < kRemovedRangesMax) return absl::OkStatus();
  return absl::ResourceExhaustedError("the ids of the removed groups form " +
                                      std::to_string(removed_.size()) +
                                      " ranges, which is the limit");
}

absl::StatusOr<std::map<GroupId, GroupRecord>> Catalog::draft(const Creation& creation) const {
  Loads loads = loads_;
  std::map<GroupId, GroupRecord> made;
  for (const GroupId group : creation.groups) {
    const GroupRecord* const known = find(group);
    if (known != nullptr && known->plan != creation.plan) return exists_otherwise(group);
    if (known != nullptr || made.contains(group)) continue;
    GroupRecord record{.plan = creation.plan, .created_after = changed_in_};
    absl::Status status = check_id(group);
    if (status.ok()) status = choose_members(group, creation, loads, record.members);
    if (!status.ok()) return cannot_create(group, status);
    record.founders = record.members;
    record.leader = choose_leader(record.members, loads);
    ++loads[record.leader].leads;
    made.emplace(group, std::move(record));
  }
  return made;
}

absl::Status Catalog::on(const Creation& creation) {
  auto made = draft(creation);
  if (!made.ok()) return made.status();
  add_all(*std::move(made));
  return absl::OkStatus();
}

// Chance decides among even machines, so that the work of a dead one goes to all others.
absl::Status Catalog::choose_members(GroupId group, const Creation& creation, Loads& loads,
                                     std::vector<Member>& members) const {
  std::map<std::tuple<bool, bool, std::int64_t, std::uint64_t>, NodeId> ranked;
  const auto rank = [&](NodeId machine, bool is_unheard) {
    if (drains_.contains(machine)) return;
    const std::int64_t copies = load_of(loads, machine).copies;
    const bool is_full = std::cmp_greater_equal(copies, creation.groups_max);
    ranked[{is_full, is_unheard, copies, mix(mix(group.value()) + machine.value())}] = machine;
  };
  members = creation.plan.members;
  if (members.empty() || members.size() < creation.plan.copies) {
    for (const NodeId machine : creation.heard) rank(machine, false);
    for (const NodeId machine : creation.unheard) rank(machine, true);
  }
  const std::size_t candidates = ranked.size();
  const auto fitness = [&](const auto& each) {
    return std::tuple(std::get<0>(each.first), std::get<1>(each.first),
                      crowding_of(each.second, members, domains_));
  };
  while (members.size() < creation.plan.copies && !ranked.empty()) {
    members.push_back({ranked.extract(std::ranges::min_element(ranked, {}, fitness)).mapped()});
  }
  if (members.empty() || members.size() < creation.plan.copies) {
    return absl::FailedPreconditionError("it needs " + std::to_string(creation.plan.copies) +
                                         " machines that are not drained, and there are " +
                                         std::to_string(candidates));
  }
  std::ranges::sort(members, {}, &Member::id);
  for (const Member& member : members) {
    if (absl::Status room = check_room(loads, member.id, creation.groups_max); !room.ok()) {
      return room;
    }
    ++loads[member.id].copies;
  }
  return absl::OkStatus();
}

absl::Status Catalog::on(const Suspension& suspension) {
  if (find(suspension.group) == nullptr) return absence_of(suspension.group);
  edit(suspension.group,
       [&](GroupRecord& record) { record.annex.is_suspended = suspension.is_suspended; });
  return absl::OkStatus();
}

absl::Status Catalog::on(const Removal& removal) {
  if (find(removal.group) == nullptr) {
    return is_removed(removal.group) ? absl::OkStatus() : absence_of(removal.group);
  }
  take(removal.group);
  note_removed(removal.group);
  return absl::OkStatus();
}

void Catalog::note_removed(GroupId group) {
  GroupId last = group;
  if (const auto above = removed_.extract(group.next())) last = above.mapped();
  const auto range = removed_.emplace(group, last).first;
  if (range == removed_.begin() || std::prev(range)->second.next() != group) return;
  std::prev(range)->second = last;
  removed_.erase(range);
}

absl::Status Catalog::on(const Adoption& adoption) {
  const std::uint64_t attempt = adoption.is_stored ? 0 : adoption.attempt;
  if (const GroupRecord* const known = find(adoption.group)) {
    const bool is_repeat = known->identity == adoption.identity && known->plan == adoption.plan;
    if (!is_repeat) return exists_otherwise(adoption.group);
    // The late entry of an earlier attempt must not let the group start with half a storage.
    const bool counts = !adoption.is_stored || known->import_attempt == adoption.attempt;
    if (known->import_attempt == 0 || !counts) return absl::OkStatus();
    edit(adoption.group, [&](GroupRecord& record) { record.import_attempt = attempt; });
    return absl::OkStatus();
  }
  absl::Status status = check_id(adoption.group);
  status.Update(check_room(loads_, adoption.machine, adoption.groups_max));
  if (!status.ok()) return cannot_create(adoption.group, status);
  add(adoption.group, {.plan = adoption.plan,
                       .cluster = adoption.cluster,
                       .identity = adoption.identity,
                       .members = adoption.members.empty() ? std::vector{Member{adoption.machine}}
                                                           : adoption.members,
                       .leader = adoption.machine,
                       .import_attempt = attempt});
  return absl::OkStatus();
}

}  // namespace synod::groups

#include "groups/catalog.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/fields.hpp>

namespace synod::groups {
namespace {

using absl::StatusCode;

struct SavedGroup {
  GroupId group;
  GroupRecord record;
  static auto fields(auto& m) { return std::tie(m.group, m.record); }
};
struct SavedRange {
  GroupId first;
  GroupId last;
  static auto fields(auto& m) { return std::tie(m.first, m.last); }
};
struct SavedCatalog {
  RoundNum changed_in;
  std::vector<SavedGroup> groups = {};
  std::vector<SavedRange> removed = {};
  static auto fields(auto& m) { return std::tie(m.changed_in, m.groups, m.removed); }
};

std::string never_created(GroupId group) { return describe(group) + " was never created"; }

}  // namespace

Payload entry_of(const CatalogChange& change) { return to_payload(change); }

bool has_member(const GroupPlan& plan, NodeId machine) {
  return std::ranges::count(plan.members, machine, &Member::id) > 0;
}

absl::Status removed_error(GroupId group) {
  return absl::NotFoundError(describe(group) + " is removed");
}

std::variant<Catalog::Outcome, Eject> Catalog::apply(const ApplyContext& context,
                                                     const Entry& entry, Local& local) {
  CatalogChange change;
  if (!from_bytes(entry.bytes(), change)) {
    return Eject{"this program cannot read a change to the catalog of groups"};
  }
  if (auto unchanged = std::visit([this](const auto& each) { return on(each); }, change)) {
    return *std::move(unchanged);
  }
  changed_in_ = context.round;
  const GroupId group = std::visit([](const auto& each) { return each.group; }, change);
  if (local.on_change != nullptr) local.on_change(*this, group);
  return Outcome();
}

void Catalog::on_loaded(Local& local) const {
  if (local.on_change != nullptr) local.on_change(*this, std::nullopt);
}

std::optional<Catalog::Outcome> Catalog::on(const Creation& creation) {
  const std::string name = describe(creation.group);
  if (const GroupRecord* const record = find(creation.group)) {
    if (record->plan == creation.plan) return Outcome();
    return Outcome{StatusCode::kAlreadyExists, name + " exists with another kind or other members"};
  }
  if (is_removed(creation.group)) {
    return Outcome{StatusCode::kFailedPrecondition,
                   name + " was removed, and an id serves only once: choose another one"};
  }
  if (removed_.size() >= kRemovedRangesMax) {
    return Outcome{StatusCode::kResourceExhausted,
                   "cannot create " + name + ": the ids of the removed groups form " +
                       std::to_string(removed_.size()) + " ranges, which is the limit"};
  }
  for (const Member& member : creation.plan.members) {
    const std::uint64_t count = counts_.contains(member.id) ? counts_.at(member.id) : 0;
    if (count < creation.groups_max) continue;
    return Outcome{StatusCode::kResourceExhausted,
                   "cannot create " + name + ": machine " + to_string(member.id) + " has " +
                       std::to_string(count) + " groups, and HostOptions::groups_max is " +
                       std::to_string(creation.groups_max)};
  }
  add(creation.group, {creation.plan});
  return std::nullopt;
}

// The first one counts. A member with another identity finds that out from the record.
std::optional<Catalog::Outcome> Catalog::on(const Foundation& foundation) {
  const auto found = groups_.find(foundation.group);
  if (found == groups_.end() || found->second.identity != ClusterId()) return Outcome();
  found->second.identity = foundation.identity;
  return std::nullopt;
}

std::optional<Catalog::Outcome> Catalog::on(const Removal& removal) {
  const auto found = groups_.find(removal.group);
  if (found == groups_.end()) {
    if (is_removed(removal.group)) return Outcome();
    return Outcome{StatusCode::kNotFound, never_created(removal.group)};
  }
  for (const Member& member : found->second.plan.members) --counts_[member.id];
  groups_.erase(found);
  note_removed(removal.group);
  return std::nullopt;
}

void Catalog::add(GroupId group, GroupRecord record) {
  for (const Member& member : record.plan.members) ++counts_[member.id];
  groups_.emplace(group, std::move(record));
}

void Catalog::note_removed(GroupId group) {
  GroupId last = group;
  if (const auto above = removed_.extract(group.next())) last = above.mapped();
  const auto range = removed_.emplace(group, last).first;
  if (range == removed_.begin() || std::prev(range)->second.next() != group) return;
  std::prev(range)->second = last;
  removed_.erase(range);
}

const GroupRecord* Catalog::find(GroupId group) const {
  const auto found = groups_.find(group);
  return found != groups_.end() ? &found->second : nullptr;
}

bool Catalog::is_removed(GroupId group) const {
  const auto above = removed_.upper_bound(group);
  return above != removed_.begin() && std::prev(above)->second >= group;
}

absl::Status Catalog::check_member(GroupId group, NodeId machine) const {
  const GroupRecord* const record = find(group);
  if (record == nullptr) {
    return is_removed(group) ? removed_error(group) : absl::NotFoundError(never_created(group));
  }
  if (has_member(record->plan, machine)) return absl::OkStatus();
  std::string members;
  for (const Member& member : record->plan.members) members += " " + to_string(member.id);
  return absl::FailedPreconditionError(describe(group) + " does not run on machine " +
                                       to_string(machine) + ", but on:" + members);
}

std::string Catalog::to_text() const {
  SavedCatalog saved{changed_in_};
  for (const auto& [group, record] : groups_) saved.groups.push_back({group, record});
  for (const auto& [first, last] : removed_) saved.removed.push_back({first, last});
  return std::string(to_payload(saved).text());
}

bool Catalog::from_text(const std::string& text) {
  SavedCatalog saved;
  if (!from_bytes(std::as_bytes(std::span(text)), saved)) return false;
  *this = {};
  changed_in_ = saved.changed_in;
  for (SavedGroup& each : saved.groups) add(each.group, std::move(each.record));
  for (const SavedRange& range : saved.removed) removed_.emplace(range.first, range.last);
  return true;
}

}  // namespace synod::groups

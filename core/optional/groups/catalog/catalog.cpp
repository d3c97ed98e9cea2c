#include "groups/catalog/catalog.hpp"

#include <iterator>
#include <utility>

#include <synod/fields.hpp>

namespace synod::groups {
namespace {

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
  std::vector<Drain> drains = {};
  static auto fields(auto& m) { return std::tie(m.changed_in, m.groups, m.removed, m.drains); }
};
struct SavedAnnex {
  GroupId group;
  RecordAnnex annex;
  static auto fields(auto& m) { return std::tie(m.group, m.annex); }
};
// It follows the SavedCatalog unless it is empty. Snapshots before format 9 have none.
struct SavedTail {
  std::vector<SavedAnnex> annexes = {};
  std::vector<Siting> sitings = {};
  static auto fields(auto& m) { return std::tie(m.annexes, m.sitings); }
};

}  // namespace

Payload entry_of(const CatalogChanges& changes) { return to_payload(changes); }

std::variant<Catalog::Outcome, Eject> Catalog::apply(const ApplyContext& context,
                                                     const Entry& entry, Local& local) {
  CatalogChanges changes;
  if (!from_bytes(entry.bytes(), changes)) {
    return Eject{"this program cannot read a change to the catalog of groups"};
  }
  touched_.clear();
  absl::Status status;
  for (const CatalogChange& each : changes) status.Update(change(each));
  if (!touched_.empty()) changed_in_ = context.round;
  for (const std::optional<GroupId>& group : std::exchange(touched_, {})) {
    if (local.on_change != nullptr) local.on_change(*this, group);
  }
  return Outcome{status.code(), std::string(status.message())};
}

absl::Status Catalog::change(const CatalogChange& change) {
  return std::visit([this](const auto& each) { return on(each); }, change);
}

void Catalog::on_loaded(Local& local) const {
  if (local.on_change != nullptr) local.on_change(*this, std::nullopt);
}

void Catalog::add(GroupId group, GroupRecord record) {
  count(group, record, 1);
  groups_.emplace(group, std::move(record));
}

void Catalog::add_all(std::map<GroupId, GroupRecord> records) {
  for (const auto& [group, record] : records) count(group, record, 1);
  groups_.merge(records);
}

GroupRecord Catalog::take(GroupId group) {
  GroupRecord record = std::move(groups_.extract(group).mapped());
  count(group, record, -1);
  return record;
}

void Catalog::edit(GroupId group, absl::FunctionRef<void(GroupRecord&)> change) {
  GroupRecord& record = groups_.at(group);
  count(group, record, -1);
  change(record);
  count(group, record, 1);
}

void Catalog::count(GroupId group, const GroupRecord& record, std::int64_t step) {
  touched_.insert(group);
  moving_.erase(group);
  if (step > 0 && record.move.has_value()) moving_.insert(group);
  loads_[record.leader].leads += step;
  const auto count_copy = [this, step](NodeId machine) {
    Load& load = loads_[machine];
    load.copies += step;
    if (load.copies == 0) loads_.erase(machine);
  };
  for (const Member& member : record.members) count_copy(member.id);
  if (record.move.has_value() && record.move->to != NodeId()) count_copy(record.move->to);
}

const GroupRecord* Catalog::find(GroupId group) const {
  const auto found = groups_.find(group);
  return found != groups_.end() ? &found->second : nullptr;
}

bool Catalog::is_removed(GroupId group) const {
  const auto above = removed_.upper_bound(group);
  return above != removed_.begin() && std::prev(above)->second >= group;
}

absl::Status Catalog::absence_of(GroupId group) const {
  return absl::NotFoundError(describe(group) +
                             (is_removed(group) ? " is removed" : " was never created"));
}

absl::Status Catalog::check_copy(GroupId group, NodeId machine) const {
  const GroupRecord* const record = find(group);
  if (record == nullptr) return absence_of(group);
  if (record->has_copy_on(machine)) return absl::OkStatus();
  std::string members;
  for (const Member& member : record->members) members += " " + to_string(member.id);
  return absl::FailedPreconditionError(describe(group) + " does not run on " +
                                       machine_name(machine) + ", but on:" + members);
}

std::string Catalog::to_text() const {
  SavedCatalog saved{changed_in_};
  for (const auto& [group, record] : groups_) saved.groups.push_back({group, record});
  for (const auto& [first, last] : removed_) saved.removed.push_back({first, last});
  for (const auto& [machine, stage] : drains_) saved.drains.push_back({machine, stage});
  SavedTail tail;
  for (const auto& [group, record] : groups_) {
    if (record.annex != RecordAnnex()) tail.annexes.push_back({group, record.annex});
  }
  for (const auto& [machine, domain] : domains_) tail.sitings.push_back({machine, domain});
  std::string text(to_payload(saved).text());
  if (!tail.annexes.empty() || !tail.sitings.empty()) text += to_payload(tail).text();
  return text;
}

// The node loads each snapshot into a new object.
bool Catalog::from_text(const std::string& text) {
  SavedCatalog saved;
  SavedTail tail;
  ByteReader in(std::as_bytes(std::span(text)));
  decode(in, saved);
  if (in.ok() && !in.done()) decode(in, tail);
  if (!in.done()) return false;
  changed_in_ = saved.changed_in;
  for (SavedGroup& each : saved.groups) add(each.group, std::move(each.record));
  for (const SavedRange& range : saved.removed) removed_.emplace(range.first, range.last);
  for (const Drain& drain : saved.drains) drains_.emplace(drain.machine, drain.stage);
  for (Siting& siting : tail.sitings) domains_.emplace(siting.machine, std::move(siting.domain));
  for (SavedAnnex& each : tail.annexes) {
    if (!groups_.contains(each.group)) return false;
    groups_.at(each.group).annex = std::move(each.annex);
  }
  touched_.clear();
  return true;
}

}  // namespace synod::groups

#include "groups/journal/group_table.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace synod::groups::shared_format {
namespace {

constexpr std::uint64_t kWorthSavingMin = 4u << 10;

}  // namespace

// A write with another format keeps its group from loading, so its facts do not matter.
GroupFacts StoredGroup::sum_up(GroupFacts known, std::uint64_t known_to) const {
  std::vector<Record> records;
  for (const Item& write : writes) {
    records.clear();
    if (write.index > known_to && append_records(write, records)) known.add(records, write.round);
  }
  return known;
}

std::optional<SavedSnapshot> StoredGroup::snapshot() const {
  if (!small_snapshot.has_value()) return large_snapshot;
  return SavedSnapshot{small_snapshot->round, small_snapshot->body().size()};
}

RoundNum StoredGroup::lost_round() const {
  const RoundNum needed = writes.empty() ? RoundNum(0) : writes.front().round;
  return needed > saved_round() ? needed : RoundNum(0);
}

std::uint64_t StoredGroup::replaceable_memory() const {
  if (writes.empty()) return 0;
  const std::uint64_t of_snapshot = small_snapshot.has_value() ? small_snapshot->memory() : 0;
  const bool is_checkpoint = writes.front().kind == ItemKind::kCheckpoint;
  // A large checkpoint has entries, which the next one need not have.
  const std::uint64_t of_checkpoint =
      is_checkpoint ? std::min(writes.front().memory(), kWorthSavingMin) : 0;
  return memory - creation.memory() - of_snapshot - of_checkpoint;
}

void GroupTable::apply(Item item) {
  StoredGroup* const group = find(item.group);
  const bool creates = item.kind == ItemKind::kCreation || item.kind == ItemKind::kReplacement;
  if (group != nullptr && (creates || item.kind == ItemKind::kRemoval)) {
    bytes_ -= group->bytes;
    memory_ -= group->memory;
    index_.erase(item.group);
    groups_.erase(item.group);
  } else if (group != nullptr) {
    return item.kind == ItemKind::kSnapshot ? add_snapshot(*group, std::move(item))
                                            : add_write(*group, std::move(item));
  }
  // Other items without a group are left over from a removed one.
  if (!creates) return;
  StoredGroup& created = groups_[item.group];
  index_[item.group] = &created;
  count(created, item);
  created.creation = std::move(item);
}

void GroupTable::apply(StoredGroup& group, const SavedSnapshot& large) {
  if (large.round < group.saved_round()) return;
  drop_small_snapshot(group);
  group.large_snapshot = large;
  drop_replaced_writes(group);
}

// A compaction leaves out the writes that a checkpoint has replaced, but a start may still find
// some of them. If the snapshot is lost, these must not pass for the group's whole history.
void GroupTable::add_write(StoredGroup& group, Item item) {
  const bool is_checkpoint = item.kind == ItemKind::kCheckpoint;
  if (item.index != group.last_index + 1) drop_writes(group, group.writes.end());
  group.last_index = item.index;
  if (is_checkpoint) group.checkpoint_round = item.round;
  if (group.writes.empty() && item.index != 1 && !is_checkpoint) return;
  count(group, item);
  group.writes.push_back(std::move(item));
  if (is_checkpoint) drop_replaced_writes(group);
}

void GroupTable::add_snapshot(StoredGroup& group, Item item) {
  if (item.round < group.saved_round()) return;
  drop_small_snapshot(group);
  group.large_snapshot.reset();
  count(group, item);
  group.small_snapshot = std::move(item);
  drop_replaced_writes(group);
}

void GroupTable::drop_small_snapshot(StoredGroup& group) {
  if (group.small_snapshot.has_value()) discount(group, *group.small_snapshot);
  group.small_snapshot.reset();
}

// H19: a checkpoint replaces nothing until its snapshot, or a newer one, is saved.
void GroupTable::drop_replaced_writes(StoredGroup& group) {
  const auto replaces = [saved = group.saved_round()](const Item& write) {
    return write.kind == ItemKind::kCheckpoint && write.round <= saved;
  };
  const auto last = std::find_if(group.writes.rbegin(), group.writes.rend(), replaces);
  if (last != group.writes.rend()) drop_writes(group, std::prev(last.base()));
}

void GroupTable::drop_writes(StoredGroup& group, std::vector<Item>::iterator end) {
  if (end == group.writes.begin()) return;
  group.was_asked = false;
  for (auto write = group.writes.begin(); write != end; ++write) discount(group, *write);
  group.writes =
      std::vector<Item>(std::make_move_iterator(end), std::make_move_iterator(group.writes.end()));
}

void GroupTable::count(StoredGroup& group, const Item& item) {
  group.bytes += item.cost();
  bytes_ += item.cost();
  group.memory += item.memory();
  memory_ += item.memory();
}

void GroupTable::discount(StoredGroup& group, const Item& item) {
  group.bytes -= item.cost();
  bytes_ -= item.cost();
  group.memory -= item.memory();
  memory_ -= item.memory();
}

std::vector<std::uint64_t> GroupTable::choose_for_snapshots(std::uint64_t bytes) {
  std::vector<std::pair<std::uint64_t, std::uint64_t>> by_gain;
  for (const auto& [id, group] : groups_) {
    const std::uint64_t gain = group.replaceable_memory();
    const std::uint64_t size = group.snapshot().value_or(SavedSnapshot{}).size;
    if (group.is_open && gain >= std::max(kWorthSavingMin, size / 16))
      by_gain.emplace_back(gain, id);
  }
  std::ranges::sort(by_gain, std::greater());
  std::vector<std::uint64_t> chosen;
  for (const auto& [gain, id] : by_gain) {
    if (bytes == 0) break;
    chosen.push_back(id);
    if (!std::exchange(find(id)->was_asked, true)) bytes -= std::min(bytes, gain);
  }
  return chosen;
}

std::vector<std::uint64_t> GroupTable::choose_idle(std::uint64_t epoch) {
  std::vector<std::uint64_t> chosen;
  for (auto& [id, group] : groups_) {
    const bool is_idle = !group.writes.empty() && group.writes.back().epoch + 1 < epoch;
    const std::uint64_t size = group.snapshot().value_or(SavedSnapshot{}).size;
    if (group.is_open && is_idle && group.replaceable_memory() >= std::max(kWorthSavingMin, size) &&
        !std::exchange(group.was_asked, true))
      chosen.push_back(id);
  }
  return chosen;
}

std::optional<CopyCursor> GroupTable::collect(CopyCursor from, std::uint64_t epoch,
                                              std::uint64_t bytes_min, std::vector<Payload>& copies,
                                              std::uint64_t& bytes) const {
  const auto take = [&](const Item& item) {
    if (item.epoch >= epoch) return;
    copies.push_back(item.bytes);
    bytes += item.cost();
  };
  for (auto next = groups_.lower_bound(from.group); next != groups_.end(); ++next) {
    const auto& [id, group] = *next;
    const std::uint64_t place = id == from.group ? from.place : 0;
    if (bytes >= bytes_min) return CopyCursor{id, place};
    if (place == 0) take(group.creation);
    if (place == 0 && group.small_snapshot.has_value()) take(*group.small_snapshot);
    auto write = std::ranges::lower_bound(group.writes, place, {}, &Item::index);
    for (; write != group.writes.end(); ++write) {
      if (bytes >= bytes_min) return CopyCursor{id, write->index};
      take(*write);
    }
  }
  return std::nullopt;
}

StoredGroup* GroupTable::find(std::uint64_t group) {
  const auto found = index_.find(group);
  return found == index_.end() ? nullptr : found->second;
}

}  // namespace synod::groups::shared_format

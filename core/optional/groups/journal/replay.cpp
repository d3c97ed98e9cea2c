#include "groups/journal/replay.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <tuple>
#include <utility>
#include <variant>

namespace synod::groups::shared_format {
namespace {

bool read_items(const AcceptedRecord& batch, Replayed& replayed, std::vector<Item>& items) {
  for (const Entry& entry : batch.run.entries) {
    // decode_record() has copied each payload, so a live item keeps no dead one in memory.
    std::optional<Item> item = parse_item(entry.payload);
    if (!item.has_value()) return false;
    replayed.last_number = std::max(replayed.last_number, item->number);
    if (item->kind != ItemKind::kHeader) {
      item->epoch = replayed.header.epoch;
      replayed.epoch_bytes += item->cost();
      items.push_back(*std::move(item));
      continue;
    }
    const std::optional<JournalHeader> header = header_in(*item);
    if (!header.has_value()) return false;
    if (header->epoch != replayed.header.epoch) replayed.epoch_bytes = 0;
    replayed.header = *header;
  }
  return true;
}

bool read_items(std::span<Record> records, Replayed& replayed, std::vector<Item>& items) {
  return std::ranges::all_of(records, [&](Record& each) {
    const Record record = std::move(each);
    if (std::get_if<IdentityRecord>(&record) != nullptr) return true;
    const auto* const batch = std::get_if<AcceptedRecord>(&record);
    return batch != nullptr && read_items(*batch, replayed, items);
  });
}

std::size_t count_items(std::span<const Record> records) {
  std::size_t count = 0;
  for (const Record& record : records) {
    if (const auto* const batch = std::get_if<AcceptedRecord>(&record))
      count += batch->run.entries.size();
  }
  return count;
}

// By group and index.
using FoundWrites = std::map<std::pair<std::uint64_t, std::uint64_t>, Item>;

// The creation is of no epoch, so that any compaction copies it.
void restore_group(const ListedGroup& listed, FoundWrites& found, GroupTable& table) {
  table.apply(make_item(listed.creation));
  ItemLabel label = listed.first_write;
  label.number = listed.last_write_number;
  for (; label.index > 0 && label.index <= listed.last_index; ++label.index) {
    auto write = found.extract({label.group, label.index});
    table.apply(write.empty() ? Item{label, Payload()} : std::move(write.mapped()));
    label.kind = ItemKind::kWrite;
    label.round = RoundNum(0);
  }
}

// Gives the table the creations and writes of the listing. Returns what is left to apply: their
// snapshots, and what came later. The first `earlier` items came before the listing's moment.
std::vector<Item> restore(const Listing& listing, std::vector<Item> items, std::size_t earlier,
                          GroupTable& table) {
  FoundWrites writes;
  std::vector<Item> rest;
  for (std::size_t place = 0; place < items.size(); ++place) {
    Item& item = items[place];
    const ListedGroup* const listed = listing.group_of(item);
    if (listed != nullptr && item.number == listed->creation.number) continue;
    if (listed != nullptr && item.is_write() && item.number <= listed->last_write_number) {
      const std::pair key(item.group, item.index);
      writes.insert_or_assign(key, std::move(item));
    } else if (place >= earlier || (listed != nullptr && item.kind == ItemKind::kSnapshot)) {
      rest.push_back(std::move(item));
    }
  }
  for (const auto& [id, listed] : listing.groups) restore_group(listed, writes, table);
  return rest;
}

// Only the listing has the facts of lost writes.
std::optional<GroupFacts> facts_at_start(const StoredGroup& group, const Listing* listing) {
  if (listing == nullptr) return group.writes.empty() ? std::optional(GroupFacts()) : std::nullopt;
  const ListedGroup* const listed = listing->group_of(group.creation);
  const bool is_listed = listed != nullptr && listed->creation.number == group.creation.number;
  return is_listed ? group.sum_up(listed->facts, listed->last_index) : group.sum_up();
}

absl::Status unknown_items() {
  return absl::FailedPreconditionError(
      "the shared journal has a format that this program does not know: use a newer one");
}

}  // namespace

absl::StatusOr<Replayed> replay(std::vector<Record> records, GroupTable& table,
                                const Listing* listing, std::size_t listed_records) {
  Replayed replayed;
  std::vector<Item> items;
  items.reserve(count_items(records));
  if (!read_items(std::span(records).first(listed_records), replayed, items))
    return unknown_items();
  const std::size_t earlier = items.size();
  if (listing != nullptr) {
    replayed.header = listing->moment.header;
    replayed.last_number = std::max(replayed.last_number, listing->moment.last_number);
  }
  if (!read_items(std::span(records).subspan(listed_records), replayed, items)) {
    return unknown_items();
  }
  if (listing != nullptr) items = restore(*listing, std::move(items), earlier, table);
  // Of an item's copies the latest counts, so that an interrupted compaction does not begin anew.
  const auto is_before = [](const Item& a, const Item& b) {
    return std::tie(a.number, b.epoch) < std::tie(b.number, a.epoch);
  };
  if (!std::ranges::is_sorted(items, is_before)) std::ranges::sort(items, is_before);
  std::uint64_t applied = 0;
  for (Item& item : items) {
    if (std::exchange(applied, item.number) != item.number) table.apply(std::move(item));
  }
  for (const auto& [id, group] : table.groups())
    table.find(id)->facts = facts_at_start(group, listing);
  return replayed;
}

}  // namespace synod::groups::shared_format

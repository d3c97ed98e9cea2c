#include "groups/journal/replay.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

namespace synod::groups::shared_format {
namespace {

bool read_items(const AcceptedRecord& batch, Replayed& replayed, std::vector<Item>& items) {
  for (const Entry& entry : batch.run.entries) {
    // A copy, so that a live item does not keep the dead ones beside it in memory.
    std::optional<Item> item = parse_item(Payload::copy_of(entry.payload.bytes()));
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

}  // namespace

absl::StatusOr<Replayed> replay(std::vector<Record> records, GroupTable& table) {
  Replayed replayed;
  std::vector<Item> items;
  for (Record& each : records) {
    const Record record = std::move(each);
    if (std::get_if<IdentityRecord>(&record) != nullptr) continue;
    const auto* const batch = std::get_if<AcceptedRecord>(&record);
    if (batch == nullptr || !read_items(*batch, replayed, items)) {
      return absl::FailedPreconditionError(
          "the shared journal has a format that this program does not know: use a newer one");
    }
  }
  // Of an item's copies the latest counts, so that an interrupted compaction does not begin anew.
  std::ranges::sort(items, [](const Item& a, const Item& b) {
    return std::tie(a.number, b.epoch) < std::tie(b.number, a.epoch);
  });
  std::uint64_t applied = 0;
  for (Item& item : items) {
    if (std::exchange(applied, item.number) != item.number) table.apply(std::move(item));
  }
  return replayed;
}

}  // namespace synod::groups::shared_format

#include "groups/journal/history.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "journal/reading/segment_window.hpp"

namespace synod::groups::shared_format {
namespace {

// A mended write begins with the identity twice, and a commit mark of its snapshot's round. Each
// further identity stands for a hole. No node writes that, and no release's replay minds it.
constexpr std::size_t kMendedHeadRecords = 3;
constexpr std::size_t kUsualRecords = 4;  // Of a write.

template <class Kind>
bool is_a(const Record& record) {
  return std::get_if<Kind>(&record) != nullptr;
}

bool is_mended(const std::vector<Record>& records) {
  return records.size() >= kMendedHeadRecords && is_a<IdentityRecord>(records[0]) &&
         is_a<IdentityRecord>(records[1]) && is_a<CommitMarkRecord>(records[2]);
}

void add_hole(History& history) {
  const RecordPart& last = history.parts.back();
  if (!last.follows_hole || !last.records.empty()) history.parts.push_back({{}, true});
}

void add_mended(std::span<Record> records, History& history) {
  history.parts.back().records.push_back(records.front());
  for (Record& record : records.subspan(kMendedHeadRecords)) {
    is_a<IdentityRecord>(record) ? add_hole(history)
                                 : history.parts.back().records.push_back(std::move(record));
  }
}

}  // namespace

std::vector<Record> History::records() && {
  std::vector<Record> all = std::move(parts.front().records);
  for (RecordPart& part : std::span(parts).subspan(1)) {
    std::ranges::move(part.records, std::back_inserter(all));
  }
  return all;
}

std::optional<History> read_history(std::span<const Item> writes, GroupFacts* facts) {
  History history{writes.front().round, {RecordPart{}}};
  history.parts.back().records.reserve(2 * writes.size());
  std::vector<Record> records;
  records.reserve(kUsualRecords);
  for (const Item& write : writes) {
    records.clear();
    if (write.is_lost()) {
      add_hole(history);
      continue;
    }
    if (!append_records(write, records)) return std::nullopt;
    if (facts != nullptr) facts->add(records, write.round);
    if (is_mended(records)) {
      if (&write == writes.data()) history.snapshot = std::get<CommitMarkRecord>(records[2]).round;
      add_mended(records, history);
    } else {
      std::ranges::move(records, std::back_inserter(history.parts.back().records));
    }
  }
  history.parts.back().is_last = true;
  return history;
}

// The summary comes last, because a hole may have held a later record than any that is left.
std::optional<WriteBatch> mend(std::span<const Item> writes, const GroupFacts& facts) {
  std::optional<History> history = read_history(writes);
  if (!history.has_value() || facts.genesis.size() == 0) return std::nullopt;
  const Record identity = IdentityRecord{facts.identity};
  std::vector<Record> records = {identity, identity, CommitMarkRecord{history->snapshot}};
  if (!journal_format::decode_body(facts.genesis.bytes(), records)) return std::nullopt;
  for (RecordPart& part : history->parts) {
    if (part.follows_hole) records.push_back(identity);
    std::erase_if(part.records, [](const Record& record) {
      return is_a<IdentityRecord>(record) || is_a<GenesisRecord>(record);
    });
    std::ranges::move(part.records, std::back_inserter(records));
  }
  for (Record& record : facts.summary.records()) records.push_back(std::move(record));
  return WriteBatch{std::move(records), true,
                    std::max(history->snapshot, facts.summary.last_round())};
}

}  // namespace synod::groups::shared_format

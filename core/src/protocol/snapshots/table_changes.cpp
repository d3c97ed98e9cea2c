#include "protocol/snapshots/table_changes.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::protocol {

TableChanges::TableChanges(const Origins& stored)
    : stored_(std::from_range, stored.rounds()), rows_may_come_or_go_(false) {
  std::vector<HeadRow> written;
  stored.keys().add_changes(stored_keys_, written);
}

void TableChanges::note(const Entry& entry, const Origins& after) {
  touched_.insert(entry.id.origin.round);
  if (entry.kind == EntryKind::kTime) has_time_passed_ = rows_may_come_or_go_ = true;
  OriginChange change;
  if (entry.kind != EntryKind::kOrigin || !decode(entry.shared_content(), change)) return;
  rows_may_come_or_go_ = true;
  if (const auto* const closed = std::get_if<CloseEntries>(&change)) {
    for (const EntryId& id : closed->ids) touched_.insert(id.origin.round);
  }
  const OpenOrigin* open = std::get_if<OpenOrigin>(&change);
  if (open == nullptr) open = std::get_if<OpenOrdered>(&change);
  if (open != nullptr)
    touched_.insert(after.find(open->nonce, entry.caller().user).value_or(OriginId()).round);
}

void TableChanges::take(const Origins& table, std::uint8_t format, std::vector<HeadRow>& rows) {
  if (std::exchange(rows_may_come_or_go_, false)) {
    std::ranges::set_symmetric_difference(stored_, table.rounds(),
                                          std::inserter(touched_, touched_.end()));
  }
  if (std::exchange(has_time_passed_, false)) {
    const std::vector<Origins::Silence> silences = table.silences();
    if (format < kEnvelopeFormat) {
      for (const Origins::Silence& each : silences) touched_.insert(each.session);
    } else if (!silences.empty()) {
      rows.push_back({kSilenceRow, to_payload(silences)});
    }
  }
  for (const RoundNum origin : std::exchange(touched_, {})) {
    Payload bytes = table.bytes_of_row(origin);
    if (bytes.size() > 0) stored_.insert(origin);
    if (bytes.size() > 0 || stored_.erase(origin) > 0)
      rows.push_back({key_of_origin(origin), std::move(bytes)});
  }
  table.keys().add_changes(stored_keys_, rows);
}

}  // namespace synod::protocol

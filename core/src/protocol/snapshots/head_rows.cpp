#include "protocol/snapshots/head_rows.hpp"

#include <utility>

namespace synod::protocol {
namespace {

bool add_table_row(Origins& origins, const HeadRow& row) {
  if (row.key >= Keys::kFirstRow) return origins.keys().add_row(row);
  return row.key >= kOriginRows && origins.add_row(row.value);
}

}  // namespace

HeadRow head_row(RoundNum round, std::span<const std::byte> section) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u64(round.value());
  out.raw(section);
  return {kHeadRow, Payload::of(std::move(bytes))};
}

HeadRow head_row_for_load(SnapshotHead head) {
  head.origins.keys() = {};
  return head_row(head.round, encode_head(head));
}

HeadRow name_row(ClusterId name) {
  Bytes bytes;
  ByteWriter(bytes).u64(name.value());
  return {kNameRow, Payload::of(std::move(bytes))};
}

std::vector<HeadRow> rows_of(SnapshotHead head, ClusterId name) {
  const Origins origins = std::exchange(head.origins, Origins(head.origins.rows_max()));
  std::vector<HeadRow> rows = {head_row(head.round, encode_head(head)), name_row(name)};
  for (const RoundNum origin : origins.rounds()) {
    rows.push_back({key_of_origin(origin), origins.bytes_of_row(origin)});
  }
  rows.append_range(origins.keys().rows());
  return rows;
}

std::optional<StoredHead> decode_rows(std::span<const HeadRow> rows) {
  if (rows.empty() || rows.front().key != kHeadRow) return std::nullopt;
  ByteReader in(rows.front().value.bytes());
  const RoundNum round(in.u64());
  std::optional<SnapshotHead> head = decode_head(round, in.raw(in.left()));
  if (!head.has_value()) return std::nullopt;
  StoredHead stored{*std::move(head)};
  std::vector<Origins::Silence> silences;
  for (const HeadRow& row : rows.subspan(1)) {
    if (row.key == kFieldsRow) {
      stored.fields = row.value;
    } else if (row.key == kDistrustRow) {
      stored.is_distrusted = true;
    } else if (row.key == kNameRow) {
      stored.name = ClusterId(ByteReader(row.value.bytes()).u64());
    } else if (row.key == kSilenceRow ? !from_bytes(row.value.bytes(), silences)
                                      : !add_table_row(stored.head.origins, row)) {
      return std::nullopt;
    }
  }
  for (const Origins::Silence& silence : silences) stored.head.origins.restore(silence);
  return stored.head.origins.is_sound() ? std::optional(std::move(stored)) : std::nullopt;
}

}  // namespace synod::protocol

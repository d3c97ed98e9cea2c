#include "protocol/snapshots/head_rows.hpp"

#include <utility>

namespace synod::protocol {

HeadRow head_row(RoundNum round, std::span<const std::byte> section) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u64(round.value());
  out.raw(section);
  return {kHeadRow, Payload::of(std::move(bytes))};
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
  return rows;
}

std::optional<StoredHead> decode_rows(std::span<const HeadRow> rows) {
  if (rows.empty() || rows.front().key != kHeadRow) return std::nullopt;
  ByteReader in(rows.front().value.bytes());
  const RoundNum round(in.u64());
  std::optional<SnapshotHead> head = decode_head(round, in.raw(in.left()));
  if (!head.has_value()) return std::nullopt;
  StoredHead stored{*std::move(head)};
  for (const HeadRow& row : rows.subspan(1)) {
    if (row.key == kFieldsRow) {
      stored.fields = row.value;
    } else if (row.key == kDistrustRow) {
      stored.is_distrusted = true;
    } else if (row.key == kNameRow) {
      stored.name = ClusterId(ByteReader(row.value.bytes()).u64());
    } else if (row.key < kOriginRows || !stored.head.origins.add_row(row.value)) {
      return std::nullopt;
    }
  }
  return stored.head.origins.is_sound() ? std::optional(std::move(stored)) : std::nullopt;
}

}  // namespace synod::protocol

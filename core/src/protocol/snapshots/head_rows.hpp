// The head of a snapshot as rows of a database (docs/formats/database.md).
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <synod/detail/state_store.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::protocol {

// `section` is as in a snapshot.
[[nodiscard]] HeadRow head_row(RoundNum round, std::span<const std::byte> section);
// It lacks the keys, which may be more than one row can hold. A load that fails needs none.
[[nodiscard]] HeadRow head_row_for_load(SnapshotHead head);
[[nodiscard]] HeadRow name_row(ClusterId name);
[[nodiscard]] inline std::uint64_t key_of_origin(RoundNum round) {
  return kOriginRows + round.value();
}

// All rows but the fields.
[[nodiscard]] std::vector<HeadRow> rows_of(SnapshotHead head, ClusterId name);

struct StoredHead {
  SnapshotHead head;
  std::optional<ClusterId> name = {};  // Earlier releases write none while a snapshot is loaded.
  Payload fields = {};                 // Absent while a snapshot is loaded.
  bool is_distrusted = false;
};

// Empty if the rows are damaged, or of a later release. Requires: they ascend.
[[nodiscard]] std::optional<StoredHead> decode_rows(std::span<const HeadRow> rows);

}  // namespace synod::protocol

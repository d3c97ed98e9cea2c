// The records of a group's writes, and the holes between them.
//
// A start replaces the writes of a group that damage has hit by one *mended write*, which holds
// what is left of them. So the loss outlasts a compaction, which removes the hole from the log. To
// a release that knows no mended writes, it is a checkpoint whose snapshot is lost: that is a known
// loss too, only a larger one.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <synod/record.hpp>

#include "groups/journal/item.hpp"

namespace synod::groups::shared_format {

struct History {
  RoundNum snapshot;              // The records follow a snapshot of this round.
  std::vector<RecordPart> parts;  // At least one. Each further one follows a hole.

  // Without regard to the holes.
  [[nodiscard]] std::vector<Record> records() &&;
};

// Empty if a record has another format. Adds to `facts`, unless that is null. Requires: there
// are writes.
[[nodiscard]] std::optional<History> read_history(std::span<const Item> writes,
                                                  GroupFacts* facts = nullptr);

// A checkpoint that takes the place of `writes`, some of which may be lost. Empty if the group has
// no genesis, without which it cannot keep its memory.
[[nodiscard]] std::optional<WriteBatch> mend(std::span<const Item> writes, const GroupFacts& facts);

}  // namespace synod::groups::shared_format

// What a group must still know if any of its writes are lost.
#pragma once

#include <optional>
#include <span>

#include <synod/bytes.hpp>
#include <synod/record.hpp>

#include "journal/reading/summary.hpp"

namespace synod::groups::shared_format {

// Sums up a group's writes. A node with a journal of its own has the first two in its first batch,
// and the third in its mark (ADR 49).
struct GroupFacts {
  Incarnation identity;
  Payload genesis;  // The encoded record; empty until there is one.
  journal_format::Summary summary;

  // `checkpoint` is the round of the snapshot, if the write is a checkpoint.
  void add(std::span<const Record> records, std::optional<RoundNum> checkpoint);
  void add(const GroupFacts& later);
};

}  // namespace synod::groups::shared_format

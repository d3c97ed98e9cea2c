// What a reader without the table of origins needs to begin in the middle of a journal.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include <synod/types.hpp>

#include "journal/format.hpp"

namespace synod::follow {

// Where a batch lies, unless a later segment begins with it.
struct BatchPlace {
  std::uint64_t segment = 0;
  std::uint64_t offset = journal_format::kSegmentHeaderBytes;
  std::uint64_t number = 0;
  std::optional<std::uint32_t> chain = std::nullopt;  // The checksum of the batch before.
};

// The batches from `place` on have all records that count for the rounds above `after`.
struct Bookmark {
  RoundNum after;
  std::uint64_t digest = 0;  // Of the log up to `after`.
  BatchPlace place = {};
};

struct Stretch {
  Bookmark from;
  std::vector<bool> is_skipped;  // For each round above `from.after`.

  [[nodiscard]] RoundNum through() const { return from.after.plus(is_skipped.size()); }
};

// The rounds whose verdicts are known. It takes one bit for each, and about one bookmark for each
// piece of a segment. Invariant: stretches may overlap, but none lies within another.
class Stretches {
 public:
  // The stretch with the round after `after`, or null. Valid until the next change.
  [[nodiscard]] const Stretch* find(RoundNum after) const;
  void add(Stretch stretch);
  // Removes what find() would return.
  void forget(RoundNum after);
  void forget_before_segment(std::uint64_t segment);

 private:
  std::map<RoundNum, Stretch> stretches_;  // By `from.after`.
};

}  // namespace synod::follow

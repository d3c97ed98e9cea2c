// The segments and the heads of snapshots from which the log can be read.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "journal/follow/log_replay.hpp"

namespace synod::follow {

struct CatalogSegment {
  std::string name;
  std::uint64_t first_batch = 0;
  // The round of the checkpoint with which it begins; 0 for the journal's first batch.
  std::optional<RoundNum> begins_after = std::nullopt;
  std::uint64_t kept_bytes = 0;  // 0: the journal still needs it.
};

// A replay from `segment` on needs only the head of `round`.
struct ReplayStart {
  RoundNum round;
  std::uint64_t segment = 0;
};

struct Catalog {
  std::map<std::uint64_t, CatalogSegment> segments;  // By sequence.
  // Of every snapshot since the first segment, even if its head is lost.
  Digests digests;
  std::map<RoundNum, std::uint64_t> head_bytes;  // Of the heads that have a file.
  std::uint64_t last_batch = 0;                  // It is durable.
  bool has_beginning = false;                    // A reader may begin at round 0.

  // The last start at or before `round`.
  [[nodiscard]] std::optional<ReplayStart> start_for(RoundNum round) const;
  // The batches of a segment count only below this number: a start may have cut off the rest, or
  // written it again.
  [[nodiscard]] std::uint64_t end_of(std::uint64_t segment) const;
  // Beyond the journal's own files.
  [[nodiscard]] std::uint64_t bytes() const;
  // Of the kept segments from the first checkpoint after `segment` on.
  [[nodiscard]] std::uint64_t bytes_behind(std::uint64_t segment) const;
};

}  // namespace synod::follow

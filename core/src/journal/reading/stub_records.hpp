// What a recovery learns from a stub. A stub has no state, so the recovery cannot begin with it.
#pragma once

#include <optional>
#include <vector>

#include <synod/record.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::journal_format {

// The founding and the void rounds that the stub's head names, as records. Damage in a checkpoint
// can leave the head as their only copy.
[[nodiscard]] inline std::vector<Record> records_of_stub(const Snapshot& stub) {
  const std::optional<protocol::SnapshotHead> head = protocol::head_of(stub);
  if (!head.has_value()) return {};
  return {GenesisRecord{head->membership.genesis}, SkipRecord{head->voided, {}}};
}

}  // namespace synod::journal_format

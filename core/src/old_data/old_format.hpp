// The bytes that Synod 0.1 stored, as docs/formats/release-0.1.md describes them. Every function
// takes any bytes, and needs memory only in proportion to them.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include <synod/detail/old_data/label.hpp>
#include <synod/record.hpp>

#include "journal/format.hpp"
#include "protocol/shared/electorates.hpp"

namespace synod::migrate {

// The batches of 0.1 have today's header. These three differ. kOtherVersion: not of 0.1.
[[nodiscard]] journal_format::HeaderKind get_old(std::span<const std::byte> in,
                                                 journal_format::SegmentHeader& header);
[[nodiscard]] journal_format::HeaderKind get_old(std::span<const std::byte> in,
                                                 journal_format::Mark& mark);
[[nodiscard]] journal_format::HeaderKind get_old(std::span<const std::byte> in,
                                                 journal_format::SnapshotHeader& header);

struct OldGenesis {
  GenesisMap map;
  std::uint64_t remembered_rounds = 0;
};

struct OldEntry {
  EntryKind kind = EntryKind::kNoop;  // At most kReadmit.
  old_data::OldId id;
  ComponentTag tag = 0;
  RoundNum last_round = RoundNum::max();
  std::span<const std::byte> payload;
};

// Appends those records of a batch that matter for a migration, as today's. Each entry is a
// *carrier*: a no-op whose payload is the whole entry of 0.1, and whose id depends only on that
// entry's id. Sets `genesis` if the batch has a complete one. False if the body is malformed.
[[nodiscard]] bool decode_old_batch(std::span<const std::byte> body, std::vector<Record>& records,
                                    std::optional<OldGenesis>& genesis);
// A no-op if `carrier` has no payload. The result points into the carrier.
[[nodiscard]] OldEntry carried_by(const Entry& carrier);
[[nodiscard]] std::optional<Readmit> readmit_in(const OldEntry& entry);

struct OldSnapshot {
  RoundNum round;
  OldGenesis genesis;
  std::vector<protocol::IncarnationChange> changes;  // In the order in which they were chosen.
  std::uint64_t remembered_rounds = 0;
  std::vector<old_data::RememberedId> ids;
  Payload state;
};

// `body` is what follows the file's header. The state shares its bytes.
[[nodiscard]] std::optional<OldSnapshot> decode_old_snapshot(const Payload& body);

}  // namespace synod::migrate

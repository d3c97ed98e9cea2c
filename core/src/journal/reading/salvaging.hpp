// Hands what is left of one journal to a recovery (ADR 32).
#pragma once

#include <optional>
#include <vector>

#include <absl/status/status.h>

#include "journal/image.hpp"
#include "protocol/members/salvage.hpp"

namespace synod::journal_format {

// Those of all batches with a valid checksum. Any between them may be missing.
[[nodiscard]] std::vector<Record> sound_records(const Image& image, const Image::Places& places);

struct SalvagedJournal {
  protocol::Salvage::Holding holding;
  bool is_damaged = false;           // Or torn. Its bad batches were skipped.
  RoundNum needed;                   // Its records follow a snapshot of this round.
  std::optional<RoundNum> snapshot;  // The one that was used.
  // For each newer snapshot, the reason why it is of no use. OK stands for a stub.
  std::vector<absl::Status> unused_snapshots;
};

// Adds the journal in `places` to `salvage`, and raises `marked` to the highest commit mark of a
// damaged one. Requires: `scan` is of these files, and its status is OK.
[[nodiscard]] SalvagedJournal salvage_journal(const Image& image, const Image::Places& places,
                                              Scan scan, protocol::Salvage& salvage,
                                              RoundNum& marked);

}  // namespace synod::journal_format

// Compares the files of a disk with the ledger of what was written to them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <synod/entry.hpp>
#include <synod/simulation/simulated_disk.hpp>

#include "simulation/ledger/write_ledger.hpp"

namespace synod::simulation {

// Maps the original names of one journal's files to their present names.
using JournalFiles = std::map<std::string, std::string>;

// The journals on a disk, by the set that a start has made of them; "" is the one in use.
[[nodiscard]] std::map<std::string, JournalFiles> journals_of(const SimulatedDisk::Image& image);

struct FoundBatch {
  const WrittenBatch* written = nullptr;  // Valid until the ledger changes.
  std::string file;
  std::uint64_t segment = 0;
  bool is_sound = false;  // Its bytes, and those of its segment's header, are as they were written.

  [[nodiscard]] bool has_genesis() const;
};

// What is left of one journal.
struct JournalFindings {
  // The last writing of each batch, ascending. A write that was never synced counts if it is whole.
  std::vector<FoundBatch> batches;
  std::uint64_t proven = 0;      // A sound header or mark shows that this batch was synced.
  std::uint64_t summarised = 0;  // A sound mark is the newest, and names this batch.
  bool is_closed = false;        // That mark says that no batch follows.
  std::optional<RoundNum> sound_snapshot;  // The newest one.
  std::optional<RoundNum> newest_snapshot;
  bool has_strays = false;

  // The entries of the sound batches. A committed one has no number, and all others have one.
  [[nodiscard]] std::vector<PlacedEntry> sound_copies() const;
};

[[nodiscard]] JournalFindings compare(const WriteLedger& ledger, const SimulatedDisk::Image& image,
                                      const JournalFiles& files);
// The same for the journal in use.
[[nodiscard]] JournalFindings compare(const WriteLedger& ledger, const SimulatedDisk::Image& image);

}  // namespace synod::simulation

// Says what a damage means according to the manual, from the simulator's own ledger of the writes.
// This is the oracle for faults that damage durable data, so it never asks the journal's readers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <synod/prng.hpp>
#include <synod/simulation/simulated_disk.hpp>
#include <synod/types.hpp>

#include "simulation/ledger/journal_findings.hpp"

namespace synod::simulation {

struct DiskVerdict {
  bool sound = false;         // The memory is intact; otherwise it is damaged, or there is none.
  bool whole = false;         // The newest snapshot and segment are intact too.
  bool repairs = false;       // It is not sound, but the node keeps it and fetches what it lost.
  std::uint64_t last = 0;     // The last batch that it holds,
  std::uint64_t segment = 0;  // and in which segment.
  Incarnation incarnation;    // The memory's incarnation, if it is kept.
  [[nodiscard]] bool is_kept() const { return sound || repairs; }
  friend bool operator==(const DiskVerdict&, const DiskVerdict&) = default;
};

// A journal that is not kept counts as lost in the table of faults (docs/guarantees.md). A disk
// whose last batch is lower than before has forgotten. Other damage must be repaired.
[[nodiscard]] DiskVerdict audit(const WriteLedger& ledger, const SimulatedDisk::Image& image);
// The batches that a start needs: the last usable checkpoint, or batch 1, and all later ones.
[[nodiscard]] std::vector<FoundBatch> batches_in_use(const WriteLedger& ledger,
                                                     const SimulatedDisk::Image& image);

// Whether a journal either notices the change from `before` to `after` or loses nothing by it.
// It may miss rot in last batches that no mark names yet, or a second change that hides the first.
[[nodiscard]] bool is_noticed(const DiskVerdict& before, const DiskVerdict& after);

// A change to an image. The draw functions return an empty name if they find nothing to damage.
struct Damage {
  std::string name;
  std::uint64_t offset = 0;
  Bytes bytes;                 // The new content.
  bool is_unreadable = false;  // The content only stands for what a start puts in its place.
  bool is_foreign = false;     // The content comes from an earlier journal of the node.
};
[[nodiscard]] Damage draw_rot(Prng& prng, const SimulatedDisk::Image& image,
                              std::uint64_t bytes_max);
// The sector in which `rot` begins becomes unreadable instead.
[[nodiscard]] Damage as_unreadable(const Damage& rot, const SimulatedDisk& disk);
// A wrong result for a read: one sector, or the whole file, from another place.
[[nodiscard]] Damage draw_misread(Prng& prng, const SimulatedDisk::Image& image);
void apply(const Damage& damage, SimulatedDisk::Image& image);
void apply(const Damage& damage, SimulatedDisk& disk);
// Requires: both images have the same files, with the same sizes.
[[nodiscard]] std::uint64_t changed_bytes(const SimulatedDisk::Image& before,
                                          const SimulatedDisk::Image& after);

// The length of a file without its trailing zeros.
[[nodiscard]] std::uint64_t used_bytes(const Bytes& content);
// The same, but a segment's stale sectors count as zeros.
[[nodiscard]] std::uint64_t used_bytes(const std::string& name, const Bytes& content);

}  // namespace synod::simulation

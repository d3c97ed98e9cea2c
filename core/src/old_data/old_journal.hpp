// Reads one journal of Synod 0.1, and changes nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include "old_data/old_format.hpp"

namespace synod::migrate {

struct OldFiles {
  std::vector<std::string> names;  // Sorted.
  // Fewer than `size` bytes only at the end of the file.
  std::function<absl::StatusOr<Bytes>(const std::string& name, std::uint64_t offset,
                                      std::uint64_t size)>
      read;
};

struct OldJournal {
  journal_format::Owner owner;  // Nil if no file has a sound header.
  Incarnation incarnation;
  std::optional<OldGenesis> genesis;  // If the node knew that its cluster was founded.
  std::vector<Record> records;        // Of the chain, with carriers for entries.
  RoundNum needed;                    // The records follow a snapshot of this round.
  std::optional<OldSnapshot> snapshot;

  // Something that the node may have acknowledged is lost. Then there is a flaw.
  bool is_damaged = false;
  bool is_doubtful = false;        // Something bad follows the chain: a torn write, or damage.
  std::vector<Record> strays;      // If damaged: from the sound batches outside the chain.
  std::vector<std::string> flaws;  // Each begins with the name of a file.
};

// Reads the files whose names begin with `prefix`: it is empty, or names a set that a start has set
// aside. It holds the records, one snapshot, and 256 KiB or one batch of a segment. Fails if a read
// does, or with FailedPrecondition if a file is of another release.
[[nodiscard]] absl::StatusOr<OldJournal> read_old_journal(const OldFiles& files,
                                                          const std::string& prefix = {});
// The prefixes of the journals that starts have set aside.
[[nodiscard]] std::vector<std::string> sets_aside(const std::vector<std::string>& names);

}  // namespace synod::migrate

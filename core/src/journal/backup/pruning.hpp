// The rule that removes old backups, those of a node and those of groups (ADR 39).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <synod/file_system.hpp>

#include "journal/backup/completeness.hpp"

namespace synod::journal_format {

struct Pruning {
  FileSystem& files;
  std::vector<std::string> names;  // Oldest first, and without the backup that was just made.
  std::uint32_t keep;
  Completeness& best;  // Of the new backup at first. It rises with each backup that stays.
  std::uint64_t beginning_bytes;
  // Gets that many bytes of a file. It returns nothing if the file is somebody else's.
  std::function<std::optional<Completeness>(std::span<const std::byte>)> recognize;
};

// The last `keep` backups stay, and so does each older one that is better than all newer ones. A
// file that cannot be read may be the last complete backup, or none at all: it stays, and does not
// count as one that is kept. The first removal that fails ends the work.
void prune_backups(Pruning pruning, FileSystem::Done done);

}  // namespace synod::journal_format

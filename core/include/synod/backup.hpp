// File: backup.hpp
//
// A backup is one file with a snapshot, outside the journal. `synod-journal recover` makes a new
// cluster from it (docs/how-to/recover.md).
#pragma once

#include <cstdint>
#include <string>

#include <synod/types.hpp>

namespace synod {

struct BackupOptions {
  static constexpr std::uint32_t kKeepAll = UINT32_MAX;

  // How many backups of this cluster stay in the directory: those of the highest rounds. At least
  // 1. kKeepAll keeps all. The last complete backup stays too, if all later ones are stale.
  std::uint32_t keep = 3;
};

// A backup that is whole and durable.
struct Backup {
  std::string path;
  RoundNum round;           // The last round whose entry it contains.
  std::uint64_t bytes = 0;  // The file's size.
  // True if it may lack entries that were acknowledged before it began. Otherwise it is complete.
  bool is_stale = false;
  SYNOD_PRINTED(path, round, bytes, is_stale);
};

}  // namespace synod

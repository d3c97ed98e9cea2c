// Reads the old directories of `synod migrate` one at a time, and says what each holds.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include "old_data/migration.hpp"
#include "tools/migrate/path_lock.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// No node can start with a directory that was added, as long as this object lives.
class OldDirectories {
 public:
  // With `is_forced`, it also uses what is sound in damaged journals, and those that were set
  // aside.
  OldDirectories(migrate::Migration& migration, bool is_forced, Output& output)
      : migration_(migration), is_forced_(is_forced), output_(output) {}

  // DataLoss if the journal is damaged. The message names the directory.
  [[nodiscard]] absl::Status add(const std::string& directory);

 private:
  [[nodiscard]] absl::Status lock(const std::string& directory);
  [[nodiscard]] absl::Status read(const std::string& directory);
  [[nodiscard]] absl::Status add(const std::string& directory, const std::string& prefix,
                                 migrate::OldJournal journal);

  migrate::Migration& migration_;
  bool is_forced_;
  Output& output_;
  std::vector<std::string> directories_;
  std::deque<PathLock> locks_;
};

}  // namespace synod::tools

// What one backup, or the directory of one machine, holds of each group.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <synod/groups/group_id.hpp>

#include "groups/backup/import_file.hpp"
#include "tools/journal/survivors.hpp"

namespace synod::tools {

struct GroupRemains {
  struct Saved {
    RoundNum round;
    std::function<absl::StatusOr<SnapshotPtr>()> load;  // An error names the file.
  };
  struct Log {
    std::vector<Record> records;
    RoundNum needed;  // They follow a snapshot of this round.
  };

  std::vector<Saved> snapshots;
  std::vector<Log> logs;
};

struct MachineSource {
  std::string path;
  NodeId machine = {};
  std::string cluster = {};  // Its name; only a backup has it.
  bool is_backup = false;
  std::map<groups::GroupId, GroupRemains> groups = {};
  std::set<groups::GroupId> removed = {};
  std::set<groups::GroupId> violated = {};
  std::vector<groups::ImportFile> recoveries = {};  // Only the catalog knows which have begun.
};

// `path` is a backup, a host's directory, or its folder `groups` alone. Adds group 0 to `machines`.
// The result has the logs and small snapshots of a directory in memory.
[[nodiscard]] absl::StatusOr<MachineSource> read_machine(const std::string& path,
                                                         Survivors& machines, Output& output);

}  // namespace synod::tools

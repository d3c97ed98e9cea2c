// File: host_options.hpp
//
// What a host of groups is given.
//
// HostOptions::memory_bytes does not cover states and their databases, tables of sessions,
// snapshots in transit, waiting messages, or the log of groups::memories(). Nor does it cover a
// start, which reads the whole shared journal.
#pragma once

#include <cstdint>
#include <string>

#include <synod/groups/group_plan.hpp>
#include <synod/groups/host_status.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/node_options.hpp>

namespace synod::groups {

struct HostOptions {
  // Required. Those of group 0: this machine's id, the cluster's name, and the founders or peers
  // with their addresses. The other groups start from its `limits`, `tuning`, `doubt`,
  // `write_path`, `log` and `watch`, so `log` may run on several threads at once. `tuning.rests` is
  // ignored. With shared_journal(), set `watch.notes_directory`, or a group that crashes does so at
  // each start.
  NodeOptions machines = {};
  // No creation or move through this host gives a machine more groups.
  std::uint64_t groups_max = 16'384;
  LinkOptions links = {};           // How the groups share this machine's connections.
  PlacementOptions placement = {};  // How copies and leads spread over the machines.
  // Tuning::rests for all groups but group 0, which never rests.
  bool rests = true;
  // For the entries and records that all groups but group 0 hold in memory (ADR 68). At least 1
  // MiB.
  std::uint64_t memory_bytes = 512u << 20;
  // The copies of a group go to different zones, and then to different racks, as far as there are
  // such. Each name has up to 64 letters, digits and characters of "-_.". Empty: this machine
  // shares none with another.
  std::string zone = {};
  std::string rack = {};  // Within its zone.
  // The groups with a state on disk that this machine takes. 0: as many as the process's limits on
  // descriptors and threads allow for states in SQLite.
  std::uint64_t disk_groups_max = 0;
};

}  // namespace synod::groups

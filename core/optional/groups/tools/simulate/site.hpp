// What all simulated machines share.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <synod/groups/group_plan.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/simulation/detail/state_on_disk.hpp>

#include "groups/catalog/domains.hpp"
#include "groups/machine/environment.hpp"
#include "simulation/world.hpp"

namespace synod::groups {
struct ImportFile;
}  // namespace synod::groups

namespace synod::groups::simulated {

class SiteAudit;

inline constexpr const char* kSiteName = "site";

struct Site : simulation::Surroundings {
  explicit Site(std::uint64_t seed) : Surroundings(seed, Limits()), prng(seed) {}

  void after(Duration delay, simulation::Lane& lane, simulation::Work work) {
    scheduler.at(scheduler.now().after(delay), lane, std::move(work));
  }
  // Adds a line to the trace, if there is one.
  void tell(NodeId machine, GroupId group, std::string_view text) const {
    if (trace == nullptr) return;
    trace(std::to_string(scheduler.now().microseconds()) + "us m" + to_string(machine) + " g" +
          std::to_string(group.value()) + " " + std::string(text));
  }
  [[nodiscard]] bool has_database(const std::string& kind) const {
    return state_on_disk != nullptr && disk_kinds.contains(kind);
  }

  Prng prng;
  Limits limits;
  Tuning tuning;
  PlacementOptions placement;
  LinkOptions links;
  std::uint64_t groups_max = 16'384;
  std::uint8_t format = kNewestFormat;  // The machines take it for that of group 0. Only raise it.
  Domains domains;
  std::set<std::string> disk_kinds;  // Their states count as on disk.
  std::uint64_t disk_groups_max = 16'384;
  std::uint64_t memory_bytes = 512u << 20;
  std::uint64_t segment_bytes = 64u << 10;
  std::uint64_t small_snapshot_bytes_max = 16u << 10;
  std::vector<Member> founders;  // Other machines have them as peers.
  // The state of a group of some kind, on some machine. An error fails the group there.
  std::function<absl::StatusOr<std::unique_ptr<StateMachine>>(NodeId, const NodeRecipe&)> states;
  // If set, the groups of `disk_kinds` have this state instead. Requires: an audit.
  std::function<std::unique_ptr<simulation::StateOnDisk>()> state_on_disk;
  // For all nodes, also those of group 0.
  std::function<std::vector<std::unique_ptr<Decoration>>()> decorations;
  // A machine has written the file of a recovery. It may be null.
  std::function<void(const ImportFile&)> on_recovery_file;
  bool has_had_full_disk = false;
  SiteAudit* audit = nullptr;  // Null: nothing is checked.
  std::function<void(std::string_view)> trace;
};

}  // namespace synod::groups::simulated

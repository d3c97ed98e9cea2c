// What the parts of a Machine share: options, timers, and what it knows of the cluster.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include <synod/limits.hpp>
#include <synod/runtime.hpp>
#include <synod/tuning.hpp>

#include "groups/catalog/balancer.hpp"
#include "groups/machine/environment.hpp"

namespace synod::groups {

// From HostOptions.
struct MachineOptions {
  NodeId id;
  std::string cluster;
  Limits limits = {};
  Tuning tuning = {};
  std::uint64_t groups_max = 0;
  PlacementOptions placement = {};
};

class MachineShared {
 public:
  // It uses `runtime` until close().
  MachineShared(MachineOptions given, Runtime& runtime, Environment& process);

  const MachineOptions options;
  Environment& environment;

  [[nodiscard]] Timestamp now() const { return runtime_ != nullptr ? runtime_->now() : closed_at_; }
  // close() runs the tasks that still wait, so each must check is_closed().
  void after(Duration delay, Task task);
  void post(Task task) { environment.way_back()(std::move(task)); }
  void close();
  [[nodiscard]] bool is_closed() const { return runtime_ == nullptr; }

  // Null while the node of group 0 has no state, or an older one than before.
  [[nodiscard]] const Catalog* catalog() const;
  // Notes a change of the catalog.
  void follow(const Catalog& catalog, std::optional<GroupId> changed);
  // Calls `reply` with a catalog that has all that was recorded before this call.
  void read(Reply<absl::StatusOr<const Catalog*>> reply);
  // Appends it with others, and repeats that until it is recorded.
  void tell(CatalogChange change);

  // Asks the node of group 0 for the next four.
  void look_at_machines();
  [[nodiscard]] const Machines& machines() const { return machines_; }
  // Whether the members, or those that are heard, have changed since the last call, if only
  // briefly.
  [[nodiscard]] bool take_change_of_machines() { return std::exchange(have_changed_, false); }
  [[nodiscard]] bool leads_machines() const { return leads_machines_; }
  // Whether each machine is heard, or has had time for that.
  [[nodiscard]] bool knows_who_runs() const;

 private:
  void wake();
  void append_told();

  Runtime* runtime_;  // Null once it is closed.
  Timestamp closed_at_;
  std::multimap<Timestamp, Task> timers_;

  RoundNum followed_;
  CatalogChanges told_;
  bool is_telling_ = false;

  Machines machines_;
  bool have_changed_ = false;
  bool leads_machines_ = false;
  Timestamp newest_since_;  // When this machine learned of the newest member.
  std::map<NodeId, Timestamp> heard_at_;
  std::map<NodeId, Timestamp> shunned_until_;
};

[[nodiscard]] absl::Status host_is_shut_down();

}  // namespace synod::groups

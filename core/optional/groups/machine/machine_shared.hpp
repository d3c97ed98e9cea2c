// What the parts of a Machine share: options, timers, and what it knows of the cluster.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/limits.hpp>
#include <synod/runtime.hpp>
#include <synod/tuning.hpp>

#include "groups/catalog/balancer.hpp"
#include "groups/machine/environment.hpp"
#include "groups/machine/herald.hpp"
#include "groups/machine/outages.hpp"
#include "groups/machine/probation.hpp"

namespace synod::groups {

// From HostOptions.
struct MachineOptions {
  NodeId id;
  std::string cluster;
  Limits limits = {};
  Tuning tuning = {};
  std::uint64_t groups_max = 0;
  PlacementOptions placement = {};
  Domain domain = {};
  std::uint64_t disk_groups_max = 0;  // Here, 0 means none.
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
  // The only way into the catalog.
  void append(const CatalogChanges& changes, Reply<absl::Status> reply);
  // Appends it with others, and repeats that until it is recorded.
  void tell(CatalogChange change);

  // Asks the node of group 0 for the next seven.
  void look_at_machines();
  [[nodiscard]] const Machines& machines() const { return machines_; }
  // That of group 0, so all machines support it. 0: it is not known yet.
  [[nodiscard]] std::uint8_t format() const { return format_; }
  // Whether the format, the members, or those that are heard or slow, have changed since the last
  // call, if only briefly.
  [[nodiscard]] bool take_change_of_machines() { return std::exchange(have_changed_, false); }
  [[nodiscard]] bool leads_machines() const { return leads_machines_; }
  // Whether this machine is slow, or has been so lately.
  [[nodiscard]] bool is_on_probation() const { return is_on_probation_; }
  // Whether that machine is heard, and not slow.
  [[nodiscard]] bool is_fit(NodeId machine) const;
  // Whether each machine is heard, or has had time for that.
  [[nodiscard]] bool knows_who_runs() const;

  [[nodiscard]] std::unique_ptr<Decoration> make_herald() const;
  // Null unless the node of group 0 runs, and so has its decorations.
  [[nodiscard]] DecorationContext* context_of_machines() const { return board_->context; }
  // look_at_machines() takes it from then on.
  void post_bulletin(Bulletin own) { board_->posted[options.id] = {std::move(own), now()}; }
  // Sends the one that was last posted.
  void send_bulletin();
  // Whether each other machine that is heard has sent one since then.
  [[nodiscard]] bool has_bulletins_since(Timestamp since) const;

  // Keep it while a node with a state on disk exists. Null: the machine has no room for one.
  [[nodiscard]] std::shared_ptr<const void> take_room_on_disk() const;

 private:
  void wake();
  void append_told();
  void judge_speed(const std::vector<NodeId>& slow, Timestamp moment);
  void judge_silences(Timestamp moment);
  void read_bulletins(Timestamp moment);

  Runtime* runtime_;  // Null once it is closed.
  Timestamp closed_at_;
  std::multimap<Timestamp, Task> timers_;

  RoundNum followed_;
  CatalogChanges told_;
  bool is_telling_ = false;

  Machines machines_;
  std::uint8_t format_ = 0;
  bool have_changed_ = false;
  bool leads_machines_ = false;
  Timestamp newest_since_;  // When this machine learned of the newest member.
  std::map<NodeId, Timestamp> heard_at_;
  std::map<NodeId, Timestamp> shunned_until_;
  std::vector<NodeId> slow_;
  Probation probation_;
  bool is_on_probation_ = false;
  Timestamp looked_at_;
  Outages outages_{options.placement};
  std::shared_ptr<BulletinBoard> board_ = std::make_shared<BulletinBoard>();
  // Each further owner is a node with a state on disk.
  std::shared_ptr<const bool> room_on_disk_ = std::make_shared<const bool>();
};

[[nodiscard]] absl::Status host_is_shut_down();

}  // namespace synod::groups

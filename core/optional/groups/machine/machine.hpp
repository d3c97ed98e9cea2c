// All that one machine decides about groups. It has no thread, clock or socket of its own.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <synod/groups/host_status.hpp>

#include "groups/machine/courier.hpp"
#include "groups/machine/local_groups.hpp"
#include "groups/machine/machine_shared.hpp"

namespace synod::groups {

// It runs the local groups, and the Balancer while this machine leads group 0. All calls and
// replies are on the thread of group 0, and Host describes them. machine_requests.cpp has those
// that change the catalog.
class Machine {
 public:
  // `runtime` is on that thread too, and its timer is this object's until close().
  Machine(MachineOptions options, Runtime& runtime, Environment& environment)
      : shared_(std::move(options), runtime, environment) {}

  // The node of group 0 needs these decorations.
  [[nodiscard]] std::unique_ptr<Decoration> make_herald() const { return shared_.make_herald(); }
  [[nodiscard]] std::unique_ptr<Decoration> make_courier() const {
    return std::make_unique<Courier>(mailbox_);
  }
  // `control` is among the decorations of group 0. The machine guards its commands, and takes the
  // votes of dead machines through it.
  void steer(MemberControl& control);
  // As Catalog::Local::on_change. It acts only later.
  void follow(const Catalog& catalog, std::optional<GroupId> changed);
  // Call it once, when the node of group 0 has started. `stored` have a storage here.
  void start(const std::vector<GroupId>& stored);
  // Stops all groups, but not group 0. Called once.
  void close(Task done);

  // --- These require start(), and no close() ---
  void create(std::vector<GroupId> groups, GroupPlan plan, Reply<absl::Status> reply);
  void adopt(GroupId group, const AdoptedGroup& adopted, Reply<absl::Status> reply);
  void remove(GroupId group, Reply<absl::Status> reply);
  void move(GroupId group, NodeId from, NodeId to, Duration wait, Reply<absl::Status> reply);
  void drain(NodeId machine, Duration wait, Reply<absl::StatusOr<Remainder>> reply);
  void undrain(NodeId machine, Reply<absl::Status> reply);
  void suspend(GroupId group, bool is_suspended, Reply<absl::Status> reply);
  void set_copies(std::vector<GroupId> groups, std::uint32_t copies, Reply<absl::Status> reply);
  void check_removal(std::vector<NodeId> going, Reply<absl::Status> reply);
  // A stall of the group's node has begun or ended.
  void note_stall(GroupId group);
  void open(GroupId group, Reply<absl::StatusOr<GroupNodePtr>> reply);
  void inspect(GroupId group, Reply<absl::StatusOr<GroupNodePtr>> reply);
  void locate(GroupId group, Reply<absl::StatusOr<GroupLocation>> reply);
  void list(Reply<absl::StatusOr<std::vector<GroupLocation>>> reply);

  // It sets `groups`, `placement` and `machines`.
  void status(Reply<HostStatus> reply);
  // For the scrub.
  [[nodiscard]] std::pair<GroupId, GroupNodePtr> next_on_disk(GroupId after) const {
    return groups_.next_on_disk(after);
  }
  // For a recovery.
  [[nodiscard]] const MachineShared& shared() const { return shared_; }
  [[nodiscard]] MachineShared& shared() { return shared_; }
  [[nodiscard]] Mailbox& mailbox() { return *mailbox_; }
  // The group starts before the others, if it waits. Null if this machine has no copy of it.
  [[nodiscard]] const LocalGroup* hurry(GroupId group);
  [[nodiscard]] bool is_leaving(GroupId group) const { return groups_.is_leaving(group); }

 private:
  // --- machine.cpp ---
  void catch_up();
  void tick();
  void look_soon();
  void look();
  // As MachineShared::look_at_machines(), with a new bulletin of this machine.
  void look_around();
  void tell_domain(const Catalog& catalog);
  void balance(const Catalog& catalog);
  void confirm_drain(const Catalog& catalog);
  // As open(), with a read if the group is not known here.
  void find(GroupId group, Reply<absl::StatusOr<LocalGroup*>> reply);

  // --- machine_voters.cpp ---
  [[nodiscard]] absl::Status check_roster(const Roster& before, const Roster& after) const;
  // These two require that the node of group 0 runs, and leads.
  void demote_dead_machine();
  void pass_lead_of_machines();

  // --- machine_requests.cpp ---
  void record(CatalogChange change, Reply<absl::Status> reply);
  [[nodiscard]] absl::Status check_plan(const std::vector<GroupId>& groups,
                                        const GroupPlan& plan) const;
  // Ok if they are all members of group 0. It reads only if they do not seem to be.
  void check_machines(std::vector<NodeId> machines, std::size_t count, Reply<absl::Status> reply);
  void place(Creation creation, Reply<absl::Status> reply);
  [[nodiscard]] absl::Status check_room_on_disk(const Creation& creation) const;
  // What the catalog cannot check, because its entries of older formats must keep their results.
  [[nodiscard]] absl::Status check_target(const Departure& departure) const;
  void await_bulletins(std::vector<NodeId> going, Timestamp since, Reply<absl::Status> reply);
  void await_move(const Departure& departure, Timestamp deadline, Reply<absl::Status> reply);
  void await_drain(NodeId machine, Timestamp deadline, Reply<absl::StatusOr<Remainder>> reply);

  MachineShared shared_;
  LocalGroups groups_{shared_};
  std::shared_ptr<Mailbox> mailbox_ = std::make_shared<Mailbox>();
  MemberControl* member_control_ = nullptr;
  // Each further owner is a demotion under way.
  std::shared_ptr<const bool> demotion_ = std::make_shared<const bool>();
  Timestamp may_pass_lead_at_;
  bool has_begun_ = false;
  bool is_look_due_ = false;
  bool is_balancing_ = false;
  bool is_confirming_ = false;
  bool is_telling_domain_ = false;
  // With these, the balancer had nothing to do.
  std::optional<std::pair<RoundNum, Machines>> balanced_;
};

}  // namespace synod::groups

// The calls that change the catalog.
#include <algorithm>
#include <utility>

#include "groups/catalog/soundness.hpp"
#include "groups/machine/machine.hpp"

namespace synod::groups {
namespace {

constexpr std::size_t kKindBytesMax = 64;
constexpr std::size_t kGroupsPerCreationMax = 65'536;
constexpr Duration kCallerLooksEvery = std::chrono::milliseconds(50);

// So that two plans for the same group are equal.
GroupPlan normalized(GroupPlan plan) {
  std::ranges::sort(plan.members, {}, &Member::id);
  for (Member& member : plan.members) member.address.clear();
  return plan;
}

std::string refusal_of_plan(const GroupPlan& plan, std::size_t members_max) {
  if (plan.kind.size() > kKindBytesMax) {
    return "the name of a kind has at most " + std::to_string(kKindBytesMax) + " bytes";
  }
  if (plan.members.empty() == (plan.copies == 0)) return "a plan has either members or copies";
  if (plan.copies > members_max) {
    return "Limits::members_max allows " + std::to_string(members_max) + " copies";
  }
  Cluster cluster{plan.members, plan.policy};
  for (std::uint64_t id = 1; id <= plan.copies; ++id) cluster.members.push_back({NodeId(id)});
  return refusal(cluster, members_max);
}

absl::Status check_are_members(const std::vector<NodeId>& ids, const Machines& machines) {
  for (const NodeId id : ids) {
    if (machines.members.contains(id)) continue;
    return absl::InvalidArgumentError("node " + to_string(id) + " is none of the machines");
  }
  return absl::OkStatus();
}

// A machine without room counts as unheard, so the catalog takes it only if it must.
void name_candidates(Creation& creation, const Catalog* catalog, const Machines& machines) {
  const bool is_on_disk = catalog != nullptr && machines.disk_kinds.contains(creation.plan.kind);
  DiskCopies copies = is_on_disk ? machines.disk_copies(*catalog) : DiskCopies();
  for (const NodeId machine : machines.members) {
    const bool fits = machines.heard.contains(machine) && machines.has_space(machine, 0) &&
                      (!is_on_disk || copies[machine] < machines.disk_groups_max_of(machine));
    (fits ? creation.heard : creation.unheard).push_back(machine);
  }
}

}  // namespace

void Machine::record(CatalogChange change, Reply<absl::Status> reply) {
  shared_.append({std::move(change)}, std::move(reply));
}

absl::Status Machine::check_plan(const std::vector<GroupId>& groups, const GroupPlan& plan) const {
  if (groups.empty() || groups.size() > kGroupsPerCreationMax) {
    return absl::InvalidArgumentError("one call creates from 1 to " +
                                      std::to_string(kGroupsPerCreationMax) + " groups");
  }
  if (std::ranges::contains(groups, GroupId(0))) {
    return absl::InvalidArgumentError("group 0 is that of the machines: choose another id");
  }
  const std::string wrong = refusal_of_plan(plan, shared_.options.limits.members_max);
  if (wrong.empty()) return shared_.environment.check_kind(plan.kind);
  return absl::InvalidArgumentError("cannot create " + describe(groups.front()) + ": " + wrong);
}

void Machine::check_machines(std::vector<NodeId> machines, std::size_t count,
                             Reply<absl::Status> reply) {
  shared_.look_at_machines();
  const Machines& known = shared_.machines();
  if (has_begun_ && known.members.size() >= count && check_are_members(machines, known).ok()) {
    return reply(absl::OkStatus());
  }
  shared_.read([this, machines = std::move(machines),
                reply = std::move(reply)](const absl::StatusOr<const Catalog*>& catalog) mutable {
    if (!catalog.ok()) return reply(catalog.status());
    shared_.look_at_machines();
    reply(check_are_members(machines, shared_.machines()));
  });
}

// --- Creating and removing -----------------------------------------------------------------------

void Machine::create(std::vector<GroupId> groups, GroupPlan plan, Reply<absl::Status> reply) {
  Creation creation{std::move(groups), normalized(std::move(plan)), shared_.options.groups_max};
  if (absl::Status wrong = check_plan(creation.groups, creation.plan); !wrong.ok()) {
    return reply(std::move(wrong));
  }
  std::vector<NodeId> named = ids_of(creation.plan.members);
  const std::size_t copies = creation.plan.copies;
  check_machines(std::move(named), copies,
                 [this, creation = std::move(creation),
                  reply = std::move(reply)](const absl::Status& status) mutable {
                   status.ok() ? place(std::move(creation), std::move(reply)) : reply(status);
                 });
}

// Right after a start, a machine that runs may not be heard yet, and would get too few groups.
void Machine::place(Creation creation, Reply<absl::Status> reply) {
  if (shared_.is_closed()) return reply(host_is_shut_down());
  if (creation.plan.copies != 0) shared_.look_at_machines();
  if (creation.plan.copies != 0 && !shared_.knows_who_runs()) {
    return shared_.after(kCallerLooksEvery, [this, creation = std::move(creation),
                                             reply = std::move(reply)]() mutable {
      place(std::move(creation), std::move(reply));
    });
  }
  if (creation.plan.copies != 0) name_candidates(creation, shared_.catalog(), shared_.machines());
  if (absl::Status room = check_room_on_disk(creation); !room.ok()) return reply(std::move(room));
  record(std::move(creation), std::move(reply));
}

// If two creations pass at once, a machine still starts no more nodes than it has room for.
absl::Status Machine::check_room_on_disk(const Creation& creation) const {
  const Machines& machines = shared_.machines();
  const Catalog* const catalog = shared_.catalog();
  if (catalog == nullptr || !machines.disk_kinds.contains(creation.plan.kind)) {
    return absl::OkStatus();
  }
  const auto made = catalog->draft(creation);
  if (!made.ok()) return absl::OkStatus();  // Only the entry's outcome is up to date.
  DiskCopies copies = machines.disk_copies(*catalog);
  for (const auto& [group, drafted] : *made) {
    for (const Member& member : drafted.members) {
      const std::uint64_t limit = machines.disk_groups_max_of(member.id);
      if (++copies[member.id] <= limit) continue;
      return absl::ResourceExhaustedError("cannot create " + describe(group) + ": " +
                                          std::string(no_room_on_disk(member.id, limit).message()));
    }
  }
  return absl::OkStatus();
}

void Machine::adopt(GroupId group, const AdoptedGroup& adopted, Reply<absl::Status> reply) {
  const GroupPlan plan{.kind = adopted.kind, .copies = adopted.copies};
  if (absl::Status wrong = check_plan({group}, plan); !wrong.ok()) return reply(std::move(wrong));
  const std::string name = "cannot adopt " + describe(group);
  if (adopted.identity == ClusterId() || adopted.cluster.empty() ||
      adopted.cluster.size() > kClusterBytesMax) {
    return reply(absl::InvalidArgumentError(name + ": it needs an identity, and a name of up to " +
                                            std::to_string(kClusterBytesMax) + " bytes"));
  }
  const Catalog* const catalog = shared_.catalog();
  if (!groups_.was_stored(group) && (catalog == nullptr || catalog->find(group) == nullptr)) {
    return reply(absl::FailedPreconditionError(name + ": this machine has no storage of it"));
  }
  const MachineOptions& options = shared_.options;
  record(Adoption{group, options.id, plan, adopted.cluster, adopted.identity, options.groups_max},
         std::move(reply));
}

void Machine::remove(GroupId group, Reply<absl::Status> reply) {
  record(Removal{group}, std::move(reply));
}

void Machine::suspend(GroupId group, bool is_suspended, Reply<absl::Status> reply) {
  record(Suspension{group, is_suspended}, std::move(reply));
}

void Machine::set_copies(std::vector<GroupId> groups, std::uint32_t copies,
                         Reply<absl::Status> reply) {
  if (groups.empty() || groups.size() > kGroupsPerCreationMax) {
    return reply(absl::InvalidArgumentError("one call changes from 1 to " +
                                            std::to_string(kGroupsPerCreationMax) + " groups"));
  }
  if (const std::size_t most = shared_.options.limits.members_max; copies == 0 || copies > most) {
    return reply(
        absl::InvalidArgumentError("a group has from 1 to " + std::to_string(most) + " copies"));
  }
  check_machines({}, copies,
                 [this, resizing = Resizing{std::move(groups), copies},
                  reply = std::move(reply)](const absl::Status& status) mutable {
                   if (!status.ok()) return reply(status);
                   const std::size_t machines = shared_.machines().members.size();
                   if (resizing.copies <= machines) {
                     return record(std::move(resizing), std::move(reply));
                   }
                   reply(absl::FailedPreconditionError("each copy needs a machine, and there are " +
                                                       std::to_string(machines)));
                 });
}

// --- Moving --------------------------------------------------------------------------------------

void Machine::move(GroupId group, NodeId from, NodeId to, Duration wait,
                   Reply<absl::Status> reply) {
  const Departure departure{group, from, to, shared_.options.groups_max};
  Reply<absl::Status> recorded = [this, departure, deadline = shared_.now().after(wait),
                                  reply = std::move(reply)](const absl::Status& status) mutable {
    status.ok() ? await_move(departure, deadline, std::move(reply)) : reply(status);
  };
  check_machines(
      {to}, 0,
      [this, departure, recorded = std::move(recorded)](const absl::Status& status) mutable {
        const absl::Status fits = status.ok() ? check_target(departure) : status;
        fits.ok() ? record(departure, std::move(recorded)) : recorded(fits);
      });
}

absl::Status Machine::check_target(const Departure& departure) const {
  const Catalog* const catalog = shared_.catalog();
  const GroupRecord* const known = catalog != nullptr ? catalog->find(departure.group) : nullptr;
  const NodeId to = departure.to;
  if (known == nullptr || known->has_copy_on(to) || !known->has_member(departure.from)) {
    return absl::OkStatus();
  }
  const Machines& machines = shared_.machines();
  const std::string name = "cannot move " + describe(departure.group) + ": ";
  const std::uint64_t limit = machines.disk_groups_max_of(to);
  if (machines.disk_kinds.contains(known->plan.kind) &&
      machines.disk_copies(*catalog)[to] >= limit) {
    return absl::ResourceExhaustedError(name + std::string(no_room_on_disk(to, limit).message()));
  }
  if (!machines.has_space(to, 0)) {
    return absl::ResourceExhaustedError(name + "the disk of " + machine_name(to) +
                                        " is nearly full");
  }
  const auto crowding = [&](NodeId machine) {
    return crowding_of(machine, known->members, catalog->domains(), departure.from);
  };
  if (known->plan.copies == 0 || crowding(to) <= crowding(departure.from)) return absl::OkStatus();
  return absl::FailedPreconditionError(
      name + machine_name(to) + " shares a zone or a rack with another copy: choose another");
}

void Machine::await_move(const Departure& departure, Timestamp deadline,
                         Reply<absl::Status> reply) {
  if (shared_.is_closed()) return reply(host_is_shut_down());
  const std::string name =
      "the move of " + describe(departure.group) + " to " + machine_name(departure.to);
  if (const Catalog* const catalog = shared_.catalog()) {
    const GroupRecord* const known = catalog->find(departure.group);
    if (known == nullptr) return reply(catalog->absence_of(departure.group));
    if (known->has_member(departure.to)) return reply(absl::OkStatus());
    if (!known->has_copy_on(departure.to)) {
      return reply(absl::AbortedError(name +
                                      " was given up: that machine is down, drained, full or cut "
                                      "off from a member, or its log has the reason"));
    }
  }
  if (shared_.now() >= deadline) {
    return reply(absl::DeadlineExceededError(name + " is recorded, and goes on"));
  }
  shared_.after(kCallerLooksEvery, [this, departure, deadline, reply = std::move(reply)]() mutable {
    await_move(departure, deadline, std::move(reply));
  });
}

// --- Draining ------------------------------------------------------------------------------------

void Machine::drain(NodeId machine, Duration wait, Reply<absl::StatusOr<Remainder>> reply) {
  Reply<absl::Status> recorded = [this, machine, deadline = shared_.now().after(wait),
                                  reply = std::move(reply)](const absl::Status& status) mutable {
    status.ok() ? await_drain(machine, deadline, std::move(reply)) : reply(status);
  };
  check_machines(
      {machine}, 0,
      [this, machine, recorded = std::move(recorded)](const absl::Status& status) mutable {
        if (!status.ok()) return recorded(status);
        record(Drain{machine, DrainStage::kBegun}, std::move(recorded));
      });
}

void Machine::await_drain(NodeId machine, Timestamp deadline,
                          Reply<absl::StatusOr<Remainder>> reply) {
  if (shared_.is_closed()) return reply(host_is_shut_down());
  const std::string name = "the drain of " + machine_name(machine);
  std::string left = "this machine has lost its copy of the catalog";
  if (const Catalog* const catalog = shared_.catalog()) {
    const auto drain = catalog->drains().find(machine);
    const Machines& machines = shared_.machines();
    const bool is_member = machines.members.contains(machine);
    if (drain == catalog->drains().end() && is_member) {
      return reply(absl::AbortedError(name + " was undone"));
    }
    const MachineOptions& options = shared_.options;
    const Balancer::DrainProgress progress =
        Balancer(*catalog, machines, options.placement, options.groups_max).progress_of(machine);
    const bool may_lead =
        is_member && machines.heard.contains(machine) && drain->second == DrainStage::kBegun;
    const bool has_work = progress.copies > 0 || progress.leads > 0;
    if (!has_work && !may_lead && shared_.knows_who_runs()) return reply(progress.remainder);
    left = has_work ? std::to_string(progress.copies) + " copies and " +
                          std::to_string(progress.leads) + " leads have yet to move"
                    : "it has yet to hand some groups over to their next leaders";
  }
  if (shared_.now() >= deadline) {
    return reply(absl::DeadlineExceededError(name + " is recorded, and goes on: " + left));
  }
  shared_.after(4 * kCallerLooksEvery,
                [this, machine, deadline, reply = std::move(reply)]() mutable {
                  await_drain(machine, deadline, std::move(reply));
                });
}

void Machine::undrain(NodeId machine, Reply<absl::Status> reply) {
  record(Drain{machine, DrainStage::kNone}, std::move(reply));
}

// --- Removing machines ---------------------------------------------------------------------------

void Machine::check_removal(std::vector<NodeId> going, Reply<absl::Status> reply) {
  shared_.read([this, going = std::move(going),
                reply = std::move(reply)](const absl::StatusOr<const Catalog*>& catalog) mutable {
    if (!catalog.ok()) return reply(catalog.status());
    await_bulletins(std::move(going), shared_.now(), std::move(reply));
  });
}

// An earlier bulletin may be that of a process which has since been replaced by an empty one.
void Machine::await_bulletins(std::vector<NodeId> going, Timestamp since,
                              Reply<absl::Status> reply) {
  if (shared_.is_closed()) return reply(host_is_shut_down());
  look_around();
  const bool is_late = shared_.now().since(since) > 3 * shared_.options.tuning.idle_interval;
  const Catalog* const catalog = shared_.catalog();
  if (catalog != nullptr && (is_late || shared_.has_bulletins_since(since))) {
    return reply(check_going(going, *catalog, shared_.machines()));
  }
  if (is_late)
    return reply(absl::UnavailableError("this machine has lost its copy of the catalog"));
  shared_.after(kCallerLooksEvery,
                [this, going = std::move(going), since, reply = std::move(reply)]() mutable {
                  await_bulletins(std::move(going), since, std::move(reply));
                });
}

}  // namespace synod::groups

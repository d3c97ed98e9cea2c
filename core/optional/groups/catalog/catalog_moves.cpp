// How the catalog records moves, numbers of copies, leaders, drains and domains.
#include <algorithm>
#include <string>
#include <utility>

#include "base/add_once.hpp"
#include "groups/catalog/catalog.hpp"

namespace synod::groups {
namespace {

// Null if its members can change.
const char* why_members_are_fixed(const GroupRecord& record) {
  if (record.identity == ClusterId()) return "it is not founded yet";
  if (record.awaits_recovery()) return "it waits for its recovery";
  if (record.can_move) return nullptr;
  return "its state lacks a synod::Membership: add one, and list it in components()";
}

}  // namespace

absl::Status Catalog::check_departure(const Departure& departure) const {
  const GroupRecord& record = groups_.at(departure.group);
  const auto refuse = [](const std::string& why) { return absl::FailedPreconditionError(why); };
  if (const char* const why = why_members_are_fixed(record)) return refuse(why);
  if (record.annex.is_suspended) return refuse("it is suspended");
  if (record.move.has_value()) {
    if (record.move->to == NodeId()) return refuse("it gives up a copy: wait for that");
    return refuse("a copy of it moves to " + machine_name(record.move->to) + ": wait for that");
  }
  if (record.has_member(departure.to)) return refuse(machine_name(departure.to) + " has a copy");
  const bool grows = departure.from == NodeId() && record.members.size() < record.copies_wanted();
  if (!grows && !record.has_member(departure.from)) {
    return refuse(machine_name(departure.from) + " has no copy");
  }
  if (drains_.contains(departure.to)) return refuse(machine_name(departure.to) + " is drained");
  return check_room(loads_, departure.to, departure.groups_max);
}

absl::Status Catalog::on(const Departure& departure) {
  const GroupRecord* const known = find(departure.group);
  if (known == nullptr) return absence_of(departure.group);
  const std::optional<Move>& move = known->move;
  const bool is_repeat =
      move.has_value() ? move->from == departure.from && move->to == departure.to
                       : known->has_member(departure.to) && !known->has_member(departure.from);
  if (is_repeat) return absl::OkStatus();
  if (const absl::Status wrong = check_departure(departure); !wrong.ok()) {
    return {wrong.code(),
            "cannot move " + describe(departure.group) + ": " + std::string(wrong.message())};
  }
  edit(departure.group, [&](GroupRecord& record) {
    ++record.moves;
    record.move = Move{departure.from, departure.to};
  });
  return absl::OkStatus();
}

absl::Status Catalog::check_resizing(GroupId group) const {
  const GroupRecord* const record = find(group);
  if (record == nullptr) return absence_of(group);
  const char* why = why_members_are_fixed(*record);
  if (record->plan.policy != QuorumPolicy()) why = "the quorums of its plan fit only one number";
  if (why == nullptr) return absl::OkStatus();
  return absl::FailedPreconditionError("cannot change the copies of " + describe(group) + ": " +
                                       why);
}

absl::Status Catalog::on(const Resizing& resizing) {
  for (const GroupId group : resizing.groups) {
    if (absl::Status wrong = check_resizing(group); !wrong.ok()) return wrong;
  }
  for (const GroupId group : resizing.groups) {
    edit(group, [&](GroupRecord& record) { record.annex.copies = resizing.copies; });
  }
  return absl::OkStatus();
}

absl::Status Catalog::on(const Reduction& reduction) {
  const GroupRecord* const known = find(reduction.group);
  if (known == nullptr || !known->can_move || known->move.has_value()) return absl::OkStatus();
  if (!known->has_member(reduction.from) || known->members.size() <= known->copies_wanted()) {
    return absl::OkStatus();
  }
  edit(reduction.group, [&](GroupRecord& record) {
    ++record.moves;
    record.move = Move{reduction.from, NodeId()};
  });
  return absl::OkStatus();
}

absl::Status Catalog::on(const Eviction& eviction) {
  const GroupRecord* const known = find(eviction.group);
  if (known == nullptr || why_members_are_fixed(*known) != nullptr) return absl::OkStatus();
  const bool is_current = known->moves == eviction.last_move && !known->move.has_value();
  if (!is_current || !known->has_member(eviction.from) || known->members.size() < 2) {
    return absl::OkStatus();
  }
  edit(eviction.group, [&](GroupRecord& record) {
    ++record.moves;
    record.move = Move{eviction.from, NodeId()};
  });
  return absl::OkStatus();
}

absl::Status Catalog::on(const Abandonment& abandonment) {
  const GroupRecord* const known = find(abandonment.group);
  if (known != nullptr && known->move.has_value() && known->moves == abandonment.move) {
    edit(abandonment.group, [](GroupRecord& record) { record.move->is_abandoned = true; });
  }
  return absl::OkStatus();
}

// A move has one seal, so its witnesses agree. The copy that is left over may be erased once
// quorums of the others hold all that it has voted for (H20).
absl::Status Catalog::on(const Arrival& arrival) {
  const GroupRecord* const known = find(arrival.group);
  if (known == nullptr || !known->move.has_value() || known->moves != arrival.move) {
    return absl::OkStatus();
  }
  edit(arrival.group, [&](GroupRecord& record) {
    Move& move = *record.move;
    add_once(move.witnesses, arrival.machine);
    Cluster cluster = arrival.has_moved ? record.after(move) : record.present();
    if (!cluster.has_quorums(move.witnesses)) return;
    record.members = std::move(cluster.members);
    if (!record.has_member(record.leader)) {
      record.leader = move.to != NodeId() ? move.to : choose_leader(record.members, loads_);
    }
    record.move.reset();
  });
  return absl::OkStatus();
}

absl::Status Catalog::on(const Appointment& appointment) {
  const GroupRecord* const known = find(appointment.group);
  if (known != nullptr && known->has_member(appointment.machine)) {
    edit(appointment.group, [&](GroupRecord& record) { record.leader = appointment.machine; });
  }
  return absl::OkStatus();
}

absl::Status Catalog::on(const Drain& drain) {
  if (drain.stage == DrainStage::kNone) {
    drains_.erase(drain.machine);
  } else if (drain.stage == DrainStage::kBegun || drains_.contains(drain.machine)) {
    drains_[drain.machine] = drain.stage;
  }
  touched_.insert(std::nullopt);
  return absl::OkStatus();
}

absl::Status Catalog::on(const Siting& siting) {
  domains_.erase(siting.machine);
  if (siting.domain != Domain()) domains_.emplace(siting.machine, siting.domain);
  touched_.insert(std::nullopt);
  return absl::OkStatus();
}

}  // namespace synod::groups

// How the catalog records moves, leaders and drains.
#include <algorithm>
#include <string>
#include <utility>

#include "base/add_once.hpp"
#include "groups/catalog/catalog.hpp"

namespace synod::groups {

absl::Status Catalog::check_departure(const Departure& departure) const {
  const GroupRecord& record = groups_.at(departure.group);
  const auto refuse = [](const std::string& why) { return absl::FailedPreconditionError(why); };
  if (record.identity == ClusterId()) return refuse("it is not founded yet");
  if (!record.can_move) {
    return refuse("its state lacks a synod::Membership: add one, and list it in components()");
  }
  if (record.move.has_value()) {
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
    if (!record.has_member(record.leader)) record.leader = move.to;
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

}  // namespace synod::groups

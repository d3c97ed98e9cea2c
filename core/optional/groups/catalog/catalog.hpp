// The replicated state of group 0: which groups exist, where they run, and which are removed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <cereal/types/string.hpp>

#include <synod/decorations/membership.hpp>
#include <synod/state.hpp>

#include "groups/catalog/changes.hpp"
#include "groups/catalog/group_record.hpp"

namespace synod::groups {

// What the catalog has given to one machine.
struct Load {
  std::int64_t copies = 0;  // With those that move to it, or away.
  std::int64_t leads = 0;
};
using Loads = std::map<NodeId, Load>;

// A group goes from unknown to created, perhaps to founded, to removed, and never back. It has at
// most one move at a time. catalog_groups.cpp has the changes of its life, catalog_foundings.cpp
// those of its founding, catalog_moves.cpp those of its place, and catalog_recoveries.cpp those of
// its history.
class Catalog {
 public:
  // Removed groups with consecutive ids share a range. Past so many ranges, creations are refused.
  static constexpr std::size_t kRemovedRangesMax = 1u << 20;

  using Entry = Payload;  // From entry_of().
  struct Outcome {
    absl::StatusCode code = absl::StatusCode::kOk;
    std::string text = {};

    [[nodiscard]] absl::Status status() const { return {code, text}; }
    template <class Archive>
    void serialize(Archive& archive) {
      archive(code, text);
    }
  };
  struct Local {
    // Called for each group that has changed. Without a group, anything may have changed.
    std::function<void(const Catalog&, std::optional<GroupId>)> on_change;
  };

  std::variant<Outcome, Eject> apply(const ApplyContext& context, const Entry& entry, Local& local);
  void on_loaded(Local& local) const;
  auto components() { return std::tie(machines_); }
  template <class Archive>
  void save(Archive& archive, std::uint32_t /*version*/) const {
    archive(to_text());
  }
  template <class Archive>
  void load(Archive& archive, std::uint32_t /*version*/) {
    std::string text;
    archive(text);
    if (!from_text(text)) throw cereal::Exception("the catalog of groups is malformed");
  }

  // As an entry with this change, for a catalog that no node runs.
  absl::Status change(const CatalogChange& change);

  // The machines that group 0 wants. Null while these are its founders.
  [[nodiscard]] const Roster* roster() const { return machines_.roster(); }
  // Null if the group was never created, or is removed.
  [[nodiscard]] const GroupRecord* find(GroupId group) const;
  [[nodiscard]] bool is_removed(GroupId group) const;
  // Whether the history that the machine may hold has ended, by a removal or a recovery.
  [[nodiscard]] bool has_given_up(GroupId group, NodeId machine) const;
  // NotFound, with the reason why find() gives null.
  [[nodiscard]] absl::Status absence_of(GroupId group) const;
  // Ok if `machine` has a copy. Otherwise an error of Host::async_open().
  [[nodiscard]] absl::Status check_copy(GroupId group, NodeId machine) const;
  [[nodiscard]] const std::map<GroupId, GroupRecord>& groups() const { return groups_; }
  [[nodiscard]] const std::set<GroupId>& moving() const { return moving_; }
  // Of the machines that have copies.
  [[nodiscard]] const Loads& loads() const { return loads_; }
  [[nodiscard]] const std::map<NodeId, DrainStage>& drains() const { return drains_; }
  [[nodiscard]] const Domains& domains() const { return domains_; }
  // The groups that `creation` would add now.
  [[nodiscard]] absl::StatusOr<std::map<GroupId, GroupRecord>> draft(
      const Creation& creation) const;
  // The round of the last change.
  [[nodiscard]] RoundNum changed_in() const { return changed_in_; }

 private:
  absl::Status on(const Creation& creation);
  absl::Status on(const Foundation& foundation);
  absl::Status on(const Removal& removal);
  absl::Status on(const Adoption& adoption);
  absl::Status on(const Restoration& restoration);
  absl::Status on(const Departure& departure);
  absl::Status on(const Abandonment& abandonment);
  absl::Status on(const Arrival& arrival);
  absl::Status on(const Appointment& appointment);
  absl::Status on(const Drain& drain);
  absl::Status on(const Siting& siting);
  absl::Status on(const Suspension& suspension);
  absl::Status on(const Resizing& resizing);
  absl::Status on(const Reduction& reduction);
  absl::Status on(const Eviction& eviction);
  absl::Status on(const Refounding& refounding);
  absl::Status on(const Clearance& clearance);
  absl::Status on(const LaterFoundation& later);
  absl::Status on(const Recovery& recovery);
  absl::Status on(const Deferral& deferral);

  [[nodiscard]] absl::Status check_id(GroupId group) const;
  [[nodiscard]] absl::Status choose_members(GroupId group, const Creation& creation, Loads& loads,
                                            std::vector<Member>& members) const;
  [[nodiscard]] absl::Status check_departure(const Departure& departure) const;
  [[nodiscard]] absl::Status check_resizing(GroupId group) const;
  void note_removed(GroupId group);
  void restore(const Restoration& restoration, GroupRecord& record) const;

  // Only these change `groups_`, and what is derived from it.
  void add(GroupId group, GroupRecord record);
  void add_all(std::map<GroupId, GroupRecord> records);
  GroupRecord take(GroupId group);
  void edit(GroupId group, absl::FunctionRef<void(GroupRecord&)> change);
  // `step` is 1 for a record that comes, and -1 for one that goes.
  void count(GroupId group, const GroupRecord& record, std::int64_t step);

  [[nodiscard]] std::string to_text() const;
  [[nodiscard]] bool from_text(const std::string& text);

  Membership machines_;
  RoundNum changed_in_;
  std::map<GroupId, GroupRecord> groups_;
  std::map<GroupId, GroupId> removed_;  // The first and the last of each range.
  std::map<NodeId, DrainStage> drains_;
  Domains domains_;
  Loads loads_;
  std::set<GroupId> moving_;
  std::set<std::optional<GroupId>> touched_;  // By the present entry.
};

// ResourceExhausted if the machine may get no further copy.
[[nodiscard]] absl::Status check_room(const Loads& loads, NodeId machine, std::uint64_t groups_max);
// Of the members that may propose, the first with the fewest leads.
[[nodiscard]] NodeId choose_leader(const std::vector<Member>& members, const Loads& loads);

}  // namespace synod::groups

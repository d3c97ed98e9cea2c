// The replicated state of group 0: which groups exist, and which are removed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <absl/status/status.h>
#include <cereal/types/string.hpp>

#include <synod/groups/host_options.hpp>
#include <synod/state.hpp>

namespace synod::groups {

struct GroupRecord {
  GroupPlan plan;
  ClusterId identity = {};  // 0 until the founding is recorded. It never changes afterwards.

  static auto fields(auto& m) { return std::tie(m.plan, m.identity); }
};

// The entries of group 0. A repeat of any of them changes nothing.
struct Creation {
  GroupId group;
  GroupPlan plan;
  // The proposer's. Machines may differ in their options, but must agree on the outcome.
  std::uint64_t groups_max = 0;

  static auto fields(auto& m) { return std::tie(m.group, m.plan, m.groups_max); }
};
struct Foundation {
  GroupId group;
  ClusterId identity;

  static auto fields(auto& m) { return std::tie(m.group, m.identity); }
};
struct Removal {
  GroupId group;

  static auto fields(auto& m) { return std::tie(m.group); }
};
// New kinds go at the end.
using CatalogChange = std::variant<Creation, Foundation, Removal>;

[[nodiscard]] Payload entry_of(const CatalogChange& change);

// A group goes from unknown to created, perhaps to founded, to removed, and never back.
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
    // Called after each change, with its group. After a snapshot, any group may have changed.
    std::function<void(const Catalog&, std::optional<GroupId>)> on_change;
  };

  std::variant<Outcome, Eject> apply(const ApplyContext& context, const Entry& entry, Local& local);
  void on_loaded(Local& local) const;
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

  // Null if the group was never created, or is removed.
  [[nodiscard]] const GroupRecord* find(GroupId group) const;
  [[nodiscard]] bool is_removed(GroupId group) const;
  [[nodiscard]] const std::map<GroupId, GroupRecord>& groups() const { return groups_; }
  // The round of the last change.
  [[nodiscard]] RoundNum changed_in() const { return changed_in_; }
  // Ok if `machine` runs the group. Otherwise an error of Host::async_open().
  [[nodiscard]] absl::Status check_member(GroupId group, NodeId machine) const;

 private:
  // Empty if the catalog has changed.
  [[nodiscard]] std::optional<Outcome> on(const Creation& creation);
  [[nodiscard]] std::optional<Outcome> on(const Foundation& foundation);
  [[nodiscard]] std::optional<Outcome> on(const Removal& removal);
  void add(GroupId group, GroupRecord record);
  void note_removed(GroupId group);
  [[nodiscard]] std::string to_text() const;
  [[nodiscard]] bool from_text(const std::string& text);

  RoundNum changed_in_;
  std::map<GroupId, GroupRecord> groups_;
  std::map<GroupId, GroupId> removed_;      // The first and the last of each range.
  std::map<NodeId, std::uint64_t> counts_;  // How many of `groups_` each machine runs.
};

[[nodiscard]] bool has_member(const GroupPlan& plan, NodeId machine);
[[nodiscard]] absl::Status removed_error(GroupId group);

}  // namespace synod::groups

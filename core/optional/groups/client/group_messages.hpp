// What a client of many groups and their port add to the client's protocol
// (docs/formats/client.md).
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>

namespace synod::groups {

// What the name in a request selects. Group 0 is the catalog, which takes only a CatalogRequest.
struct GroupTarget {
  GroupId group;
  bool wants_leader = false;  // Another member shall turn the request away.
  std::string kind = {};      // The group must have it. Empty: the first one that the port offers.
};

// For requests that the group's own state decodes by name, as those of HTTP.
inline constexpr std::string_view kAnyKind = "*";
// How a port begins to refuse a name that selects no group.
inline constexpr std::string_view kNamesNoGroup = "this port serves many groups";

[[nodiscard]] inline std::string name_of(const GroupTarget& target, const std::string& cluster) {
  if (target.group == GroupId(0)) return cluster + "/groups";
  return cluster + "/" + std::to_string(target.group.value()) +
         (target.wants_leader ? "/leader" : "") + (target.kind.empty() ? "" : ":") + target.kind;
}

// Empty unless name_of() gives `name` for this cluster.
[[nodiscard]] inline std::optional<GroupTarget> target_in(std::string_view name,
                                                          const std::string& cluster) {
  if (name.size() <= cluster.size()) return std::nullopt;
  std::uint64_t id = 0;
  (void)std::from_chars(name.data() + cluster.size() + 1, name.data() + name.size(), id);
  const std::size_t colon = name.find(':', cluster.size());
  const GroupTarget target{GroupId(id), name.substr(0, colon).ends_with("/leader"),
                           std::string(colon == name.npos ? "" : name.substr(colon + 1))};
  return name == name_of(target, cluster) ? std::optional(target) : std::nullopt;
}

struct MachineAddress {
  NodeId id;
  std::string address = {};  // Of its client port; empty if it is not known.

  static auto fields(auto& m) { return std::tie(m.id, m.address); }
};

// Where a group runs. Without machines: it does not exist.
struct GroupRoute {
  NodeId from = {};  // The machine that says so.
  NodeId leader = {};
  std::vector<MachineAddress> machines = {};

  static auto fields(auto& m) { return std::tie(m.from, m.leader, m.machines); }
};

// The answer to kList is a GroupRoute with all machines, and to the others a CatalogVerdict.
enum class CatalogVerb : std::uint8_t { kList, kCreate, kRemove };
constexpr CatalogVerb last_of(CatalogVerb) { return CatalogVerb::kRemove; }

struct CatalogRequest {
  CatalogVerb verb = CatalogVerb::kList;
  GroupId group = {};
  Payload plan = {};  // For kCreate: a GroupPlan.

  static auto fields(auto& m) { return std::tie(m.verb, m.group, m.plan); }
};

struct CatalogVerdict {
  std::uint32_t code = 0;  // An absl::StatusCode.
  Payload text = {};

  static auto fields(auto& m) { return std::tie(m.code, m.text); }
};

}  // namespace synod::groups

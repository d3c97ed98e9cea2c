// A memory that waits in a machine's directory to become a group, or a group's new history (ADR
// 71).
//
// `synod journal import` retires each old directory with the file `violation`, because release 0.2
// also refuses to start beside that file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include <absl/status/statusor.h>

#include <synod/groups/group_id.hpp>

#include "groups/catalog/changes.hpp"
#include "protocol/members/salvage.hpp"

namespace synod::groups {

inline constexpr std::string_view kImportsFolder = "imports";
inline constexpr std::string_view kRecoveryPrefix = "recovery-";

struct ImportLabel {
  ClusterId cluster;  // The id of the hosts' name.
  std::string kind = {};
  std::uint32_t copies = 0;
  // Its survivor is the machine, and its members are the group's first ones.
  GenesisMap genesis = {};

  static auto fields(auto& m) { return std::tie(m.cluster, m.kind, m.copies, m.genesis); }
};

struct ImportFile {
  ImportLabel label;
  protocol::Salvage::Memory memory;
  std::optional<Recovery> recovery = {};  // It takes the place of the label.
};

// Only the file's name says which group it becomes.
[[nodiscard]] std::string import_name(GroupId group);
[[nodiscard]] std::optional<GroupId> group_of_import(const std::string& name);

// No two recoveries have the same.
[[nodiscard]] std::string recovery_name(const Recovery& recovery);

// These block the caller.

// After a crash the file is whole, or absent, and "unfinished-NAME" may be left.
[[nodiscard]] absl::Status write_import(const std::string& folder, const std::string& name,
                                        const ImportFile& file);
// It fails as read_archive() does.
[[nodiscard]] absl::StatusOr<ImportFile> read_import(const std::string& path);

}  // namespace synod::groups

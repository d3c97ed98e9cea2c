// The commands for the directories and backups of hosts of groups (ADR 71). Their errors name the
// file. DataLoss: something is damaged or missing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include <synod/types.hpp>

#include "tools/shared/output.hpp"

namespace synod::tools {

struct GroupRecovery {
  std::vector<std::string> sources;  // The machine of the first one begins the new cluster.
  std::optional<std::string> into;
  std::string cluster;  // Its name, which only a backup contains.
  std::set<std::uint64_t> given_up;
  bool gives_up_missing = false;
  std::map<std::uint64_t, std::string> only;  // The one source of these groups.
  bool defers_missing = false;      // Groups that no source holds wait for `synod groups restore`.
  std::optional<RoundNum> leap_to;  // As in Salvage::finish().
};

struct GroupImport {
  std::vector<std::string> sources;
  std::string into;
  std::uint64_t group = 0;
  std::string kind;
  std::uint32_t copies = 3;
  bool is_forced = false;  // Also without a quorum of the directories.
};

// Whether the file is a backup of groups, or an import.
[[nodiscard]] bool is_archive_of_groups(const std::string& path);
[[nodiscard]] absl::Status examine_archive(const std::string& path, bool lists, Output& output);
// Names the imports that wait in the directory of a host.
void print_imports(const std::string& directory, Output& output);
// Changes no source.
[[nodiscard]] absl::Status recover_groups(const GroupRecovery& call, Output& output);
// Retires the sources that are directories.
[[nodiscard]] absl::Status import_cluster(const GroupImport& call, Output& output);

}  // namespace synod::tools

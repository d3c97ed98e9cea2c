// What synod-journal says about the directories of a host of groups.
#pragma once

#include <string>

#include "journal/format.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// Whether it has a folder of groups::shared_journal(), and no journal of its own.
[[nodiscard]] bool is_host_directory(const std::string& directory);
// Checks the large snapshots of a shared journal, and looks for notes of violations. Returns
// whether all is well. It cannot tell whether a file is missing.
bool check_group_files(const std::string& directory, const journal_format::Owner& owner,
                       Incarnation journal, Output& output);

}  // namespace synod::tools

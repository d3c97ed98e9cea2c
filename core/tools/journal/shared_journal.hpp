// What synod-journal says about the directories of a host of groups.
#pragma once

#include <string>

#include "journal/format.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// If `directory` has the folders of groups::shared_journal(), says so and returns true.
bool explain_host_directory(const std::string& directory, Output& output);
// Checks the large snapshots of a shared journal, and looks for notes of violations. Returns
// whether all is well. It cannot tell whether a file is missing.
bool check_group_files(const std::string& directory, const journal_format::Owner& owner,
                       Incarnation journal, Output& output);

}  // namespace synod::tools

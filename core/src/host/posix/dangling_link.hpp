// Says why a directory cannot be created, where the system only says "File exists".
#pragma once

#include <filesystem>
#include <string>

namespace synod::posix {

// For a path that cannot be created: a sentence, if it leads through a symbolic link to nowhere, as
// when a disk is not mounted. Otherwise empty.
[[nodiscard]] std::string explain_dangling_link(const std::filesystem::path& path);

}  // namespace synod::posix

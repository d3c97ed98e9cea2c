// Says why a directory cannot be created, where the system only says "File exists".
#pragma once

#include <filesystem>
#include <string>
#include <system_error>

namespace synod {

// For a path that cannot be created: a sentence, if it leads through a symbolic link to nowhere, as
// when a disk is not mounted. Otherwise empty.
[[nodiscard]] inline std::string explain_dangling_link(const std::filesystem::path& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::path each = path; each.has_relative_path(); each = each.parent_path()) {
    if (!fs::is_symlink(each, error) ||
        fs::status(each, error).type() != fs::file_type::not_found) {
      continue;
    }
    return each.string() + " is a link to " + fs::read_symlink(each, error).string() +
           ", which does not exist: mount its disk, or correct the link";
  }
  return {};
}

}  // namespace synod

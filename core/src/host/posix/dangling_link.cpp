#include "host/posix/dangling_link.hpp"

#include <system_error>

namespace synod::posix {

std::string explain_dangling_link(const std::filesystem::path& path) {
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

}  // namespace synod::posix

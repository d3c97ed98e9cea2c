// The modes of stored data. It is for its owner alone, unless an operator has given its directory
// the mode 0750: then the group may read it too. The umask can only take more away.
#pragma once

#include <filesystem>
#include <system_error>

namespace synod {

inline constexpr unsigned kSharedDirectoryMode = 0750;

// For a new file in a directory that has the mode `directory`.
[[nodiscard]] inline unsigned file_mode_in(unsigned directory) {
  return (directory & 0777) == kSharedDirectoryMode ? 0640 : 0600;
}

[[nodiscard]] inline unsigned file_mode_for(const std::filesystem::path& path) {
  std::error_code ignored;
  const std::filesystem::path parent = path.has_parent_path() ? path.parent_path() : ".";
  return file_mode_in(
      static_cast<unsigned>(std::filesystem::status(parent, ignored).permissions()));
}

// Takes away what others may not do with the file or directory, and follows no link. It spares a
// directory for all, such as /tmp. It never fails, because some volumes keep no modes, and
// Kubernetes changes their modes and owners.
inline void make_private(const std::filesystem::path& path, bool is_new = false) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::file_status found = fs::symlink_status(path, ignored);
  const auto mode = static_cast<unsigned>(found.permissions());
  unsigned allowed = file_mode_for(path);
  if (fs::is_directory(found)) {
    const bool is_shared = !is_new && (mode & 0777) == kSharedDirectoryMode;
    if (is_shared || (found.permissions() & fs::perms::sticky_bit) != fs::perms::none) return;
    allowed = allowed == 0600 ? 0700 : kSharedDirectoryMode;
  } else if (!fs::is_regular_file(found)) {
    return;
  }
  if (const unsigned excess = mode & 077 & ~allowed; excess != 0)
    fs::permissions(path, static_cast<fs::perms>(excess), fs::perm_options::remove, ignored);
}

// For a directory that holds nothing but stored data, with the files directly in it.
inline void make_all_private(const std::filesystem::path& directory) {
  std::error_code error;
  const std::filesystem::path real = std::filesystem::canonical(directory, error);
  make_private(real);
  for (std::filesystem::directory_iterator each(real, error), end; each != end;
       each.increment(error)) {
    if (each->is_regular_file(error)) make_private(each->path());
  }
}

// Like std::filesystem::create_directories(). The directories that exist stay as they are.
inline void create_private_directories(const std::filesystem::path& path, std::error_code& error) {
  std::filesystem::path each;
  for (const std::filesystem::path& part : path) {
    each /= part;
    if (std::filesystem::create_directory(each, error)) make_private(each, /*is_new=*/true);
  }
  std::filesystem::create_directories(path, error);  // This only names the cause of a failure.
}

}  // namespace synod

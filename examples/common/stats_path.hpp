// Which paths --stats takes.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <string>
#include <system_error>

namespace examples {

// Empty if the program can replace the file by renaming, which must not hit a device.
[[nodiscard]] inline std::string refusal_of_stats_file(const std::string& path) {
  std::error_code missing;
  const std::filesystem::file_status file = std::filesystem::symlink_status(path, missing);
  const std::filesystem::path folder = std::filesystem::path(path).parent_path() / ".";
  if ((!exists(file) || is_regular_file(file)) && ::access(folder.c_str(), W_OK) == 0) return {};
  return "cannot write " + path + ": --stats needs a regular file in a writable directory";
}

}  // namespace examples

#include "store/node/memory_limit.hpp"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <limits>
#include <vector>

#include <absl/strings/escaping.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

namespace store {
namespace {

constexpr std::uint64_t kNoMemoryLimit = std::numeric_limits<std::uint64_t>::max();

// A directory that shows the control group `top`, and those below it.
struct GroupMount {
  bool is_version_2 = false;
  std::string top;
  std::string directory;
};

std::vector<std::string> lines_in_file(const std::string& path) {
  std::vector<std::string> lines;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

bool lists_memory(const std::string& controllers) {
  return ("," + controllers + ",").find(",memory,") != std::string::npos;
}

// The usual places come first, for a sandbox that hides its mounts.
std::vector<GroupMount> group_mounts(const std::string& root) {
  std::vector<GroupMount> mounts = {{true, "/", "/sys/fs/cgroup"},
                                    {false, "/", "/sys/fs/cgroup/memory"}};
  for (const std::string& line : lines_in_file(root + "/proc/self/mountinfo")) {
    // ID PARENT DEVICE TOP DIRECTORY OPTIONS [TAG…] - TYPE SOURCE OPTIONS
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    if (words.size() < 10) continue;
    const std::string& type = words[words.size() - 3];
    GroupMount mount;
    mount.is_version_2 = type == "cgroup2";
    const bool has_memory = mount.is_version_2 || (type == "cgroup" && lists_memory(words.back()));
    if (has_memory && absl::CUnescape(words[3], &mount.top) &&
        absl::CUnescape(words[4], &mount.directory)) {
      mounts.push_back(mount);
    }
  }
  return mounts;
}

// The number that follows `key` in a line of the file. "max" is none.
std::uint64_t limit_in_file(const std::string& path, const std::string& key = "") {
  for (const std::string& line : lines_in_file(path)) {
    std::uint64_t bytes = 0;
    if (line.starts_with(key) && absl::SimpleAtoi(line.substr(key.size()), &bytes)) return bytes;
  }
  return kNoMemoryLimit;
}

// Above memory.high the kernel all but stops the process. The hierarchical limit also covers
// ancestors that a container cannot see.
std::uint64_t limit_of_group(const std::string& directory, bool is_version_2) {
  if (is_version_2) {
    return std::min(limit_in_file(directory + "/memory.max"),
                    limit_in_file(directory + "/memory.high"));
  }
  return std::min(limit_in_file(directory + "/memory.limit_in_bytes"),
                  limit_in_file(directory + "/memory.stat", "hierarchical_memory_limit "));
}

// Of `group` and its ancestors, as far as the mount shows them.
std::uint64_t limit_in_mount(const std::string& root, const GroupMount& mount,
                             const std::string& group) {
  const std::string top = mount.top == "/" ? "" : mount.top;
  if (!(group + "/").starts_with(top + "/")) return kNoMemoryLimit;
  std::string directory = root + mount.directory;
  std::uint64_t bytes = limit_of_group(directory, mount.is_version_2);
  const std::vector<std::string> names =
      absl::StrSplit(group.substr(top.size()), '/', absl::SkipEmpty());
  for (const std::string& name : names) {
    if (name == "..") return kNoMemoryLimit;  // The group is outside the process's namespace.
    directory += "/" + name;
    bytes = std::min(bytes, limit_of_group(directory, mount.is_version_2));
  }
  return bytes;
}

}  // namespace

std::uint64_t control_group_limit(const std::string& root) {
  std::string of_version_1 = "/";
  std::string of_version_2 = "/";
  for (const std::string& line : lines_in_file(root + "/proc/self/cgroup")) {
    // NUMBER:CONTROLLERS:GROUP
    const std::vector<std::string> parts = absl::StrSplit(line, absl::MaxSplits(':', 2));
    if (parts.size() != 3) continue;
    if (parts[1].empty()) of_version_2 = parts[2];
    if (lists_memory(parts[1])) of_version_1 = parts[2];
  }
  std::uint64_t bytes = kNoMemoryLimit;
  for (const GroupMount& mount : group_mounts(root)) {
    const std::string& group = mount.is_version_2 ? of_version_2 : of_version_1;
    bytes = std::min(bytes, limit_in_mount(root, mount, group));
  }
  return bytes;
}

std::uint64_t available_memory() {
  const std::uint64_t machine = sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE);
  return std::min(machine, control_group_limit());
}

}  // namespace store

#include "groups/process_limits.hpp"

#include <algorithm>
#include <fstream>
#include <locale>
#include <sstream>
#include <string>
#include <string_view>

namespace synod::groups {
namespace {

// Of one state in SQLite with the default number of readers.
constexpr std::uint64_t kDescriptorsOfDatabase = 8;
constexpr std::uint64_t kThreadsOfDatabase = 5;

std::uint64_t databases_within(std::uint64_t limit, std::uint64_t each) {
  const std::uint64_t reserve = std::max<std::uint64_t>(64, limit / 16);
  return (limit - std::min(limit, reserve)) / each;
}

// "unlimited" is no number.
std::uint64_t soft_limit_on(std::string_view name) {
  std::ifstream limits("/proc/self/limits");
  for (std::string line; std::getline(limits, line);) {
    if (!line.starts_with(name)) continue;
    std::istringstream columns(line.substr(name.size()));
    columns.imbue(std::locale::classic());  // Some locales take a space for a part of the number.
    if (std::uint64_t limit = 0; columns >> limit) return limit;
  }
  return UINT64_MAX;
}

// That of the process's control group, which systemd and containers set.
std::uint64_t limit_on_tasks() {
  std::ifstream memberships("/proc/self/cgroup");
  for (std::string line; std::getline(memberships, line);) {
    if (!line.starts_with("0::")) continue;
    std::uint64_t limit = 0;
    if (std::ifstream("/sys/fs/cgroup" + line.substr(3) + "/pids.max") >> limit) return limit;
  }
  return UINT64_MAX;
}

}  // namespace

ProcessLimits limits_of_process() {
  return {soft_limit_on("Max open files"),
          std::min(soft_limit_on("Max processes"), limit_on_tasks())};
}

std::uint64_t disk_groups_within(const ProcessLimits& limits) {
  return std::min(databases_within(limits.descriptors, kDescriptorsOfDatabase),
                  databases_within(limits.threads, kThreadsOfDatabase));
}

}  // namespace synod::groups

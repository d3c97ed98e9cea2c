// What the limits of the process leave for states on disk.
#pragma once

#include <cstdint>

namespace synod::groups {

struct ProcessLimits {
  std::uint64_t descriptors = UINT64_MAX;
  std::uint64_t threads = UINT64_MAX;
};
// A limit that cannot be read counts as none.
[[nodiscard]] ProcessLimits limits_of_process();

// So many states in SQLite leave enough for the ports, the links and the journals.
[[nodiscard]] std::uint64_t disk_groups_within(const ProcessLimits& limits);

}  // namespace synod::groups

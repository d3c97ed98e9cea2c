// How much memory the process may use.
#pragma once

#include <cstdint>
#include <string>

namespace store {

// The lowest memory limit of the process's control group and its ancestors, in bytes, for versions
// 1 and 2 of control groups. Without a limit it is larger than any memory. `root` precedes every
// path that this function reads.
[[nodiscard]] std::uint64_t control_group_limit(const std::string& root = "");

// The machine's memory, or that limit if it is less.
[[nodiscard]] std::uint64_t available_memory();

}  // namespace store

// File: options_check.hpp
//
// Lets --check-config foresee what a host refuses. Not for applications.
#pragma once

#include <string>

#include <synod/groups/host_options.hpp>

namespace synod::groups {

// Why a host cannot start with these options, as a sentence; empty if it can. The node of group 0
// checks `machines` by itself.
[[nodiscard]] std::string refusal_of_host(const HostOptions& options);

}  // namespace synod::groups

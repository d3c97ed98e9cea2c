// A report as a string of bytes, to be carried from one process to another of the same program.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/simulate/play.hpp"

namespace synod::simulation::tool {

[[nodiscard]] std::string encode(const RunReport& report);
// Returns nullopt if the text is incomplete or malformed.
[[nodiscard]] std::optional<RunReport> decode(std::string_view text);

}  // namespace synod::simulation::tool

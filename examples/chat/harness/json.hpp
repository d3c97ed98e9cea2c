// Scenarios and reports as JSON.
#pragma once

#include <cstdint>
#include <ostream>
#include <string>

#include <absl/status/statusor.h>

#include "chat/harness/history.hpp"
#include "chat/harness/scenario.hpp"

namespace chat {

// Also refuses a scenario without a Start, and a step whose server was never started, or that needs
// a connection and has none.
[[nodiscard]] absl::StatusOr<Scenario> read_scenario(const std::string& path);
// One line for each record that is not a probe.
void write_report(std::ostream& out, std::uint64_t run, const History& history);
[[nodiscard]] std::string type_name(StepType type);

}  // namespace chat

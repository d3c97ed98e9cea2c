#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "common/command_line.hpp"

namespace examples {

using Words = std::vector<std::string>;

// The first line of what the program says about these arguments; empty if it accepts them.
inline std::string complaint_of(CommandLine& line, Words arguments) {
  ::testing::internal::CaptureStderr();
  const std::optional<int> status = line.parse(std::move(arguments));
  const std::string said = ::testing::internal::GetCapturedStderr();
  EXPECT_EQ(status, said.empty() ? std::nullopt : std::optional(2)) << said;
  return said.substr(0, said.find('\n'));
}

}  // namespace examples

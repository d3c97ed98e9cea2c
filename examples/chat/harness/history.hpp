// What happened in one run of a scenario.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chat/harness/scenario.hpp"

namespace chat {

enum class Result : std::uint8_t {
  kDone,
  kUnknown,  // A put was sent but not acknowledged: it may take effect at any later time.
  kFailed,   // It had no effect.
};

// One step, or one of its puts.
struct Record {
  StepType type = StepType::kSleep;
  std::optional<ServerId> id = {};
  std::chrono::nanoseconds start = {};  // Since the run began. A put starts when it is first sent.
  std::chrono::nanoseconds end = {};
  Result result = Result::kFailed;
  std::string message = {};
  std::uint64_t slot = 0;
  Messages messages = {};
  bool is_probe = false;  // A get of the harness's own, which the scenario does not contain.

  [[nodiscard]] bool is_put() const { return type == StepType::kPut || type == StepType::kPutWait; }
  [[nodiscard]] bool is_get() const { return type == StepType::kGet || type == StepType::kExpect; }
};

using History = std::vector<Record>;

}  // namespace chat

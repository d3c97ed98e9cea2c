// The steps of a scenario. README.md describes their JSON.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chat/list_text.hpp"

namespace chat {

using ServerId = std::uint64_t;

enum class StepType : std::uint8_t {
  kStart,
  kConnect,
  kDisconnect,
  kPut,
  kGet,
  kCrash,
  kSleep,
  kRestart,
  kPause,
  kResume,
  kExpect,
  kPutWait,
  kWipe,
  kPartition,
  kHeal,
};

using Groups = std::vector<std::vector<ServerId>>;

// Each type uses only some of the fields.
struct Step {
  StepType type = StepType::kSleep;
  std::optional<ServerId> id = {};
  std::uint64_t port = 0;
  std::uint64_t servers = 0;                // The `count` of a Start.
  std::vector<std::string> arguments = {};  // Further ones for the server.
  std::string message = {};
  std::optional<std::uint64_t> times = {};
  std::optional<std::chrono::milliseconds> duration = {};  // Of a Sleep, or the step's time-out.
  std::optional<Messages> equals = {};
  Messages contains = {};
  std::optional<std::uint64_t> count = {};
  Groups groups = {};
};

using Scenario = std::vector<Step>;

}  // namespace chat

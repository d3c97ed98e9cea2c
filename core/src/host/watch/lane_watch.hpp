// Finds the threads of a node that stay inside one call of the program.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>

#include <absl/functional/function_ref.h>

#include <synod/detail/whereabouts.hpp>

namespace synod::watch {

// A thread that is where it was at the last look.
struct Stay {
  std::uint32_t thread = 0;  // The system's id; 0 if it is unknown.
  std::size_t lane = Whereabouts::kStrand;
  std::uint64_t place = 0;
  std::uint64_t looks = 0;  // The looks that have found it there, after the first.
  std::chrono::system_clock::time_point since = {};
};

// One thread uses it at a time.
class LaneWatch {
 public:
  // Calls `each` for the lanes of `node` that have had no new mark since the last look.
  void look_at(WatchedNode& node, absl::FunctionRef<void(const Stay&)> each);

 private:
  std::array<std::uint64_t, Whereabouts::kLanes> looks_ = {};
  std::array<std::chrono::system_clock::time_point, Whereabouts::kLanes> since_ = {};
};

// What the thread does at this moment. `has_called`: its call to its own node is still waiting.
[[nodiscard]] StallCause cause_of(std::uint32_t thread, bool has_called);

}  // namespace synod::watch

// Visits every state of a setup, breadth first.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "setup.hpp"

namespace synod::paxos_search {

struct Outcome {
  std::size_t states = 0;
  Sights sights;
  // The search ends at the first fault. No fault can be reached with fewer moves than this one.
  std::optional<std::string> counter_example;
};

[[nodiscard]] Outcome search(const Setup& setup);

}  // namespace synod::paxos_search

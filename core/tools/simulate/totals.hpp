// Totals over many seeds.
#pragma once

#include <cstdint>

#include <synod/simulation/cluster.hpp>

#include "tools/shared/output.hpp"

namespace synod::simulation::tool {

struct Totals {
  std::uint64_t seeds = 0;
  std::uint64_t failed = 0;
  std::uint64_t unrecoverable = 0;
  std::uint64_t seconds = 0;  // Simulated.
  std::uint64_t messages = 0;
  std::uint64_t histories = 0;
  std::uint64_t operations = 0;
  DamageCounts damage;
  FaultCounts struck{};
  ProbeCounts reached;

  void add(const Report& report);
  // Prints the sums and how often each fault class struck, one per line, including zeros.
  void print(tools::Output& output) const;
};

}  // namespace synod::simulation::tool

// The command line of synod-simulate.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "tools/shared/flags.hpp"
#include "tools/simulate/play.hpp"

namespace synod::simulation::tool {

struct Arguments {
  RunOptions options;
  std::uint64_t seeds = 1;
  std::uint64_t processes = 1;  // At the same time.
  std::uint64_t limit = 0;      // Seconds that one run may take; 0: any.
  bool has_entries = false;
  bool trace = false;
  bool outputs = false;
  bool quiet = false;
  bool stop = false;
  bool probes = false;
  bool totals = false;
  bool mutants = false;  // Only list the mutants.
  bool minimize = false;
  bool help = false;
  std::string html;                // The file to draw to; empty: nothing is drawn.
  Timestamp from;                  // Where the picture begins.
  std::uint64_t events = 200'000;  // The most events to draw.
};

extern const char* const kUsage;

// Parses the command line into `arguments`. Returns an error message, or nullopt.
[[nodiscard]] std::optional<std::string> parse(const tools::Words& words, Arguments& arguments);

}  // namespace synod::simulation::tool

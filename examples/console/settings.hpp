// What the command line says.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/types.hpp>

#include "common/switches.hpp"

namespace console {

struct Settings {
  examples::Switches switches;
  std::uint64_t base_port = 12345;
  synod::Duration timeout = std::chrono::milliseconds(2000);
  std::string trace = "on";
  std::uint64_t seed = 0;
  bool is_strict = false;
  bool forces_prompt = false;
  std::vector<std::string> commands;
  std::string html_file;
  [[nodiscard]] bool is_tcp() const { return switches.transport == "tcp"; }
  // Whether the switches lose, repeat or delay messages.
  [[nodiscard]] bool has_faults() const;
  // The longest time that the switches add to a message's journey.
  [[nodiscard]] synod::Duration longest_delay() const;
  [[nodiscard]] std::string address_of(synod::NodeId server) const;
};

// Returns the exit status if the program is to end now.
[[nodiscard]] std::optional<int> read_settings(std::vector<std::string> arguments,
                                               Settings& settings);

}  // namespace console

// File: command_line.hpp
//
// What synod-calculator is told when it is started.
#pragma once

#include <memory>
#include <string>
#include <variant>
#include <vector>

#include <synod/config.hpp>
#include <synod/types.hpp>

#include "common/addresses.hpp"
#include "common/member_switches.hpp"
#include "common/switches.hpp"

namespace calculator {

// It cannot move, because its settings refer to its members.
struct NodeCommand {
  NodeCommand();

  examples::Switches switches;
  examples::CommandLine line{"synod-calculator node", "Runs one member of the cluster."};
  synod::ServerConfig config;
};
struct ClientCommand {
  std::vector<examples::HostAndPort> nodes;
  examples::ClusterChoice cluster;
  synod::Duration timeout = std::chrono::seconds(5);
  bool allow_plain = false;
  std::vector<std::string> requests;  // Empty: from standard input.
  std::uint64_t verbosity = 0;
  std::shared_ptr<synod::Tls> tls;
};
// The help or a complaint was printed, and the program is to end.
struct Exit {
  int status = 0;
};

using Command = std::variant<std::unique_ptr<NodeCommand>, ClientCommand, Exit>;

// `arguments` without the program's own name.
[[nodiscard]] Command parse_command(const std::vector<std::string>& arguments);

}  // namespace calculator

// File: command_line.hpp
//
// What synod-calculator is told when it is started.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <synod/client_port.hpp>
#include <synod/cluster.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/types.hpp>

#include "common/addresses.hpp"
#include "common/member_switches.hpp"
#include "common/switches.hpp"

namespace calculator {

struct NodeCommand : examples::MemberSwitches {
  synod::DecorationChoice decorations;  // choose_decorations() accepts it.
  std::optional<synod::Duration> lease;
  std::optional<std::uint64_t> window;
  examples::Switches switches;  // With the directory of the journal, and the certificates.
  bool plain_clients = false;
  std::optional<synod::Users> users;

  [[nodiscard]] bool has_tls_clients() const { return switches.tls != nullptr && !plain_clients; }
};
struct ClientCommand {
  std::vector<examples::HostAndPort> nodes;
  examples::ClusterChoice cluster;
  synod::Duration timeout = std::chrono::seconds(5);
  std::vector<std::string> requests;  // Empty: from standard input.
  std::uint64_t verbosity = 0;
  std::shared_ptr<synod::Tls> tls;
};
// The help or a complaint was printed, and the program is to end.
struct Exit {
  int status = 0;
};

using Command = std::variant<NodeCommand, ClientCommand, Exit>;

// `arguments` without the program's own name.
[[nodiscard]] Command parse_command(const std::vector<std::string>& arguments);

}  // namespace calculator

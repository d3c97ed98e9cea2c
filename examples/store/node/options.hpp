// The command line of synod-store.
#pragma once

#include "common/member_switches.hpp"
#include "store/server/server.hpp"

namespace store {

struct Options : examples::MemberSwitches {
  std::string directory;
  std::string certificates;  // A directory; empty without TLS.
  bool plain_clients = false;
  bool no_lease = false;
  synod::Duration timeout = std::chrono::seconds(10);
  synod::Duration leader_timeout = synod::Tuning().quorum_timeout;
  std::uint64_t gather_microseconds = 1000;
  Settings settings;
};

// Returns the exit status if the program is to end now.
[[nodiscard]] std::optional<int> parse_options(std::vector<std::string> arguments,
                                               Options& options);

}  // namespace store

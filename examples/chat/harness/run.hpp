// Plays a scenario once.
#pragma once

#include <chrono>
#include <string>

#include <synod/types.hpp>

#include "chat/harness/history.hpp"
#include "chat/harness/servers.hpp"

namespace chat {

struct RunOptions {
  ServersOptions servers = {};
  synod::Duration timeout = std::chrono::seconds(5);
  double sleep_scale = 1;
  bool has_no_verdict = false;  // Log a step that fails, and go on.
};

// Fills `history`, and returns why a step failed; empty if none did. Throws an Obstacle, also after
// SIGINT, SIGTERM, SIGHUP or SIGPIPE. In every case the servers are gone afterwards.
[[nodiscard]] std::string play(const Scenario& scenario, const RunOptions& options,
                               History& history);

}  // namespace chat

// Makes attempts at one server until it knows the chosen value.
#pragma once

#include <optional>

#include <synod/types.hpp>

#include "server.hpp"

namespace console {

struct Proposal {
  synod::NodeId server;
  Value value;  // None: only find out whether a value is chosen.

  bool is_decided = false;  // Otherwise no majority answered in time.
  Value chosen = {};
};

class Proposer {
 public:
  // Makes the first attempt. Writes the outcome into `proposal`.
  Proposer(Stage& stage, Server& server, Proposal& proposal);

  // Call it whenever something may have happened. Returns whether the proposal is decided.
  bool advance();

 private:
  void attempt();
  [[nodiscard]] synod::Duration draw_pause();

  Stage& stage_;
  Server& server_;
  Proposal& proposal_;
  synod::RoundNum applied_before_;
  int attempts_ = 0;
  synod::Timestamp give_up_at_;
  std::optional<synod::Timestamp> retry_at_;
};

}  // namespace console

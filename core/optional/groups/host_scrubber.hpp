// Has the databases of a machine's groups checked, one after the other.
#pragma once

#include <cstdint>
#include <memory>

#include <synod/asio_runtime.hpp>

#include "groups/backup/host_parts.hpp"
#include "node/storage/scrub_loop.hpp"

namespace synod::groups {

// Shares one rate among all databases, and wakes only the group whose turn it is. That group's node
// acts on what a step finds. A node that does not answer within a pause loses its turn.
class HostScrubber {
 public:
  // Requires: the scrub is on, and `tuning` outlives the scrubber.
  HostScrubber(HostParts host, const Tuning& tuning);

 private:
  void step();
  void on_step_done(std::uint64_t bytes);
  void pause();

  HostParts host_;
  ScrubLoop loop_;
  AsioRuntime runtime_;
  GroupId done_to_;             // The last group that this pass has left behind.
  GroupId current_;             // Of the last step.
  std::shared_ptr<bool> step_;  // Null unless one is under way. Its answer holds it weakly.
};

}  // namespace synod::groups

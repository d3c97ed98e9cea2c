// Has the databases of a machine's groups checked, one after the other.
#pragma once

#include <cstdint>
#include <memory>

#include <synod/asio_runtime.hpp>

#include "groups/backup/host_parts.hpp"
#include "node/storage/scrub_pace.hpp"

namespace synod::groups {

// Shares one rate among all databases, and wakes only the group whose turn it is. That group's node
// acts on what a step finds. A node that does not answer within a pause loses its turn.
class HostScrubber {
 public:
  // Requires: pace.is_on().
  HostScrubber(HostParts host, ScrubPace pace);

 private:
  void step();
  void on_step_done(std::uint64_t bytes);
  void step_after(Duration wait) { runtime_.wake_at(runtime_.now().after(wait)); }

  HostParts host_;
  const ScrubPace pace_;
  AsioRuntime runtime_;
  GroupId done_to_;             // The last group that this pass has left behind.
  GroupId current_;             // Of the last step.
  std::shared_ptr<bool> step_;  // Null unless one is under way. Its answer holds it weakly.
};

}  // namespace synod::groups

#include "simulation/tool/decorate.hpp"

#include <utility>

#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/track_leadership.hpp>

namespace synod::simulation::tool {

std::vector<std::unique_ptr<Decoration>> decorate(NodeId node) {
  std::vector<std::unique_ptr<Decoration>> decorations;
  decorations.push_back(std::make_unique<TrackLeadership>());
  decorations.push_back(std::make_unique<Heartbeats>());
  decorations.push_back(std::make_unique<CatchUp>());
  Delegation::Options options;
  if (node.value() % 2 == 0) options.window_bytes_max = 16;  // Simulated entries are tiny.
  decorations.push_back(std::make_unique<Delegation>(options));
  return decorations;
}

}  // namespace synod::simulation::tool

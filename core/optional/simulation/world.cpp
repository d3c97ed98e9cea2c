#include "simulation/world.hpp"

#include <string>
#include <utility>

#include <synod/hash.hpp>

namespace synod::simulation {

void Surroundings::stamp(std::uint64_t value) {
  hash = mix(hash + mix(value + static_cast<std::uint64_t>(scheduler.now().microseconds())));
}

void World::tell(Moment moment) const {
  moment.at = scheduler.now();
  if (options.timeline) options.timeline(moment);
  if (options.trace) options.trace(line_of(moment));
}

void World::tell(Happening happening, NodeId node, std::string_view text) const {
  if (tracing()) tell({.happening = happening, .node = node, .text = std::string(text)});
}

}  // namespace synod::simulation

#include <synod/groups/detail/options_check.hpp>

#include "groups/backup/host_backups.hpp"

namespace synod::groups {

std::string refusal_of_host(const HostOptions& options) {
  const LinkOptions& links = options.links;
  if (links.window_bytes == 0) return "LinkOptions::window_bytes must be greater than zero";
  if (links.queue_bytes_max / 2 < options.machines.limits.frame_bytes_max) {
    return "LinkOptions::queue_bytes_max must be at least twice Limits::frame_bytes_max";
  }
  if (links.silence / 2 < options.machines.tuning.idle_interval) {
    return "LinkOptions::silence must be at least twice Tuning::idle_interval";
  }
  if (options.memory_bytes < (1u << 20)) return "HostOptions::memory_bytes must be at least 1 MiB";
  const PlacementOptions& placement = options.placement;
  if (placement.moves_max == 0 || placement.starts_max == 0) {
    return "PlacementOptions::moves_max and starts_max must be greater than zero";
  }
  if (placement.patience < options.machines.tuning.idle_interval) {
    return "PlacementOptions::patience must be at least Tuning::idle_interval";
  }
  return RegularBackups::refusal_of(options.machines);
}

}  // namespace synod::groups

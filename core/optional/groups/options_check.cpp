#include <synod/groups/detail/options_check.hpp>

#include <algorithm>

#include <absl/strings/ascii.h>

#include "host/node_options.hpp"

namespace synod::groups {
namespace {

bool is_name_of_domain(const std::string& name) {
  return name.size() <= 64 && std::ranges::all_of(name, [](char letter) {
           return absl::ascii_isalnum(static_cast<unsigned char>(letter)) || letter == '-' ||
                  letter == '_' || letter == '.';
         });
}

}  // namespace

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
  if (placement.replace_after != Duration::zero() &&
      placement.replace_after / 3 < options.machines.tuning.idle_interval) {
    return "PlacementOptions::replace_after must be zero, or at least three times "
           "Tuning::idle_interval";
  }
  if (placement.replacements_max == 0 || placement.copy_bytes == 0) {
    return "PlacementOptions::replacements_max and copy_bytes must be greater than zero";
  }
  if (placement.unheard_percent_max > 100) {
    return "PlacementOptions::unheard_percent_max must be at most 100";
  }
  if (!is_name_of_domain(options.zone) || !is_name_of_domain(options.rack)) {
    return "HostOptions::zone and rack (--zone, --rack) have up to 64 letters, digits and "
           "characters of \"-_.\"";
  }
  return refusal_of_backups(options.machines);
}

}  // namespace synod::groups

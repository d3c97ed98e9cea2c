#include "tools/simulate/play.hpp"

#include "tools/simulate/output_watch.hpp"

#ifdef SYNOD_HAS_GROUPS
#include "groups/tools/simulate/site_run.hpp"
#endif

namespace synod::simulation::tool {

#ifdef SYNOD_HAS_GROUPS
bool plays_groups() { return true; }

static Report play_world(const RunOptions& options) {
  if (options.groups == 0) return simulate(options);
  Report report = groups::simulated::simulate_groups(
      options, options.groups, {.recovers = options.recovers, .has_outages = options.has_outages});
  report.replay = command_of(options);
  return report;
}
#else
bool plays_groups() { return false; }

static Report play_world(const RunOptions& options) { return simulate(options); }
#endif

RunReport play(const RunOptions& options) {
  if (!options.takes_digest) return {play_world(options)};
  protocol::OutputWatch watch(options.print_output);
  RunReport report{play_world(options)};
  report.digest = watch.digest();
  return report;
}

std::string command_of(const RunOptions& options) {
  std::string line = replay_line(options);
  if (options.groups == 0) return line;
  return line + " --groups " + std::to_string(options.groups) +
         (options.recovers ? " --recover" : "") + (options.has_outages ? " --outages" : "");
}

}  // namespace synod::simulation::tool

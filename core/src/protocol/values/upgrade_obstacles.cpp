#include "protocol/values/upgrade_obstacles.hpp"

namespace synod {
namespace {

// Empty if the member is ready for that version.
std::string obstacle_to(Version wanted, const VersionReport::Program& program) {
  if (!program.newest.has_value()) {
    return " does not answer (it is down or cut off)";
  }
  if (program.health == StateHealth::kMissing) return " has no state";
  if (program.health == StateHealth::kFailed)
    return " could not read an entry or a snapshot (see its log: the programs may be incompatible)";
  return program.newest->includes(wanted) ? "" : " supports only " + to_string(*program.newest);
}

}  // namespace

std::string obstacles_to(Version wanted, const VersionReport& report) {
  std::string text;
  for (const VersionReport::Program& program : report.programs) {
    const std::string obstacle = obstacle_to(wanted, program);
    if (!obstacle.empty())
      text += (text.empty() ? "node " : "; node ") + to_string(program.node) + obstacle;
  }
  return text;
}

}  // namespace synod

#include <synod/version.hpp>

#include <synod/fields.hpp>

namespace synod {

std::string to_string(Version version) {
  return std::to_string(version.format) + "/" + std::to_string(version.state);
}

std::string to_string(StateHealth health) {
  if (health == StateHealth::kSound) return "sound";
  return health == StateHealth::kMissing ? "no-state" : "state-failed";
}

std::string refusal(const VersionRange& supported, Version version) {
  if (supported.contains(version)) return {};
  if (!supported.newest.includes(version)) {
    return "the cluster has version " + to_string(version) +
           ", but this program supports at most " + to_string(supported.newest) +
           ". Delete nothing, and start this node with a newer program";
  }
  return "the data has version " + to_string(version) + ", but this program needs at least " +
         to_string(supported.oldest.raised_to({7, 0})) +
         ". Delete nothing. Start this node with the previous program, and run `synod upgrade` and "
         "`synod snapshot` on this node";
}

Entry upgrade_to(Version version) {
  return {
      .id = {}, .kind = EntryKind::kComponent, .tag = kUpgradeTag, .payload = to_payload(version)};
}

Version version_of(const Entry& entry) {
  Version version = kUnnamedVersion;
  if (entry.is_upgrade()) (void)from_bytes(entry.payload.bytes(), version);
  if (entry.kind == EntryKind::kState) version.state = entry.tag;
  // Format 7 was the first in which a state had a version.
  return version.state > 0 ? version.raised_to({7, 0}) : version;
}

}  // namespace synod

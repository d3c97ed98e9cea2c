#include <synod/simulation/compatibility.hpp>

#include <synod/simulation/detail/whole_state.hpp>

namespace synod::simulation::compatibility_detail {
namespace {

std::string difference(StateMachine& older, StateMachine& newer, StateMachine& loader) {
  Bytes of_older;
  Bytes of_newer;
  if (older.save_outcome(of_older) != newer.save_outcome(of_newer) || of_older != of_newer) {
    return "the outcomes differ: check context.version before any new behaviour";
  }
  if (!save_whole(older, of_older) || !save_whole(newer, of_newer))
    return "a state does not serialise: " + std::string(older.snapshot_failure()) +
           std::string(newer.snapshot_failure());
  if (of_older != of_newer) {
    return "the snapshots differ: check snapshot_version() before a new field, and context.version "
           "before any new behaviour";
  }
  if (!load_whole(loader, of_older)) return "the new release cannot load the old one's snapshot";
  if (older.digest().has_value() && older.digest() != newer.digest()) return "digest() differs";
  if (older.concurrency() != newer.concurrency()) return "concurrency() differs";
  const auto members = [](StateMachine& state) {
    return state.cluster() ? *state.cluster() : Cluster();
  };
  return members(older) == members(newer) ? "" : "cluster() differs";
}

std::string apply_to_both(StateMachine& older, StateMachine& newer, RoundNum round,
                          const Entry& entry) {
  if (const ApplyResult result = older.apply(round, entry); result.ejected) {
    return "the old release fails (" + result.reason +
           "): a new form must be a new kind, with its version in version_of(), or an added field "
           "of a later version";
  }
  const ApplyResult result = newer.apply(round, entry);
  return result.ejected ? "the new release fails (" + result.reason + ")" : "";
}

}  // namespace

std::string compare(MakeState make_old, MakeState make_new, const MakeEntry& make_entry,
                    std::uint64_t count, const CompareAnswers& answers) {
  const auto older = make_old();
  const auto newer = make_new();
  const auto loader = make_new();
  const Version version = older->versions().newest;
  if (!newer->versions().contains(version))
    return "the new release does not support the old one's version";
  older->set_version(version.state);
  newer->set_version(version.state);
  if (const std::string found = difference(*older, *newer, *loader); !found.empty())
    return "at the start, " + found;
  Prng prng(1);
  Prng of_queries(2);
  RoundNum round;
  for (std::string text; count > 0; --count) {
    const Entry entry = make_entry(prng, text);
    if (entry.tag > version.state) continue;
    round = round.next();
    std::string found = apply_to_both(*older, *newer, round, entry);
    if (found.empty()) found = difference(*older, *newer, *loader);
    if (found.empty() && answers) found = answers(*older, *newer, of_queries);
    if (!found.empty()) return "in round " + to_string(round) + " (" + text + "), " + found;
  }
  return round == RoundNum() ? "the old version allows none of the entries, so nothing was compared"
                             : "";
}

}  // namespace synod::simulation::compatibility_detail

#include "host/node_options.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <synod/communicator.hpp>
#include <synod/log.hpp>

#include "host/shared/system_seed.hpp"
#include "protocol/values/advice.hpp"

#include <synod/tls.hpp>

namespace synod {
namespace {

// A group shares its directory and its process with others, which no advice may put at risk.
std::shared_ptr<const protocol::Advice> advice_for_groups() {
  static const auto advice = std::make_shared<const protocol::Advice>(protocol::Advice{
      .lost_quorum =
          "this group has stopped: so many of its copies are lost that the others cannot form a "
          "quorum. With two copies, one lost disk is enough. Groups that have a quorum go on. "
          "Delete nothing: only the remaining copies may hold the last acknowledged entries. If a "
          "machine runs with a wrong, an older or an empty directory, restart it with the "
          "directory that it used last. If the directories were copied, stop their machines, run "
          "`synod-journal adopt DIR` for each journal, and follow what it prints. If the copies "
          "are lost for good, remove the group, or keep its data with `synod groups recover` "
          "(docs/how-to/groups-backups.md)",
      .other_history =
          "its copy here has another history than the catalog records, probably because the "
          "volume was rolled back to before a recovery. Use `synod groups move`, or start this "
          "machine with an empty directory",
      .one_disk = "this recovered group keeps new entries on one disk only, until all members run. "
                  "Start the machine of ",
      .recover = "run `synod groups recover` (docs/how-to/groups-backups.md)",
      .recover_aside = "stop all machines, and run `synod recover` with all their directories "
                       "(docs/how-to/groups-backups.md)",
      .gone_for_good = "If a machine is gone for good, run `synod groups recover` here "
                       "(docs/how-to/groups-backups.md)",
      .hold = " and watch.hold_group"});
  return advice;
}

}  // namespace

std::string refusal_of(const NodeOptions& options) {
  if (options.id == NodeId()) {
    return "NodeOptions::id is missing";
  }
  if (options.cluster.empty()) {
    return "NodeOptions::cluster, the cluster's name, is missing";
  }
  const std::pair<const char*, Duration> times[] = {
      {"append_timeout", options.tuning.append_timeout},
      {"retransmit_after", options.tuning.retransmit_after},
      {"campaign_timeout", options.tuning.campaign_timeout},
      {"quorum_timeout", options.tuning.quorum_timeout},
      {"idle_interval", options.tuning.idle_interval}};
  for (const auto& [name, time] : times) {
    if (time <= Duration::zero())
      return "Tuning::" + std::string(name) + " must be greater than zero";
  }
  // A message's payload may exceed its limit by one entry.
  const Limits& limits = options.limits;
  const std::uint64_t frame_min = std::uint64_t{limits.entry_bytes_max} + (64u << 10) +
                                  std::max({limits.batch_bytes_max, limits.promise_page_bytes_max,
                                            limits.fetch_bytes_max, limits.snapshot_chunk_bytes});
  if (limits.frame_bytes_max < frame_min) {
    return "Limits::frame_bytes_max must be at least " + std::to_string(frame_min) +
           " with these limits, so that a message can carry the largest entry";
  }
  if (limits.queue_bytes_max < limits.entry_bytes_max) {
    return "Limits::queue_bytes_max must be at least Limits::entry_bytes_max";
  }
  const std::pair<const char*, std::uint64_t> sizes[] = {
      {"snapshot_chunk_bytes", limits.snapshot_chunk_bytes},
      {"snapshot_part_bytes", limits.snapshot_part_bytes},
      {"slowed_bytes_min", limits.slowed_bytes_min}};
  for (const auto& [name, size] : sizes) {
    if (size == 0) return "Limits::" + std::string(name) + " must be greater than zero";
  }
  if (std::string wrong = refusal_of_backups(options); !wrong.empty()) return wrong;
  if (options.database_readers == 0 || options.database_readers > 32) {
    return "NodeOptions::database_readers must be from 1 to 32";
  }
  if (options.watch.stall_after < Duration::zero()) {
    return "WatchOptions::stall_after must not be negative";
  }
  // Two rows for each node that may be a member, and as many for sessions.
  const std::uint64_t origins_min = 4ull * options.limits.members_max;
  if (options.tuning.origins_max < origins_min) {
    return "Tuning::origins_max must be at least " + std::to_string(origins_min) +
           ", four times Limits::members_max";
  }
  if (options.members.empty()) {
    return {};
  }
  if (!std::ranges::contains(options.members, options.id, &Member::id)) {
    return "NodeOptions::members does not contain this node, node " + to_string(options.id) +
           ". To found a cluster, list all founders, including this node. To join a cluster, leave "
           "`members` empty and set `peers`";
  }
  constexpr std::uint32_t kFoundersMax = 64;  // As many as may be members later.
  return refusal(Cluster{options.members, options.policy},
                 std::min(options.limits.members_max, kFoundersMax));
}

std::string refusal_of(const NodeOptions& options, const Communicator& communicator,
                       const StateMachine& state) {
  const CertificateName own{options.cluster, options.id};
  if (const auto tls = communicator.status().tls; tls.has_value() && tls->name != own) {
    return "the certificate names " + describe(tls->name) + ", but this is " + describe(own) +
           ": give the node its own certificate";
  }
  if (!state.fault().empty()) return std::string(state.fault());
  if (options.found_by_quorum && state.may_change_members()) {
    return "NodeOptions::found_by_quorum needs fixed members, but this state can change them: "
           "leave the option off, found the cluster with the nodes that run, and add the others "
           "later";
  }
  if (communicator.shares_addresses()) return {};
  std::vector<std::string> addresses;
  for (const Member& member : options.members) {
    const bool is_taken = std::ranges::contains(addresses, member.address);
    if (!member.address.empty() && is_taken) {
      return "NodeOptions::members: two members have the address " + member.address;
    }
    addresses.push_back(member.address);
  }
  return {};
}

void log_for(const NodeOptions& options, LogRecord record) {
  if (!options.log) return write_log(std::move(record));
  try {
    options.log(record);
  } catch (...) {
    write_log(std::move(record));  // The node's work must go on.
  }
}

void derive_options(ReplicaOptions& replica) {
  derive_from_rests(replica);
  const bool is_group = replica.is_one_of_many;
  // A group may have to move to any machine, so it follows group 0 instead of asking its members.
  replica.raises_format = !is_group;
  replica.has_current_peers = is_group;  // They come from the catalog.
  // Each of many groups takes its first snapshot after few entries, and must not pay for a guess.
  replica.guesses_first_pause = !is_group;
  // A host needs writes to replace a machine, and some groups cannot remove a member.
  replica.writes_while_regrowing = is_group || replica.is_catalog;
  replica.advice = is_group ? advice_for_groups() : nullptr;
}

bool shares_threads(const NodeOptions& options) { return options.tuning.rests; }

RunnerOptions runner_options_of(const NodeOptions& options, const Communicator& communicator) {
  RunnerOptions runner;
  ReplicaOptions& replica = runner.replica;
  static_cast<Tuning&>(replica) = options.tuning;
  replica.cluster = ClusterId::of(options.cluster);
  replica.cluster_id = options.cluster_id;
  replica.id = options.id;
  replica.founders = {options.members, options.policy};
  runner.peers = options.peers;
  for (const Member& peer : options.peers) {
    replica.peers.push_back(peer.id);
  }
  replica.found_alone = options.found_alone;
  replica.found = options.found;
  replica.found_by_quorum = options.found_by_quorum;
  replica.founding_delay = options.founding_delay;
  replica.doubt = options.doubt;
  replica.is_one_of_many = options.watch.group.has_value();
  replica.is_catalog = communicator.carries_groups();
  derive_options(replica);
  // The quick beats of many busy groups would overload their machine.
  replica.fails_over_early = options.fails_over_early && !replica.is_one_of_many &&
                             replica.quorum_timeout == Tuning().quorum_timeout;
  replica.seed = system_seed();
  replica.limits = options.limits;
  if (!options.recording_directory.empty()) replica.recording_bytes = options.recording_bytes;
  return runner;
}

std::string refusal_of_backups(const NodeOptions& options) {
  if (options.backup.keep == 0) return "NodeOptions::backup.keep must be at least 1";
  if (options.backup_interval != Duration::zero() &&
      (options.backup_directory.empty() || options.backup_interval < std::chrono::seconds(1))) {
    return "NodeOptions::backup_interval (backup.interval) needs a backup_directory "
           "(backup.directory), and must be at least a second";
  }
  return {};
}

Duration backup_interval_of(const NodeOptions& options) {
  if (options.backup_directory.empty()) return Duration::zero();
  return options.backup_interval != Duration::zero() ? options.backup_interval
                                                     : std::chrono::hours(1);
}

}  // namespace synod

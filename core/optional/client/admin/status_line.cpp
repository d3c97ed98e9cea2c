#include <synod/status_line.hpp>

#include <algorithm>
#include <optional>
#include <vector>

#include <absl/strings/escaping.h>
#include <absl/time/time.h>

#include <synod/status.hpp>
#include <synod/text.hpp>

#include "host/watch/stall_text.hpp"

namespace synod {
namespace {

constexpr std::size_t kShownBytesMax = 4096;  // Of an entry, or of what was thrown.

// Formats `text` as the value of a key=value pair.
std::string quoted_value(std::string_view text) { return text.empty() ? "none" : quote_text(text); }

std::string listed_ids(const std::vector<NodeId>& ids) {
  std::string text;
  for (const NodeId id : ids) text.append(text.empty() ? "" : ",").append(to_string(id));
  return text.empty() ? "none" : text;
}

std::string members_of(const NodeStatus& status) {
  std::vector<NodeId> ids;
  if (status.cluster != nullptr) {
    for (const Member& member : status.cluster->members) ids.push_back(member.id);
  }
  return listed_ids(ids);
}

std::string peer_text(const PeerStatus& peer, const NetworkStatus& network) {
  std::string text(to_string(peer.link));
  if (peer.heard_ago) text += ",heard_ms:" + std::to_string(peer.heard_ago->count() / 1000);
  if (peer.applied) text += ",round:" + to_string(*peer.applied);
  if (peer.round_trip) text += ",round_trip_us:" + std::to_string(peer.round_trip->count());
  if (peer.link == PeerLink::kUp && !peer.votes) text += ",passive";
  if (peer.link == PeerLink::kUp && !peer.has_caught_up) text += ",behind";
  if (peer.is_unsure) text += ",unsure";
  for (const PeerTraffic& link : network.peers) {
    if (link.id == peer.id && link.redials > 0) text += ",redials:" + std::to_string(link.redials);
  }
  return text;
}

template <class T>
void add_pair(std::string& line, std::string_view key, const T& text) {
  if (!line.empty()) line += ' ';
  line += key;
  line += '=';
  line += text;
}
void add_pair(std::string& line, std::string_view key, std::uint64_t number) {
  add_pair(line, key, std::to_string(number));
}

void add_failure(std::string& line, const StateFailure& failure) {
  add_pair(line, "failed_round", to_string(failure.round));
  add_pair(line, "failure", to_string(failure.kind));
  add_pair(line, "failed_since", time_text(watch::time_of_day(failure.since)));
  add_pair(line, "failure_cause", quote_text(failure.cause.substr(0, kShownBytesMax)));
}

void add_mistakes(std::string& line, const NodeStatus& status) {
  if (status.stall.has_value()) line += ' ' + stall_line(*status.stall);
  if (status.failure != nullptr) {
    add_failure(line, *status.failure);
    add_pair(line, "failure_detail", quoted_value(status.failure->detail));
  }
  if (status.divergence != nullptr) {
    add_pair(line, "diverged_round", to_string(status.divergence->round));
    add_pair(line, "divergence", quoted_value(status.divergence->detail));
  }
  if (!status.work_failure.empty())
    add_pair(line, "work_failure", quoted_value(status.work_failure));
  if (status.pledged != RoundNum(0)) add_pair(line, "skipping_round", to_string(status.pledged));
  if (status.void_rounds.empty()) return;
  add_pair(line, "skipped_rounds", status.void_rounds.size());
  add_pair(line, "last_skipped_round", to_string(status.void_rounds.back()));
}

void add_snapshots(std::string& line, const SnapshotStatus& snapshots) {
  if (snapshots.work != SnapshotWork::kNone) {
    add_pair(line, "snapshot", std::string(to_string(snapshots.work)));
    add_pair(line, "snapshot_bytes_done", snapshots.bytes_done);
    if (snapshots.bytes_total > 0) add_pair(line, "snapshot_bytes_total", snapshots.bytes_total);
  }
  if (!snapshots.failure.empty()) add_pair(line, "snapshot_failure", quote_text(snapshots.failure));
  if (snapshots.rate_max > 0) add_pair(line, "slowed_to", snapshots.rate_max);
}

void add_tls(std::string& line, const NodeStatus& status) {
  const std::optional<TlsStatus>& tls = status.network.tls;
  if (!tls.has_value()) return;
  const absl::Time expires = absl::FromUnixSeconds(tls->expires.time_since_epoch().count());
  const bool has_expired = expires <= absl::FromChrono(status.time);
  add_pair(line, "certificate_expires",
           absl::FormatTime("%Y-%m-%dT%H:%M:%SZ", expires, absl::UTCTimeZone()));
  add_pair(line, "tls_problem",
           quoted_value(has_expired && tls->problem.empty()
                            ? "this node's certificate, or its authority, has expired"
                            : tls->problem));
}

}  // namespace

std::string one_line(std::string_view text) { return printable_text(text, ' '); }

std::string reason_line(const absl::Status& status) {
  const std::optional<AppendError> error = append_error(status);
  if (!error.has_value()) {
    return one_line(std::string_view(status.message().data(), status.message().size()));
  }
  return std::string(to_string(error->kind)) + ": " + one_line(reason_of(*error));
}

std::string time_text(std::chrono::system_clock::time_point time) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%E3SZ", absl::FromChrono(time), absl::UTCTimeZone());
}

std::string participation_line(const NodeStatus& status) {
  std::string line;
  add_pair(line, "participation", to_string(status.participation));
  add_pair(line, "reason", to_string(status.passive_reason));
  add_pair(line, "detail", quoted_value(status.participation_detail));
  const bool founded = status.cluster_id != ClusterId();
  add_pair(line, "cluster_id", founded ? to_string(status.cluster_id) : "none");
  return line;
}

std::string leader_line(const Leader& leader) {
  std::string line;
  add_pair(line, "leader", leader.is_known() ? to_string(leader.id()) : "none");
  if (leader.hops > 1) add_pair(line, "via", to_string(leader.via));
  return line;
}

std::string stall_line(const Stall& stall) {
  std::string line;
  add_pair(line, "stall", watch::name_of(stall.place));
  if (stall.place == StallPlace::kApply) add_pair(line, "stall_round", to_string(stall.round));
  add_pair(line, "stall_cause", watch::name_of(stall.cause));
  add_pair(line, "stall_since", time_text(stall.since));
  add_pair(line, "stall_detail", quoted_value(stall.text));
  return line;
}

std::string failed_entry_line(const NodeStatus& status) {
  if (status.stall.has_value() && status.stall->place == StallPlace::kApply) {
    return stall_line(*status.stall);
  }
  if (status.failure == nullptr) return "failed_round=none";
  std::string line;
  add_failure(line, *status.failure);
  const Entry& entry = status.failure->entry;
  const std::span<const std::byte> bytes = entry.content();
  const std::string shown(reinterpret_cast<const char*>(bytes.data()),
                          std::min(bytes.size(), kShownBytesMax));
  add_pair(line, "entry_id", quote_text(to_string(entry.id)));
  if (const Caller caller = entry.caller(); caller.kind == CallerKind::kClient)
    add_pair(line, "entry_user", quote_text(caller.user));
  add_pair(line, "entry_bytes", bytes.size());
  add_pair(line, "entry", quote_text(shown));
  add_pair(line, "entry_hex", quote_text(absl::BytesToHexString(shown)));
  return line;
}

std::string status_line(const NodeStatus& status) {
  std::string line;
  add_pair(line, "id", to_string(status.id));
  add_pair(line, "cluster", quoted_value(status.cluster_name));
  const bool hangs = status.stall.has_value() && status.stall->stops_node;
  add_pair(line, "status", hangs ? "hangs" : to_string(status.standing));
  line += ' ' + participation_line(status);
  add_mistakes(line, status);
  line += ' ' + leader_line(status.leader);
  add_pair(line, "round", to_string(status.applied));
  add_pair(line, "coord", to_string(status.promised));
  add_pair(line, "mandate", to_string(status.mandate));
  if (status.is_unsure) add_pair(line, "votes", "unsure");
  if (status.is_state_stuck) add_pair(line, "database", "stuck");
  if (status.has_lease) add_pair(line, "lease", "held");
  if (status.is_resting) add_pair(line, "resting", "yes");
  add_pair(line, "members", members_of(status));
  if (!status.members_detail.empty())
    add_pair(line, "members_detail", quoted_value(status.members_detail));
  add_pair(line, "silent", listed_ids(status.silent));
  if (!status.slow.empty()) add_pair(line, "slow", listed_ids(status.slow));
  for (const PeerStatus& peer : status.peers) {
    add_pair(line, "peer" + to_string(peer.id), peer_text(peer, status.network));
  }
  add_pair(line, "further_losses", status.further_losses);
  add_pair(line, "journal", status.storage_bytes);
  if (status.disk.space_left.has_value()) add_pair(line, "space_left", *status.disk.space_left);
  if (status.disk.writes.path != WritePath::kUnknown) {
    add_pair(line, "write_path", std::string(to_string(status.disk.writes.path)));
    add_pair(line, "written_bytes", status.disk.writes.bytes);
  }
  if (!status.disk.database.empty()) add_pair(line, "engine", status.disk.database);
  add_pair(line, "scrubbed", status.disk.scrub.bytes);
  add_pair(line, "damage_found", status.disk.scrub.damage_found);
  add_pair(line, "damage_repaired", status.disk.scrub.damage_repaired);
  add_snapshots(line, status.snapshots);
  add_pair(line, "current_write_us", std::to_string(status.disk.current_write.count()));
  add_pair(line, "last_write_us", std::to_string(status.disk.last_write.count()));
  add_pair(line, "longest_write_us", std::to_string(status.disk.longest_write.count()));
  add_tls(line, status);
  add_pair(line, "version", status.cluster_id != ClusterId() ? to_string(status.version) : "none");
  add_pair(line, "program_version", to_string(status.supported.newest));
  add_pair(line, "sessions", status.sessions);
  if (status.keys > 0) add_pair(line, "keys", status.keys);
  if (status.keys_held_from > Duration::zero()) {
    add_pair(line, "keys_held_from",
             time_text(std::chrono::system_clock::time_point(status.keys_held_from)));
  }
  add_pair(line, "time", time_text(status.time));
  add_pair(line, "incarnation", to_string(status.incarnation));
  add_pair(line, "durable_round", to_string(status.durably_applied));
  add_pair(line, "highest_seen", to_string(status.highest_seen));
  add_pair(line, "concurrency", status.concurrency);
  add_pair(line, "queued", status.queued_appends);
  add_pair(line, "in_flight", status.rounds_in_flight);
  add_pair(line, "appends", status.stats.appends);
  add_pair(line, "writes", status.stats.writes);
  add_pair(line, "messages_sent", status.stats.messages_sent);
  add_pair(line, "messages_received", status.stats.messages_received);
  add_pair(line, "log_digest", status.log_digest);
  add_pair(line, "state_digest", status.state_digest.value_or(0));
  add_pair(line, "stopped", quoted_value(status.stopped));
  return line;
}

bool is_status_of(std::string_view line, const std::string& cluster, ClusterId id) {
  const auto says = [&](const std::string& text) { return line.contains(text); };
  if (!says(" cluster=" + quoted_value(cluster) + " status=")) return false;
  return id == ClusterId() ? !says(" cluster_id=none ")
                           : says(" cluster_id=" + to_string(id) + ' ');
}

}  // namespace synod

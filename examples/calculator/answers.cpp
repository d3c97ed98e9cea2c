#include "answers.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include <absl/time/time.h>
#include <synod/status.hpp>

namespace calculator {
namespace {

// As one line of printable characters, whatever it was.
std::string one_line(std::string_view text) {
  std::string line;
  for (const char c : text) line += c >= ' ' && c != '\x7f' ? c : ' ';
  return line;
}

// As the value of a key.
std::string quoted(std::string_view text) {
  if (text.empty()) return "none";
  std::string line = one_line(text);
  std::ranges::replace(line, '"', '\'');
  return '"' + line + '"';
}

std::string reason_of(const absl::Status& status) {
  const std::optional<synod::AppendError> error = synod::append_error(status);
  if (!error.has_value()) {
    return one_line(std::string_view(status.message().data(), status.message().size()));
  }
  return std::string(synod::to_string(error->kind)) + ": " + one_line(synod::reason_of(*error));
}

std::string listed(const std::vector<synod::NodeId>& ids) {
  std::string text;
  for (const synod::NodeId id : ids) text += (text.empty() ? "" : ",") + synod::to_string(id);
  return text.empty() ? "none" : text;
}

std::string members_of(const synod::NodeStatus& status) {
  std::vector<synod::NodeId> ids;
  if (status.cluster != nullptr) {
    for (const synod::Member& member : status.cluster->members) ids.push_back(member.id);
  }
  return listed(ids);
}

std::string text_of(const synod::PeerStatus& peer) {
  std::string text(synod::to_string(peer.link));
  if (peer.heard_ago) text += ",heard_ms:" + std::to_string(peer.heard_ago->count() / 1000);
  if (peer.applied) text += ",round:" + synod::to_string(*peer.applied);
  if (peer.round_trip) text += ",round_trip_us:" + std::to_string(peer.round_trip->count());
  return text;
}

template <class T>
void add(std::string& line, std::string_view key, const T& text) {
  if (!line.empty()) line += ' ';
  line += key;
  line += '=';
  line += text;
}
void add(std::string& line, std::string_view key, std::uint64_t number) {
  add(line, key, std::to_string(number));
}

}  // namespace

std::string to_text(std::chrono::system_clock::time_point time) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%E3SZ", absl::FromChrono(time), absl::UTCTimeZone());
}

std::string to_line(const Result& result) {
  if (result.refusal != Refusal::kNone) return "refused " + std::string(to_string(result.refusal));
  return "ok " + to_text(result.value) + " round=" + synod::to_string(result.round);
}

std::string to_line(const Reading& reading) {
  return "ok " + to_text(reading.value) + " round=" + synod::to_string(reading.round);
}

std::string failed_operation(const absl::Status& status) {
  const std::optional<synod::AppendError> error = synod::append_error(status);
  const bool no_effect = !error.has_value() || error->fate == synod::Fate::kDidNotHappen;
  if (no_effect) return "failed " + reason_of(status);
  const bool happened = error->fate == synod::Fate::kHappened;
  return happened ? "done: it took effect, but its result is no longer available"
                  : "unknown " + reason_of(status);
}

std::string failed_request(const absl::Status& status) { return "failed " + reason_of(status); }

std::string participation_line(const synod::NodeStatus& status) {
  std::string line;
  add(line, "participation", synod::to_string(status.participation));
  add(line, "reason", synod::to_string(status.passive_reason));
  add(line, "detail", quoted(status.participation_detail));
  const bool founded = status.cluster_id != synod::ClusterId();
  add(line, "cluster_id", founded ? synod::to_string(status.cluster_id) : "none");
  return line;
}

std::string leader_line(const synod::Leader& leader) {
  std::string line;
  add(line, "leader", leader.is_known() ? synod::to_string(leader.id()) : "none");
  if (leader.hops > 1) add(line, "via", synod::to_string(leader.via));
  return line;
}

std::string status_line(const synod::NodeStatus& status, const std::optional<Reading>& reading) {
  std::string line;
  add(line, "id", synod::to_string(status.id));
  add(line, "cluster", quoted(status.cluster_name));
  add(line, "status", synod::to_string(status.standing));
  line += ' ' + participation_line(status);
  line += ' ' + leader_line(status.leader);
  add(line, "round", synod::to_string(status.applied));
  add(line, "coord", synod::to_string(status.promised));
  add(line, "mandate", synod::to_string(status.mandate));
  if (status.has_lease) add(line, "lease", "held");
  add(line, "members", members_of(status));
  if (!status.members_detail.empty()) add(line, "members_detail", quoted(status.members_detail));
  add(line, "silent", listed(status.silent));
  for (const synod::PeerStatus& peer : status.peers) {
    add(line, "peer" + synod::to_string(peer.id), text_of(peer));
  }
  add(line, "further_losses", status.further_losses);
  add(line, "journal", status.storage_bytes);
  if (status.disk.space_left.has_value()) add(line, "space_left", *status.disk.space_left);
  if (status.snapshots.work != synod::SnapshotWork::kNone) {
    add(line, "snapshot", std::string(synod::to_string(status.snapshots.work)));
  }
  if (status.snapshots.rate_max > 0) add(line, "slowed_to", status.snapshots.rate_max);
  add(line, "current_write_us", std::to_string(status.disk.current_write.count()));
  add(line, "last_write_us", std::to_string(status.disk.last_write.count()));
  add(line, "longest_write_us", std::to_string(status.disk.longest_write.count()));
  add(line, "value", reading.has_value() ? to_text(reading->value) : "none");
  add(line, "operations", reading.has_value() ? std::to_string(reading->operations) : "none");
  add(line, "sessions", status.sessions);
  add(line, "time", to_text(status.time));
  add(line, "incarnation", synod::to_string(status.incarnation));
  add(line, "durable_round", synod::to_string(status.durably_applied));
  add(line, "highest_seen", synod::to_string(status.highest_seen));
  add(line, "concurrency", status.concurrency);
  add(line, "queued", status.queued_appends);
  add(line, "in_flight", status.rounds_in_flight);
  add(line, "appends", status.stats.appends);
  add(line, "writes", status.stats.writes);
  add(line, "messages_sent", status.stats.messages_sent);
  add(line, "messages_received", status.stats.messages_received);
  add(line, "log_digest", status.log_digest);
  add(line, "state_digest", status.state_digest.value_or(0));
  add(line, "stopped", quoted(status.stopped));
  return line;
}

bool is_status_of(std::string_view line, const std::string& cluster, synod::ClusterId id) {
  const auto says = [&](const std::string& text) { return line.find(text) != line.npos; };
  if (!says(" cluster=" + quoted(cluster) + ' ')) return false;
  return id == synod::ClusterId() ? !says(" cluster_id=none ")
                                  : says(" cluster_id=" + synod::to_string(id) + ' ');
}

}  // namespace calculator

// Each metric's name, type and meaning is written here, once.
#include <synod/monitor.hpp>
#include <synod/text.hpp>

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

#include <absl/strings/ascii.h>
#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <synod/log.hpp>

#include "host/watch/stall_text.hpp"
#include "monitor/supplement.hpp"

namespace synod {
namespace {

using prometheus::ClientMetric;
using prometheus::MetricType;
using Labels = std::vector<ClientMetric::Label>;

// Converts to Prometheus' base units. An empty value gives no sample.
std::optional<double> number_of(std::uint64_t count) { return static_cast<double>(count); }
std::optional<double> number_of(RoundNum round) { return number_of(round.value()); }
std::optional<double> number_of(std::chrono::duration<double> time) { return time.count(); }
template <class Value>
std::optional<double> number_of(const std::optional<Value>& value) {
  return value.has_value() ? number_of(*value) : std::nullopt;
}

// Prometheus refuses the whole page for one malformed line, and the serializer checks nothing.
std::string metric_name(std::string name) {
  for (char& byte : name) {
    if (!absl::ascii_isalnum(static_cast<unsigned char>(byte)) && byte != ':') byte = '_';
  }
  return name.empty() || absl::ascii_isdigit(name[0]) ? '_' + name : name;
}
std::string help_text(const std::string& help) {
  return escape_text(printable_text(help, ' '), "");
}

class Families {
 public:
  // Not "cluster" and "node", which Kubernetes users have given other meanings.
  explicit Families(const NodeStatus& status)
      : own_{{"synod_cluster", printable_text(status.cluster_name)},
             {"synod_node", to_string(status.id)}} {}

  // A name that ends in _total is a counter; any other is a gauge.
  void add(const char* name, const char* help, const auto& value, const Labels& labels = {}) {
    add_number(name, help, number_of(value), labels);
  }

  void add(const Metric& metric) {
    add_number(metric_name(metric.name), help_text(metric.help).c_str(), metric.value, {});
  }

  void add_times(const char* name, const char* help, const TimeHistogram& times) {
    ClientMetric::Histogram& made = sample(name, help, MetricType::Histogram, {}).histogram;
    made.sample_sum = *number_of(times.sum);
    for (std::size_t i = 0; i < times.counts.size(); ++i) {
      made.sample_count += times.counts[i];
      made.bucket.push_back({made.sample_count, *number_of(TimeHistogram::bound(i))});
    }
    made.bucket.back().upper_bound = std::numeric_limits<double>::infinity();
  }

  [[nodiscard]] std::string text() const {
    return prometheus::TextSerializer().Serialize(families_);
  }

  void add_number(std::string_view name, const char* help, std::optional<double> number,
                  const Labels& labels) {
    if (!number.has_value()) return;
    ClientMetric& made = sample(
        name, help, name.ends_with("_total") ? MetricType::Counter : MetricType::Gauge, labels);
    made.counter.value = made.gauge.value = *number;
  }

 private:
  ClientMetric& sample(std::string_view name, const char* help, MetricType type,
                       const Labels& labels) {
    auto family = std::ranges::find(families_, name, &prometheus::MetricFamily::name);
    if (family == families_.end())
      family = families_.insert(family, {std::string(name), help, type, {}});
    ClientMetric& made = family->metric.emplace_back();
    made.label = own_;
    made.label.append_range(labels);
    return made;
  }

  Labels own_;
  std::vector<prometheus::MetricFamily> families_;
};

void add_standing(Families& out, const NodeStatus& status) {
  out.add("synod_info", "Always 1. The label is the cluster's identity; empty before the founding.",
          1,
          {{"cluster_id", status.cluster_id != ClusterId() ? to_string(status.cluster_id) : ""}});
  out.add("synod_status_timestamp_seconds", "When the node's thread took this sample.",
          status.time.time_since_epoch());
  out.add(
      "synod_version_info",
      "Always 1. The labels are the cluster's version, and the newest that the program supports.",
      1,
      {{"version", status.cluster_id != ClusterId() ? to_string(status.version) : ""},
       {"program_version", to_string(status.supported.newest)}});
  out.add("synod_has_state", "1 if the node has a state.", status.standing != Standing::kNoState);
  out.add("synod_is_active", "1 if the node takes part in its roles; 0 if it is passive.",
          status.participation == Participation::kActive);
  out.add("synod_is_unsure", "1 if the node may have lost votes, and waits to be admitted again.",
          status.is_unsure);
  out.add("synod_is_repairing", "1 while the node fetches entries that its journal has lost.",
          status.floor > RoundNum(0));
  out.add("synod_is_state_stuck", "1 while a state on disk makes no progress.",
          status.is_state_stuck);
  out.add("synod_is_leader", "1 if the node leads.", status.leader.is_self());
  out.add("synod_leader_id", "The leader that the node reaches; 0 if there is none.",
          status.leader.id().value());
  out.add("synod_leader_changes_total", "Times that the node learned of another leader.",
          status.activity.leader_changes);
  if (status.cluster != nullptr) {
    const auto votes = [](const Member& member) { return member.roles.accept; };
    out.add("synod_voters", "Members that vote.",
            std::ranges::count_if(status.cluster->members, votes));
  }
  out.add("synod_tolerated_losses", "How many more disk losses the cluster can survive.",
          status.further_losses);
  out.add("synod_warnings_total", "Warnings in the node's log.", status.activity.warnings);
  out.add("synod_dropped_log_lines_total", "Lines that the process could not write to its log.",
          dropped_log_records());
  out.add("synod_ejections_total", "Times that the node dropped its state.",
          status.activity.ejections);
}

// Each series exists in good times too, with 0 and empty labels.
void add_mistakes(Families& out, const NodeStatus& status) {
  constexpr std::size_t kLabelBytesMax = 200;
  const StateFailure* const failure = status.failure.get();
  out.add("synod_failed_round", "The round whose entry the node cannot apply; 0 if there is none.",
          failure ? failure->round : RoundNum(0),
          {{"kind", failure ? std::string(to_string(failure->kind)) : ""},
           {"cause", failure ? printable_text(failure->cause.substr(0, kLabelBytesMax)) : ""}});
  out.add(
      "synod_failure_timestamp_seconds", "When the node failed at that round; 0 if it has not.",
      failure ? watch::time_of_day(failure->since).time_since_epoch() : std::chrono::seconds(0));
  const std::optional<Stall>& stall = status.stall;
  out.add("synod_stall_timestamp_seconds",
          "Since when the program's code keeps a thread of the node; 0 if it does not.",
          stall.value_or(Stall()).since.time_since_epoch(),
          {{"place", stall ? watch::name_of(stall->place) : ""},
           {"cause", stall ? watch::name_of(stall->cause) : ""},
           {"round", stall && stall->place == StallPlace::kApply ? to_string(stall->round) : ""}});
  out.add("synod_diverged_round",
          "A round with another outcome at other nodes; 0 if none is known.",
          status.divergence ? status.divergence->round : RoundNum(0));
  out.add("synod_skipped_rounds", "Entries that an operator has voided.",
          status.void_rounds.size());
}

void add_log(Families& out, const NodeStatus& status) {
  const NodeActivity& activity = status.activity;
  for (const auto& [outcome, count] :
       {std::pair("ok", activity.appends_ok), std::pair("failed", activity.appends_failed),
        std::pair("unknown", activity.appends_unknown)}) {
    out.add("synod_appends_total", "Appends that callers began at this node, and that have ended.",
            count, {{"outcome", outcome}});
  }
  out.add_times("synod_append_duration_seconds", "The time until an append succeeded.",
                activity.append_times);
  out.add("synod_reads_total", "Reads that needed a quorum or a lease.", status.stats.reads);
  out.add("synod_applied_round", "The last round that the node applied.", status.applied);
  out.add("synod_highest_round", "The highest round that the node has heard of.",
          status.highest_seen);
  out.add("synod_queued_appends", "Appends that wait for a round.", status.queued_appends);
  out.add("synod_in_flight_rounds", "Rounds that wait for a quorum.", status.rounds_in_flight);
  out.add("synod_window_rounds", "How many rounds may be in flight.", status.concurrency);
  out.add("synod_sessions", "Open sessions of clients.", status.sessions);
  out.add("synod_keys", "Keys of appends that the cluster remembers.", status.keys);
  out.add("synod_keys_held_from_timestamp_seconds",
          "The date from which no dated key is forgotten, or 0 if none is.", status.keys_held_from);
}

void add_storage(Families& out, const NodeStatus& status) {
  out.add_times("synod_sync_duration_seconds", "The time to write and sync a batch of records.",
                status.stats.write_times);
  out.add("synod_pending_write_seconds", "The age of the oldest unfinished write.",
          status.disk.current_write);
  out.add("synod_storage_used_bytes", "The size of the journal and its snapshots.",
          status.storage_bytes);
  out.add("synod_storage_free_bytes", "The free space on the journal's disk.",
          status.disk.space_left);
  const ScrubStatus& scrub = status.disk.scrub;
  out.add("synod_scrubbed_bytes_total", "Bytes that the node read to check its storage.",
          scrub.bytes);
  out.add("synod_scrub_passes_total", "Checks of the whole journal that found no damage.",
          scrub.passes);
  out.add("synod_damage_found_total", "Times that the running node found its storage damaged.",
          scrub.damage_found);
  out.add("synod_damage_repaired_total", "Times that the running node repaired its storage.",
          scrub.damage_repaired);
  const NodeActivity& activity = status.activity;
  for (const auto& [outcome, count] : {std::pair("taken", activity.snapshots_taken),
                                       std::pair("failed", activity.snapshots_failed),
                                       std::pair("installed", activity.snapshots_installed)}) {
    out.add("synod_snapshots_total", "Snapshots that the node took, failed to take, or installed.",
            count, {{"outcome", outcome}});
  }
  const SavedSnapshot saved = status.snapshots.saved.value_or(SavedSnapshot());
  out.add("synod_snapshot_round", "The round of the newest snapshot.", saved.round);
  out.add("synod_snapshot_size_bytes", "The size of the newest snapshot.", saved.size);
}

void add_backups(Families& out, const NodeStatus& status) {
  const BackupStatus& backups = status.backups;
  for (const auto& [outcome, count] :
       {std::pair("ok", backups.made - backups.stale), std::pair("stale", backups.stale),
        std::pair("failed", backups.failed)}) {
    out.add("synod_backups_total", "Backups that have ended.", count, {{"outcome", outcome}});
  }
  out.add("synod_backup_timestamp_seconds",
          "When the newest complete backup was written; 0: unknown.",
          backups.newest.value_or(std::chrono::system_clock::time_point()).time_since_epoch());
  out.add("synod_backup_interval_seconds", "How often a backup is due; 0 without a schedule.",
          backups.interval);
}

void add_peers(Families& out, const NodeStatus& status) {
  const auto add_slowness = [&](NodeId member) {
    out.add("synod_member_is_slow", "1 if the member's disk, links or processor are slow.",
            std::ranges::contains(status.slow, member), {{"member", to_string(member)}});
  };
  add_slowness(status.id);
  for (const PeerStatus& peer : status.peers) {
    add_slowness(peer.id);
    const Labels labels = {{"peer", to_string(peer.id)}};
    out.add("synod_peer_up", "1 if the peer answers.", peer.link == PeerLink::kUp, labels);
    out.add("synod_peer_is_active", "1 if the peer answers, and is not passive.", peer.votes,
            labels);
    out.add("synod_peer_caught_up", "1 if the peer keeps up with this node.", peer.has_caught_up,
            labels);
    out.add("synod_peer_round_trip_seconds", "The time for a message and its answer.",
            peer.round_trip, labels);
    if (!peer.applied.has_value()) continue;
    out.add("synod_peer_lag_rounds", "How far the peer's last report is behind this node.",
            status.applied.value() - std::min(*peer.applied, status.applied).value(), labels);
  }
  for (const PeerTraffic& peer : status.network.peers) {
    const Labels labels = {{"peer", to_string(peer.id)}};
    out.add("synod_peer_sent_bytes_total", "Bytes sent to the peer.", peer.sent, labels);
    out.add("synod_peer_received_bytes_total", "Bytes received from the peer.", peer.received,
            labels);
    out.add("synod_peer_queued_bytes", "Bytes that wait to be sent to the peer.", peer.queued,
            labels);
    out.add("synod_peer_redials_total", "Silences of the peer after which this node dialled again.",
            peer.redials, labels);
  }
}

void add_network(Families& out, const NodeStatus& status) {
  const NetworkStatus& network = status.network;
  out.add("synod_sent_messages_total", "Messages to other nodes.", status.stats.messages_sent);
  out.add("synod_received_messages_total", "Messages from other nodes.",
          status.stats.messages_received);
  out.add("synod_dropped_messages_total", "Messages dropped from a full queue.",
          network.messages_dropped);
  for (const auto& [port, refusals] : {std::pair("nodes", network.refusals),
                                       std::pair("clients", status.activity.client_refusals)}) {
    for (std::size_t i = 0; i < kRefusalNames.size(); ++i) {
      out.add("synod_refused_connections_total", "Connections that either side refused.",
              refusals.counts[i], {{"port", port}, {"reason", std::string(kRefusalNames[i])}});
    }
  }
  if (!network.tls.has_value()) return;
  out.add("synod_certificate_expiry_timestamp_seconds",
          "When the node's certificate or its authority expires.",
          network.tls->expires.time_since_epoch());
  out.add("synod_certificate_renewal_failing", "1 if the node cannot use its present TLS files.",
          !network.tls->problem.empty());
}

}  // namespace

std::string metrics_text(const NodeStatus& status, std::span<const Metric> own) {
  Families out(status);
  for (const auto add :
       {add_standing, add_mistakes, add_log, add_storage, add_backups, add_peers, add_network})
    add(out, status);
  for (const Metric& metric : own) out.add(metric);
  return out.text();
}

std::string monitor_detail::series_text(const NodeStatus& status, std::span<const Series> all) {
  Families out(status);
  for (const Series& series : all) {
    Labels labels;
    for (const auto& [name, text] : series.labels) labels.push_back({name, printable_text(text)});
    out.add_number(series.name, series.help, series.value, labels);
  }
  return out.text();
}

}  // namespace synod

#include "node_settings.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <synod/text.hpp>

namespace synod::config_detail {
namespace {

constexpr Duration kShortestTime = std::chrono::milliseconds(1);

// Adds keys without flags to one section.
struct SectionOf {
  void operator()(const char* name, SettingValue value) const {
    settings.add({.key = section + "." + name}, std::move(value));
  }

  Settings& settings;
  std::string section;
};

SettingValue cluster_id_setting(ClusterId& id) {
  const auto read = [&id](const std::string& value) {
    return parse_cluster_id(value, id) ? "" : "the 16 digits that the nodes of the cluster print";
  };
  return {.read = read, .show = [&id] { return id == ClusterId() ? "" : to_string(id); }};
}

SettingValue write_path_setting(WritePath& path) {
  const auto read = [&path](const std::string& text) -> std::string {
    for (const WritePath each : {WritePath::kBuffered, WritePath::kDirect, WritePath::kIoUring}) {
      if (text != to_string(each)) continue;
      path = each;
      return {};
    }
    return "io_uring, direct or buffered";
  };
  return {.read = read, .show = [&path] { return std::string(to_string(path)); }};
}

bool is_host_name(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char each) {
    return absl::ascii_isalnum(each) || each == '.' || each == '-' || each == '_';
  });
}

// A browser sends the scheme, the host and perhaps the port, but no path.
bool is_origin(std::string_view text) {
  const std::size_t colon = text.find("://");
  return colon != text.npos && is_host_name(text.substr(0, colon)) && colon + 3 < text.size() &&
         text.find_first_of("/*\" ", colon + 3) == text.npos;
}

SettingValue list_setting(std::vector<std::string>& items, bool (*fits)(std::string_view),
                          const char* wanted) {
  const auto read = [&items, fits, wanted](const std::string& list) {
    items = split_list(list);
    return std::ranges::all_of(items, fits) ? "" : wanted;
  };
  return {SettingType::kList, read, [&items] { return absl::StrJoin(items, ","); }};
}

void add_http_settings(Settings& settings, HttpOptions& http) {
  settings.add({"http.address", "--http", "HOST:PORT", "Also serve clients over HTTP, with JSON"},
               address_setting(http.address));
  const SectionOf add{settings, "http"};
  add("origins", list_setting(http.origins, is_origin, "sites such as https://shop.example"));
  add("hosts", list_setting(http.hosts, is_host_name, "names of hosts, without a port"));
  add("request_timeout", time_setting(http.request_timeout, kShortestTime));
}

// A given time-out holds as it is, even if it equals the default.
SettingValue quorum_timeout_setting(NodeOptions& node) {
  SettingValue value = time_setting(node.tuning.quorum_timeout, kShortestTime);
  value.read = [&node, read_time = value.read](const std::string& text) {
    node.fails_over_early = false;
    return read_time(text);
  };
  return value;
}

void add_founding(Settings& settings, NodeOptions& node) {
  settings.add({"cluster_id", "--cluster-id", "ID", "Refuse every cluster with another identity"},
               cluster_id_setting(node.cluster_id));
  settings.add({"found", "--found", "WHEN",
                "When to found a cluster without `synod found`: automatically (for tests), "
                "on-command (never) or without-disk (default)"},
               choice_setting(node.found, {"automatically", "on-command", "without-disk"}));
  settings.add({"found_alone", "--found-alone", "", "Let this node be the only founder"},
               switch_setting(node.found_alone));
  settings.add({"found_by_quorum"}, switch_setting(node.found_by_quorum));
  settings.add({"founding_delay"}, time_setting(node.founding_delay));
  settings.add({"doubt", "--doubt", "WHEN",
                "When a start assumes that the disk may have lost votes: never, unless-fresh "
                "(default) or every-start"},
               choice_setting(node.doubt, {"never", "unless-fresh", "every-start"}));
  settings.add({"database_readers"}, number_setting(node.database_readers, 1));
  settings.add({"quorum.phase1"}, number_setting(node.policy.phase1));
  settings.add({"quorum.phase2"}, number_setting(node.policy.phase2));
}

void add_files(Settings& settings, NodeOptions& node) {
  settings.add({"write_path"}, write_path_setting(node.write_path));
  settings.add({"backup.directory", "--backups", "DIR", "Make regular backups there"},
               text_setting(node.backup_directory));
  settings.add({"backup.interval", "--backup-interval", "TIME",
                "Make a backup this often, such as 10m (default: 1h)"},
               time_setting(node.backup_interval));
  settings.add({"backup.keep", "--backup-keep", "N", "Keep this many backups (default 3)"},
               number_setting(node.backup.keep, 1));
  settings.add({"recordings.directory", "--recordings", "DIR",
                "Record the latest inputs, for `synod replay`"},
               text_setting(node.recording_directory));
  settings.add({"recordings.bytes"}, bytes_setting(node.recording_bytes, 1));
  settings.add({"watch.stall_after"}, time_setting(node.watch.stall_after));
  settings.add({"watch.notes_deaths"}, switch_setting(node.watch.notes_deaths));
  settings.add({"watch.probes_executor"}, switch_setting(node.watch.probes_executor));
  settings.add({"watch.hold_before", "--hold-before", "ROUND",
                "Stop before this round, so that `synod skip` can void its entry"},
               number_setting(node.watch.hold_before));
  settings.add({"watch.hold_group"}, number_setting(node.watch.hold_group));
  settings.add({"watch.trial_bytes_max"}, bytes_setting(node.watch.trial_bytes_max));
}

void add_tuning(const SectionOf& add, NodeOptions& node) {
  Tuning& tuning = node.tuning;
  add("append_timeout", time_setting(tuning.append_timeout, kShortestTime));
  add("snapshot_every_bytes", bytes_setting(tuning.snapshot_every_bytes));
  add("storage_retry", time_setting(tuning.storage_retry, kShortestTime));
  add("origins_max", number_setting(tuning.origins_max, 1));
  add("retransmit_after", time_setting(tuning.retransmit_after, kShortestTime));
  add("campaign_timeout", time_setting(tuning.campaign_timeout, kShortestTime));
  add("back_off", time_setting(tuning.back_off, kShortestTime));
  add("commit_delay", time_setting(tuning.commit_delay));
  add("idle_interval", time_setting(tuning.idle_interval, kShortestTime));
  add("quorum_timeout", quorum_timeout_setting(node));
  add("lazy_after", time_setting(tuning.lazy_after));
  add("lease_max", time_setting(tuning.lease_max));
  add("acceptances_to_learners", switch_setting(tuning.acceptances_to_learners));
  add("doubt_patience", time_setting(tuning.doubt_patience));
  add("scrub_bytes_per_second", bytes_setting(tuning.scrub_bytes_per_second));
  add("rests", switch_setting(tuning.rests));
}

void add_limits(const SectionOf& add, Limits& limits) {
  add("entry_bytes_max", bytes_setting(limits.entry_bytes_max, 1));
  add("frame_bytes_max", bytes_setting(limits.frame_bytes_max, 1));
  add("window_max", number_setting(limits.window_max, 1));
  add("window_bytes_max", bytes_setting(limits.window_bytes_max, 1));
  add("accepted_ahead_max", number_setting(limits.accepted_ahead_max, 1));
  add("ahead_bytes_max", bytes_setting(limits.ahead_bytes_max, 1));
  add("batch_entries_max", number_setting(limits.batch_entries_max, 1));
  add("batch_bytes_max", bytes_setting(limits.batch_bytes_max, 1));
  add("appends_max", number_setting(limits.appends_max, 1));
  add("appends_bytes_max", bytes_setting(limits.appends_bytes_max, 1));
  add("queue_entries_max", number_setting(limits.queue_entries_max, 1));
  add("queue_bytes_max", bytes_setting(limits.queue_bytes_max, 1));
  add("reads_max", number_setting(limits.reads_max, 1));
  add("counter_jump_max", number_setting(limits.counter_jump_max, 1));
  add("retained_entries_max", number_setting(limits.retained_entries_max));
  add("retained_bytes_max", bytes_setting(limits.retained_bytes_max));
  add("journaled_bytes_min", bytes_setting(limits.journaled_bytes_min));
  add("journaled_bytes_max", bytes_setting(limits.journaled_bytes_max));
  add("fetch_entries_max", number_setting(limits.fetch_entries_max, 1));
  add("fetch_bytes_max", bytes_setting(limits.fetch_bytes_max, 1));
  add("promise_page_entries_max", number_setting(limits.promise_page_entries_max, 1));
  add("promise_page_bytes_max", bytes_setting(limits.promise_page_bytes_max, 1));
  add("snapshot_chunk_bytes", bytes_setting(limits.snapshot_chunk_bytes, 1));
  add("snapshot_part_bytes", bytes_setting(limits.snapshot_part_bytes, 1));
  add("snapshot_rate_max", bytes_setting(limits.snapshot_rate_max));
  add("backlog_bytes_max", bytes_setting(limits.backlog_bytes_max));
  add("slowed_bytes_min", bytes_setting(limits.slowed_bytes_min, 1));
  add("lazy_bytes_max", bytes_setting(limits.lazy_bytes_max));
  add("unwritten_bytes_max", bytes_setting(limits.unwritten_bytes_max, 1));
  add("vote_bytes_max", bytes_setting(limits.vote_bytes_max));
  add("members_max", number_setting(limits.members_max, 1));
}

}  // namespace

void add_node_settings(Settings& settings, NodeOptions& node) {
  add_founding(settings, node);
  add_files(settings, node);
  add_tuning({settings, "tuning"}, node);
  add_limits({settings, "limits"}, node.limits);
}

void add_client_port_settings(Settings& settings, ClientPortOptions& port) {
  const SectionOf add{settings, "client_port"};
  add("clients_max", number_setting(port.clients_max, 1));
  add("request_bytes_max", bytes_setting(port.request_bytes_max, 1));
  add("requests_max", number_setting(port.requests_max, 1));
  add("busy_bytes_max", bytes_setting(port.busy_bytes_max, 1));
  add("unsent_bytes_max", bytes_setting(port.unsent_bytes_max, 1));
  add("large_requests_max", number_setting(port.large_requests_max, 1));
  add("large_request_timeout", time_setting(port.large_request_timeout, kShortestTime));
  add("login_timeout", time_setting(port.login_timeout, kShortestTime));
  add("advertise", address_setting(port.advertise));
  const auto is_name = [](std::string_view name) { return split_words(name).size() == 1; };
  SettingValue followers = list_setting(port.followers, is_name, "names of users");
  // An empty list, as from a variable that is not set, would let everybody follow.
  followers.read = [read = followers.read](const std::string& list) -> std::string {
    return split_list(list).empty() ? "names of users" : read(list);
  };
  settings.add(
      {"client_port.followers", "--followers", "NAME,...", "Let only these users follow the log"},
      std::move(followers));
  if (port.http.protocol) add_http_settings(settings, port.http);
}

}  // namespace synod::config_detail

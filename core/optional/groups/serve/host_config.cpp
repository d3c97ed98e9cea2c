#include <chrono>
#include <utility>

#include <synod/groups/config.hpp>
#include <synod/groups/detail/options_check.hpp>
#include <synod/groups/monitor.hpp>

namespace synod::groups {
namespace {

// With its own storages, a server needs no directory.
ServeOptions take_server_of(GroupServeOptions& options) {
  if (options.storages != nullptr) options.server.storage = memory();
  options.server.shutdown_max = options.shutdown_limit();
  return std::move(options.server);
}

void add_host_settings(Settings& settings, GroupServeOptions& options) {
  HostOptions& host = options.host;
  settings.add({"advertise", "--advertise", "HOST:PORT",
                "Where clients reach this machine, if not at --clients"},
               address_setting(options.advertise));
  settings.add({"groups.threads", "--threads", "N",
                "The threads that all groups share (default: one for each processor, up to 16)"},
               number_setting(options.threads, 0, kThreadsMax));
  settings.add({"groups.memory_bytes", "--memory", "SIZE",
                "The memory for the entries and records of all groups"},
               bytes_setting(host.memory_bytes, 1u << 20));
  settings.add({"groups.groups_max", "--groups-max", "N", "Give no machine more groups"},
               number_setting(host.groups_max, 1));
  settings.add(
      {"groups.zone", "--zone", "NAME", "This machine's zone: copies go to different ones"},
      text_setting(host.zone));
  settings.add({"groups.rack", "--rack", "NAME", "Likewise, its rack within the zone"},
               text_setting(host.rack));
  settings.add({"groups.disk_groups_max"}, number_setting(host.disk_groups_max));
  settings.add({"groups.rests"}, switch_setting(host.rests));
  settings.add({"groups.clients_change_groups"}, switch_setting(options.clients_change_groups));
}

void add_sharing_settings(Settings& settings, PlacementOptions& placement, LinkOptions& links) {
  constexpr Duration kShortest = std::chrono::milliseconds(1);
  settings.add({"placement.spreads_copies"}, switch_setting(placement.spreads_copies));
  settings.add({"placement.spreads_leaders"}, switch_setting(placement.spreads_leaders));
  settings.add({"placement.moves_max"}, number_setting(placement.moves_max, 1));
  settings.add({"placement.starts_max"}, number_setting(placement.starts_max, 1));
  settings.add({"placement.patience"}, time_setting(placement.patience, kShortest));
  settings.add({"placement.replace_after"}, time_setting(placement.replace_after));
  settings.add({"placement.replacements_max"}, number_setting(placement.replacements_max, 1));
  settings.add({"placement.unheard_percent_max"},
               number_setting(placement.unheard_percent_max, 0, 100));
  settings.add({"placement.copy_bytes"}, bytes_setting(placement.copy_bytes, 1));
  settings.add({"links.window_bytes"}, bytes_setting(links.window_bytes, 1));
  settings.add({"links.queue_bytes_max"}, bytes_setting(links.queue_bytes_max, 1));
  settings.add({"links.silence"}, time_setting(links.silence, kShortest));
}

ServerConfig::MonitorOpener host_monitor_if_built([[maybe_unused]] Host& host) {
#ifdef SYNOD_HAS_MONITOR
  return
      [&host](const std::string& address, const MetricSource& own, const MonitorOptions& options) {
        return open_monitor(host, address, own, options);
      };
#else
  return nullptr;
#endif
}

}  // namespace

GroupServerConfig::GroupServerConfig(Settings& settings, GroupServeOptions defaults,
                                     ServerParts parts)
    : options_(std::move(defaults)), server_(settings, take_server_of(options_), parts) {
  settings.heading("Groups");
  add_host_settings(settings, options_);
  add_sharing_settings(settings, options_.host.placement, options_.host.links);
  settings.heading("Options");
  settings.add_check([this] { return check_host(); });
}

std::string GroupServerConfig::check_host() {
  if (is_read_) return {};  // A reload changes none of these values.
  // So the machine's certificate lists that host.
  if (!options_.advertise.empty()) server_.options().client_port.advertise = options_.advertise;
  const NodeOptions& node = server_.options().node;
  NodeOptions& machines = options_.host.machines;
  machines.limits = node.limits;
  machines.tuning = node.tuning;
  machines.backup_directory = node.backup_directory;
  machines.backup_interval = node.backup_interval;
  return refusal_of_host(options_.host);
}

std::optional<int> GroupServerConfig::read(std::vector<std::string> arguments) {
  const std::optional<int> status = server_.read(std::move(arguments));
  is_read_ = true;
  options_.server = std::move(server_.options());
  // Any other value in `server` would override what the program sets after this call.
  options_.shutdown_max = std::exchange(options_.server.shutdown_max, ServeOptions().shutdown_max);
  return status;
}

int serve(GroupServerConfig& config, GroupServeHooks hooks) {
  hooks.before_start = [&config, own = std::move(hooks.before_start)](Host& host) {
    const absl::Status prepared = own ? own(host) : absl::OkStatus();
    return prepared.ok() ? config.server().open_monitor_with(host_monitor_if_built(host))
                         : prepared;
  };
  return serve(std::move(config.options()), std::move(hooks));
}

int serve(int count, const char* const* words, GroupServeOptions defaults, GroupServeHooks hooks) {
  const std::string path = count > 0 ? words[0] : "server";
  Settings settings(path.substr(path.rfind('/') + 1), "Runs one machine of a cluster of groups.");
  GroupServerConfig config(settings, std::move(defaults), {.client_port = !hooks.open_port});
  if (hooks.open_port) config_detail::refuse_users(settings);
  const std::optional<int> status = config.read({words + (count > 0 ? 1 : 0), words + count});
  return status.has_value() ? *status : serve(config, std::move(hooks));
}

}  // namespace synod::groups

// What the server is: INFO, ROLE and CONFIG. To a client, each node is a single master.
#include <sys/resource.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <fstream>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_format.h>

#include "store/scripts/interpreter.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

std::string line(const char* field, const absl::AlphaNum& value) {
  return absl::StrCat(field, ":", value, "\r\n");
}

// Such as "used_memory_human:1.50M".
std::string human_line(const char* field, std::uint64_t bytes) {
  constexpr Text kUnits = "BKMGTPE";
  auto amount = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; amount >= 1024; ++unit) amount /= 1024;
  return absl::StrFormat("%s_human:%.*f%c\r\n", field, unit == 0 ? 0 : 2, amount, kUnits[unit]);
}

std::string size_lines(const char* field, std::uint64_t bytes) {
  return line(field, bytes) + human_line(field, bytes);
}

std::string port_of(const Client& client) {
  return std::string(Address::of(client.local_address).port);
}

std::string server_lines(const Request& request) {
  utsname system = {};
  uname(&system);
  const std::uint64_t uptime = seconds_since(request.server.started);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return line("redis_version", std::string(kRedisVersion)) + line("server_name", "synod-store") +
         line("redis_mode", "standalone") +
         line("os", absl::StrCat(system.sysname, " ", system.release, " ", system.machine)) +
         line("arch_bits", 64) + line("process_id", getpid()) + line("run_id", run_id()) +
         line("tcp_port", port_of(request.client)) +
         line("server_time_usec", now / std::chrono::microseconds(1)) +
         line("uptime_in_seconds", uptime) + line("uptime_in_days", uptime / 86'400);
}

// The peak is that of the whole process.
std::string memory_lines(const Server& server, std::uint64_t used, const rusage& usage) {
  const std::uint64_t page = sysconf(_SC_PAGESIZE);
  std::uint64_t pages = 0, resident_pages = 0;
  std::ifstream("/proc/self/statm") >> pages >> resident_pages;
  const std::uint64_t resident = resident_pages * page;
  const auto peak = std::max<std::uint64_t>({used, resident, 1024UL * usage.ru_maxrss});
  const double ratio = used > 0 ? static_cast<double>(resident) / static_cast<double>(used) : 1;
  return human_line("used_memory", used) + size_lines("used_memory_rss", resident) +
         size_lines("used_memory_peak", peak) +
         size_lines("total_system_memory", sysconf(_SC_PHYS_PAGES) * page) +
         human_line("maxmemory", server.settings.memory_max) +
         line("maxmemory_policy", "noeviction") +
         line("mem_fragmentation_ratio", absl::StrFormat("%.2f", ratio));
}

std::string time_line(const char* field, timeval time) {
  return line(field, absl::StrFormat("%d.%06d", time.tv_sec, time.tv_usec));
}

std::string keyspace_lines(const Overview& node) {
  std::string lines;
  for (std::size_t i = 0; i < kDatabaseCount; ++i) {
    const KeyTotals& totals = node.databases[i];
    if (totals.keys == 0) continue;
    absl::StrAppend(&lines, "db", i, ":keys=", totals.keys, ",expires=", totals.expiring,
                    ",avg_ttl=0\r\n");
  }
  return lines;
}

std::string command_lines(const Counters& counters) {
  std::string lines;
  for (const auto& [name, counted] : counters.by_command) {
    const std::int64_t microseconds = counted.time / std::chrono::microseconds(1);
    absl::StrAppendFormat(&lines, "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f\r\n",
                          std::string(name), counted.calls, microseconds,
                          static_cast<double>(microseconds) / static_cast<double>(counted.calls));
  }
  return lines;
}

// Each section's title, and its lines that are no Figure.
std::vector<std::pair<Text, std::string>> info_sections(const Request& request) {
  const Server& server = request.server;
  const Overview node = server.backend.overview();
  rusage usage = {};
  getrusage(RUSAGE_SELF, &usage);
  return {
      {"Server", server_lines(request)},
      {"Clients", line("tracking_clients", 0)},
      {"Memory", memory_lines(server, node.totals.weight, usage) +
                     line("number_of_cached_scripts", node.scripts)},
      // Each write is on disk before its reply.
      {"Persistence", line("loading", 0) + line("async_loading", 0) +
                          line("rdb_changes_since_last_save", 0) +
                          line("rdb_bgsave_in_progress", 0) + line("aof_enabled", 1) +
                          line("aof_rewrite_in_progress", 0)},
      {"Stats", line("evicted_keys", 0) +
                    line("pubsub_patterns", server.subscriptions.of(kPattern).size()) +
                    line("pubsubshard_channels", server.subscriptions.of(kShardChannel).size())},
      {"Replication",
       line("role", "master") + line("connected_slaves", 0) + line("master_repl_offset", 0)},
      {"CPU",
       time_line("used_cpu_sys", usage.ru_stime) + time_line("used_cpu_user", usage.ru_utime)},
      {"Modules", ""},
      {"Commandstats", command_lines(server.counters)},
      {"Cluster", line("cluster_enabled", 0)},
      {"Synod", line("node", node.node) + line("leader", node.leader)},
      {"Keyspace", keyspace_lines(node)},
  };
}

void tell_info(Request& request) {
  const std::vector<Figure> figures = request.server.figures();
  std::string text;
  for (const auto& [title, lines] : info_sections(request)) {
    const bool is_usual = title != "Commandstats";
    const auto selects = [is_usual, section = lower(title)](Text word) {
      return is(word, section) || is(word, "all") || is(word, "everything") ||
             (is_usual && is(word, "default"));
    };
    if (request.left() > 0 ? std::ranges::none_of(request.rest(), selects) : !is_usual) continue;
    text.append(text.empty() ? "# " : "\r\n# ").append(title).append("\r\n").append(lines);
    for (const Figure& figure : figures) {
      if (is(title, figure.section))
        absl::StrAppend(&text.append(figure.field), ":", figure.value, "\r\n");
    }
  }
  request.reply.verbatim(text);
}

void role(Request& request) {
  request.reply.array(3);
  request.reply.string("master");
  request.reply.integer(0);
  request.reply.array(0);
}

void cluster(Request& /*request*/) { fail("ERR This instance has cluster support disabled"); }

constexpr Text kScriptLimitName = "script-work-limit";

std::uint64_t script_limit_of(Backend& backend) {
  return backend.version() >= 2 ? backend.overview().script_milliseconds
                                : scripts::kScriptWorkMax / kMillisecondOfWork;
}

std::map<Text, std::string> configuration(const Request& request) {
  const Settings& settings = request.server.settings;
  return {
      {"appendfsync", "always"},
      {"appendonly", "yes"},
      {"cluster-enabled", "no"},
      {"databases", std::to_string(kDatabaseCount)},
      {"maxclients", std::to_string(settings.clients.count_max)},
      {"maxmemory", std::to_string(settings.memory_max)},
      {"maxmemory-clients", std::to_string(settings.clients.bytes_max)},
      {"maxmemory-policy", "noeviction"},
      {"notify-keyspace-events", ""},
      {"port", port_of(request.client)},
      {"proto-max-bulk-len", std::to_string(kValueBytesMax)},
      {"replicaof", ""},
      {"save", ""},
      {kScriptLimitName, std::to_string(script_limit_of(request.server.backend))},
      {"slaveof", ""},
      {"timeout", "0"},
  };
}

void config_get(Request& request) {
  std::vector<std::pair<Text, std::string>> found;
  const Words patterns = request.words().subspan(2);
  for (const auto& [name, value] : configuration(request)) {
    const auto selects = [name = name](Text word) {
      return matches(lower(to_pattern(word)), name);
    };
    const auto word = std::ranges::find_if(patterns, selects);
    // A name keeps the client's spelling.
    if (word != patterns.end()) found.emplace_back(is(*word, name) ? *word : name, value);
  }
  request.reply.map(found.size());
  for (const auto& [name, value] : found) {
    request.reply.string(name);
    request.reply.string(value);
  }
}

void set_script_limit(Request& request) {
  require(request.words().size() == 4 && request.may_suspend,
          "ERR set script-work-limit by itself, and outside a transaction");
  require(request.client.rights == Rights::kAdmin,
          "NOPERM only the users in --admins may change the cluster");
  static_assert(kScriptMillisecondsMax == 9000);
  constexpr Text kWanted = "ERR script-work-limit takes a number of milliseconds from 1 to 9000";
  const std::uint64_t milliseconds = request.at_least(1, kWanted);
  require(milliseconds <= kScriptMillisecondsMax, kWanted);
  auto done = [resume = request.conversation.suspend()](const absl::StatusOr<Answer>& set) {
    resume([&](Reply reply) { set.ok() ? reply.ok() : reply.error(failure_text(set.status())); });
  };
  request.server.backend.append(Configure{milliseconds}, std::move(done));
}

// Some programs set what they need, such as "maxmemory-policy noeviction", without asking first.
void config_set(Request& request) {
  request.next();
  require(request.left() % 2 == 0, kSyntaxError);
  const std::map<Text, std::string> values = configuration(request);
  while (request.left() > 0) {
    if (request.accept(kScriptLimitName)) return set_script_limit(request);
    const auto found = values.find(lower(request.next()));
    require(found != values.end() && is(request.next(), found->second),
            "ERR synod-store takes its settings from the command line");
  }
  request.reply.ok();
}

}  // namespace

NodeCommands info_commands() {
  return {
      {"cluster", -2, cluster},       {"config", -2, list_subcommands},
      {"config|get", -3, config_get}, {"config|set", -4, config_set},
      {"info", -1, tell_info},        {"role", 1, role},
  };
}

}  // namespace store

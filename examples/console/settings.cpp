#include "settings.hpp"

#include <limits>
#include <utility>

#include "common/command_line.hpp"

namespace console {
namespace {

void add_own_options(examples::CommandLine& line, Settings& settings) {
  line.text({"--data-dir", "DIR", "Keep the servers' disks here (default: in memory, until exit)",
             "SYNOD_DATA_DIR"},
            settings.switches.data_dir);
  add_transport_switches(line, settings.switches, {"tcp", "multicast", "memory"});
  add_insecure_switch(line, settings.switches);
  line.number({"--base-port", "PORT",
               "Server ID listens at PORT+ID; with multicast, all at PORT (default 12345)"},
              settings.base_port, 1, 65534);
  line.milliseconds({"--timeout", "MS", "How long a proposal seeks a majority (default 2000)"},
                    settings.timeout);
  line.choice({"--trace", "", "Print every request and response (default on)"}, settings.trace,
              {"on", "off"});
  line.number({"--seed", "S", "The seed for races, pauses and faults (default: random)"},
              settings.seed, 0, std::numeric_limits<std::uint64_t>::max());
  line.flag("--strict", "End with status 1 at the first wrong command", settings.is_strict);
  line.flag("--prompt", "Show the prompt even if the input is piped", settings.forces_prompt);
  line.texts(
      {"--exec", "CMD", "Run these commands instead of reading standard input; can be repeated"},
      settings.commands);
  line.text({"--html", "FILE", "At the end, draw the session as a space-time diagram"},
            settings.html_file);
}

}  // namespace

bool Settings::has_faults() const {
  const synod::FaultOptions& faults = switches.faults;
  return faults.loss > 0 || !faults.type_losses.empty() || faults.duplication > 0 ||
         longest_delay() > synod::Duration::zero() || !switches.cut_file.empty();
}

synod::Duration Settings::longest_delay() const {
  const synod::FaultOptions& faults = switches.faults;
  return faults.delay_max + std::chrono::milliseconds(faults.reordering > 0 ? 10 : 0);
}

std::string Settings::address_of(synod::NodeId server) const {
  if (switches.transport == "multicast") return "239.255.0.1:" + std::to_string(base_port);
  return "127.0.0.1:" + std::to_string(base_port + server.value());
}

std::optional<int> read_settings(std::vector<std::string> arguments, Settings& settings) {
  examples::CommandLine line(
      "synod-console", "Single-decree Paxos to play with. Type `help` for the commands.",
      "Exit status: 0 fine; 1 no majority in time, or a wrong command under --strict; 2 wrong "
      "usage; 3 a port or a file cannot be used.");
  add_own_options(line, settings);
  synod::add_log_settings(line);
  add_testing_switches(line, settings.switches, "Log every message");
  std::uint64_t& loss_seed = settings.switches.faults.seed;
  const std::uint64_t drawn = settings.seed = loss_seed;
  const std::optional<int> status = line.parse(std::move(arguments));
  if (loss_seed == drawn) loss_seed = settings.seed;
  return status;
}

}  // namespace console

// synod-abcast: atomic broadcast with one process for each role.
#include <csignal>
#include <iostream>

#include <synod/heap.hpp>

#include "broadcast/src/program.hpp"
#include "common/exit_status.hpp"
#include "common/lack.hpp"

namespace {

constexpr const char* kUsage =
    R"(Atomic broadcast: all learners print the clients' values in one order.
Usage:
  synod-abcast acceptor|proposer|learner|client ID [CONFIG] [OPTIONS]
  synod-abcast demo --submit TEXT...    run all roles in one process
  synod-abcast sniff [CONFIG]           print the messages in the multicast groups
  synod-abcast check-config [CONFIG]    print what a configuration file means
CONFIG is ./paxos.conf by default. `synod-abcast COMMAND --help` lists the options of a command.
)";

int run_command(int count, char** words) {
  const std::string command = count > 1 ? words[1] : "";
  const broadcast::Arguments arguments(words + std::min(count, 2), words + count);
  if (const std::optional<broadcast::Role> role = broadcast::parse_role(command)) {
    return *role == broadcast::Role::kClient ? broadcast::run_client(arguments)
                                             : broadcast::run_member(*role, arguments);
  }
  if (command == "demo") return broadcast::run_demo(arguments);
  if (command == "sniff") return broadcast::run_sniffer(arguments);
  if (command == "check-config") return broadcast::check_config(arguments);
  const bool wants_help = command == "--help" || command == "-h" || command == "help";
  if (!wants_help && count > 1) std::cerr << "synod-abcast: the first argument is not a command\n";
  (wants_help ? std::cout : std::cerr) << kUsage;
  return wants_help ? examples::kFine : examples::kWrongUsage;
}

}  // namespace

int main(int count, char** words) {
  synod::keep_heap_warm();
  std::signal(SIGPIPE, SIG_IGN);
  return examples::reporting_lack("synod-abcast", [&] { return run_command(count, words); });
}

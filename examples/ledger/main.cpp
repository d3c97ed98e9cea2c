// synod-ledger: a node of the ledger, or its client.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/client.hpp>
#include <synod/text.hpp>

#include "common/addresses.hpp"
#include "common/command_line.hpp"
#include "common/member_switches.hpp"
#include "ledger/commands.hpp"
#include "ledger/connection.hpp"
#include "ledger/node.hpp"

namespace ledger {
namespace {

int run_client(std::vector<std::string> arguments) {
  synod::ClientOptions options{.cluster = kClusterName};
  std::vector<std::string> words;
  examples::CommandLine line(
      "synod-ledger", "A client of the ledger. `synod-ledger node` runs a node.",
      "Commands; without one, it reads them from standard input:\n" + help_of_commands());
  line.add({.names = "--connect",
            .value = "HOST:PORT,...",
            .help = "The nodes' ports for clients",
            .variable = "LEDGER_CONNECT",
            .is_required = true},
           [&](const std::string& list) {
             options.nodes = synod::split_list(list);
             return examples::parse_addresses(list).empty() ? "a list of HOST:PORT" : "";
           });
  line.add({.flags = "--timeout", .value_name = "TIME", .help = "How long a command may take"},
           synod::time_setting(options.timeout, std::chrono::milliseconds(1)));
  add_insecure_client(line, options.allow_plain);
  line.rest(words);
  if (const std::optional<int> status = line.parse(std::move(arguments))) return *status;

  Connection connection(std::move(options));
  return words.empty() ? run_commands_from_input(connection) : run_command(connection, words);
}

}  // namespace
}  // namespace ledger

int main(int count, char** words) {
  const bool is_node = count > 1 && words[1] == std::string("node");
  return is_node ? ledger::run_node({words + 2, words + count})
                 : ledger::run_client({words + 1, words + count});
}

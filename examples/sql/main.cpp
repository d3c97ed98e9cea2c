// synod-sql: a node of a replicated SQLite database, or its shell.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/config.hpp>
#include <synod/http.hpp>
#include <synod/text.hpp>

#include "common/addresses.hpp"
#include "common/command_line.hpp"
#include "common/member_switches.hpp"
#include "sql/service.hpp"
#include "sql/shell.hpp"

namespace sql {
namespace {

int run_node(std::vector<std::string> arguments) {
  synod::Settings settings("synod-sql node", "Runs one node of the database.");
  synod::ServeOptions defaults{.node = {.cluster = kClusterName}};
#ifdef SYNOD_HAS_HTTP
  defaults.client_port.http = synod::http_for<Service>();
#endif
  synod::ServerConfig config(settings, std::move(defaults));
  if (const std::optional<int> status = config.read(std::move(arguments))) return *status;
  return synod::serve<Service>(config, {}, synod::sqlite(config.options().directory + "/sql.db"));
}

int run_client(std::vector<std::string> arguments) {
  synod::ClientOptions options{.cluster = kClusterName};
  bool in_parts = false;
  examples::CommandLine line("synod-sql",
                             "Runs the SQL on standard input. `synod-sql node` runs a node.");
  const auto read_nodes = [&](const std::string& list) {
    options.nodes = synod::split_list(list);
    return examples::parse_addresses(list).empty() ? "a list of HOST:PORT" : "";
  };
  line.add({"--connect", "HOST:PORT,...", "The nodes' ports for clients", "SQL_CONNECT", true},
           read_nodes);
  line.add({.flags = "--timeout", .value_name = "TIME", .help = "How long a statement may take"},
           synod::time_setting(options.timeout, std::chrono::milliseconds(1)));
  add_insecure_client(line, options.allow_plain);
  line.flag("--in-parts", "Splits a long transaction, such as a dump, into several", in_parts);
  if (const std::optional<int> status = line.parse(std::move(arguments))) return *status;
  return run_shell(std::move(options), in_parts);
}

}  // namespace
}  // namespace sql

int main(int count, char** words) {
  const bool is_node = count > 1 && words[1] == std::string("node");
  return is_node ? sql::run_node({words + 2, words + count})
                 : sql::run_client({words + 1, words + count});
}

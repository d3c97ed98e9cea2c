#include "command_line.hpp"

#include <algorithm>
#include <iostream>
#include <optional>
#include <utility>

#include "calculator.hpp"
#include "common/addresses.hpp"
#include "common/command_line.hpp"
#include "common/exit_status.hpp"
#include "lines.hpp"
#include "optional_parts.hpp"

namespace calculator {
namespace {

using Words = std::vector<std::string>;

constexpr const char* kClusterName = "synod-calculator";
constexpr const char* kUsage = R"(A calculator that several machines keep in step.
Usage: synod-calculator node OPTIONS                     runs one member of the cluster
       synod-calculator client OPTIONS [OPERATION...]    asks the cluster
Add --help to either for its options.
)";
constexpr const char* kOperationsHelp =
    R"(Operations follow the options, or come from standard input, one a line:
  add X, sub X, mul X, div X (or + - * /), each with as=SESSION.NUMBER certain
  within=500ms; value [stale|lease]; session; end SESSION; status; help)";

// "add 5 mul 3" and "add 5" "mul 3" are both two requests.
std::vector<std::string> requests_of(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) text += word + ' ';
  std::vector<std::string> requests;
  std::size_t begin = text.find_first_not_of(" \t\n");
  while (begin != std::string::npos) {
    const std::size_t end = text.find_first_of(" \t\n", begin);
    const std::string word = text.substr(begin, end - begin);
    if (requests.empty() || is_verb(word)) {
      requests.push_back(word);
    } else {
      requests.back() += ' ' + word;
    }
    begin = text.find_first_not_of(" \t\n", end);
  }
  return requests;
}

// These flags add a decoration, and set one of its options.
void add_decoration_flags(NodeCommand& command) {
  examples::CommandLine& line = command.line;
  const auto choose = [&line](const std::string& name, const char* option,
                              const std::string& value) {
    const std::string with = line.get("decorations.with");
    (void)line.set("decorations.with", with.empty() ? name : with + "," + name);
    // If the build lacks the decoration, the choice of decorations says so.
    (void)line.set("decorations." + name + "." + option, value);
  };
  line.heading("Decorations");
  line.add({"--lease", "TIME", "Add master leases of this length"},
           [choose](const std::string& value) {
             choose("master_leases", "duration", value);
             const std::optional<synod::Duration> lease = parse_duration(value);
             const bool fits =
                 lease >= std::chrono::milliseconds(10) && lease <= std::chrono::seconds(10);
             return fits ? "" : "a time from 10ms to 10s";
           });
  line.add({"--window", "N", "Set the window, if it was never set"},
           [choose](const std::string& value) {
             choose("window", "initial", value);
             return examples::parse_number(value, 1, 65'536).has_value() ? "" : "1 to 65536 rounds";
           });
  line.heading("Options");
}

// Prints the reason if it fails.
bool load_into(std::shared_ptr<synod::Tls>& tls,
               const absl::StatusOr<std::shared_ptr<synod::Tls>>& loaded) {
  if (!loaded.ok()) std::cerr << "synod-calculator: " << loaded.status().message() << '\n';
  tls = loaded.value_or(nullptr);
  return loaded.ok();
}

synod::ServeOptions default_options() {
  // The other half is for the clients that speak lines.
  return {.node = {.cluster = kClusterName},
          .client_port = {.clients_max = examples::clients_max(4096) / 2, .http = http_options()},
          .logs_node = false,
          .shutdown_max = std::chrono::seconds(4)};
}

// What only the start of the node would show otherwise.
std::string foreseen_trouble(const NodeCommand& command) {
  for (const synod::Member& member : examples::parse_members(command.line.get("members"))) {
    std::string why = examples::refusal_of_address(member.address, command.switches.transport);
    if (!why.empty()) return why;
  }
  const bool changes_members =
      std::ranges::any_of(make_components(), &synod::Component::may_change_members);
  return changes_members && command.line.get("found_by_quorum") == "true"
             ? "found_by_quorum needs fixed members, but the calculator can change them"
             : "";
}

Command node_command(Words arguments) {
  auto command = std::make_unique<NodeCommand>();
  if (const auto status = command->config.read(std::move(arguments))) return Exit{*status};
  return command;
}

Command client_command(Words arguments) {
  ClientCommand command;
  Words operations;
  std::string user;
  std::string certificates;
  examples::CommandLine line("synod-calculator client", "Asks the cluster.", kOperationsHelp);
  line.add({"--connect", "HOST:PORT,...", "The nodes' ports for clients", "", true},
           [&command](const std::string& value) {
             command.nodes = examples::parse_addresses(value);
             return command.nodes.empty() ? "HOST:PORT[,HOST:PORT...]" : "";
           });
  line.add({"--timeout", "TIME", "How long to try each request (default 5s)"},
           [&command](const std::string& value) {
             const std::optional<synod::Duration> timeout = parse_duration(value);
             command.timeout = timeout.value_or(command.timeout);
             return timeout.has_value() ? "" : "a time like 500ms or 5s";
           });
  command.cluster.name = kClusterName;
  add_cluster_choice(line, command.cluster);
  add_tls(line, certificates);
  add_insecure_client(line, command.allow_plain);
  line.text({"--user", "NAME", "With --tls: log in with DIR/password, not a certificate"}, user);
  examples::add_verbosity(line, command.verbosity, "Log every request and answer");
  line.rest(operations);
  if (const auto status = line.parse(std::move(arguments))) return Exit{*status};

  if (!user.empty() && certificates.empty()) return Exit{line.refuse("--user needs --tls")};
  const auto loaded =
      user.empty() ? load_certificates(certificates)
                   : load_password(certificates, {.cluster = command.cluster.name, .user = user});
  if (!load_into(command.tls, loaded)) return Exit{examples::kFailed};
  command.requests = requests_of(operations);
  for (const std::string& request : command.requests) {
    const Request parsed = parse_request(request);
    if (const auto* wrong = std::get_if<NotUnderstood>(&parsed)) {
      return Exit{line.refuse(request + ": " + wrong->reason)};
    }
  }
  return command;
}

}  // namespace

NodeCommand::NodeCommand() : config(line, default_options()) {
  add_decoration_flags(*this);
  examples::add_transport_switches(line, switches, {"tcp", "multicast"});
  examples::add_testing_switches(line, switches);
  line.add_check([this] {
    if (switches.transport == "tcp") return "";
    if (config.has_tls()) return "--tls needs --transport tcp";
    return line.is_given("listen")
               ? "--listen needs --transport tcp: for multicast, use --interface"
               : "";
  });
  line.add_check([this] { return line.only_checks() ? foreseen_trouble(*this) : ""; });
}

Command parse_command(const std::vector<std::string>& arguments) {
  const std::string verb = arguments.empty() ? "" : arguments[0];
  if (verb == "node" || verb == "client") {
    Words words(arguments.begin() + 1, arguments.end());
    return verb == "node" ? node_command(std::move(words)) : client_command(std::move(words));
  }
  if (verb == "--help" || verb == "help" || verb == "-h") {
    std::cout << kUsage;
    return Exit{examples::kFine};
  }
  std::cerr << "synod-calculator: the first argument must be node or client\n" << kUsage;
  return Exit{examples::kWrongUsage};
}

}  // namespace calculator

#include "store/node/options.hpp"

#include <synod/text.hpp>

#include "common/member_switches.hpp"
#include "store/node/memory_limit.hpp"

namespace store {
namespace {

void add_mebibytes(examples::CommandLine& line, const examples::Option& option,
                   std::uint64_t& bytes) {
  line.add(option, [&bytes](const std::string& value) {
    bytes = examples::parse_number(value, 1, 1u << 30).value_or(0) << 20;
    return bytes == 0 ? "a number of MiB" : "";
  });
}

void add_access(examples::CommandLine& line, Options& options) {
  Accounts& accounts = options.settings.accounts;
  line.heading("Access");
  add_tls(line, options.certificates);
  line.flag("--plain-clients", "With --tls: use it only between the nodes", options.plain_clients);
  add_users(line, accounts.users, "Serve only these users; `synod password` makes a hash");
  line.add({"--admins", "NAME,...", "Users who may manage the cluster and its clients"},
           [&](const std::string& value) {
             const std::vector<std::string> names = synod::split_list(value);
             accounts.admins = {names.begin(), names.end()};
             return names.empty() ? "a list like ann,bob" : "";
           });
}

void add_limits(examples::CommandLine& line, Options& options) {
  Settings& settings = options.settings;
  settings.memory_max = available_memory() / 4;
  line.heading("Limits");
  add_mebibytes(line,
                {"--max-memory", "MIB", "For keys and values (default: a quarter of the memory)"},
                settings.memory_max);
  add_mebibytes(line, {"--client-memory", "MIB", "For the buffers of all clients (default 512)"},
                settings.clients.bytes_max);
  line.number({"--max-clients", "N", "Connections (default 10000)"}, settings.clients.count_max, 1,
              1'000'000);
  line.milliseconds({"--timeout", "MS", "How long a command waits for a quorum (default 10000)"},
                    options.timeout);
  line.milliseconds({"--leader-timeout", "MS", "How long a leader may be silent (default 1000)"},
                    options.leader_timeout);
  line.number({"--gather", "MICROSECONDS", "How long a write may wait for others (default 1000)"},
              options.gather_microseconds, 0, 100'000);
  line.flag("--no-lease", "Ask a quorum for reads at the leader too", options.no_lease);
}

std::string conflict_in(const Accounts& accounts, bool has_tls) {
  for (const auto& [name, user] : accounts.users.value_or(synod::Users())) {
    if (!has_tls && user.password_hashes.empty()) {
      return "without TLS for clients, each user in --users needs a hash from `synod password`";
    }
    for (const std::string& hash : user.password_hashes) {
      if (hash.find_first_not_of("0123456789abcdef") == Text::npos) continue;
      return "the hash of user " + name + " must be SHA-256 in lower-case hexadecimal digits";
    }
  }
  for (const std::string& name : accounts.admins) {
    if (!accounts.needs_login) return "--admins needs --users, or TLS for clients";
    if (accounts.rights_of(name) != Rights::kAdmin)
      return "--admins names '" + name + "', who may not write";
  }
  return "";
}

}  // namespace

std::optional<int> parse_options(std::vector<std::string> arguments, Options& options) {
  examples::CommandLine line("synod-store",
                             "Runs one node of a replicated store for Redis clients.");
  options.cluster.name = "synod-store";
  add_member_switches(line, options, options.directory);
  add_access(line, options);
  add_limits(line, options);
  if (const std::optional<int> status = line.parse(std::move(arguments))) return status;

  Accounts& accounts = options.settings.accounts;
  const bool has_tls = !options.certificates.empty() && !options.plain_clients;
  accounts.needs_login = has_tls || accounts.users.has_value();
  accounts.has_password = [users = accounts.users.value_or(synod::Users())](Text user,
                                                                            Text password) {
    return synod::authenticate(users, user, password).has_value();
  };
  options.settings.clients.count_max = examples::clients_max(options.settings.clients.count_max);
  for (const std::string& why : {options.conflict(), conflict_in(accounts, has_tls)}) {
    if (!why.empty()) return line.refuse(why);
  }
  return std::nullopt;
}

}  // namespace store

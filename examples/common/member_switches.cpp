#include "common/member_switches.hpp"

#include <sys/resource.h>

#include <algorithm>

#include <synod/text.hpp>

#include "common/addresses.hpp"

namespace examples {
namespace {

using Words = std::vector<std::string>;

void add_addresses(CommandLine& line, MemberSwitches& member) {
  line.add(
      {"--cluster", "1=HOST:PORT,...", "The members, and where they reach each other", "", true},
      [&member](const std::string& value) {
        member.members = parse_members(value);
        return member.members.empty() ? "1=HOST:PORT,2=HOST:PORT,..." : "";
      });
  line.add({"--clients", "HOST:PORT", "Where this node serves clients", "", true},
           [&member](const std::string& value) {
             member.clients = value;
             return parse_host_and_port(value).has_value() ? "" : "HOST:PORT";
           });
}

// Returns false unless `text` is a new name, then perhaps ":read" or ":admin", then any hashes.
bool add_user(const std::string& text, synod::Users& users) {
  const Words parts = synod::split_list(text, ':');
  if (parts.empty()) return false;
  const bool is_admin = parts.size() > 1 && parts[1] == "admin";
  const bool only_reads = parts.size() > 1 && parts[1] == "read";
  const Words hashes(parts.begin() + (only_reads || is_admin ? 2 : 1), parts.end());
  const auto access = only_reads ? synod::Access::kRead
                      : is_admin ? synod::Access::kAdmin
                                 : synod::Access::kReadWrite;
  for (const std::string& hash : hashes) {
    if (hash.size() != 64) return false;
  }
  // A name with a space, or with the length of a hash, is a slip in the list.
  if (parts[0].find(' ') != std::string::npos || parts[0].size() == 64) return false;
  return !parts[0].empty() && users.try_emplace(parts[0], access, hashes).second;
}

}  // namespace

std::string MemberSwitches::conflict() const {
  if (synod::Cluster{members, {}}.find(id) == nullptr) {
    return "--cluster must contain the node that --id names";
  }
  if (joins && (found_alone || members.size() == 1)) {
    return "--join needs the present members in --cluster, and excludes --found-alone";
  }
  return "";
}

std::string MemberSwitches::own_address() const {
  return synod::Cluster{members, {}}.find(id)->address;
}

synod::NodeOptions MemberSwitches::node_options() const {
  synod::NodeOptions node{.id = id,
                          .cluster = cluster.name,
                          .cluster_id = cluster.id,
                          .found_alone = found_alone,
                          .recording_directory = recordings,
                          .doubt = doubt};
  if (found == "on-command") node.found = synod::Found::kOnCommand;
  for (const synod::Member& member : members) {
    if (!joins) node.members.push_back(member);
    if (joins && member.id != id) node.peers.push_back(member);
  }
  return node;
}

void add_member_switches(CommandLine& line, MemberSwitches& member, std::string& data_dir) {
  line.add({"--id", "N", "This node", "", true}, [&member](const std::string& value) {
    member.id = synod::NodeId(parse_number(value, 1, UINT64_MAX).value_or(0));
    return member.id == synod::NodeId() ? "a number above 0" : "";
  });
  add_addresses(line, member);
  line.text({"--data-dir,--data", "DIR", "Where the journal is kept", "SYNOD_DATA_DIR", true},
            data_dir);
  line.choice({"--found", "", "When to found a new cluster. The command is `synod found`"},
              member.found, {"automatically", "on-command"});
  line.flag("--found-alone", "Found a cluster of one node", member.found_alone);
  line.flag("--join", "Join the other members of --cluster", member.joins);
  line.add({"--doubt", "WHEN",
            "When a start assumes that the disk may have lost votes: never, bad-tail (default), "
            "any-crash or every-start"},
           [&member](const std::string& value) {
             const std::optional<synod::Doubt> doubt = synod::parse_doubt(value);
             member.doubt = doubt.value_or(member.doubt);
             return doubt.has_value() ? "" : "never, bad-tail, any-crash or every-start";
           });
  add_cluster_choice(line, member.cluster);
  line.text({"--admin", "SOCKET", "Open an admin port at this path"}, member.admin);
  line.text({"--monitor", "HOST:PORT", "Serve metrics and a live page over HTTP"}, member.monitor);
  line.text({"--recordings", "DIR", "Record the latest inputs, for `synod replay`"},
            member.recordings);
}

void add_cluster_choice(CommandLine& line, ClusterChoice& cluster) {
  line.text({"--name", "NAME", "The cluster's name (default " + cluster.name + ")"}, cluster.name);
  line.add({"--cluster-id", "ID", "Refuse every cluster with another identity"},
           [&cluster](const std::string& value) {
             const bool is_id = synod::parse_cluster_id(value, cluster.id);
             return is_id ? "" : "the 16 digits that the nodes of the cluster print";
           });
}

// An empty value, as from an unset shell variable, must not turn TLS off.
void add_tls(CommandLine& line, std::string& directory) {
  line.add({"--tls", "DIR", "Use TLS, with ca.crt, tls.crt and tls.key from there"},
           [&directory](const std::string& value) {
             directory = value;
             return value.empty() ? "a directory" : "";
           });
}

void add_users(CommandLine& line, std::optional<synod::Users>& users, const std::string& help) {
  const Option option{.names = "--users",
                      .value = "NAME[:read|:admin][:HASH],...",
                      .help = help,
                      .is_secret = true};
  line.add(option, [&users](const std::string& value) {
    constexpr const char* kWanted = "a list like ann,bob:read,carl:HASH";
    users.emplace();
    for (const std::string& user : synod::split_list(value)) {
      if (!add_user(user, *users)) return kWanted;
    }
    return users->empty() ? kWanted : "";
  });
}

std::size_t clients_max(std::size_t wanted) {
  constexpr std::size_t kOwnDescriptors = 128;  // For the journal and the other nodes.
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return 512;
  limit.rlim_cur = limit.rlim_max;
  if (setrlimit(RLIMIT_NOFILE, &limit) != 0) (void)getrlimit(RLIMIT_NOFILE, &limit);
  const std::size_t descriptors = std::max<std::size_t>(limit.rlim_cur, 2 * kOwnDescriptors);
  return std::min(descriptors - kOwnDescriptors, wanted);
}

}  // namespace examples

#include "broadcast/src/config.hpp"

#include <algorithm>
#include <set>

#include <asio/ip/address_v4.hpp>
#include <synod/status_line.hpp>
#include <synod/text.hpp>

#include "common/addresses.hpp"
#include "common/command_line.hpp"

namespace broadcast {
namespace {

constexpr std::uint64_t kIdsOfARole = 100;
constexpr std::uint64_t kMembersMax = 64;
constexpr std::uint64_t kClientsMax = 1'000'000'000;
// One line for a group does not say how many processes share it.
constexpr std::array<std::uint64_t, 3> kUsualCounts = {3, 4, 8};

std::size_t index_of(Role role) { return static_cast<std::size_t>(role); }

bool is_group(const std::string& host) {
  asio::error_code error;
  return asio::ip::make_address_v4(host, error).is_multicast() && !error;
}

std::string read_role(Role role, const std::vector<std::string>& words, Config& config) {
  if (words.size() < 3 || words.size() > 4) return "write ROLE ADDRESS PORT [COUNT]";
  const auto port = examples::parse_number(words[2], 1, 65'535);
  const std::uint64_t count_max = role == Role::kClient ? kClientsMax : kMembersMax;
  const auto count = words.size() == 3 ? 0 : examples::parse_number(words[3], 1, count_max);
  const std::string host = examples::parse_host(words[1]);
  if (host.empty())
    return synod::quote_text(words[1]) + " is no address: write ROLE ADDRESS PORT [COUNT]";
  if (!port.has_value()) return "the port must be a number from 1 to 65535";
  if (!count.has_value())
    return "the count must be a number from 1 to " + std::to_string(count_max);
  config.lines_of(role).push_back({host, *port, *count});
  return {};
}

// What is wrong with the line; empty if nothing is.
std::string read_setting(const std::vector<std::string>& words, Config& config) {
  if (const std::optional<Role> role = parse_role(words[0])) return read_role(*role, words, config);
  std::string* const setting = words[0] == "cluster"     ? &config.cluster
                               : words[0] == "interface" ? &config.interface
                               : words[0] == "transport" ? &config.transport
                                                         : nullptr;
  if (setting == nullptr) {
    return "a line must begin with acceptors, proposers, learners, clients, cluster, interface or "
           "transport";
  }
  if (words.size() != 2) return words[0] + " takes one word";
  *setting = words[1];
  const bool is_known = config.transport == "multicast" || config.transport == "tcp";
  return is_known ? "" : "the transport must be multicast or tcp";
}

std::string refusal_of_role(const Config& config, Role role) {
  const std::vector<Config::Line>& lines = config.lines[index_of(role)];
  const std::string name = to_string(role) + "s";
  const bool is_multicast = config.transport == "multicast";
  if (lines.empty() && (is_multicast || role != Role::kClient)) {
    return "no line begins with " + name + ": add one, such as `" + name + " 239.0.0.1 7000`";
  }
  for (const Config::Line& line : lines) {
    if (!is_multicast || is_group(line.host)) continue;
    return "the address of the " + name + ", " + synod::one_line(line.host) +
           ", is not a multicast group: use one like 239.0.0.1, or add `transport tcp`";
  }
  return {};
}

}  // namespace

std::string to_string(Role role) {
  constexpr std::array kNames = {"acceptor", "proposer", "learner", "client"};
  return kNames[index_of(role)];
}

std::optional<Role> parse_role(std::string_view word) {
  if (word.ends_with('s')) word.remove_suffix(1);
  const auto role =
      std::ranges::find_if(kRoles, [&](Role each) { return to_string(each) == word; });
  return role != kRoles.end() ? std::optional(*role) : std::nullopt;
}

Process Process::of(synod::NodeId node) {
  const std::uint64_t index =
      std::min<std::uint64_t>(node.value() / kIdsOfARole, kRoles.size() - 1);
  return {kRoles[index], node.value() - index * kIdsOfARole};
}

synod::NodeId Process::node() const { return synod::NodeId(index_of(role) * kIdsOfARole + number); }

Config Config::usual() {
  const std::string group = "239.0.0.1";
  return {.lines = {{{{group, 7000}}, {{group, 6000}}, {{group, 8000}}, {{group, 5000}}}}};
}

absl::StatusOr<Config> Config::parse(std::string_view text) {
  Config config;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const std::vector<std::string_view> words = synod::split_words(line.substr(0, line.find('#')));
    const std::string wrong = line.size() > 1023 ? "it is longer than 1023 bytes"
                              : words.empty() ? ""
                                              : read_setting({words.begin(), words.end()}, config);
    if (wrong.empty()) continue;
    return absl::InvalidArgumentError("line " + std::to_string(number) + ": " + wrong);
  }
  return config;
}

std::vector<Config::Line>& Config::lines_of(Role role) { return lines[index_of(role)]; }

std::uint64_t Config::count(Role role) const {
  if (role == Role::kClient) return kClientsMax;
  if (role == Role::kAcceptor && acceptors != 0) return acceptors;
  const std::vector<Line>& own = lines[index_of(role)];
  std::uint64_t listed = 0;
  for (const Line& line : own) listed += std::max<std::uint64_t>(line.count, 1);
  const auto is_open = [](const Line& line) { return line.count == 0 && is_group(line.host); };
  return std::ranges::all_of(own, is_open) ? std::max(listed, kUsualCounts[index_of(role)])
                                           : listed;
}

// Over TCP, the processes of one line take consecutive ports, and a group stands for this machine.
std::string Config::address(const Process& process) const {
  const bool is_tcp = transport != "multicast";
  if (is_tcp && process.role == Role::kClient) return "127.0.0.1:0";  // It only dials.
  const std::vector<Line>& own = lines[index_of(process.role)];
  auto line = own.begin();
  std::uint64_t place = process.number - 1;
  while (line + 1 != own.end() && place >= std::max<std::uint64_t>(line->count, 1)) {
    place -= std::max<std::uint64_t>((line++)->count, 1);
  }
  if (!is_tcp) return line->host + ":" + std::to_string(line->port);
  const auto is_same = [&](const Line& each) {
    return each.host == line->host && each.port == line->port;
  };
  place += std::count_if(own.begin(), line, is_same);
  return (is_group(line->host) ? "127.0.0.1" : line->host) + ":" +
         std::to_string(line->port + place);
}

std::vector<synod::Member> Config::members(Role role) const {
  const synod::Roles roles{.propose = role == Role::kProposer, .accept = role == Role::kAcceptor};
  std::vector<synod::Member> list;
  for (Process each{role, 1}; each.number <= count(role); ++each.number) {
    list.push_back({.id = each.node(), .roles = roles, .address = address(each)});
  }
  return list;
}

std::vector<synod::Member> Config::members() const {
  std::vector<synod::Member> all;
  for (const Role role : {Role::kAcceptor, Role::kProposer, Role::kLearner}) {
    std::ranges::move(members(role), std::back_inserter(all));
  }
  return all;
}

std::string Config::refusal() const {
  for (const Role role : kRoles) {
    if (std::string wrong = refusal_of_role(*this, role); !wrong.empty()) return wrong;
  }
  const std::uint64_t total =
      count(Role::kAcceptor) + count(Role::kProposer) + count(Role::kLearner);
  if (total > kMembersMax) {
    return "there are " + std::to_string(total) +
           " acceptors, proposers and learners, but at most " + std::to_string(kMembersMax) +
           " are possible: lower a count";
  }
  std::set<std::string> taken;
  for (const synod::Member& member : members()) {
    if (transport != "tcp") break;
    if (!examples::parse_number(member.address.substr(member.address.rfind(':') + 1), 1, 65'535) ||
        !taken.insert(member.address).second) {
      return "over TCP, " + Process::of(member.id).name() + " cannot have the address " +
             synod::one_line(member.address) + ": give each process a free port below 65536";
    }
  }
  return {};
}

}  // namespace broadcast

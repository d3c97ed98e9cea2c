// The processes of a broadcast and their addresses, as a configuration file lists them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <absl/status/statusor.h>
#include <synod/cluster.hpp>

namespace broadcast {

enum class Role : std::uint8_t { kAcceptor, kProposer, kLearner, kClient };
inline constexpr std::array kRoles = {Role::kAcceptor, Role::kProposer, Role::kLearner,
                                      Role::kClient};

[[nodiscard]] std::string to_string(Role role);
// Takes the singular and the plural.
[[nodiscard]] std::optional<Role> parse_role(std::string_view word);

// Each role counts its processes from 1. Synod has one range of ids: acceptors are the nodes 1, 2,
// …, proposers 101, 102, …, learners 201, 202, …, and clients 301, 302, ….
struct Process {
  Role role = Role::kAcceptor;
  std::uint64_t number = 0;

  [[nodiscard]] static Process of(synod::NodeId node);
  [[nodiscard]] synod::NodeId node() const;
  [[nodiscard]] std::string name() const { return to_string(role) + " " + std::to_string(number); }
};

struct Config {
  struct Line {
    std::string host;
    std::uint64_t port = 0;
    std::uint64_t count = 0;  // 0: not given.
  };

  std::string cluster = "broadcast";
  std::string interface = "127.0.0.1";
  std::string transport = "multicast";
  std::array<std::vector<Line>, kRoles.size()> lines = {};  // By role.
  std::uint64_t acceptors = 0;                              // 0: as the lines say.

  // The groups 239.0.0.1:5000 to 239.0.0.1:8000.
  [[nodiscard]] static Config usual();
  // An error names the line.
  [[nodiscard]] static absl::StatusOr<Config> parse(std::string_view text);

  [[nodiscard]] std::vector<Line>& lines_of(Role role);
  // The highest number that a process of this role can have.
  [[nodiscard]] std::uint64_t count(Role role) const;
  // Requires: the number is from 1 to count().
  [[nodiscard]] std::string address(const Process& process) const;
  // Acceptors, proposers and learners are the members of one cluster. Clients are not.
  [[nodiscard]] std::vector<synod::Member> members() const;
  [[nodiscard]] std::vector<synod::Member> members(Role role) const;
  // Why no broadcast can run with this configuration; empty if one can.
  [[nodiscard]] std::string refusal() const;
};

}  // namespace broadcast

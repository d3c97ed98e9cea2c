// The switches that make a process a member of a cluster. The calculator and the store share them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include <synod/node_options.hpp>
#include <synod/users.hpp>

#include "common/command_line.hpp"

namespace examples {

// A node belongs to this cluster, and a client asks no other.
struct ClusterChoice {
  std::string name;
  synod::ClusterId id;  // 0: not given.
};

struct MemberSwitches {
  synod::NodeId id;
  std::vector<synod::Member> members;
  std::string clients;  // "host:port"
  bool found_alone = false;
  std::string found = "automatically";
  bool joins = false;      // The other members are those of a cluster that exists.
  std::string admin;       // The path of the admin port; may be empty.
  std::string recordings;  // A directory; may be empty.
  std::string monitor;     // "host:port"; may be empty.
  ClusterChoice cluster;
  synod::Doubt doubt = synod::NodeOptions().doubt;

  // Why the switches do not fit together; empty if they do. The other two require that.
  [[nodiscard]] std::string conflict() const;
  [[nodiscard]] std::string own_address() const;
  [[nodiscard]] synod::NodeOptions node_options() const;
};

// Set the cluster's default name before you call one of these two.
void add_member_switches(CommandLine& line, MemberSwitches& member, std::string& data_dir);
void add_cluster_choice(CommandLine& line, ClusterChoice& cluster);
void add_tls(CommandLine& line, std::string& directory);
void add_users(CommandLine& line, std::optional<synod::Users>& users, const std::string& help);

// Raises the process's limit of descriptors, and returns for how many of `wanted` clients it
// suffices.
[[nodiscard]] std::size_t clients_max(std::size_t wanted);

}  // namespace examples

// What the members and the clients of a cluster need besides the settings of synod/config.hpp.
#pragma once

#include <cstddef>
#include <string>

#include <synod/types.hpp>

#include "common/command_line.hpp"

namespace examples {

// A client asks no other cluster.
struct ClusterChoice {
  std::string name;
  synod::ClusterId id;  // 0: not given.
};

// For a client. Set the cluster's default name before.
void add_cluster_choice(CommandLine& line, ClusterChoice& cluster);
void add_tls(CommandLine& line, std::string& directory);
// A client's --insecure, for synod::ClientOptions::allow_plain.
void add_insecure_client(CommandLine& line, bool& allow_plain);

// Raises the process's limit of descriptors, and returns for how many of `wanted` clients it
// suffices.
[[nodiscard]] std::size_t clients_max(std::size_t wanted);

}  // namespace examples

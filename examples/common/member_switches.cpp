#include "common/member_switches.hpp"

#include <sys/resource.h>

#include <algorithm>

namespace examples {

void add_cluster_choice(CommandLine& line, ClusterChoice& cluster) {
  line.text({"--name", "NAME", "The cluster's name (default " + cluster.name + ")"}, cluster.name);
  line.add({"--cluster-id", "ID", "Refuse every cluster with another identity"},
           [&cluster](const std::string& value) {
             const bool is_id = synod::parse_cluster_id(value, cluster.id);
             return is_id ? "" : "the 16 digits that the nodes of the cluster print";
           });
}

void add_tls(CommandLine& line, std::string& directory) {
  line.text({"--tls", "FILE|DIR", "Use TLS, with the cluster's file or a user's directory"},
            directory);
}

void add_insecure_client(CommandLine& line, bool& allow_plain) {
  line.flag("--insecure", "Without TLS, also call a node of another user of this machine",
            allow_plain);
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

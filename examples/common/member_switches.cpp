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
  line.text({"--tls", "DIR", "Use TLS, with ca.crt, tls.crt and tls.key from there"}, directory);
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

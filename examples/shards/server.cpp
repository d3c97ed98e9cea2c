// synod-shards-server: one machine, which runs its share of the counters.
#include <memory>
#include <utility>

#include <synod/decorations/verification.hpp>
#include <synod/groups/config.hpp>
#include <synod/http.hpp>

#include "counter.hpp"

namespace shards {
namespace {

// The copies compare their counters by entries, and not by time, which would wake a group at rest.
synod::Node<Counter> make_counter(synod::groups::NodeParts parts) {
  synod::Node<Counter> node = parts.make<Counter>();
  synod::decorate_recommended(node);
  node.decorate(std::make_unique<synod::Verification>(
      synod::Verification::Options{.interval = synod::Duration::zero(), .entries = 64}));
  return node;
}

}  // namespace
}  // namespace shards

int main(int count, char** words) {
  synod::ServeOptions server{.node = {.cluster = shards::kClusterName}};
#ifdef SYNOD_HAS_HTTP
  server.client_port.http = synod::http_for<shards::Counter>();
#endif
  return synod::groups::serve(
      count, words,
      {.kinds = {synod::groups::kind<shards::Counter>("counter", shards::make_counter)},
       .server = std::move(server)});
}

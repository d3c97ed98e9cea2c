// synod-shards-server: one machine, which runs its share of the counters.
#include <synod/groups/config.hpp>

#include "counter.hpp"

int main(int count, char** words) {
  return synod::groups::serve(count, words,
                              {.kinds = {synod::groups::kind<shards::Counter>("counter")},
                               .server = {.node = {.cluster = shards::kClusterName}}});
}

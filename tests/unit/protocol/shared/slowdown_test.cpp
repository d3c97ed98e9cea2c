#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// A slow write and a late echo each stretch the pause after a promise of several pages.
TEST(SlowdownAtRest, APauseDoesNotOutlastTheLoad) {
  Nodes nodes(3, [](ReplicaOptions& options) {
    options.rests = true;
    derive_from_rests(options);
    options.limits.promise_page_entries_max = 1;
  });
  nodes.append(1, 1, "a");
  nodes.run(std::chrono::seconds(10));
  nodes.cut_off(3);
  nodes.at(2).disk_held = true;
  nodes.append(1, 2, "b");
  nodes.append(1, 3, "c");
  nodes.drain();
  nodes.crash(1);
  nodes.run(std::chrono::seconds(20));
  nodes.release_disk(2);
  const Timestamp long_ago = nodes.now().after(-std::chrono::seconds(3));
  nodes.deliver(3, 2, Echo{static_cast<std::uint64_t>(long_ago.microseconds()), {}});
  nodes.deliver(3, 2, Prepare{nodes.view(2).applied.next(), c(50, 3)});
  ASSERT_EQ(nodes.view(2).promised, c(50, 3));

  nodes.start(1);
  nodes.run(std::chrono::seconds(20));
  nodes.append(2, 4, "d");
  EXPECT_TRUE(nodes.run_until([&] { return nodes.has(2, "d"); }));
}

}  // namespace
}  // namespace synod::protocol::testing

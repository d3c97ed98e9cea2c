#include "protocol/shared/peers.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(PeersTest, ALearnerHasCaughtUpOnlyIfItKeepsUp) {
  Parts parts;
  GenesisMap genesis = genesis_of({1, 2, 3});
  genesis.members[2].member.roles = {.propose = false, .accept = false};
  Electorates electorates;
  electorates.found(genesis);
  electorates.extend(r(1000), nullptr);
  Peers peers(parts.shared, electorates);
  const auto has_caught_up = [&](std::uint64_t id, std::uint64_t there, std::uint64_t here,
                                 std::int64_t round_trip = 0) {
    parts.shared.now = parts.shared.now.after(Duration(10));
    Echo echo;
    echo.sent_at = static_cast<std::uint64_t>(parts.shared.now.microseconds() - round_trip);
    echo.report.applied = r(there);
    peers.hear(n(id), memory_of(id), echo);
    EXPECT_TRUE(peers.on(n(id), echo, r(here)));
    return peers.status(parts.shared.now).at(id - 2).has_caught_up;
  };
  EXPECT_TRUE(has_caught_up(2, 0, 10)) << "A voter may be two windows behind.";
  EXPECT_FALSE(has_caught_up(3, 0, 10));
  EXPECT_FALSE(has_caught_up(3, 9, 20));
  EXPECT_TRUE(has_caught_up(3, 20, 30, /*round_trip=*/8));
  // This beat left before the last echo came, as on a distant link.
  EXPECT_TRUE(has_caught_up(3, 25, 40, /*round_trip=*/15));
}

}  // namespace
}  // namespace synod::protocol::testing

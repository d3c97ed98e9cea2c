#include "protocol/witness.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::testing {
namespace {

class WitnessTest : public ::testing::Test {
 protected:
  WitnessTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(10), nullptr);
    limits_.ahead_bytes_max = 25;
  }
  // Shows it an entry of ten bytes, and the acceptances of a quorum.
  bool counts(std::uint64_t round, std::uint64_t counter = 1) {
    Entry entry;
    entry.payload = Payload::copy_of(std::string_view("ten bytes."));
    witness_.saw({c(counter), r(round), {entry}, {}}, r(0), limits_);
    std::vector<PlacedEntry> chosen;
    for (const std::uint64_t from : {1u, 2u}) {
      witness_.on(n(from), memory_of(from), {c(counter), r(round), 1, {}}, electorates_, chosen);
    }
    return !chosen.empty();
  }

  Limits limits_;
  Electorates electorates_;
  Witness witness_;
};

TEST_F(WitnessTest, KeepsNoMoreBytesThanTheLimit) {
  EXPECT_TRUE(counts(1));
  EXPECT_TRUE(counts(1, 2)) << "replaces the first";
  EXPECT_TRUE(counts(2));
  EXPECT_FALSE(counts(3));
  witness_.forget_applied(r(1));
  EXPECT_TRUE(counts(3));
}

TEST_F(WitnessTest, AListOfListenersLongerThanAnyClusterIsIgnored) {
  ReplicaOptions options;
  options.id = n(2);
  Propose propose;
  propose.coord.proposer = n(1);
  propose.listeners = {n(2), n(3), n(3)};
  EXPECT_EQ(recipients_of(propose, options), (std::vector{n(3), n(1)}));
  propose.listeners.resize(options.limits.members_max + 1, n(3));
  EXPECT_EQ(recipients_of(propose, options), std::vector{n(1)});
}

}  // namespace
}  // namespace synod::testing

#include "protocol/paxos/listener.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class PaxosListenerTest : public ::testing::Test {
 protected:
  PaxosListenerTest() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(10), nullptr);
    limits_.ahead_bytes_max = 25;
  }
  // Each of these returns whether the round is chosen.
  bool propose(std::uint64_t round, std::uint64_t counter = 1) {
    Entry entry;
    entry.payload = Payload::copy_of(std::string_view("ten bytes."));
    std::vector<PlacedEntry> chosen;
    listener_.on({c(counter), r(round), {entry}, {}}, chosen);
    return !chosen.empty();
  }
  bool accept(std::uint64_t from, std::uint64_t round, std::uint64_t counter = 1) {
    std::vector<PlacedEntry> chosen;
    listener_.on(n(from), memory_of(from), {c(counter), r(round), 1, {}}, chosen);
    return !chosen.empty();
  }
  bool counts(std::uint64_t round, std::uint64_t counter = 1) {
    EXPECT_FALSE(propose(round, counter) || accept(1, round, counter));
    return accept(2, round, counter);
  }

  Limits limits_;
  Electorates electorates_;
  Assurances assurances_;
  paxos::Listener listener_{limits_, electorates_, assurances_};
};

TEST_F(PaxosListenerTest, CountsAcceptancesThatComeBeforeTheProposal) {
  EXPECT_FALSE(accept(1, 1) || accept(2, 1));
  EXPECT_TRUE(propose(1));
  EXPECT_FALSE(accept(1, 2) || propose(2));
  EXPECT_TRUE(accept(2, 2));
}

TEST_F(PaxosListenerTest, AQuorumChoosesOnlyTheProposalOfItsOwnNumber) {
  EXPECT_FALSE(accept(1, 1, 2) || accept(2, 1, 2) || propose(1, 1) || propose(1, 3));
  EXPECT_FALSE(propose(2, 1) || accept(1, 2, 2) || accept(2, 2, 2));
  EXPECT_TRUE(propose(2, 2));
}

TEST_F(PaxosListenerTest, ANodeWithoutAVoteReplacesNoTally) {
  EXPECT_FALSE(propose(1) || accept(1, 1) || accept(4, 1, 9));
  EXPECT_TRUE(accept(2, 1));
}

TEST_F(PaxosListenerTest, IgnoresRoundsThatAreTooFarAhead) {
  limits_.accepted_ahead_max = 2;
  EXPECT_TRUE(counts(2));
  EXPECT_FALSE(counts(3));
}

TEST_F(PaxosListenerTest, KeepsNoMoreBytesThanTheLimit) {
  EXPECT_TRUE(counts(1));
  EXPECT_TRUE(counts(1, 2)) << "replaces the first";
  EXPECT_TRUE(counts(2));
  EXPECT_FALSE(counts(3));
  listener_.forget_applied(r(1));
  EXPECT_TRUE(propose(3));
}

TEST_F(PaxosListenerTest, AListOfListenersLongerThanAnyClusterIsIgnored) {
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
}  // namespace synod::protocol::testing

#include "protocol/members/reconfiguration.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Node 1 of {1, 2, 3}.
class ReconfigurationTest : public ::testing::Test {
 protected:
  void want(const std::vector<std::uint64_t>& ids) {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(3), std::make_shared<const Cluster>(cluster_of(ids)));
  }
  void pass(Duration duration) { parts_.shared.now = parts_.shared.now.after(duration); }
  void hear(std::uint64_t id) { peers_.hear(n(id), memory_of(id), ReadQuery{0}); }
  std::vector<Warning> warnings_after(Duration duration) {
    pass(duration);
    hear(2);
    reconfiguration_.report();
    return all_of<Warning>(parts_.take().events);
  }

  Parts parts_;
  ClusterId cluster_id_;
  Electorates electorates_;
  Peers peers_{parts_.shared, electorates_};
  Readmission readmission_{parts_.shared, electorates_, parts_.learner};
  Reconfiguration reconfiguration_{parts_.shared, cluster_id_, electorates_, peers_, readmission_};
};

TEST_F(ReconfigurationTest, IsDueOnceAQuorumOfTheWantedMembersHasAnsweredTheLeader) {
  want({1, 2});
  hear(2);
  pass(Duration(1));
  EXPECT_FALSE(reconfiguration_.due(/*leads=*/false).has_value());
  EXPECT_TRUE(parts_.take().messages.empty());
  EXPECT_FALSE(reconfiguration_.due(true).has_value()) << "Node 2 may be gone since.";
  EXPECT_EQ(parts_.take().messages.at(0).to, std::vector{n(2)});
  hear(2);
  EXPECT_EQ(reconfiguration_.due(true).value().cluster, cluster_of({1, 2}));
  EXPECT_FALSE(reconfiguration_.due(true).has_value()) << "The entry is under way.";
}

TEST_F(ReconfigurationTest, WarnsOfAChangeThatItsOwnStateNeverWanted) {
  want({1, 2});
  electorates_.extend(r(3), nullptr);
  const auto warns_of = [&](std::uint64_t wish) {
    reconfiguration_.apply({cluster_of({1, 2}), {}, wish}, r(1));
    return !all_of<Warning>(parts_.take().events).empty();
  };
  EXPECT_FALSE(warns_of(electorates_.wishes() - 1)) << "The state has changed its mind since.";
  EXPECT_TRUE(warns_of(electorates_.wishes()));
  EXPECT_TRUE(warns_of(electorates_.wishes() + 1));
}

TEST_F(ReconfigurationTest, WarnsOnceOfANewMemberThatIsSilent) {
  want({1, 2, 3, 4});
  EXPECT_TRUE(warnings_after(Duration(0)).empty());
  const Duration pause = 4 * parts_.shared.options.idle_interval;
  EXPECT_NE(warnings_after(pause).at(0).text.find("nothing from node 4"), std::string::npos);
  EXPECT_TRUE(warnings_after(pause).empty());
  EXPECT_FALSE(reconfiguration_.last_objection().empty());
}

}  // namespace
}  // namespace synod::protocol::testing

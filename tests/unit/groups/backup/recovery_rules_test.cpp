// What the catalog and the plan decide about the recovery of one group.
#include <gmock/gmock.h>

#include "groups/backup/recovery_plan.hpp"

namespace synod::groups {
namespace {

using ::testing::HasSubstr;

constexpr GroupId kSeven(7);

// Group 7 is founded on the machines 1, 2 and 3, and can move.
class RecoveryRules : public ::testing::Test {
 protected:
  RecoveryRules() {
    apply(Creation{{kSeven}, {"kind", {{NodeId(1)}, {NodeId(2)}, {NodeId(3)}}}, 9});
    apply(Foundation{kSeven, ClusterId(1), NodeId(1), true});
  }

  void apply(const CatalogChange& change) { EXPECT_EQ(catalog_.change(change), absl::OkStatus()); }
  // Recovery `number` has the survivor 4, and the identity 10 + `number`.
  void step(std::uint32_t number, RecoveryStep step, std::uint64_t attempt) {
    apply(
        Recovery{{kSeven, NodeId(4), ClusterId(10 + number)}, number, {NodeId(5)}, step, attempt});
  }
  const GroupRecord& record() { return *catalog_.find(kSeven); }
  // As machine 1 sees it, which hears these machines. All their copies vote.
  RecoveryCase case_with(const std::set<NodeId>& heard) {
    RecoveryCase given{kSeven, record(), NodeId(1), {.members = heard, .heard = heard}};
    given.machines.is_upgraded = true;
    given.machines.cluster = "hosts";
    for (const NodeId machine : heard) given.machines.bulletins[machine] = {};
    return given;
  }

  Catalog catalog_;
};

TEST_F(RecoveryRules, AllMachinesMustEraseTheirCopiesAndOnlyTheLastAttemptFinishes) {
  step(1, RecoveryStep::kBegin, 101);
  EXPECT_EQ(record().identity, ClusterId(11));
  EXPECT_EQ(record().annex.uncleared.size(), 5u);
  EXPECT_TRUE(catalog_.has_given_up(kSeven, NodeId(2)));
  apply(Clearance{kSeven, 1, NodeId(2)});
  EXPECT_FALSE(catalog_.has_given_up(kSeven, NodeId(2)));
  EXPECT_FALSE(catalog_.change(Departure{kSeven, NodeId(1), NodeId(5), 9}).ok());
  step(1, RecoveryStep::kResume, 103);
  step(1, RecoveryStep::kFinish, 101);
  EXPECT_TRUE(record().awaits_recovery());
  step(1, RecoveryStep::kFinish, 103);
  step(1, RecoveryStep::kResume, 105);
  EXPECT_EQ(record().import_attempt, 0u);
  EXPECT_EQ(record().members, std::vector<Member>{{NodeId(4)}});
  EXPECT_TRUE(record().is_uncleared(NodeId(3)));
}

TEST_F(RecoveryRules, ARecoveryThatIsWithdrawnOrReplacedHasNoEffectAnyMore) {
  step(1, RecoveryStep::kResume, 103);
  step(1, RecoveryStep::kBegin, 101);
  EXPECT_EQ(record().identity, ClusterId(1));
  step(2, RecoveryStep::kBegin, 201);
  apply(Clearance{kSeven, 1, NodeId(4)});
  step(3, RecoveryStep::kBegin, 301);
  apply(Clearance{kSeven, 1, NodeId(4)});
  step(2, RecoveryStep::kResume, 203);
  step(2, RecoveryStep::kFinish, 203);
  EXPECT_EQ(record().identity, ClusterId(13));
  EXPECT_EQ(record().import_attempt, 301u);
  EXPECT_TRUE(record().is_uncleared(NodeId(4)));
}

TEST_F(RecoveryRules, ACopyCountsUnlessItsMachineIsUnheardOrSaysThatItDoesNotVote) {
  EXPECT_EQ(sign_of_life(case_with({NodeId(1), NodeId(4)})), "");
  RecoveryCase given = case_with({NodeId(1), NodeId(2)});
  EXPECT_EQ(sign_of_life(given), "still has a quorum, on machines 1, 2");
  given.machines.bulletins[NodeId(2)].idle = {kSeven};
  EXPECT_EQ(sign_of_life(given), "");
  given.record.annex.is_suspended = true;
  EXPECT_NE(sign_of_life(given), "");
  given.record.annex.is_suspended = false;
  given.machines.bulletins[NodeId(2)] = {.is_starting = true};
  EXPECT_NE(sign_of_life(given), "");
  given.machines.bulletins.erase(NodeId(2));
  EXPECT_NE(sign_of_life(given), "");

  apply(Departure{kSeven, NodeId(3), NodeId(4), 9});
  EXPECT_EQ(sign_of_life(case_with({NodeId(1), NodeId(4)})),
            "still has a quorum, on machines 1, 4");
}

TEST_F(RecoveryRules, ACopyCountsIfAnyMachineHearsIt) {
  RecoveryCase given = case_with({NodeId(1), NodeId(4)});
  given.machines.members = {NodeId(1), NodeId(2), NodeId(3), NodeId(4)};
  EXPECT_FALSE(is_silence_disputed(given.machines));
  given.machines.bulletins[NodeId(4)].heard = {NodeId(1), NodeId(2), NodeId(4)};
  EXPECT_TRUE(is_silence_disputed(given.machines));
  given.machines.absent = {NodeId(2)};
  EXPECT_FALSE(is_silence_disputed(given.machines));
  EXPECT_EQ(sign_of_life(given),
            "still has a quorum, on machines 1, 2, as other machines hear: check the network");
}

TEST_F(RecoveryRules, ThePlanKeepsWhatWasOnlyAcceptedAndNamesIt) {
  RecoveryCase given = case_with({NodeId(1)});
  GenesisMap genesis;
  for (const Member& member : record().members) genesis.members.push_back({member, Incarnation(5)});
  given.records = StoredRecords{{GenesisRecord{genesis}}};
  const RecoveryWish wish{kSeven, true};
  EXPECT_THAT(plan_recovery(given, wish, {}).status().ToString(), HasSubstr("no usable copy"));

  given.own.is_passive = false;
  for (const std::uint64_t round : {1u, 2u}) {
    given.records->records.emplace_back(AcceptedRecord{PlacedEntry{RoundNum(round), {}, {}}});
  }
  given.records->records.emplace_back(CommitMarkRecord{RoundNum(1)});
  EXPECT_THAT(plan_recovery(given, wish, {}).status().ToString(),
              HasSubstr("a recovery has ended"));
  given.record.identity = identity_of(ClusterId::of("hosts/7"), genesis);
  const RecoveryReport report = plan_recovery(given, wish, {}).value().report;
  EXPECT_EQ(report.next, RoundNum(3));
  EXPECT_THAT(report.loss, HasSubstr("Rounds 2 to 2 are not known to be committed."));
  EXPECT_THAT(report.loss, HasSubstr("The copy on machines 2, 3 is erased at its return."));
  EXPECT_THAT(report.loss, ::testing::Not(HasSubstr("takes the place")));
  RecoveryCase elsewhere = given;
  elsewhere.self = NodeId(4);
  EXPECT_THAT(plan_recovery(elsewhere, wish, {}).value().report.loss,
              HasSubstr("created on machines 1, 2, 3, and this machine takes the place of one"));
  given.records->has_holes = true;
  EXPECT_THAT(plan_recovery(given, wish, {}).value().report.loss,
              HasSubstr("Rounds 1 to 2 are not"));
}

}  // namespace
}  // namespace synod::groups

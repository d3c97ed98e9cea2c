// What the catalog and the plan decide about the recovery of one group.
#include <gmock/gmock.h>

#include <synod/hash.hpp>

#include "groups/recovery/recovery_plan.hpp"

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

// Machine 1 recovers the group. It has read the copies that a test adds.
class RecoveryPlans : public RecoveryRules {
 protected:
  RecoveryPlans() {
    for (const Member& member : record().members) {
      genesis_.members.push_back({member, Incarnation(5)});
    }
    given_.record.identity = identity_of(ClusterId::of("hosts/7"), genesis_);
    given_.own.is_passive = false;
  }

  static PlacedEntry entry(std::uint64_t round, std::uint64_t coord, const std::string& text) {
    Entry made;
    made.id.number = fingerprint(std::as_bytes(std::span(text)));
    made.kind = EntryKind::kState;
    made.payload = Payload::copy_of(text);
    return {RoundNum(round), CoordNum{coord, NodeId(1), Incarnation(5)}, made};
  }
  FetchedCopy& add_copy(std::uint64_t machine, const std::vector<PlacedEntry>& accepted,
                        std::uint64_t committed = 0) {
    FetchedCopy copy{NodeId(machine), {CopyState::kStored}, {GenesisRecord{genesis_}}};
    for (const PlacedEntry& placed : accepted) copy.records.emplace_back(AcceptedRecord{placed});
    copy.records.emplace_back(CommitMarkRecord{RoundNum(committed)});
    return given_.copies.emplace_back(std::move(copy));
  }
  absl::StatusOr<RecoveryPlan> plan() { return plan_recovery(given_, {kSeven, true}, {}); }
  std::string loss() { return plan().value().report.loss; }
  std::string refusal() { return plan().status().ToString(); }
  std::string new_log() {
    const RecoveryPlan made = plan().value();
    std::string texts;
    for (const Record& each : made.file.memory.records) {
      const auto* const committed = std::get_if<CommittedRecord>(&each);
      if (committed != nullptr) texts += committed->placed.entry.payload.text();
    }
    return texts;
  }

  GenesisMap genesis_;
  RecoveryCase given_ = case_with({NodeId(1)});
};

TEST_F(RecoveryPlans, TheOwnCopyMustHoldSomethingOfThePresentHistory) {
  EXPECT_THAT(refusal(), HasSubstr("no usable copy of group 7, which is on machines 1, 2, 3"));
  add_copy(1, {});
  given_.own.is_passive = true;
  EXPECT_THAT(refusal(), HasSubstr("no usable copy"));
  given_.record.identity = ClusterId(1);
  EXPECT_THAT(refusal(), HasSubstr("a recovery has ended"));
}

TEST_F(RecoveryPlans, ThePlanKeepsWhatWasOnlyAcceptedAndNamesIt) {
  FetchedCopy& own = add_copy(1, {entry(1, 1, "a"), entry(2, 1, "b")}, 1);
  EXPECT_EQ(plan().value().report.next, RoundNum(3));
  given_.leap_to = RoundNum(500);
  EXPECT_EQ(plan().value().report.next, RoundNum(501));
  EXPECT_THAT(loss(), HasSubstr("Rounds 2 to 2 are not known to be committed."));
  EXPECT_THAT(loss(), HasSubstr("A recovery erases the copy on machines 2, 3 at its return."));
  EXPECT_THAT(loss(), ::testing::Not(HasSubstr("takes the place")));
  own.head.has_holes = true;
  EXPECT_THAT(loss(), HasSubstr("Rounds 1 to 2 are not"));
  own.machine = given_.self = NodeId(4);
  EXPECT_THAT(loss(),
              HasSubstr("created on machines 1, 2, 3, and this machine takes the place of one"));
}

TEST_F(RecoveryPlans, ACommittedEntryOfAnyCopyWinsAndOtherwiseTheHighestVote) {
  add_copy(1, {entry(1, 3, "x"), entry(2, 1, "y"), entry(3, 3, "c")});
  add_copy(2, {entry(1, 2, "a"), entry(2, 2, "b"), entry(3, 2, "z"), entry(4, 2, "d")}, 1);
  EXPECT_EQ(new_log(), "abcd");
  const RecoveryReport report = plan().value().report;
  EXPECT_EQ(report.used, (std::vector{NodeId(1), NodeId(2)}));
  EXPECT_EQ(report.unreached, std::vector{NodeId(3)});
  EXPECT_THAT(report.loss, HasSubstr("The copy on machine 2 reaches round 4. It has NOT read the "
                                     "copy on machine 3."));
}

TEST_F(RecoveryPlans, ACopyFromBeforeARecoveryIsLeftOut) {
  add_copy(1, {entry(1, 1, "a")});
  genesis_.members.front().incarnation = Incarnation(6);
  add_copy(2, {entry(1, 2, "x"), entry(2, 2, "y")}, 2);
  EXPECT_EQ(new_log(), "a");
  EXPECT_THAT(loss(), HasSubstr("machine 2 is left out, because a recovery has ended its history"));
}

TEST_F(RecoveryPlans, AfterAViolationNoOtherCopyIsMergedAndAFurtherOneIsNotDropped) {
  add_copy(1, {entry(1, 1, "a")});
  given_.copies.push_back({NodeId(2), {CopyState::kViolated}});
  FetchedCopy& other = add_copy(3, {entry(1, 2, "x")});
  EXPECT_EQ(new_log(), "a");
  EXPECT_THAT(loss(), HasSubstr("machine 3 reaches round 1, and is left out"));
  other.records.emplace_back(AcceptedRecord{entry(2, 2, "y")});
  EXPECT_THAT(refusal(), HasSubstr("The copy on machine 3 reaches round 2"));
}

TEST_F(RecoveryPlans, CopiesThatMakeNoOneLogAreRefusedWithTheWayOut) {
  add_copy(1, {entry(1, 1, "a")}, 1);
  FetchedCopy& other = add_copy(2, {entry(1, 2, "x")}, 1);
  EXPECT_THAT(refusal(), HasSubstr("on machine 2 does not fit the others"));
  other.head.snapshot = RoundNum(5);
  EXPECT_THAT(refusal(), HasSubstr("the snapshot of round 5 is missing"));
  EXPECT_THAT(refusal(), HasSubstr("add `own-copy-only`"));
}

}  // namespace
}  // namespace synod::groups

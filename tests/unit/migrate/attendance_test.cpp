#include "old_data/attendance.hpp"

#include <gtest/gtest.h>

namespace synod::migrate {
namespace {

// Each founder has its id as its incarnation.
GenesisMap weighing(const std::vector<std::uint32_t>& weights, QuorumPolicy policy = {}) {
  GenesisMap map{.members = {}, .policy = policy};
  for (const std::uint32_t weight : weights) {
    const std::uint64_t id = map.members.size() + 1;
    map.members.push_back(
        {.member = {.id = NodeId(id), .roles = {.accept = weight > 0}, .weight = weight},
         .incarnation = Incarnation(id)});
  }
  return map;
}

Quorum quorum_of(const GenesisMap& map, const std::vector<std::uint64_t>& nodes) {
  Attendance attendance;
  for (const std::uint64_t id : nodes) attendance.add(NodeId(id), Incarnation(id), {});
  attendance.found(map, {});
  return attendance.result({}).quorum;
}

TEST(Attendance, CountsWeights) {
  EXPECT_EQ(quorum_of(weighing({3, 1, 1}), {1}), Quorum::kAssumed);
  EXPECT_EQ(quorum_of(weighing({3, 1, 1}), {2, 3}), Quorum::kMissing);
  EXPECT_EQ(quorum_of(weighing({3, 1, 1}), {1, 2, 3}), Quorum::kAll);
}

TEST(Attendance, NeedsAQuorumOfTheFirstPhase) {
  EXPECT_EQ(quorum_of(weighing({1, 1, 1}, {.phase1 = 3, .phase2 = 1}), {1, 2}), Quorum::kMissing);
  EXPECT_EQ(quorum_of(weighing({1, 1, 1}, {.phase1 = 1, .phase2 = 3}), {2}), Quorum::kAssumed);
}

TEST(Attendance, CountsOnlyAcceptors) {
  EXPECT_EQ(quorum_of(weighing({1, 1, 1, 0, 0}), {1, 4, 5}), Quorum::kMissing);
  EXPECT_EQ(quorum_of(weighing({1, 1, 1, 0, 0}), {1, 2}), Quorum::kAssumed);
}

TEST(Attendance, DoesNotCountANodeThatWasNotAdmitted) {
  GenesisMap map = weighing({1, 1, 1});
  EXPECT_EQ(quorum_of(map, {1, 4}), Quorum::kMissing);
  map.members[2].incarnation = {};
  EXPECT_EQ(quorum_of(map, {1, 3}), Quorum::kMissing);
}

TEST(Attendance, CountsANewMemoryOnceItHasRecordedItsAdmission) {
  const auto quorum = [](const std::vector<Record>& records, std::uint64_t expected) {
    Attendance attendance;
    attendance.add(NodeId(1), Incarnation(1), {});
    attendance.add(NodeId(3), Incarnation(33), records);
    attendance.found(weighing({1, 1, 1}), {});
    attendance.readmit(
        {.node = NodeId(3), .expected = Incarnation(expected), .incarnation = Incarnation(33)});
    return attendance.result({}).quorum;
  };
  EXPECT_EQ(quorum({}, 3), Quorum::kMissing);
  EXPECT_EQ(quorum({AdmissionRecord{RoundNum(9)}}, 3), Quorum::kAssumed);
  EXPECT_EQ(quorum({AdmissionRecord{RoundNum(9)}}, 4), Quorum::kMissing);
}

TEST(Attendance, AJournalThatMayHaveLostItsEndNeedsAVoteToSpare) {
  const auto result = [](std::size_t founders, std::uint64_t sure, std::uint64_t doubtful) {
    Attendance attendance;
    for (std::uint64_t id = 1; id <= sure + doubtful; ++id)
      attendance.add(NodeId(id), Incarnation(id), {}, id > sure);
    attendance.found(weighing(std::vector<std::uint32_t>(founders, 1)), {});
    return attendance.result({});
  };
  EXPECT_EQ(result(3, 1, 1).quorum, Quorum::kMissing);
  EXPECT_EQ(result(3, 1, 1).absences.size(), 2U);
  EXPECT_EQ(result(3, 0, 3).quorum, Quorum::kAll);
  EXPECT_EQ(result(5, 2, 1).quorum, Quorum::kMissing);
  EXPECT_EQ(result(5, 0, 4).quorum, Quorum::kAssumed);
}

TEST(Attendance, ASuccessorIsUnsureUntilItHasRecordedItsOwnAdmission) {
  const auto quorum = [](const std::vector<Record>& records, bool is_admitted, bool are_all) {
    Attendance attendance;
    attendance.add(NodeId(1), Incarnation(1), {});
    if (are_all) attendance.add(NodeId(2), Incarnation(2), {});
    attendance.add(NodeId(3), Incarnation(3), records);
    attendance.found(weighing({1, 1, 1}), {});
    if (is_admitted) {
      attendance.readmit(
          {.node = NodeId(3), .expected = Incarnation(3), .incarnation = Incarnation(33)});
    }
    return attendance.result({}).quorum;
  };
  const Record successor = SuccessorRecord{Incarnation(33)};
  const Record admission = AdmissionRecord{RoundNum(9)};
  EXPECT_EQ(quorum({successor}, false, false), Quorum::kMissing);
  EXPECT_EQ(quorum({successor}, false, true), Quorum::kAll);
  EXPECT_EQ(quorum({successor}, true, true), Quorum::kAll);
  EXPECT_EQ(quorum({admission, successor}, true, false), Quorum::kMissing);
  EXPECT_EQ(quorum({admission, successor, admission, successor}, true, false), Quorum::kMissing);
  EXPECT_EQ(quorum({successor, admission}, true, false), Quorum::kAssumed);
  EXPECT_EQ(quorum({}, true, true), Quorum::kAssumed);  // An earlier copy counts for nothing.
}

}  // namespace
}  // namespace synod::migrate

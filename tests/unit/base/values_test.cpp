#include <gtest/gtest.h>

#include <set>
#include <string>

#include <synod/append.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>

namespace synod {
namespace {

TEST(Values, AReadmissionComesBackFromItsPayload) {
  const Readmit readmit = {NodeId(300), Incarnation(1), Incarnation(2)};
  const Payload payload = encode(readmit);
  Readmit read;
  ASSERT_TRUE(decode(payload, read));
  EXPECT_EQ(read, readmit);

  for (std::size_t size = 0; size < payload.size(); ++size) {
    EXPECT_FALSE(decode(Payload::copy_of(payload.bytes().first(size)), read)) << size;
  }
  EXPECT_FALSE(decode(Payload::copy_of(std::string(payload.text()) + "x"), read));
  EXPECT_EQ(read, readmit) << "What does not decode changes nothing.";
}

TEST(Values, AppendErrorsSayWhetherTryingAgainMayHelp) {
  const auto curable = [](AppendErrorKind kind, Fate fate) {
    return AppendError{.kind = kind, .fate = fate}.curable();
  };
  EXPECT_TRUE(curable(AppendErrorKind::kLost, Fate::kDidNotHappen));
  EXPECT_TRUE(curable(AppendErrorKind::kNoQuorum, Fate::kUnknown));
  EXPECT_TRUE(curable(AppendErrorKind::kOverloaded, Fate::kDidNotHappen));
  EXPECT_TRUE(curable(AppendErrorKind::kRoundTaken, Fate::kDidNotHappen));
  EXPECT_FALSE(curable(AppendErrorKind::kLost, Fate::kHappened));
  EXPECT_FALSE(curable(AppendErrorKind::kShutDown, Fate::kUnknown));
  EXPECT_FALSE(curable(AppendErrorKind::kTooLarge, Fate::kDidNotHappen));
  EXPECT_FALSE(curable(AppendErrorKind::kClosed, Fate::kDidNotHappen));
  EXPECT_FALSE(curable(AppendErrorKind::kAlreadyApplied, Fate::kUnknown));
}

// No two enumerators share a name, and each has one.
template <class Enum>
void expect_own_names(Enum last) {
  std::set<std::string_view> names;
  for (int i = 0; i <= static_cast<int>(last); ++i) names.insert(to_string(static_cast<Enum>(i)));
  EXPECT_EQ(names.size(), static_cast<std::size_t>(last) + 1);
  EXPECT_FALSE(names.contains(""));
}

TEST(Values, EnumeratorsHaveNamesOfTheirOwn) {
  expect_own_names(AppendErrorKind::kKeyOutOfDate);
  expect_own_names(Fate::kHappened);
  expect_own_names(Standing::kLeading);
  expect_own_names(Participation::kActive);
  expect_own_names(PassiveReason::kRepairing);
}

TEST(Values, EveryKindOfMessageHasItsName) {
  EXPECT_EQ(kind_of(protocol::Prepare{}), "prepare");
  EXPECT_EQ(kind_of(protocol::Promise{}), "promise");
  EXPECT_EQ(kind_of(protocol::Conflict{}), "conflict");
  EXPECT_EQ(kind_of(protocol::Abstention{}), "abstention");
  EXPECT_EQ(kind_of(protocol::Propose{}), "propose");
  EXPECT_EQ(kind_of(protocol::Acceptance{}), "acceptance");
  EXPECT_EQ(kind_of(protocol::Rejection{}), "rejection");
  EXPECT_EQ(kind_of(protocol::Commit{}), "commit");
  EXPECT_EQ(kind_of(protocol::Fetch{}), "fetch");
  EXPECT_EQ(kind_of(protocol::Entries{}), "entries");
  EXPECT_EQ(kind_of(protocol::SnapshotRequest{}), "snapshot-request");
  EXPECT_EQ(kind_of(protocol::SnapshotChunk{}), "snapshot-chunk");
  EXPECT_EQ(kind_of(protocol::ReadQuery{}), "read-query");
  EXPECT_EQ(kind_of(protocol::ReadAnswer{}), "read-answer");
  EXPECT_EQ(kind_of(protocol::SettleRequest{}), "settle-request");
  EXPECT_EQ(kind_of(protocol::GenesisNote{}), "genesis-note");
  EXPECT_EQ(kind_of(protocol::Announcement{}), "announcement");
  EXPECT_EQ(kind_of(protocol::Challenge{}), "challenge");
  EXPECT_EQ(kind_of(protocol::Note{}), "note");
  EXPECT_EQ(kind_of(protocol::GenesisPrepare{}), "genesis-prepare");
  EXPECT_EQ(kind_of(protocol::GenesisPromise{}), "genesis-promise");
  EXPECT_EQ(kind_of(protocol::GenesisPropose{}), "genesis-propose");
  EXPECT_EQ(kind_of(protocol::GenesisAcceptance{}), "genesis-acceptance");
  EXPECT_EQ(kind_of(protocol::GenesisConflict{}), "genesis-conflict");
  EXPECT_EQ(kind_of(protocol::Vouch{}), "vouch");
}

TEST(Values, ARecordsSizeGrowsWithItsPayload) {
  CommittedRecord record;
  const std::size_t empty = size_of(record);
  record.placed.entry.payload = Payload::copy_of(std::string(1000, 'x'));
  EXPECT_EQ(size_of(record), empty + 1001) << "The length takes a byte more.";
  EXPECT_GT(size_of(CommitMarkRecord{}), 0u);
}

TEST(Values, ASectionIsFoundByItsName) {
  const VoteSections sections = {{"a", Payload::copy_of("1")}, {"b", Payload::copy_of("2")}};
  ASSERT_NE(find_section(sections, "b"), nullptr);
  EXPECT_EQ(find_section(sections, "b")->bytes.text(), "2");
  EXPECT_EQ(find_section(sections, "c"), nullptr);
}

}  // namespace
}  // namespace synod

#include "node/appends/own_row.hpp"

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class OwnRowTest : public PartFixture {
 protected:
  OwnRowTest() { row.draw(); }

  static std::uint64_t nonce_of(const AppendRequest& open) {
    OriginChange change;
    EXPECT_TRUE(decode(open.entry.payload, change));
    return std::get<OpenOrigin>(change).nonce;
  }
  // Returns the nonce.
  std::uint64_t open(OriginId id) {
    AppendRequest request = row.open_for({}).value();
    script().rows[nonce_of(request)] = id;
    EXPECT_FALSE(row.look_up().has_value());
    request.done(AppendReceipt{});
    return nonce_of(request);
  }

  const OriginId first_row{RoundNum(7), 0};
  OwnRow row{shared, state};
};

TEST_F(OwnRowTest, NumbersEachEntryOnceAndOnlyInAnOpenRow) {
  AppendRun one{AppendRequest()};
  AppendRun two{AppendRequest()};
  EXPECT_FALSE(row.number(one));
  open(first_row);
  EXPECT_TRUE(row.number(one) && row.number(two) && row.number(one));
  EXPECT_EQ(one.id(), (EntryId{first_row, 1}));
  EXPECT_EQ(two.id(), (EntryId{first_row, 2}));
}

TEST_F(OwnRowTest, AsksOnceAndTellsThoseThatWaitOfAFailure) {
  AppendRequest request = row.open_for({}).value();
  EXPECT_FALSE(row.open_for({}).has_value());
  row.wait({3, 0});
  EXPECT_FALSE(row.may_go_on());
  EXPECT_TRUE(row.take_waited().waiters.empty());

  request.done(to_status({.kind = AppendErrorKind::kLost, .fate = Fate::kUnknown}));
  EXPECT_TRUE(row.may_go_on());
  const OwnRow::Waited waited = row.take_waited();
  EXPECT_EQ(waited.waiters.size(), 1u);
  EXPECT_EQ(waited.failure.value().kind, AppendErrorKind::kLost);
  EXPECT_EQ(waited.failure.value().fate, Fate::kDidNotHappen);
  EXPECT_TRUE(row.open_for({}).has_value());
}

TEST_F(OwnRowTest, BeginsAnewWithAnotherNonceWhenTheRowIsLost) {
  const std::uint64_t nonce = open(first_row);
  script().rows.clear();
  EXPECT_EQ(row.look_up(), first_row);
  EXPECT_TRUE(row.id().is_nil());
  EXPECT_NE(open({RoundNum(9), 0}), nonce);
}

}  // namespace
}  // namespace synod::testing

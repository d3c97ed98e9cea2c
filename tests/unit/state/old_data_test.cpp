// Today's states and voters read the labelled entries and the migrated snapshots of release 0.1.
#include <synod/detail/old_data/labelled_entry.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/hash.hpp>
#include <synod/state_voter.hpp>

#include "unit/state/ledger.hpp"

namespace synod::test::old_data_test {
namespace {

constexpr old_data::OldId kUuid{.high = 0x0123'4567'89ab'cdef, .low = 0xfedc'ba98'7654'3210};

Entry labelled(Entry entry, const old_data::OldId& id) {
  old_data::attach(entry, {.id = id, .remembered_rounds = 100});
  return entry;
}

struct IdSum : Sum {
  Outcome apply(const ApplyContext& context, const Payment& payment) {
    ids.push_back(context.id);
    return Sum::apply(context, payment);
  }
  std::vector<EntryId> ids;
};

TEST(LabelledEntry, TakesEffectOnceAndShowsItsOwnId) {
  StateAdapter<IdSum> adapter(std::make_unique<IdSum>());
  ASSERT_FALSE(adapter.apply(RoundNum(1), labelled(payment(1, 5), kUuid)).ejected);
  ASSERT_FALSE(adapter.apply(RoundNum(2), labelled(payment(2, 5), kUuid)).ejected);
  ASSERT_FALSE(adapter.apply(RoundNum(3), labelled(payment(3, 2), {})).ejected);
  EXPECT_EQ(adapter.state()->total, 7);
  EXPECT_EQ(adapter.state()->ids, (std::vector{old_data::entry_id_of(kUuid), id_of(3)}));
}

// Release 0.4 has computed these numbers.
TEST(LabelledEntry, HasAnIdWhoseHashNeverChanges) {
  EXPECT_EQ(hash_of(old_data::entry_id_of(kUuid)), 0xa783dada004eaa76u);
  EXPECT_EQ(hash_of(old_data::entry_id_of({.high = 5, .low = ~0ull})), 0xb6bf613dbebb45dcu);
  EXPECT_EQ(hash_of(old_data::entry_id_of({.high = 0x1'0000, .low = 1})), 0xbeeb8da1658eec67u);
}

TEST(LabelledEntry, HasAnIdThatIsNotNilAndIsOrderedByItsHalves) {
  constexpr std::uint64_t kHalves[] = {0, 1, 0xffff, 0x1'0000, 1ull << 47, 1ull << 48, ~0ull};
  std::vector<EntryId> ids;
  for (const std::uint64_t high : kHalves) {
    for (const std::uint64_t low : kHalves) ids.push_back(old_data::entry_id_of({high, low}));
  }
  for (std::size_t place = 1; place < ids.size(); ++place) {
    EXPECT_LT(ids[place - 1], ids[place]) << place;
    EXPECT_FALSE(ids[place].is_nil()) << place;
  }
}

TEST(LabelledEntry, ReachesAVoterAsAnEntryOfTheState) {
  struct Strict final : StateVoter<Sum> {
    ProposalAnswer judge_entry(const Proposal& /*proposal*/, const Payment& payment,
                               const Sum* /*state*/) override {
      return payment.amount > 0 ? ProposalAnswer::yes() : ProposalAnswer::no();
    }
    ProposalAnswer judge_other(const Proposal& /*proposal*/, const Sum* /*state*/) override {
      return ProposalAnswer::no();
    }
  };
  const auto accepts = [](const Entry& entry) {
    return Strict().vote_on_proposal({RoundNum(1), {}, entry, {}}).yea;
  };
  EXPECT_TRUE(accepts(labelled(payment(1, 5), kUuid)));
  EXPECT_FALSE(accepts(labelled(payment(1, -5), kUuid)));
  Entry undecodable = payment(1, 5);
  undecodable.payload = undecodable.payload.slice(0, 3);
  EXPECT_FALSE(accepts(labelled(undecodable, kUuid)));
}

struct SumWithComponent : Sum {
  auto components() { return std::tie(bytes); }
  ByteCount<3> bytes;
};

// The list of components that release 0.1 wrote for one ByteCount.
Bytes list_with(ComponentTag tag, std::uint8_t count) {
  return {std::byte{1}, static_cast<std::byte>(tag), std::byte{1}, std::byte{count}};
}

Bytes migrated_sum(const Bytes& list, std::int64_t total) {
  Bytes saved = {std::byte{1}};
  saved.append_range(list);
  EXPECT_TRUE(encode_value(Sum{total}, saved));
  return old_data::migrated_state(100, {}, saved);
}

class MigratedSnapshot : public ::testing::Test {
 protected:
  StateAdapter<SumWithComponent> adapter{std::make_unique<SumWithComponent>()};
};

TEST_F(MigratedSnapshot, GivesItsListToThePortedComponents) {
  ASSERT_TRUE(adapter.load(migrated_sum(list_with(3, 9), 42))) << adapter.snapshot_failure();
  EXPECT_EQ(adapter.state()->bytes.count, 9u);
  EXPECT_EQ(adapter.state()->total, 42);
}

TEST_F(MigratedSnapshot, HasNoListIfTheStateGainedItsComponentsLater) {
  ASSERT_TRUE(adapter.load(migrated_sum({}, 42))) << adapter.snapshot_failure();
  EXPECT_EQ(adapter.state()->bytes.count, 0u);
  EXPECT_EQ(adapter.state()->total, 42);
}

TEST_F(MigratedSnapshot, HasNoListIfItsFieldsOnlyBeginLikeOne) {
  constexpr std::int64_t kLikeAList = 0x09'01'03'01;
  ASSERT_TRUE(adapter.load(migrated_sum({}, kLikeAList))) << adapter.snapshot_failure();
  EXPECT_EQ(adapter.state()->bytes.count, 0u);
  EXPECT_EQ(adapter.state()->total, kLikeAList);
}

TEST_F(MigratedSnapshot, IsRefusedIfTheStateLacksOneOfItsComponents) {
  EXPECT_FALSE(adapter.load(migrated_sum(list_with(4, 9), 42)));
}

TEST_F(MigratedSnapshot, NamesTheComponentThatCannotReadItsBytes) {
  EXPECT_FALSE(adapter.load(migrated_sum(list_with(3, 0x80), 42)));
  EXPECT_THAT(adapter.snapshot_failure(), ::testing::HasSubstr("the component with the tag 3"));
}

}  // namespace
}  // namespace synod::test::old_data_test

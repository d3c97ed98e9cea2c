#include <any>

#include <gtest/gtest.h>

#include <synod/roster.hpp>

#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

TEST(Components, AnEntryGoesToTheComponentOfItsTag) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  EXPECT_FALSE(adapter.apply(RoundNum(6), component_entry(9, "abcd")).ejected);
  ASSERT_NE(adapter.state(), nullptr);
  EXPECT_EQ(adapter.state()->first.count, 0u);
  EXPECT_EQ(adapter.state()->second.count, 4u);
  EXPECT_EQ(adapter.state()->second.last_round, RoundNum(6));
  EXPECT_TRUE(adapter.state()->rounds.empty()) << "It is never the state's own entry.";
}

TEST(Components, AnUnknownTagEjects) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  const ApplyResult result = adapter.apply(RoundNum(1), component_entry(4, "abcd"));
  EXPECT_TRUE(result.ejected);
  EXPECT_TRUE(result.reason.starts_with("no component of this state has the tag 4:"));
}

TEST(Components, AStateWithoutAnyKnowsNoTag) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  EXPECT_TRUE(adapter.apply(RoundNum(1), component_entry(3, "abcd")).ejected);
}

TEST(Components, OneThatThrowsEjects) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  const ApplyResult result = adapter.apply(RoundNum(1), component_entry(3, ""));
  EXPECT_TRUE(result.ejected);
  EXPECT_EQ(result.reason, "a component threw: nothing to count");
}

TEST(Components, BytesThatOneCannotReadEject) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  EXPECT_TRUE(adapter.apply(RoundNum(1), component_entry(3, "too new")).ejected);
}

TEST(Components, TheStateSkipsTheRoundOfAComponent) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  ASSERT_FALSE(adapter.apply(RoundNum(1), component_entry(3, "abcd")).ejected);
  EXPECT_EQ(adapter.state()->skipped, std::vector{RoundNum(1)});
}

TEST(Components, WatchersSeeTheirChanges) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  std::uint64_t count = 0;
  adapter.watch([&count](const Ledger& ledger) { count = ledger.first.count; });
  ASSERT_FALSE(adapter.apply(RoundNum(1), component_entry(3, "abcd")).ejected);
  EXPECT_EQ(count, 4u);
}

// Three releases of one program.
struct PlainSum : Sum {
  std::uint64_t digest() const { return static_cast<std::uint64_t>(total); }
};
struct CountingSum : PlainSum {
  auto components() { return std::tie(first, second); }
  ByteCount<3> first;
  ByteCount<9> second;
};
struct ReorderedSum : CountingSum {
  std::vector<Component*> components() { return {&second, &first}; }
};

template <class S>
Bytes saved_by(const StateAdapter<S>& adapter) {
  Bytes bytes;
  EXPECT_TRUE(adapter.save(bytes));
  return bytes;
}

TEST(Components, UnusedOnesChangeNeitherSnapshotNorDigest) {
  StateAdapter<PlainSum> older(std::make_unique<PlainSum>());
  StateAdapter<CountingSum> newer(std::make_unique<CountingSum>());
  EXPECT_EQ(saved_by(older), saved_by(newer));
  EXPECT_EQ(older.digest(), newer.digest());
  EXPECT_TRUE(newer.load(saved_by(older)));

  ASSERT_FALSE(newer.apply(RoundNum(1), component_entry(9, "abcd")).ejected);
  EXPECT_NE(older.digest(), newer.digest());
  EXPECT_FALSE(older.load(saved_by(newer)));
  EXPECT_TRUE(older.snapshot_failure().starts_with("no component of this state has the tag 9"));
}

TEST(Components, TheirOrderDoesNotMatter) {
  StateAdapter<CountingSum> one(std::make_unique<CountingSum>());
  ASSERT_FALSE(one.apply(RoundNum(1), component_entry(3, "a")).ejected);
  ASSERT_FALSE(one.apply(RoundNum(2), component_entry(9, "bb")).ejected);
  StateAdapter<ReorderedSum> other(nullptr);
  ASSERT_TRUE(other.load(saved_by(one)));
  EXPECT_EQ(other.state()->first.count, 1u);
  EXPECT_EQ(other.state()->second.count, 2u);
  EXPECT_EQ(other.digest(), one.digest());
  EXPECT_EQ(other.component(9), &other.state()->second);
  other.drop();
  EXPECT_EQ(other.component(9), nullptr);
}

struct CachingSum : Sum {
  struct Local {
    int applies = 0;
    std::int64_t total_at_load = -1;
  };
  Outcome apply(const ApplyContext& context, const Entry& entry, Local& local) {
    ++local.applies;
    return Sum::apply(context, entry);
  }
  void on_loaded(Local& local) const { local.total_at_load = total; }
};

TEST(Local, ApplyGetsItAndItSurvivesASnapshot) {
  StateAdapter<CachingSum> adapter(std::make_unique<CachingSum>());
  ASSERT_FALSE(adapter.apply(RoundNum(1), payment(1, 5)).ejected);
  const Bytes snapshot = saved_by(adapter);
  ASSERT_FALSE(adapter.apply(RoundNum(2), payment(2, 7)).ejected);
  adapter.drop();
  ASSERT_TRUE(adapter.load(snapshot));
  ASSERT_FALSE(adapter.apply(RoundNum(2), payment(2, 7)).ejected);
  EXPECT_EQ(adapter.local().applies, 3);
  EXPECT_EQ(adapter.local().total_at_load, 5);
}

static_assert(State<CachingSum> && check_state<CachingSum>());
static_assert(State<Ledger> && State<Sum>);
static_assert(HasComponents<Ledger> && !HasComponents<Sum>);

struct SumWithMembers : Sum {
  auto components() { return std::tie(members); }
  Membership members;
};
struct SumWithOwnRules : Sum {
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const { return nullptr; }
};

Entry change_of_members() {
  Entry entry = component_entry(kMembershipTag, "");
  Membership::Versioned change{1, 7, {}};
  change.roster.cluster.members.push_back({.id = NodeId(4), .address = "four"});
  entry.payload = to_payload(change);
  return entry;
}

TEST(ImpliedMembers, TheyGiveTheSameBytesAsAComponentOfTheState) {
  StateAdapter<Sum> without(std::make_unique<Sum>());
  StateAdapter<SumWithMembers> with(std::make_unique<SumWithMembers>());
  without.offer_members();
  EXPECT_EQ(saved_by(without), saved_by(with));
  EXPECT_TRUE(without.has_fixed_window());
  ASSERT_FALSE(without.apply(RoundNum(1), change_of_members()).ejected);
  ASSERT_FALSE(with.apply(RoundNum(1), change_of_members()).ejected);
  EXPECT_EQ(saved_by(without), saved_by(with));
  EXPECT_FALSE(without.has_fixed_window());
  ASSERT_TRUE(with.load(saved_by(without)));
  EXPECT_EQ(with.state()->members.version(), 1u);
}

TEST(ImpliedMembers, ANodeThatDoesNotOfferThemStillFollowsThem) {
  StateAdapter<Sum> server(std::make_unique<Sum>());
  StateAdapter<Sum> embedded(std::make_unique<Sum>());
  const Bytes initial = saved_by(server);
  EXPECT_EQ(embedded.component(kMembershipTag), nullptr);
  EXPECT_FALSE(embedded.may_change_members());
  ASSERT_FALSE(server.apply(RoundNum(1), change_of_members()).ejected);
  ASSERT_TRUE(embedded.load(saved_by(server)));
  ASSERT_NE(embedded.cluster(), nullptr);
  EXPECT_NE(embedded.cluster()->find(NodeId(4)), nullptr);
  EXPECT_TRUE(embedded.may_change_members());
  ASSERT_TRUE(embedded.load(initial));
  EXPECT_EQ(embedded.cluster(), nullptr);
}

TEST(ImpliedMembers, AStateWithRulesOfItsOwnHasNone) {
  StateAdapter<SumWithOwnRules> adapter(std::make_unique<SumWithOwnRules>());
  adapter.offer_members();
  EXPECT_EQ(adapter.component(kMembershipTag), nullptr);
}

struct OmitsTheSecond {
  auto components() { return std::tie(first); }
  std::optional<std::string> text;
  ByteCount<3> first;
  std::vector<int> numbers;
  ByteCount<9> second;
};
struct TakesAnything {
  int number = 0;
  std::any anything;
};
static_assert(!component_census::lists_all<OmitsTheSecond>());
static_assert(component_census::lists_all<TakesAnything>());
static_assert(component_census::lists_all<CountingSum>());

class HidesAComponent : public CountingSum {
  ByteCount<4> third_;
};

TEST(Components, OneThatTheCompilerCannotSeeOmittedIsAFaultFromTheStart) {
  EXPECT_EQ(StateAdapter<HidesAComponent>(arguments().maker<HidesAComponent>()).fault(),
            "a member of the state is a synod::Component, but components() does not list it");
  EXPECT_EQ(StateAdapter<CountingSum>(arguments().maker<CountingSum>()).fault(), "");
}

}  // namespace
}  // namespace synod::test

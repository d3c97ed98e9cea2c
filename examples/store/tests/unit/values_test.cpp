// The forms of sets and hashes, and ranges by name. The differential test compares their replies.
#include <gmock/gmock.h>

#include <map>

#include "local_node.hpp"
#include "random_requests.hpp"

namespace store {
namespace {

// Integers at the ends of each size, texts that look like integers, and long texts.
std::string odd_name(synod::Prng& prng) {
  const auto number =
      static_cast<std::int64_t>((std::uint64_t{1} << prng.below(64)) - prng.below(2));
  switch (prng.below(6)) {
    case 0:
      return std::to_string(number);
    case 1:
      return std::to_string(~number);
    case 2:
      return std::array{"", "-0", "+1", "01", "1 ", "-", "9223372036854775808"}[prng.below(7)];
    case 3:
      return std::string(prng.below(120), '\xff');
    default:
      return std::to_string(prng.below(600));
  }
}

using Model = std::map<std::pair<std::uint64_t, std::string>, std::string>;

void expect_equal(const Hash& hash, const Model& model, std::uint64_t cursor) {
  Model::const_iterator expected = model.begin();
  std::size_t bytes = 0;
  ASSERT_EQ(hash.size(), model.size());
  for (const Hash::Element& element : hash.elements()) {
    ASSERT_EQ(element.hash(), expected->first.first);
    ASSERT_EQ(element.name(), expected->first.second);
    ASSERT_EQ(element.value, expected++->second);
    bytes += element.name().size() + element.value.size();
  }
  EXPECT_EQ(hash.bytes(), bytes);
  expected = model.lower_bound({cursor, ""});
  const Hash::Iterator found = hash.lower_bound(Name(cursor, ""));
  ASSERT_EQ(found == hash.end(), expected == model.end());
  if (expected == model.end()) return;
  EXPECT_EQ(found->name(), expected->first.second);
}

void change_both(Hash& hash, Model& model, synod::Prng& prng, std::size_t value_bytes) {
  const std::string name = odd_name(prng), value(prng.below(value_bytes), "ab"[model.size() % 2]);
  const Model::key_type key(Name(name).hash(), name);
  if (prng.chance(0.25)) {
    ASSERT_EQ(hash.erase(name), model.erase(key) == 1);
    ASSERT_FALSE(hash.contains(name));
  } else {
    ASSERT_EQ(hash.put(name, value), model.insert_or_assign(key, value).second);
    ASSERT_EQ(hash.find(name), value);
  }
}

TEST(StoreHash, BehavesLikeAMapInBothForms) {
  synod::Prng prng(1);
  for (const std::size_t value_bytes : {3, 140, 1000}) {
    Hash hash;
    Model model;
    for (int i = 0; i < 3000 && !HasFailure(); ++i) {
      change_both(hash, model, prng, value_bytes);
      if (i % 20 == 0) expect_equal(hash, model, prng.next() >> prng.below(16));
      ASSERT_TRUE(hash.is_dense() || i > 100);
    }
    EXPECT_FALSE(hash.is_dense());
  }
}

TEST(StoreSet, StaysDenseUpTo512ShortMembers) {
  Set set;
  for (int i = 0; i < 512; ++i) set.put(std::to_string(i) + std::string(i % 2 * 61, 'x'));
  EXPECT_TRUE(set.is_dense());
  set.put("one more");
  EXPECT_FALSE(set.is_dense());
  EXPECT_EQ(set.size(), 513u);
}

TEST(StoreSet, BecomesATreeIfItsMembersCollide) {
  Set set;
  for (int i = 0; set.size() < 65; ++i) {
    if (const std::string name = std::to_string(i); Name(name).hash() >> 48 == 0) set.put(name);
  }
  EXPECT_FALSE(set.is_dense());
}

TEST(StoreSet, KeepsSmallIntegersInTwoBytes) {
  DenseElements set(false);
  for (int i = 0; i < 512; ++i) ASSERT_TRUE(set.put(Name(std::to_string(i * 64)), ""));
  EXPECT_EQ(set.end(), 1024u);
}

// A node that has loaded a snapshot can have a dense value where the others have a tree.
TEST(StoreValues, NoCommandCanTellTheTwoFormsApart) {
  const auto fill = [](LocalNode& node, int surplus) {
    std::string members, pairs, removed;
    for (int i = 0; i < 300 + surplus; ++i) {
      const std::string name = (i % 3 == 0 ? " m" : " ") + std::to_string(i * i - 9);
      members += name;
      pairs += name + " 1";
      if (i >= 300) removed += name;
    }
    node.apply(Batch{"DEL s h\nSADD s" + members + "\nHSET h" + pairs + "\nSREM s" + removed +
                     "\nHDEL h" + removed + "\n"});
  };
  LocalNode dense({}, 0), tree({}, 0);
  synod::Prng prng(2);
  for (int i = 0; i < 10'000; ++i) {
    if (i % 100 == 0) {
      ASSERT_EQ(rest_of(dense.state.freeze(500)), rest_of(tree.state.freeze(500)));
      fill(dense, 1);
      fill(tree, 300);
      dense.local.work = tree.local.work = 0;
    }
    const Batch batch{
        random_state_request([&](std::size_t bound) { return prng.below(bound); }, 0)};
    ASSERT_EQ(dense.apply(batch).replies, tree.apply(batch).replies) << batch.requests;
    ASSERT_EQ(dense.local.work, tree.local.work) << batch.requests;
    ASSERT_EQ(dense.local.totals.weight, tree.local.totals.weight) << batch.requests;
  }
}

TEST(StoreValues, AStringGrowsTo64MiBFromVersion1On) {
  const std::string lines =
      "SETRANGE a 67108863 x;APPEND a x;GETBIT a 536870911;GETBIT a 536870912";
  LocalNode current, old({}, 0);
  EXPECT_THAT(Caller(current)(lines),
              testing::MatchesRegex(":67108864 -ERR string [^:]*:0 -ERR bit [^:]*"));
  EXPECT_THAT(Caller(old)(lines),
              testing::MatchesRegex("-ERR string [^:]*:1 -ERR bit [^:]*-ERR bit [^:]*"));
}

TEST(StoreSortedSet, Version0SearchesForNamesOnlyAmongTheLowestScore) {
  LocalNode node({}, 0);
  EXPECT_EQ(Caller(node)("ZADD z 1 a 2 b 3 c;ZLEXCOUNT z [b [c;ZLEXCOUNT z (c +"), ":3 :0 :2");
}

TEST(StoreSortedSet, RangesByNameFollowTheNamesIfTheScoresDo) {
  for (const int size : {4, 1000}) {
    LocalNode node;
    Caller call(node);
    for (int i = 0; i < size; ++i) {
      call("ZADD z " + std::to_string(i) + " n" + std::to_string(1000 + i));
    }
    EXPECT_EQ(call("ZRANGE z [n1001 [n1002 BYLEX"), "*2 $5 n1001 $5 n1002");
    EXPECT_EQ(call("ZREVRANGEBYLEX z (n1003 - LIMIT 1 1"), "*1 $5 n1001");
    EXPECT_EQ(call("ZREMRANGEBYLEX z (n1002 +;ZCARD z"), ":" + std::to_string(size - 3) + " :3");
  }
}

}  // namespace
}  // namespace store

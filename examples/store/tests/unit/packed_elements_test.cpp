// A value that works on the bytes of its record must act like one that was built from its elements.
#include <gtest/gtest.h>

#include <deque>

#include "store/keys/record.hpp"

namespace store {
namespace {

// Some lengths need two bytes, and some names are integers, which the dense form keeps apart.
std::string drawn_text(synod::Prng& prng, std::size_t count) {
  const std::uint64_t number = prng.below(count);
  if (number == 0) return "";
  return std::to_string(number) + std::string(number % 31 == 0 ? 130 : number % 2, '\xff');
}

void change_at_random(List& list, synod::Prng& prng, std::size_t count) {
  const std::size_t index = prng.below(list.size() + 1);
  if (index < list.size() && prng.below(2 * count) < list.size()) return void(list.take(index));
  list.insert(index, drawn_text(prng, count));
}

template <class T>
void change_at_random(T& all, synod::Prng& prng, std::size_t count) {
  const std::string name = drawn_text(prng, 2 * count);
  if (prng.chance(0.5)) return void(all.erase(name));
  if constexpr (std::same_as<T, SortedSet>) {
    all.put(name, static_cast<double>(prng.below(20)) / -2);
  } else {
    all.put(name, std::same_as<T, Hash> ? drawn_text(prng, 100) : "");
  }
}

void expect_same_ranks(const SortedSet& packed, const SortedSet& built) {
  for (std::size_t rank = 0; rank < built.size(); rank += 7) {
    const SortedSet::Member member = *built.at_rank(rank);
    ASSERT_EQ(packed.at_rank(rank)->name, member.name);
    ASSERT_EQ(packed.at_rank(rank)->score, member.score);
    ASSERT_EQ(packed.find(member.name), member.score);
    ASSERT_EQ(packed.count_below({member.score, std::string(member.name)}), rank);
  }
}

// The size wanders about `count`. Each round stands for one command.
template <class T>
void expect_same_records(std::size_t count) {
  const Name key("key");
  const ValuePtr built = empty_value(kTypeOf<T>);
  Record record(key, built);
  synod::Prng prng(count), same_prng(count);
  for (int round = 0; round < 500; ++round) {
    const ValuePtr opened = record.unpacked();
    ASSERT_TRUE(record.large() != nullptr || size_of(*opened) == 0 || packed_bytes(*opened));
    for (int i = 0; i < 3; ++i) {
      change_at_random(std::get<T>(*opened), prng, count);
      change_at_random(std::get<T>(*built), same_prng, count);
      ASSERT_EQ(weight_of(*opened), weight_of(*built));
      if constexpr (std::same_as<T, SortedSet>)
        expect_same_ranks(std::get<T>(*opened), std::get<T>(*built));
    }
    record = Record(key, opened);
    ASSERT_EQ(record.large() == nullptr, is_small(*built));
    ASSERT_EQ(record.digest(), Record(key, built).digest());
    ASSERT_EQ(packer_of(*record.unpacked())(Text::npos), packer_of(*built)(Text::npos));
  }
}

TEST(StorePackedElements, GiveTheSameRecordsAsTheOtherForms) {
  for (const std::size_t count : {3, 60, 128, 140}) {
    expect_same_records<List>(count);
    expect_same_records<Set>(count);
    expect_same_records<Hash>(count);
    expect_same_records<SortedSet>(count);
  }
}

TEST(StorePackedElements, AHashOutgrowsThemByOneLongValue) {
  const std::string value(100'000, 'x');
  Hash hash("\1a\1x");
  EXPECT_FALSE(hash.put("a", value));
  EXPECT_TRUE(hash.put("b", "y"));
  EXPECT_EQ(hash.packed(), nullptr);
  EXPECT_EQ(hash.find("a"), value);
  EXPECT_EQ(hash.bytes(), value.size() + 3);
}

TEST(StorePackedElements, AListTakesElementsBeyond64KiBAnywhere) {
  List list;
  std::deque<std::string> model;
  synod::Prng prng(5);
  for (int i = 0; i < 300; ++i) {
    const std::size_t at = prng.below(model.size() + 1);
    const std::string element = std::to_string(i) + std::string(i % 9 == 8 ? 70'000 : 0, 'x');
    list.insert(at, element);
    model.insert(model.begin() + at, element);
  }
  for (std::size_t i = 0; i < model.size(); ++i) ASSERT_EQ(list[i], model[i]);
}

TEST(StorePackedElements, RefuseDamagedBytes) {
  EXPECT_THROW((void)small_value(Type::kList, "\2x"), std::runtime_error);
  EXPECT_THROW((void)small_value(Type::kSet, "\x80"), std::runtime_error);
  EXPECT_THROW((void)small_value(Type::kHash, "\1x"), std::runtime_error);
  EXPECT_THROW((void)small_value(Type::kSortedSet, "\1x" + std::string(8, '\xff')),
               std::runtime_error);
  EXPECT_THROW((void)small_value(Type::kSet, std::string(70'000, '\0')), std::runtime_error);
}

}  // namespace
}  // namespace store

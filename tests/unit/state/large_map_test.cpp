#include <synod/large_map.hpp>

#include <algorithm>
#include <list>
#include <map>

#include <gtest/gtest.h>

#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>

namespace synod {
namespace {

using LargeNumbers = LargeMap<std::uint64_t, std::uint64_t>;
using PlainNumbers = std::map<std::uint64_t, std::uint64_t>;

struct MapSnapshot {
  std::function<std::optional<LargeNumbers::Piece>()> next;
  PlainNumbers expected;
  LargeNumbers::Piece given = {};

  // Takes one piece, and returns whether the snapshot has ended.
  bool advance() {
    const std::optional<LargeNumbers::Piece> piece = next();
    if (piece.has_value()) given.append_range(*piece);
    if (!piece.has_value()) {
      EXPECT_EQ(given, LargeNumbers::Piece(std::from_range, expected));
    }
    return !piece.has_value();
  }
};

void change_both(Prng& prng, LargeNumbers& map, PlainNumbers& plain) {
  const std::uint64_t key = prng.next() % 400;
  const std::uint64_t choice = prng.next() % 1000;
  if (choice < 400) {
    EXPECT_EQ(++map[key], ++plain[key]);
  } else if (choice < 700) {
    EXPECT_EQ(map.insert_or_assign(key, choice), plain.insert_or_assign(key, choice).second);
  } else if (choice < 998) {
    EXPECT_EQ(map.erase(key), plain.erase(key));
  } else {
    LargeNumbers other = choice == 998 ? LargeNumbers(std::move(map)) : LargeNumbers();
    if (choice != 998) plain.clear();
    other[key] = plain[key] = 1;
    map = other;
  }
}

TEST(LargeMap, EachSnapshotShowsTheMapAsItWasFrozen) {
  Prng prng(1);
  LargeNumbers map;
  PlainNumbers plain;
  std::list<MapSnapshot> snapshots;
  std::size_t ended = 0;
  for (int step = 0; step < 20'000; ++step) {
    if (step % 100 == 0) snapshots.push_back({map.freeze(), plain});
    change_both(prng, map, plain);
    if (step % 30 == 0) ended += snapshots.remove_if([](auto& each) { return each.advance(); });
  }
  EXPECT_GT(ended, 190u);
  EXPECT_TRUE(std::ranges::equal(map, plain));
}

TEST(LargeMap, ASnapshotEndsAlthoughTheMapGrowsFaster) {
  LargeNumbers map;
  map[0] = 7;
  MapSnapshot snapshot{map.freeze(), {{0, 7}}};
  for (std::uint64_t key = 1; key < 1000; ++key) map[key] = key;
  EXPECT_FALSE(snapshot.advance());
  EXPECT_TRUE(snapshot.advance());
}

struct LargeTable {
  using Entry = std::uint64_t;
  using Outcome = std::uint64_t;
  using Piece = LargeNumbers::Piece;

  Outcome apply(const ApplyContext& /*context*/, Entry key) { return ++rows[key]; }
  [[nodiscard]] auto freeze() const { return rows.freeze(); }
  void restore(Piece piece) { rows.restore(std::move(piece)); }
  void serialize(auto& /*archive*/) {}

  LargeNumbers rows;
};

TEST(LargeMap, AStateGivesItsPiecesOnlyWhileTheNodeHasTime) {
  auto table = std::make_unique<LargeTable>();
  for (std::uint64_t key = 0; key < 100; ++key) table->rows[key] = key;
  StateAdapter<LargeTable> saved(std::move(table));
  StateAdapter<LargeTable> loaded(std::make_unique<LargeTable>());
  EXPECT_FALSE(saved.may_save_slowly());
  bool has_time = false;
  saved.set_piece_timer([&has_time] { return has_time; });
  Bytes rest;
  ASSERT_TRUE(saved.save(rest));
  const std::unique_ptr<FrozenState> pieces = saved.freeze();
  Bytes piece;
  EXPECT_EQ(pieces->save_piece(piece), FrozenState::Next::kLater);
  has_time = true;
  loaded.drop();
  for (; pieces->save_piece(piece) == FrozenState::Next::kPiece; piece.clear())
    ASSERT_TRUE(loaded.load_piece(piece));
  ASSERT_TRUE(loaded.load(rest));
  EXPECT_TRUE(loaded.state()->rows == saved.state()->rows);
}

}  // namespace
}  // namespace synod

#include <synod/detail/cache/footprint.hpp>

#include <array>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include <synod/prng.hpp>

namespace synod {
namespace {

using Lines = std::multiset<std::uintptr_t>;

Lines lines_of(const Footprint& footprint) {
  Lines lines;
  Footprint::visit_lines(footprint.regions(), [&](std::uintptr_t line) { lines.insert(line); });
  return lines;
}

TEST(Footprint, HasEachLineOfItsRangesOnce) {
  Prng random(1);
  for (int trial = 0; trial < 200; ++trial) {
    std::array<Footprint::Region, 16> room = {};
    Footprint footprint(room);
    std::set<std::uintptr_t> expected;
    for (int count = 0; count < 4; ++count) {
      const std::uintptr_t begin = (std::uintptr_t{1} << 30) + random.below(8192);
      const std::uintptr_t end = begin + random.below(trial % 2 == 0 ? 130 : 3000);
      footprint.add_range({begin, end});
      for (std::uintptr_t byte = begin; byte < end; ++byte) expected.insert(byte / 64 * 64);
    }
    ASSERT_EQ(lines_of(footprint), Lines(expected.begin(), expected.end())) << trial;
  }
}

TEST(Footprint, LeavesOutWhatFindsNoRoom) {
  std::array<Footprint::Region, 3> room = {};
  Footprint footprint({room.data(), 2});
  for (const std::uintptr_t begin : {0x1000u, 0x2000u, 0x3000u, 0x1040u})
    footprint.add_range({begin, begin + 1});
  EXPECT_EQ(lines_of(footprint), (Lines{0x1000, 0x1040, 0x2000}));
  EXPECT_EQ(room[2], 0u);
}

TEST(Footprint, LosesTheLinesOfAnother) {
  std::array<std::array<Footprint::Region, 4>, 2> rooms = {};
  Footprint footprint(rooms[0]);
  Footprint other(rooms[1]);
  footprint.add_range({0x13c0, 0x1480});
  other.add_range({0x1380, 0x1440});
  other.add_range({0x2040, 0x2041});
  footprint.remove(other);
  EXPECT_EQ(lines_of(footprint), Lines{0x1440});
}

TEST(Footprint, TakesNothingOfWhatDoesNotExist) {
  std::array<Footprint::Region, 4> room = {};
  Footprint footprint(room);
  footprint.add_shared<int>(nullptr);
  footprint.add_buffers(std::vector<int>());
  footprint.add_nodes(std::set<int>());
  EXPECT_TRUE(footprint.regions().empty());
}

TEST(Footprint, TakesOnlyTheStartOfALongBuffer) {
  std::array<Footprint::Region, 64> room = {};
  Footprint footprint(room);
  const std::vector<char> buffer(1u << 20);
  footprint.add_buffers(buffer);
  const Lines lines = lines_of(footprint);
  EXPECT_TRUE(lines.contains(AddressRange::of(buffer.data(), 1).begin / 64 * 64));
  EXPECT_LE(lines.size(), 7u);
}

}  // namespace
}  // namespace synod

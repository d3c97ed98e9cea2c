#include "host/shared/line_list.hpp"

#include <array>
#include <cstdint>
#include <vector>

#include <gmock/gmock.h>

namespace synod {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// A list never reads these addresses unless it is asked to fetch.
constexpr std::uintptr_t kLow = 0x5555'0000'0000;
constexpr std::uintptr_t kHigh = 0x7fff'0000'0000;
constexpr std::uintptr_t kLine = AddressRange::kLineBytes;
constexpr std::uintptr_t kPage = 4096;

struct Lines {
  std::vector<std::uintptr_t> readable;
  std::vector<std::uintptr_t> others;
};

Lines lines_of(const std::vector<AddressRange>& reached, const std::vector<AddressRange>& lasting) {
  std::array<std::array<Footprint::Region, 64>, 2> rooms = {};
  Footprint of_turn(rooms[0]);
  Footprint of_life(rooms[1]);
  for (const AddressRange& range : reached) of_turn.add_range(range);
  for (const AddressRange& range : lasting) of_life.add_range(range);
  const LineList list(of_turn, of_life);
  Lines lines;
  list.visit_readable([&](std::uintptr_t line) { lines.readable.push_back(line); });
  list.visit_others([&](std::uintptr_t line) { lines.others.push_back(line); });
  return lines;
}

AddressRange byte_at(std::uintptr_t address) { return {address, address + 1}; }

TEST(LineList, OnlyThePagesOfLastingObjectsAreReadable) {
  const Lines lines = lines_of({{kLow + kPage - 1, kLow + kPage + 1}, byte_at(kLow - 1)},
                               {byte_at(kLow), byte_at(kLow + 2 * kPage)});
  EXPECT_THAT(lines.readable, ElementsAre(kLow + kPage - kLine));
  EXPECT_THAT(lines.others, ElementsAre(kLow - kLine, kLow + kPage));
}

TEST(LineList, KeepsAddressesThatLieFarApart) {
  const std::vector<AddressRange> ranges = {
      byte_at(kHigh), {kLow - 1, kLow + 1}, byte_at(kHigh + kLine)};
  const Lines lines = lines_of(ranges, ranges);
  EXPECT_THAT(lines.readable, ElementsAre(kLow - kLine, kLow, kHigh, kHigh + kLine));
  EXPECT_THAT(lines.others, IsEmpty());
}

TEST(LineList, ReadableLinesWithoutRoomGetHints) {
  const std::vector<AddressRange> large = {{kLow, kLow + (LineList::kLoadsMax + 3) * kLine}};
  const Lines of_large = lines_of(large, large);
  EXPECT_EQ(of_large.readable.size(), LineList::kLoadsMax);
  EXPECT_EQ(of_large.others.size(), 3u);

  std::vector<AddressRange> scattered;
  for (std::uintptr_t place = 0; place <= LineList::kWindowsMax; ++place)
    scattered.push_back(byte_at(kLow + (place << 30)));
  const Lines of_scattered = lines_of(scattered, scattered);
  EXPECT_EQ(of_scattered.readable.size(), LineList::kWindowsMax);
  EXPECT_THAT(of_scattered.others, ElementsAre(scattered.back().begin));
}

TEST(LineList, LeavesOutHintsWithoutRoom) {
  std::vector<AddressRange> pages;
  for (std::uintptr_t place = 0; place <= LineList::kHintedRegionsMax; ++place)
    pages.push_back(byte_at(kLow + place * kPage));
  EXPECT_EQ(lines_of(pages, {}).others.size(), LineList::kHintedRegionsMax);
}

}  // namespace
}  // namespace synod

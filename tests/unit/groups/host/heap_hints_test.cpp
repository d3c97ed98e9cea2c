#include "groups/heap_hints.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include <gtest/gtest.h>

#include "host/shared/warm_heap.hpp"

namespace synod::groups {
namespace {

std::uint64_t fetched_for(std::uint64_t expected, std::uint64_t made) {
  std::uint64_t fetched = 0;
  HeapHints hints([&fetched](std::span<std::byte> /*pages*/) { ++fetched; });
  hints.expect(expected);
  for (std::uint64_t count = 0; count < made; ++count) hints.note_node();
  return fetched;
}

TEST(HeapHints, FetchOnlyPagesThatTheExpectedNodesWillUse) {
  constexpr std::uint64_t kHint = HeapHints::kNodesPerHint;
  EXPECT_EQ(fetched_for(0, 4 * kHint), 0u);
  EXPECT_EQ(fetched_for(kHint - 1, 4 * kHint), 0u);
  EXPECT_EQ(fetched_for(3 * kHint - 1, 4 * kHint), 2u);
  EXPECT_EQ(fetched_for(3 * kHint, 4 * kHint), 3u);
}

TEST(HeapHints, StayOneHintAheadOfTheNodes) {
  EXPECT_EQ(fetched_for(10'000, 0), 1u);
  EXPECT_EQ(fetched_for(10'000, HeapHints::kNodesPerHint), 2u);
}

TEST(HeapHints, TheMainHeapEndsAtTheBreakAndHasNoMapping) {
  const auto* const end = static_cast<const std::byte*>(sbrk(0));
  EXPECT_TRUE(is_in_main_heap({end - 1, 1}));
  EXPECT_FALSE(is_in_main_heap({end - 1, 1u << 30}));
  EXPECT_FALSE(is_in_main_heap({}));
  void* const mapped = mmap(nullptr, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  ASSERT_NE(mapped, MAP_FAILED);
  EXPECT_FALSE(is_in_main_heap({static_cast<const std::byte*>(mapped), 1}));
  EXPECT_EQ(munmap(mapped, 1), 0);
}

TEST(HeapHints, FetchedPagesAreResidentAndKeepTheirBytes) {
  constexpr std::size_t kBytes = 5u << 20;
  void* const mapped =
      mmap(nullptr, kBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  ASSERT_NE(mapped, MAP_FAILED);
  const std::span pages(static_cast<std::byte*>(mapped), kBytes);
  pages.front() = std::byte{7};
  const bool is_known = madvise(mapped, 0, kPopulateWrite) == 0;
  fetch_pages(pages);
  std::vector<unsigned char> states(kBytes / static_cast<std::size_t>(sysconf(_SC_PAGESIZE)));
  ASSERT_EQ(mincore(mapped, kBytes, states.data()), 0);
  EXPECT_EQ(pages.front(), std::byte{7});
  ASSERT_EQ(munmap(mapped, kBytes), 0);
  if (!is_known) GTEST_SKIP() << "this kernel cannot fetch pages";
  EXPECT_TRUE(std::ranges::all_of(states, [](unsigned char state) { return (state & 1u) != 0; }));
}

}  // namespace
}  // namespace synod::groups

#include "base/block_pool.hpp"

#include <cstring>
#include <thread>

#include <absl/base/config.h>
#include <gtest/gtest.h>

#include "base/thread_blocks.hpp"

namespace synod {
namespace {

#ifdef ABSL_HAVE_ADDRESS_SANITIZER
constexpr bool kSanitizesAddresses = true;
#else
constexpr bool kSanitizesAddresses = false;
#endif

TEST(BlockPool, ReusesABlockOnlyForSizesThatFit) {
  BlockPool pool(3 * BlockPool::kBlockBytesMax);
  for (std::size_t size = 1; size < BlockPool::kBlockBytesMax; ++size) {
    void* const first = pool.take(size);
    pool.give(first, size);
    void* const next = pool.take(size + 1);
    std::memset(next, 1, size + 1);
    EXPECT_EQ(next == first, size % 16 != 8) << size;
    ::operator delete(next);
    if (next != first) ::operator delete(pool.take(size));
  }
}

TEST(BlockPool, KeepsNoMoreThanItsLimit) {
  BlockPool pool(250);
  for (void* const block : {pool.take(100), pool.take(100), pool.take(100)}) pool.give(block, 100);
  EXPECT_EQ(pool.room(), 250u - 2 * 104);
  pool.close();
  pool.give(pool.take(1), 1);
  EXPECT_EQ(pool.room(), 0u);
}

TEST(BlockPool, ServesANewSizeAfterAnotherHasFilledIt) {
  BlockPool pool(250);
  for (void* const block : {pool.take(100), pool.take(100)}) pool.give(block, 100);
  pool.give(pool.take(60), 60);  // It has no room for this one.
  pool.give(pool.take(60), 60);
  EXPECT_TRUE(pool.has(60));
  EXPECT_FALSE(pool.has(100));
  pool.close();
}

TEST(BlockPool, ServesANewSizeAfterAnotherHasFilledMostOfIt) {
  BlockPool pool(300);
  for (void* const block : {pool.take(100), pool.take(100)}) pool.give(block, 100);
  for (int batch = 0; batch < 2; ++batch) {
    for (void* const block : {pool.take(56), pool.take(56)}) pool.give(block, 56);
  }
  EXPECT_EQ(pool.room(), 300u - 2 * 56);
  pool.close();
}

TEST(ThreadBlocks, AThreadThatHasTakenNoneKeepsNone) {
  void* const block = take_block(100);
  std::thread([block] {
    give_block(block, 100);
    EXPECT_FALSE(thread_blocks::pool.has(100));
  }).join();
}

TEST(ThreadBlocks, AThreadKeepsThemUntilItEnds) {
  struct LastWitness {
    ~LastWitness() {
      give_block(take_block(100), 100);
      EXPECT_FALSE(thread_blocks::pool.has(100));
    }
  };
  std::thread([] {
    thread_local const LastWitness witness;
    give_block(take_block(100), 100);
    EXPECT_EQ(thread_blocks::pool.has(100), !kSanitizesAddresses);
  }).join();
}

}  // namespace
}  // namespace synod

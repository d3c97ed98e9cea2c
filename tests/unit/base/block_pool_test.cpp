#include "base/block_pool.hpp"

#include <cstring>
#include <string>
#include <thread>
#include <utility>

#include <gtest/gtest.h>

#include <synod/bytes.hpp>

namespace synod {
namespace {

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
  pool.give(pool.take(60), 60);
  EXPECT_TRUE(pool.has(60));
  EXPECT_FALSE(pool.has(100));
  pool.close();
}

TEST(ThreadBlocks, APayloadCanBeFreedByAThreadThatHasNoPool) {
  const std::string text(100, 'x');
  Payload made;
  std::thread([&] { made = Payload::copy_of(text); }).join();
  std::thread([&] { EXPECT_EQ(std::exchange(made, {}).text(), text); }).join();
}

}  // namespace
}  // namespace synod

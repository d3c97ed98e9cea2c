#include <synod/detail/entry_buffer.hpp>

#include <cstring>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "state/block_pool.hpp"

namespace synod {
namespace {

Payload through_a_buffer(const std::string& text) {
  EntryBuffer buffer;
  EXPECT_TRUE(buffer.bytes().empty());
  ByteWriter(buffer.bytes()).raw(std::as_bytes(std::span(text)));
  return buffer.take_payload();
}

std::string text_of_size(std::size_t size) { return std::string(size, static_cast<char>(size)); }

TEST(EntryBuffer, PayloadsKeepTheirBytesWhileOthersComeAndGo) {
  std::vector<Payload> kept;
  for (std::size_t size = 0; size < 1200; ++size) {
    kept.push_back(through_a_buffer(text_of_size(size)));
    (void)through_a_buffer(std::string(size + 1, 'x'));
  }
  kept.push_back(through_a_buffer(text_of_size(100'000)));
  for (const Payload& each : kept) EXPECT_EQ(each.text(), text_of_size(each.size()));
  EXPECT_EQ(kept[1199].size(), 1199u);
}

TEST(EntryBuffer, AnEntrysFunctionMayEncodeAnother) {
  EntryBuffer outer;
  ByteWriter(outer.bytes()).u8('a');
  EXPECT_EQ(through_a_buffer("an inner entry").text(), "an inner entry");
  EXPECT_EQ(outer.take_payload().text(), "a");
}

TEST(EntryBuffer, APayloadOutlivesItsThread) {
  Payload made;
  std::thread([&made] { made = through_a_buffer(text_of_size(100)); }).join();
  EXPECT_EQ(made.text(), text_of_size(100));
}

TEST(BlockPool, ReusesABlockOnlyForSizesThatFit) {
  BlockPool pool(BlockPool::kBlockBytesMax + 16);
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

}  // namespace
}  // namespace synod

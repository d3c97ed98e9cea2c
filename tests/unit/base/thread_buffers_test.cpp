#include "base/thread_buffers.hpp"

#include <memory>
#include <thread>

#include <gtest/gtest.h>

namespace synod {
namespace {

// Each test has a type of its own, and so begins without buffers.
template <int>
struct Listed {
  std::shared_ptr<int> held;
};

TEST(ThreadBuffers, the_next_list_gets_the_buffer_but_not_the_items) {
  const auto held = std::make_shared<int>();
  std::vector<Listed<1>> used(3, {held});
  const Listed<1>* const buffer = used.data();
  give_buffer(used);
  EXPECT_EQ(used.capacity(), 0u);
  EXPECT_EQ(held.use_count(), 1);
  const std::vector<Listed<1>> next = take_buffer<Listed<1>>();
  EXPECT_TRUE(next.empty());
  EXPECT_EQ(next.data(), buffer);
  EXPECT_EQ(take_buffer<Listed<1>>().capacity(), 0u);
}

TEST(ThreadBuffers, a_thread_keeps_only_short_buffers_and_only_so_many) {
  std::vector<Listed<2>> used(thread_buffers::kBufferBytesMax / sizeof(Listed<2>) + 1);
  give_buffer(used);
  EXPECT_EQ(used.capacity(), 0u);
  EXPECT_EQ(take_buffer<Listed<2>>().capacity(), 0u);
  for (std::size_t count = 0; count < 2 * thread_buffers::kBuffersMax; ++count) {
    used.resize(1);
    give_buffer(used);
  }
  std::size_t kept = 0;
  while (take_buffer<Listed<2>>().capacity() > 0) ++kept;
  EXPECT_EQ(kept, thread_buffers::kBuffersMax);
}

TEST(ThreadBuffers, a_thread_that_ends_can_still_give_and_take) {
  struct Latecomer {
    std::size_t& capacity;
    ~Latecomer() {
      std::vector<Listed<3>> used(1);
      give_buffer(used);
      capacity = take_buffer<Listed<3>>().capacity();
    }
  };
  std::size_t capacity = 1;
  std::thread([&capacity] {
    thread_local const Latecomer latecomer{capacity};
    std::vector<Listed<3>> used(1);
    give_buffer(used);
  }).join();
  EXPECT_EQ(capacity, 0u);
}

}  // namespace
}  // namespace synod

#include "base/fifo.hpp"

#include <algorithm>
#include <deque>
#include <memory>

#include <gtest/gtest.h>

#include <synod/prng.hpp>

namespace synod {
namespace {

TEST(FifoTest, BehavesLikeADeque) {
  Prng prng(1);
  Fifo<int> fifo;
  std::deque<int> model;
  for (int i = 1; i <= 5000; ++i) {
    const std::size_t place = prng.below(model.size() + 1);
    const auto at = model.begin() + static_cast<std::ptrdiff_t>(place);
    const std::uint64_t action = prng.below(model.empty() ? 2 : 4);
    if (action == 0) {
      fifo.push_back(auto(i));
      model.push_back(i);
    } else if (action == 1) {
      fifo.insert(place, auto(i));
      model.insert(at, i);
    } else if (action == 2 && place < model.size()) {
      const std::size_t count = prng.below(std::min<std::size_t>(model.size() - place, 2) + 1);
      fifo.erase(place, count);
      model.erase(at, at + static_cast<std::ptrdiff_t>(count));
      fifo.trim(2);
    } else {
      fifo.pop_front();
      model.pop_front();
    }
    ASSERT_TRUE(std::ranges::equal(fifo, model)) << i;
    ASSERT_EQ(fifo.empty(), model.empty());
  }
}

TEST(FifoTest, ReleasesAnItemWhenItLeaves) {
  const auto owner = std::make_shared<int>();
  Fifo<std::shared_ptr<int>> fifo;
  for (int i = 0; i < 3; ++i) fifo.push_back(std::shared_ptr(owner));
  fifo.pop_front();
  EXPECT_EQ(owner.use_count(), 3);
  fifo.erase(1);
  EXPECT_EQ(owner.use_count(), 2);
  fifo.pop_front();
  EXPECT_EQ(owner.use_count(), 1);
}

TEST(FifoTest, AQueueThatIsNeverEmptyStaysInOneBuffer) {
  Fifo<int> fifo;
  for (int i = 0; i < 3; ++i) fifo.push_back(auto(i));
  const auto turn = [&fifo] {
    fifo.push_back(0);
    fifo.pop_front();
    return fifo.begin();
  };
  for (int i = 0; i < 100; ++i) turn();
  const int* lowest = fifo.begin();
  const int* highest = lowest;
  for (int i = 0; i < 1000; ++i) {
    const int* const front = turn();
    lowest = std::min(lowest, front);
    highest = std::max(highest, front);
  }
  EXPECT_LT(highest - lowest, 16);
}

}  // namespace
}  // namespace synod

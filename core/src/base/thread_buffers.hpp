// Each thread's empty buffers, for the short lists that come and go with each turn.
//
// A thread may serve thousands of nodes. If each kept its own buffers, they would take much memory,
// and would have left the processor's caches by the node's next turn.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace synod {
namespace thread_buffers {

// A long list can afford an allocation.
inline constexpr std::size_t kBufferBytesMax = 2048;
// For each type of item. Every group that waits for the disk has taken a buffer.
inline constexpr std::size_t kBuffersMax = 512;

// A node may still work while its thread ends, so these two have no destructor.
template <class Item>
inline constinit thread_local std::vector<std::vector<Item>>* shelf = nullptr;
template <class Item>
inline constinit thread_local bool was_opened = false;

template <class Item>
class ShelfKeeper {
 public:
  ShelfKeeper() { shelf<Item> = &buffers_; }
  ~ShelfKeeper() { shelf<Item> = nullptr; }
  ShelfKeeper(const ShelfKeeper&) = delete;
  ShelfKeeper& operator=(const ShelfKeeper&) = delete;

 private:
  std::vector<std::vector<Item>> buffers_;
};

template <class Item>
[[gnu::noinline]] void open() {
  was_opened<Item> = true;
  thread_local ShelfKeeper<Item> keeper;
}

}  // namespace thread_buffers

// An empty list, with a used buffer if this thread has one.
template <class Item>
[[nodiscard]] std::vector<Item> take_buffer() {
  std::vector<std::vector<Item>>* const shelf = thread_buffers::shelf<Item>;
  if (shelf == nullptr || shelf->empty()) return {};
  std::vector<Item> taken = std::move(shelf->back());
  shelf->pop_back();
  return taken;
}

// Leaves `used` without items and without a buffer, which this thread keeps or frees.
template <class Item>
void give_buffer(std::vector<Item>& used) {
  if (used.capacity() == 0) return;
  std::vector<Item> given = std::exchange(used, {});
  if (given.capacity() * sizeof(Item) > thread_buffers::kBufferBytesMax) return;
  given.clear();
  if (!thread_buffers::was_opened<Item>) thread_buffers::open<Item>();
  std::vector<std::vector<Item>>* const shelf = thread_buffers::shelf<Item>;
  if (shelf != nullptr && shelf->size() < thread_buffers::kBuffersMax)
    shelf->push_back(std::move(given));
}

}  // namespace synod

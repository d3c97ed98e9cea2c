// Each thread's empty buffers, for the short lists that come and go with each turn.
//
// A thread may serve thousands of nodes. If each kept its own buffers, they would take much memory,
// and would have left the processor's caches by the node's next turn.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace synod {
namespace thread_buffers {

// A long list can afford an allocation.
inline constexpr std::size_t kBufferBytesMax = 2048;
// For each type of item. Every group that waits for the disk has taken a buffer.
inline constexpr std::size_t kBuffersMax = 512;

// The first `used` places hold buffers, and the others none.
template <class Item>
struct Shelf {
  std::vector<Item>* places = nullptr;
  std::size_t used = 0;
  std::size_t size = 0;
};

// A node may still work while its thread ends, so these two have no destructor.
template <class Item>
inline constinit thread_local Shelf<Item> shelf;
template <class Item>
inline constinit thread_local bool is_closed = false;

template <class Item>
class ShelfKeeper {
 public:
  ShelfKeeper() = default;
  ~ShelfKeeper() {
    shelf<Item> = {};
    is_closed<Item> = true;
  }
  ShelfKeeper(const ShelfKeeper&) = delete;
  ShelfKeeper& operator=(const ShelfKeeper&) = delete;

  void grow() {
    places_.resize(std::clamp<std::size_t>(2 * places_.size(), 4, kBuffersMax));
    shelf<Item>.places = places_.data();
    shelf<Item>.size = places_.size();
  }

 private:
  std::vector<std::vector<Item>> places_;
};

template <class Item>
[[nodiscard]] bool is_too_large(const std::vector<Item>& list) {
  // NOLINTNEXTLINE(bugprone-sizeof-expression): an item may be a pointer.
  return list.capacity() * sizeof(Item) > kBufferBytesMax;
}

// For a buffer that is too large, or finds the shelf full.
template <class Item>
[[gnu::noinline]] void store_or_free(std::vector<Item>& empty) {
  std::vector<Item> given = std::exchange(empty, {});
  if (is_too_large(given)) return;
  if (is_closed<Item> || shelf<Item>.size == kBuffersMax) return;
  thread_local ShelfKeeper<Item> keeper;
  keeper.grow();
  shelf<Item>.places[shelf<Item>.used++].swap(given);
}

}  // namespace thread_buffers

// An empty list, with a used buffer if this thread has one.
template <class Item>
[[nodiscard]] std::vector<Item> take_buffer() {
  thread_buffers::Shelf<Item>& shelf = thread_buffers::shelf<Item>;
  if (shelf.used == 0) return {};
  return std::move(shelf.places[--shelf.used]);
}

// Leaves `used` without items and without a buffer, which this thread keeps or frees.
template <class Item>
void give_buffer(std::vector<Item>& used) {
  if (used.capacity() == 0) return;
  used.clear();
  thread_buffers::Shelf<Item>& shelf = thread_buffers::shelf<Item>;
  if (thread_buffers::is_too_large(used) || shelf.used == shelf.size)
    return thread_buffers::store_or_free(used);
  shelf.places[shelf.used++].swap(used);
}

}  // namespace synod

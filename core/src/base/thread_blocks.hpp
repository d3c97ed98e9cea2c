// Each thread's BlockPool, for the small objects that come and go with each append.
#pragma once

#include <cstddef>
#include <new>

#include "base/block_pool.hpp"

namespace synod {
namespace thread_blocks {

// It has no destructor, so blocks can be taken and given while the thread or the program ends. It
// keeps nothing until the thread has taken a block. If that first happens in the destructor of a
// pthread key, which runs after those of thread_local objects, what it keeps is never freed.
extern constinit thread_local BlockPool pool;

[[nodiscard]] void* take_new(std::size_t bytes);

}  // namespace thread_blocks

// As operator new and operator delete. Any thread may give a block back. Requires: `bytes` > 0.
[[nodiscard]] inline void* take_block(std::size_t bytes) {
  if (bytes > BlockPool::kBlockBytesMax) return ::operator new(bytes);
  return thread_blocks::pool.has(bytes) ? thread_blocks::pool.take(bytes)
                                        : thread_blocks::take_new(bytes);
}
inline void give_block(void* block, std::size_t bytes) {
  bytes > BlockPool::kBlockBytesMax ? ::operator delete(block)
                                    : thread_blocks::pool.give(block, bytes);
}

template <class Item>
struct BlockAllocator {
  using value_type = Item;

  BlockAllocator() = default;
  template <class Other>
  explicit(false) BlockAllocator(const BlockAllocator<Other>& /*other*/) {}

  [[nodiscard]] Item* allocate(std::size_t count) const {
    static_assert(alignof(Item) <= __STDCPP_DEFAULT_NEW_ALIGNMENT__);
    return static_cast<Item*>(take_block(count * sizeof(Item)));
  }
  void deallocate(Item* items, std::size_t count) const { give_block(items, count * sizeof(Item)); }
  friend bool operator==(const BlockAllocator&, const BlockAllocator&) = default;
};

}  // namespace synod

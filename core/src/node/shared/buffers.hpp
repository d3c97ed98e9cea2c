// When a node gives the buffers of its turns back.
#pragma once

#include <vector>

namespace synod {

// An idle node must not keep the buffer of its busiest turn.
template <class Item>
void release_if_oversized(std::vector<Item>& items) {
  if (items.capacity() > 64 && items.size() < items.capacity() / 16) items = std::vector<Item>();
}

// Among thousands of groups, only a busy one keeps a buffer. The others get theirs from the
// allocator, where it is still in the processor's cache.
template <class Item>
void release_unless_busy(std::vector<Item>& items) {
  if (items.capacity() == 0) return;
  if (items.size() < 32) items = std::vector<Item>();
  release_if_oversized(items);
}

}  // namespace synod

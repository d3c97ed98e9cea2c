// When a node gives the buffers of its turns back.
#pragma once

#include <vector>

#include "base/thread_buffers.hpp"

namespace synod {

// An idle node must not keep the buffer of its busiest turn.
template <class Item>
void release_if_oversized(std::vector<Item>& items) {
  if (items.capacity() > 64 && items.size() < items.capacity() / 16) items = std::vector<Item>();
}

// Among thousands of groups, only a busy one keeps a buffer. The others share those of their
// thread.
template <class Item>
void release_unless_busy(std::vector<Item>& items) {
  if (items.capacity() == 0) return;
  if (items.size() < 32) give_buffer(items);
  release_if_oversized(items);
}

}  // namespace synod

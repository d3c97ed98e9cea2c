// Among thousands of groups, none may keep the buffer of its busiest turn.
#pragma once

#include <vector>

namespace synod {

template <class Item>
void release_if_oversized(std::vector<Item>& items) {
  if (items.capacity() > 64 && items.size() < items.capacity() / 16) items = std::vector<Item>();
}

}  // namespace synod

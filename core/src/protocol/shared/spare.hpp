// The buffer of a short list that is no longer needed, for the next such list.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include <synod/detail/recorded.hpp>

namespace synod::protocol {

// It never keeps a long one: a large batch can afford an allocation, and an idle node must stay
// small. Invariant: the buffer holds no items.
template <class Item>
class Spare {
 public:
  static constexpr std::size_t kItemsMax = 8;

  // An empty list, with the buffer if there is one.
  [[nodiscard]] std::vector<Item> take() { return std::move(buffer_); }
  // Takes the buffer of `used` and drops its items, unless there is a buffer already.
  void keep(std::vector<Item>& used) {
    if (buffer_.capacity() > 0 || used.capacity() > kItemsMax) return;
    used.clear();
    buffer_.swap(used);
  }

 private:
  std::vector<Item> buffer_;

  SYNOD_RECORDED(buffer_);
};

}  // namespace synod::protocol

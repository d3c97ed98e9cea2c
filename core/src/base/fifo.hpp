// A queue in one buffer.
#pragma once

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

namespace synod {

// Unlike a std::deque, it allocates nothing once it has reached its largest size, and its iterators
// are pointers. Any change invalidates them, and all references.
template <class Item, class Items = std::vector<Item>>
class Fifo {
 public:
  [[nodiscard]] Item* begin() { return items_.data() + head_; }
  [[nodiscard]] Item* end() { return items_.data() + items_.size(); }
  [[nodiscard]] const Item* begin() const { return items_.data() + head_; }
  [[nodiscard]] const Item* end() const { return items_.data() + items_.size(); }
  [[nodiscard]] bool empty() const { return items_.empty(); }
  [[nodiscard]] std::size_t size() const { return items_.size() - head_; }
  [[nodiscard]] Item& front() { return items_[head_]; }
  [[nodiscard]] const Item& front() const { return items_[head_]; }
  [[nodiscard]] const Item& back() const { return items_.back(); }
  [[nodiscard]] const Item& operator[](std::size_t place) const { return items_[head_ + place]; }

  void push_back(Item&& item) {
    if (items_.size() == items_.capacity() && head_ >= size()) {
      items_.erase(items_.begin(), at(0));
      head_ = 0;
    }
    items_.push_back(std::move(item));
  }
  void pop_front() {
    if (size() > 1) {
      items_[head_++] = Item();
      return;
    }
    items_.clear();
    head_ = 0;
  }
  // These are cheap near both ends.
  void insert(std::size_t place, Item&& item) {
    if (head_ == 0 || place > size() / 2) {
      items_.insert(at(place), std::move(item));
      return;
    }
    --head_;
    *std::move(at(1), at(place + 1), at(0)) = std::move(item);
  }
  void erase(std::size_t place, std::size_t count = 1) {
    if (count == 0) return;
    if (place > size() - place - count) {
      items_.erase(at(place), at(place + count));
      return;
    }
    std::move_backward(at(0), at(place), at(place + count));
    for (; count > 0; --count) pop_front();
  }

  // Gives back the memory that earlier items needed, if there is room for more than `kept`.
  void trim(std::size_t kept) {
    if (items_.capacity() <= kept || size() >= items_.capacity() / 4) return;
    items_ = Items(std::make_move_iterator(at(0)), std::make_move_iterator(at(size())));
    head_ = 0;
  }

  // As SYNOD_RECORDED.
  template <class Tape>
  void record_on(Tape& tape) {
    tape(items_, head_);
  }

 private:
  [[nodiscard]] auto at(std::size_t place) {
    return items_.begin() + static_cast<std::ptrdiff_t>(head_ + place);
  }

  Items items_;
  std::size_t head_ = 0;  // The items before it have left, and are blank.
};

}  // namespace synod

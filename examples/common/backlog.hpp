// Lets a program run the lines of a piped file in groups, so that many share one commit.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <span>
#include <utility>
#include <vector>

namespace examples {

// How far a program has come with a group.
struct Progress {
  std::size_t count = 0;  // So many items at the front are done with. A group of one always is.
  bool went_well = false;
};

// Holds the items that were read, but have not run yet. The program calls settle() before it prints
// anything else, and before it waits for input, so its output is that of one item after the other.
//
// Groups begin with one item, and double while they go well. So after a failure, the next item runs
// alone, and gets its own error.
template <class Item>
class Backlog {
 public:
  // `run` gets the next group.
  explicit Backlog(std::function<Progress(std::span<const Item>)> run) : run_(std::move(run)) {}

  void add(Item item, std::size_t bytes) {
    items_.push_back(std::move(item));
    bytes_ += bytes;
    if (items_.size() >= kItemsMax || bytes_ >= kBytesMax) settle();
  }

  // Runs all items, in their order.
  void settle() {
    const std::vector<Item> items = std::exchange(items_, {});
    bytes_ = 0;
    for (std::span<const Item> rest = items; !rest.empty();) {
      const Progress progress = run_(rest.first(std::min(group_size_, rest.size())));
      rest = rest.subspan(progress.count);
      group_size_ = progress.went_well ? std::max(group_size_, 2 * progress.count) : 1;
    }
  }

 private:
  static constexpr std::size_t kItemsMax = 1024;
  static constexpr std::size_t kBytesMax = 256 << 10;

  std::function<Progress(std::span<const Item>)> run_;
  std::vector<Item> items_;
  std::size_t bytes_ = 0;
  std::size_t group_size_ = 1;
};

}  // namespace examples

// Frees large structures on another thread: millions of elements can take longer than the leader
// timeout.
#pragma once

#include <chrono>
#include <future>
#include <memory>
#include <vector>

namespace store {

class Garbage {
 public:
  void add(std::shared_ptr<const void> item) {
    items_.push_back(std::move(item));
    collect();
  }

  // Begins to free the items that no snapshot needs. Waits only if items pile up.
  void collect() {
    if (items_.empty() || (is_freeing() && items_.size() < 4)) return;
    std::vector<std::shared_ptr<const void>> unused;
    for (auto& item : items_) {
      if (item.use_count() == 1) unused.push_back(std::move(item));
    }
    if (std::erase(items_, nullptr) == 0) return;
    freeing_ = std::async([last = std::move(unused)]() mutable { last.clear(); });
  }

 private:
  [[nodiscard]] bool is_freeing() const {
    return freeing_.valid() &&
           freeing_.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
  }

  std::vector<std::shared_ptr<const void>> items_;
  std::future<void> freeing_;
};

}  // namespace store

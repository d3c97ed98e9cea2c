// Appends that wait for a round, mostly in the order in which they came.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/replica.hpp>

namespace synod::protocol {

// A queue that keeps its buffer: once it has grown, nothing is allocated per append.
class AppendQueue {
 public:
  using Iterator = std::vector<Append>::iterator;
  using ConstIterator = std::vector<Append>::const_iterator;

  [[nodiscard]] Iterator begin() { return waiting_.begin() + head(); }
  [[nodiscard]] Iterator end() { return waiting_.end(); }
  [[nodiscard]] ConstIterator begin() const { return waiting_.begin() + head(); }
  [[nodiscard]] ConstIterator end() const { return waiting_.end(); }
  [[nodiscard]] bool empty() const { return head_ == waiting_.size(); }
  [[nodiscard]] std::size_t size() const { return waiting_.size() - head_; }

  void push_back(Append&& append) {
    if (head_ >= 64 && head_ * 2 >= waiting_.size()) {
      waiting_.erase(waiting_.begin(), waiting_.begin() + head());
      head_ = 0;
    }
    waiting_.push_back(std::move(append));
  }

  void push_front(Append append) {
    if (head_ == 0) {
      waiting_.insert(waiting_.begin(), std::move(append));
    } else {
      waiting_[--head_] = std::move(append);
    }
  }

  // Overtakes the entries of the state, and no others. It leaves one of them before itself, so they
  // get at least half of the rounds.
  [[gnu::noinline]] void push_early(Append append) {
    std::size_t behind = 0;  // The last entry that came early, plus one.
    for (std::size_t i = 0; i < size() && i <= behind + 1; ++i) {
      if (waiting_[head_ + i].entry.kind != EntryKind::kState) behind = i + 1;
    }
    const auto place = static_cast<std::ptrdiff_t>(std::min(behind + 1, size()));
    push_front(std::move(append));
    std::rotate(begin(), begin() + 1, begin() + 1 + place);
  }

  // Cheap at the front, where appends are taken from nearly always.
  Iterator erase(Iterator at) {
    if (at != begin()) return waiting_.erase(at);
    at->entry.payload = Payload();
    ++head_;
    if (empty()) clear();
    return begin();
  }

  template <class Predicate>
  void erase_if(Predicate predicate) {
    waiting_.erase(std::remove_if(begin(), end(), predicate), end());
    if (empty()) clear();
  }

  void clear() {
    waiting_.clear();
    head_ = 0;
  }

 private:
  [[nodiscard]] std::ptrdiff_t head() const { return static_cast<std::ptrdiff_t>(head_); }

  std::vector<Append> waiting_;
  std::size_t head_ = 0;  // The appends before this index have left the queue.

  SYNOD_RECORDED(waiting_, head_);
};

}  // namespace synod::protocol

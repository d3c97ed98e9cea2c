// A work for work_at_leader() that notes its runs, for a test on another thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stdexcept>
#include <string>
#include <vector>

#include <absl/cleanup/cleanup.h>
#include <asio/steady_timer.hpp>

#include <synod/leader_work.hpp>

#include "integration/accounts.hpp"

namespace synod::test {

// Its readers wait for what they ask for, and throw if it never comes.
template <class T>
class Sequence {
 public:
  void add(T item) {
    const std::lock_guard lock(mutex_);
    items_.push_back(std::move(item));
    grown_.notify_all();
  }
  std::size_t size() {
    const std::lock_guard lock(mutex_);
    return items_.size();
  }
  T at(std::size_t index) {
    std::unique_lock lock(mutex_);
    grown_.wait_for(lock, kPatience, [&] { return index < items_.size(); });
    return items_.at(index);
  }
  T first_with(const std::string& words) {
    for (std::size_t index = 0;; ++index) {
      if (T item = at(index); item.find(words) != std::string::npos) return item;
    }
  }

 private:
  static constexpr std::chrono::minutes kPatience{1};

  std::mutex mutex_;
  std::condition_variable grown_;
  std::vector<T> items_;
};

struct WorkRun {
  std::uint64_t node = 0;
  LeaderTerm term;
  std::int64_t total = 0;  // Of the node's own state, at the beginning.
};

struct WorkDiary {
  // Runs until it is cancelled.
  asio::awaitable<absl::Status> stay(Node<Account>& node, LeaderTerm term) {
    const absl::Cleanup note_end = [this, term] { ended.add(term.token); };
    const absl::StatusOr<std::int64_t> total =
        co_await node.async_read(kStale, &total_of, asio::use_awaitable);
    begun.add({node.view().id.value(), term, total.value_or(-1)});
    asio::steady_timer never(node.get_executor(), asio::steady_timer::time_point::max());
    co_await never.async_wait(asio::use_awaitable);
    co_return absl::InternalError("the wait has ended without a cancellation");
  }

  Sequence<WorkRun> begun;
  Sequence<std::uint64_t> ended;  // Their tokens.
};

}  // namespace synod::test

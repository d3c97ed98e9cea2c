// File: host/inbox.hpp
//
// Carries appends and other work from any thread to a node's strand, in the order of their arrival.
#pragma once

#include <algorithm>
#include <atomic>
#include <iterator>
#include <memory>
#include <mutex>
#include <utility>
#include <variant>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/detail/node_core.hpp>

#include "host/shared/turn_shares.hpp"

namespace synod {

// Posting to a strand may cost a system call, so one drain serves all items that arrive before it.
// Invariant: while an item waits, the inbox has asked for a drain, or was promised one.
class Inbox {
 public:
  using Appends = std::unique_ptr<PendingAppends>;
  using Work = absl::AnyInvocable<void()>;
  using Item = std::variant<Appends, Work>;

  // On the strand, around handlers, after which the caller drains. So put() need not ask for that.
  // What the handlers put needs no lock either, unless an item of another thread comes before it.
  class Handling {
   public:
    explicit Handling(Inbox& inbox) : outer_(std::exchange(handled, &inbox)) {
      inbox.will_drain_.store(true, std::memory_order_relaxed);
    }
    ~Handling() { handled = outer_; }
    Handling(const Handling&) = delete;
    Handling& operator=(const Handling&) = delete;

   private:
    const Inbox* outer_;
  };

  // On any thread. Returns whether the caller must arrange for a drain().
  [[nodiscard]] bool put(Item&& item) {
    if (handled == this && !has_items_.load(std::memory_order_relaxed)) {
      at_hand_.push_back(std::move(item));
      return false;
    }
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(item));
    has_items_.store(true, std::memory_order_relaxed);
    if (will_drain_.load(std::memory_order_relaxed)) return false;
    will_drain_.store(true, std::memory_order_relaxed);
    return true;
  }

  // On any thread. As NodeCore::join(). The item that it joins has asked for a drain.
  [[nodiscard]] bool join(const void* kind, const AppendOptions& options, NodeCore::Join add) {
    if (!has_items_.load(std::memory_order_relaxed))
      return handled == this && join_last(at_hand_, kind, options, add);
    const std::lock_guard lock(mutex_);
    return join_last(waiting_, kind, options, add);
  }

  // On the strand. Calls `take` once with all waiting items, and returns whether there were any.
  // What arrives meanwhile waits for the next drain. `take` must neither throw nor drain.
  template <class Take>
  bool drain(Take take) {
    {
      const std::lock_guard lock(mutex_);
      if (at_hand_.empty()) std::swap(waiting_, at_hand_);
      std::ranges::move(waiting_, std::back_inserter(at_hand_));
      waiting_.clear();
      has_items_.store(false, std::memory_order_relaxed);
      will_drain_.store(false, std::memory_order_relaxed);
    }
    if (at_hand_.empty()) return false;
    take(at_hand_);
    at_hand_.clear();
    return true;
  }

  // Destroys all items. Requires: no other thread uses the inbox.
  void clear() {
    waiting_.clear();
    at_hand_.clear();
  }

 private:
  // A run spans several turns, so that a small rest is no run of its own.
  static constexpr std::size_t kRunMax = 2 * TurnShares::kOnDisk;

  bool join_last(std::vector<Item>& items, const void* kind, const AppendOptions& options,
                 NodeCore::Join add) {
    const Appends* const last = items.empty() ? nullptr : std::get_if<Appends>(&items.back());
    if (last == nullptr || (*last)->kind != kind) return false;
    PendingAppends& run = **last;
    if (run.entries.size() >= kRunMax || !run.is_continued_by(options)) return false;
    const std::size_t expected = last_run_size_.load(std::memory_order_relaxed);
    last_run_size_.store(run.entries.size() + 1, std::memory_order_relaxed);
    add(run, expected);
    return true;
  }

  static inline constinit thread_local const Inbox* handled = nullptr;  // See Handling.

  std::vector<Item> at_hand_;  // On the strand only. They come before those that wait.
  std::mutex mutex_;
  std::vector<Item> waiting_;  // Guarded by it.
  // They become false only under the lock. A call that misses a change to true is concurrent with
  // the call that made it, so either may come first.
  std::atomic<bool> has_items_ = false;
  std::atomic<bool> will_drain_ = false;
  std::atomic<std::size_t> last_run_size_ = 0;  // The next run expects as many.
};

}  // namespace synod

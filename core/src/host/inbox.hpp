// File: host/inbox.hpp
//
// Carries appends and other work from any thread to a node's strand, in the order of their arrival.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <utility>
#include <variant>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/detail/node_core.hpp>

namespace synod {

// Posting to a strand may cost a system call, so one drain serves all items that arrive before it.
// Invariant: while an item waits, the inbox has asked for a drain, or was promised one.
class Inbox {
 public:
  using Appends = std::unique_ptr<PendingAppends>;
  using Work = absl::AnyInvocable<void()>;
  using Item = std::variant<Appends, Work>;

  // The node ends a turn after this many appends, so that the followers work on one batch while the
  // leader prepares the next. With one long turn they would wait for each other. Shorter turns cost
  // more syncs.
  static constexpr std::size_t kTurnAppends = 256;

  // On any thread. Returns whether the caller must arrange for a drain().
  [[nodiscard]] bool put(Item&& item) {
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(item));
    has_items_.store(true, std::memory_order_relaxed);
    if (will_drain_.load(std::memory_order_relaxed)) return false;
    will_drain_.store(true, std::memory_order_relaxed);
    return true;
  }

  // On any thread. As NodeCore::join(). The item that it joins has asked for a drain.
  [[nodiscard]] bool join(const void* kind, const AppendOptions& options, NodeCore::Join add) {
    if (!has_items_.load(std::memory_order_relaxed)) return false;
    const std::lock_guard lock(mutex_);
    const Appends* const last = waiting_.empty() ? nullptr : std::get_if<Appends>(&waiting_.back());
    if (last == nullptr || (*last)->kind != kind) return false;
    PendingAppends& run = **last;
    if (run.entries.size() >= kTurnAppends || !run.is_continued_by(options)) return false;
    add(run, std::exchange(last_run_size_, run.entries.size() + 1));
    return true;
  }

  // On the strand. The caller will call drain(), so until then put() need not ask for one.
  void promise_drain() { will_drain_.store(true, std::memory_order_relaxed); }

  // On the strand. Calls `take` once with all waiting items, and returns whether there were any.
  // What arrives meanwhile waits for the next drain. `take` must neither throw nor drain.
  template <class Take>
  bool drain(Take take) {
    {
      const std::lock_guard lock(mutex_);
      std::swap(waiting_, at_hand_);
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
  std::mutex mutex_;  // Guards the next two.
  std::vector<Item> waiting_;
  std::size_t last_run_size_ = 0;  // The next run expects as many.
  // They become false only under the lock. To miss a change to true costs only a post, or a join.
  std::atomic<bool> has_items_ = false;
  std::atomic<bool> will_drain_ = false;
  std::vector<Item> at_hand_;  // A member, so that a drain allocates nothing.
};

}  // namespace synod

// File: host/inbox.hpp
//
// Carries appends and other work from any thread to a node's strand, in the order of their arrival.
#pragma once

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
  using Append = std::unique_ptr<PendingAppend>;
  using Appends = std::unique_ptr<PendingAppends>;
  using Work = absl::AnyInvocable<void()>;
  using Item = std::variant<Append, Appends, Work>;

  // On any thread. Returns whether the caller must arrange for a drain().
  [[nodiscard]] bool put(Item&& item) {
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(item));
    return !std::exchange(will_drain_, true);
  }

  // The caller will call drain(), so until then put() asks for none.
  void promise_drain() {
    const std::lock_guard lock(mutex_);
    will_drain_ = true;
  }

  // On the strand. Calls `take` once with all waiting items, and returns whether there were any.
  // What arrives meanwhile waits for the next drain. `take` must neither throw nor drain.
  template <class Take>
  bool drain(Take take) {
    {
      const std::lock_guard lock(mutex_);
      std::swap(waiting_, at_hand_);
      will_drain_ = false;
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
  bool will_drain_ = false;
  std::vector<Item> at_hand_;  // A member, so that a drain allocates nothing.
};

}  // namespace synod

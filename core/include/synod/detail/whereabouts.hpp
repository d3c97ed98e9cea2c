// File: whereabouts.hpp
//
// Lets a watchdog, or the handler of a fatal signal, see which of the program's functions a thread
// is in. The node only writes these marks, so they do not affect what it does. Not for
// applications.
#pragma once

#include <atomic>
#include <cstdint>

#include <synod/stall.hpp>

namespace synod {

// Stands for one node.
class WatchedNode {
 public:
  // Makes the calling thread known to the watchdog, and sets its Whereabouts::is_known.
  virtual void meet_thread() = 0;

 protected:
  ~WatchedNode() = default;
};

// Of one thread. Others only read it, except that the watchdog sets kSeen. Each store of the thread
// clears that bit, so progress shows without a clock or a counter.
struct Whereabouts {
  static constexpr std::uint64_t kSeen = 1;

  // `detail` is the round of an apply, or the place of a hook's decoration.
  [[nodiscard]] static constexpr std::uint64_t pack(StallPlace kind, std::uint64_t detail) {
    return detail << 4 | static_cast<std::uint64_t>(kind) << 1;
  }
  [[nodiscard]] static constexpr StallPlace kind_of(std::uint64_t packed) {
    return static_cast<StallPlace>(packed >> 1 & 7);
  }
  [[nodiscard]] static constexpr std::uint64_t detail_of(std::uint64_t packed) {
    return packed >> 4;
  }

  std::atomic<WatchedNode*> node = nullptr;  // Null outside all marks.
  std::atomic<std::uint64_t> place = 0;
  bool is_known = false;
};
inline constinit thread_local Whereabouts t_whereabouts;

// Marks the calling thread while it lives. Marks may nest. With a null `node` it does nothing.
class ThreadMark {
 public:
  ThreadMark(WatchedNode* node, StallPlace kind, std::uint64_t detail = 0)
      : is_on_(node != nullptr) {
    if (!is_on_) return;
    if (!t_whereabouts.is_known) node->meet_thread();
    outer_node_ = t_whereabouts.node.load(std::memory_order_relaxed);
    outer_place_ = t_whereabouts.place.load(std::memory_order_relaxed) & ~Whereabouts::kSeen;
    t_whereabouts.node.store(node, std::memory_order_relaxed);
    move_to(kind, detail);
  }
  ~ThreadMark() {
    if (!is_on_) return;
    std::atomic_signal_fence(std::memory_order_seq_cst);
    t_whereabouts.place.store(outer_place_, std::memory_order_relaxed);
    t_whereabouts.node.store(outer_node_, std::memory_order_relaxed);
  }
  ThreadMark(const ThreadMark&) = delete;
  ThreadMark& operator=(const ThreadMark&) = delete;

  // For the next step of a loop: one store.
  void move_to(StallPlace kind, std::uint64_t detail = 0) const {
    if (!is_on_) return;
    t_whereabouts.place.store(Whereabouts::pack(kind, detail), std::memory_order_relaxed);
    std::atomic_signal_fence(std::memory_order_seq_cst);
  }

 private:
  bool is_on_;
  WatchedNode* outer_node_ = nullptr;
  std::uint64_t outer_place_ = 0;
};

}  // namespace synod

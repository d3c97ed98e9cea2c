// File: whereabouts.hpp
//
// Before a node calls the program's code, it stores what it calls. The watchdog reads these marks,
// and so does the next start if the process ends inside the call. Not for applications.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

#include <synod/stall.hpp>

namespace synod {

// Where the threads of one node are. These bytes usually lie in a mapped file, so they outlast any
// end of the process.
struct Whereabouts {
  // A lane has one thread at a time. Only a state on disk has a writer and readers.
  static constexpr std::size_t kStrand = 0;
  static constexpr std::size_t kWriter = 1;
  static constexpr std::size_t kFirstReader = 2;
  static constexpr std::size_t kLanes = 6;

  // `detail` is the round of an apply, or the place of a hook's decoration.
  [[nodiscard]] static constexpr std::uint64_t pack(StallPlace kind, std::uint64_t detail) {
    return detail << 4 | static_cast<std::uint64_t>(kind);
  }
  [[nodiscard]] static constexpr StallPlace kind_of(std::uint64_t packed) {
    return static_cast<StallPlace>(packed & 15);
  }
  [[nodiscard]] static constexpr std::uint64_t detail_of(std::uint64_t packed) {
    return packed >> 4;
  }

  void set_applied(RoundNum round) {
    applied.store(round.value(), std::memory_order_relaxed);
    applied_complement.store(~round.value(), std::memory_order_relaxed);
  }

  std::array<std::atomic<std::uint64_t>, kLanes> places = {};  // 0 outside all marks.
  // The highest round whose entry the state has ever applied. The complement reveals damage.
  std::atomic<std::uint64_t> applied = 0;
  std::atomic<std::uint64_t> applied_complement = 0;
};

// The system's id of the calling thread; 0 until a mark has asked for it.
inline constinit thread_local std::uint32_t t_thread_id = 0;

// What the marks of one node write to.
class WatchedNode {
 public:
  // The watchdog adds this bit to a lane's thread. Each mark clears it, so progress shows without a
  // clock or a counter.
  static constexpr std::uint32_t kSeen = 1U << 31;

  // Asks the system for the id of the calling thread.
  [[nodiscard]] virtual std::uint32_t identify_thread() const = 0;
  // Whether the node must not make calls of this kind, because they have ended earlier processes.
  [[nodiscard]] virtual bool avoids(StallPlace kind) const = 0;

  [[nodiscard]] std::uint32_t calling_thread() const {
    if (t_thread_id == 0) t_thread_id = identify_thread();
    return t_thread_id;
  }
  // Call it on the strand, before any caller hears of the entry's effect.
  void note_applied(RoundNum round) const {
    Whereabouts& own = *whereabouts.load(std::memory_order_relaxed);
    if (round.value() > own.applied.load(std::memory_order_relaxed)) own.set_applied(round);
  }

  std::atomic<Whereabouts*> whereabouts = nullptr;
  std::array<std::atomic<std::uint32_t>, Whereabouts::kLanes> threads = {};  // 0 outside all marks.

 protected:
  ~WatchedNode() = default;
};

// Marks a lane while it lives. Marks may nest. With a null `node` it does nothing.
class ThreadMark {
 public:
  ThreadMark(WatchedNode* node, StallPlace kind, std::uint64_t detail = 0,
             std::size_t lane = Whereabouts::kStrand) {
    if (node == nullptr) return;
    id_ = node->calling_thread();
    thread_ = &node->threads[lane];
    place_ = &node->whereabouts.load(std::memory_order_relaxed)->places[lane];
    outer_place_ = place_->load(std::memory_order_relaxed);
    move_to(kind, detail);
  }
  ~ThreadMark() {
    if (place_ == nullptr) return;
    std::atomic_signal_fence(std::memory_order_seq_cst);
    place_->store(outer_place_, std::memory_order_relaxed);
    thread_->store(outer_place_ != 0 ? id_ : 0, std::memory_order_release);
  }
  ThreadMark(const ThreadMark&) = delete;
  ThreadMark& operator=(const ThreadMark&) = delete;

  // For the next step of a loop.
  void move_to(StallPlace kind, std::uint64_t detail = 0) const {
    if (place_ == nullptr) return;
    thread_->store(id_, std::memory_order_relaxed);
    place_->store(Whereabouts::pack(kind, detail), std::memory_order_relaxed);
    std::atomic_signal_fence(std::memory_order_seq_cst);
  }

 private:
  std::atomic<std::uint64_t>* place_ = nullptr;
  std::atomic<std::uint32_t>* thread_ = nullptr;
  std::uint64_t outer_place_ = 0;
  std::uint32_t id_ = 0;
};

}  // namespace synod

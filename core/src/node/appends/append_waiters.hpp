// File: append_waiters.hpp
//
// The appends whose callers wait for the result, by the id of their entry.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include <synod/cancellation.hpp>
#include <synod/decoration.hpp>

namespace synod {

using WaiterSlot = std::uint32_t;
inline constexpr WaiterSlot kNoWaiter = 0xffffffffu;

struct AppendWaiter {
  static constexpr std::size_t kNoDecoration = ~std::size_t{0};
  enum class State : std::uint8_t {
    kFree,
    kInReplica,  // An attempt is under way.
    kTaken,      // A decoration makes one.
    kPausing,    // Between two attempts, or held by a decoration, or without a number.
    kAsking,     // All attempts failed, and the log is asked what became of the entry.
  };

  AppendWaiter() = default;
  AppendWaiter(AppendRequest&& given, std::size_t place)
      : request(std::move(given)), below(place) {}

  AppendRequest request;
  std::size_t below = 0;                 // Offered to the decorations before this one.
  std::size_t taken_by = kNoDecoration;  // The decoration that holds or took this attempt.
  std::uint32_t attempts = 0;
  State state = State::kFree;
  bool is_awaited = false;  // Other appends wait for it, so the limits do not apply.
  bool own = false;         // Its entry gets its number here.
  bool possible = false;    // An attempt may have taken effect, or may still do so.
  std::unique_ptr<AppendError> last_error = nullptr;
  const Cancellation* cancellation = nullptr;  // `request.done` keeps it alive.

  WaiterSlot next = kNoWaiter;   // Another one with the same id, or the next free one.
  std::uint32_t generation = 0;  // Changes when the slot is freed.
};

// A client may have handed the entry to another node as well.
[[nodiscard]] inline bool may_be_elsewhere(const AppendRequest& request) {
  return !request.entry.id.origin.is_nil() && !request.is_first;
}

// The fate of the whole append. `possible`: an earlier attempt may have taken effect.
[[nodiscard]] inline Fate fate_of_all(Fate fate, bool possible) {
  return possible && fate == Fate::kDidNotHappen ? Fate::kUnknown : fate;
}

// Refers to a waiter that may have ended since.
struct WaiterHandle {
  WaiterSlot slot = kNoWaiter;
  std::uint32_t generation = 0;
};

// Slots are reused, and found by id through open addressing with linear probing; the table is never
// iterated. To visit all waiters, go by slot: this order is the same in every run.
class AppendWaiters {
 public:
  AppendWaiters();

  // Invalidates all references to waiters.
  WaiterSlot add(AppendWaiter&& waiter);
  // Both free the slot.
  AppendDone finish(WaiterSlot slot);
  AppendWaiter remove(WaiterSlot slot);
  // The first one with this id, or kNoWaiter; `next` leads to the others.
  [[nodiscard]] WaiterSlot first(const EntryId& id) const {
    return size_ == 0 ? kNoWaiter : table_[place_of(id)];
  }

  [[nodiscard]] AppendWaiter& operator[](WaiterSlot slot) { return slots_[slot]; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::uint64_t payload_bytes() const { return payload_bytes_; }
  // The number of slots, including free ones.
  [[nodiscard]] WaiterSlot slots() const { return static_cast<WaiterSlot>(slots_.size()); }
  [[nodiscard]] WaiterHandle handle(WaiterSlot slot) const {
    return {slot, slots_[slot].generation};
  }
  // True if the waiter has not ended.
  [[nodiscard]] bool holds(const WaiterHandle& handle) const {
    return slots_[handle.slot].generation == handle.generation &&
           slots_[handle.slot].state != AppendWaiter::State::kFree;
  }

 private:
  // Fibonacci hashing spreads the consecutive numbers of one origin evenly, so they hardly collide.
  [[nodiscard]] std::size_t home_of(const EntryId& id) const {
    const std::uint64_t origin = id.origin.round.value() * 0xc2b2ae3d27d4eb4fu;
    return (origin + id.number * 0x9e3779b97f4a7c15u) >> shift_;
  }
  [[nodiscard, gnu::always_inline]] std::size_t place_of(const EntryId& id) const {
    std::size_t place = home_of(id);
    while (table_[place] != kNoWaiter && slots_[table_[place]].request.entry.id != id) {
      place = (place + 1) & (table_.size() - 1);
    }
    return place;
  }
  AppendWaiter& unlink(WaiterSlot slot);
  void erase_place(std::size_t place);
  void grow();

  std::vector<AppendWaiter> slots_;
  WaiterSlot free_ = kNoWaiter;
  std::size_t size_ = 0;
  std::uint64_t payload_bytes_ = 0;
  std::vector<WaiterSlot> table_;  // Heads of chains; a power of two, at most an eighth full.
  int shift_ = 0;                  // Leaves as many bits of a hash as the table needs.
  std::size_t chains_ = 0;
};

}  // namespace synod

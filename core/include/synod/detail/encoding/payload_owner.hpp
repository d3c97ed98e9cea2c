// File: payload_owner.hpp
//
// Counts the payloads that share some bytes. Not for applications.
#pragma once

#include <atomic>
#include <cstdint>

namespace synod {

// A std::shared_ptr would not do, because the payloads of a packed run share a single count (see
// EntryRun). Any thread may hold and release an owner.
class PayloadOwner {
 public:
  using Free = void (*)(PayloadOwner* owner);

  // The caller holds it once. The last release() calls `free`.
  explicit PayloadOwner(Free free) : free_(free) {}

  void hold() { count_.fetch_add(1, std::memory_order_relaxed); }
  void release() {
    // The only holder need not change the count, since no other thread can reach it.
    if (count_.load(std::memory_order_acquire) == 1 ||
        count_.fetch_sub(1, std::memory_order_acq_rel) == 1)
      free_(this);
  }

 private:
  Free free_;
  std::atomic<std::uint32_t> count_ = 1;
};

}  // namespace synod

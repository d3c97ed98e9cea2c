// An object that the child of a fork does not inherit.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <type_traits>

namespace synod {

// The one Kind of the calling process, whose id is `process`. The child of a fork gets a new one,
// because the inherited one may count on threads that the child lacks, or be locked by them. A Kind
// that can be constructed from a `const Kind*` gets the inherited one, or null. The result is never
// destroyed, so it can be used after the end of the static objects. Any thread may call this.
template <class Kind>
[[nodiscard]] Kind& per_process(std::int64_t process) {
  struct Slot {
    std::int64_t owner;
    const Slot* inherited;  // A leak checker finds the parent's object through this pointer.
    Kind object;
  };
  static constinit std::atomic<Slot*> newest = nullptr;
  Slot* found = newest;
  if (found != nullptr && found->owner == process) return found->object;
  std::unique_ptr<Slot> made;
  if constexpr (std::is_constructible_v<Kind, const Kind*>) {
    made.reset(new Slot{process, found, Kind(found != nullptr ? &found->object : nullptr)});
  } else {
    made.reset(new Slot{process, found, Kind()});
  }
  return (newest.compare_exchange_strong(found, made.get()) ? made.release() : found)->object;
}

}  // namespace synod

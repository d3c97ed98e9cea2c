// Finds the number of a key by its hash.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <synod/hash.hpp>

#include "base/prefetch.hpp"

namespace synod::protocol {

// Users choose their keys, so without a secret they could fill one stretch of the index. The system
// places a program and its stack at random, and no verdict depends on the secret.
[[nodiscard]] inline std::uint64_t secret_of_key_index() {
  const char on_stack = 0;
  static const std::uint64_t secret = mix(mix(std::bit_cast<std::uintptr_t>(&on_stack)) ^
                                          std::bit_cast<std::uintptr_t>(&secret_of_key_index));
  return secret;
}

// The index uses the low bits, and takes 0 for a free slot.
[[nodiscard]] std::uint32_t index_hash_of(const auto& key,
                                          std::uint64_t secret = secret_of_key_index()) {
  return static_cast<std::uint32_t>(mix(mix(mix(secret ^ key.user) ^ key.high) ^ key.low)) |
         1u << 31;
}

// A hash table with linear probing, at most half full, of which nothing depends on the order. It is
// only a cache: a copy is empty, so that a copy of the keys stays cheap until somebody searches it.
class KeyIndex {
 public:
  KeyIndex() = default;
  KeyIndex(const KeyIndex& /*other*/) {}
  KeyIndex(KeyIndex&& other) noexcept { *this = std::move(other); }
  KeyIndex& operator=(const KeyIndex& /*other*/) { return *this = KeyIndex(); }
  KeyIndex& operator=(KeyIndex&& other) noexcept {
    slots_ = std::exchange(other.slots_, {});
    size_ = std::exchange(other.size_, 0);
    return *this;
  }
  ~KeyIndex() = default;

  [[nodiscard]] std::size_t size() const { return size_; }

  // The number with this hash that `matches`. Requires, as do the others: `hash` is not 0.
  template <class Matches>
  [[nodiscard]] std::optional<std::uint32_t> find(std::uint32_t hash, Matches matches) const {
    if (slots_.empty()) return std::nullopt;
    for (std::size_t at = wrapped(hash); slots_[at].hash != 0; at = wrapped(at + 1)) {
      if (slots_[at].hash == hash && matches(slots_[at].number)) return slots_[at].number;
    }
    return std::nullopt;
  }
  void prefetch(std::uint32_t hash) const {
    if (!slots_.empty()) prefetch_line(std::bit_cast<std::uintptr_t>(&slots_[wrapped(hash)]));
  }
  void add(std::uint32_t hash, std::uint32_t number) {
    if (2 * ++size_ > slots_.size()) grow();
    put({hash, number});
  }
  // Later slots move into the hole, so that no search ends there too early. Requires: it was added.
  void erase(std::uint32_t hash, std::uint32_t number) {
    std::size_t hole = wrapped(hash);
    while (slots_[hole].hash != hash || slots_[hole].number != number) hole = wrapped(hole + 1);
    for (std::size_t at = wrapped(hole + 1); slots_[at].hash != 0; at = wrapped(at + 1)) {
      if (wrapped(at - slots_[at].hash) < wrapped(at - hole)) continue;
      slots_[hole] = slots_[at];
      hole = at;
    }
    slots_[hole] = {};
    --size_;
  }

 private:
  struct Slot {
    std::uint32_t hash = 0;  // 0: the slot is free.
    std::uint32_t number = 0;
  };

  [[nodiscard]] std::size_t wrapped(std::size_t at) const { return at & (slots_.size() - 1); }
  void put(Slot slot) {
    std::size_t at = wrapped(slot.hash);
    while (slots_[at].hash != 0) at = wrapped(at + 1);
    slots_[at] = slot;
  }
  void grow() {
    const std::size_t count = std::max<std::size_t>(2 * slots_.size(), 16);
    for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(count))) {
      if (slot.hash != 0) put(slot);
    }
  }

  std::vector<Slot> slots_;
  std::size_t size_ = 0;
};

}  // namespace synod::protocol

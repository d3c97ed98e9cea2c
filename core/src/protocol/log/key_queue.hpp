// The keys of one kind in the order in which they took effect, and their outcomes.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include <synod/detail/entry_key.hpp>

#include "protocol/log/key_index.hpp"
#include "protocol/log/key_pages.hpp"

namespace synod::protocol {

// Keys have consecutive numbers. An outcome of up to kSmallOutcomeBytes stays as long as its key.
// Larger ones have a room of their own, so outcomes never decide which keys the queue has.
class KeyQueue {
 public:
  static constexpr std::size_t kSmallOutcomeBytes = 32;
  // The pages of the keys, of the small outcomes, and of the large ones.
  using Parts = std::array<KeyPages, 3>;

  // The bytes of this struct are those of the stored record.
  struct Known {
    std::uint64_t user = 0;
    std::uint64_t high = 0;
    std::uint64_t low = 0;
    std::uint32_t request = 0;
    std::uint32_t print = 0;  // Of the entry.
  };

  KeyQueue() = default;
  // Goes on from stored pages, which the caller loads into parts().
  KeyQueue(std::uint64_t first, Parts parts) : first_(first), parts_(std::move(parts)) {}

  // The queue has the keys with the numbers [first(), end()).
  [[nodiscard]] std::uint64_t first() const { return first_; }
  [[nodiscard]] std::uint64_t end() const;
  [[nodiscard]] std::uint64_t size() const { return end() - first_; }
  [[nodiscard]] Known at(std::uint64_t number) const;
  [[nodiscard]] std::optional<std::uint64_t> find(const EntryKey& key) const;
  void prefetch(const EntryKey& key) const;
  [[nodiscard]] std::optional<Payload> outcome_of(std::uint64_t number) const;

  void add(const EntryKey& key, std::uint32_t print);
  // For the key that was added last. The oldest large outcomes go, so that `room` bytes suffice.
  void keep_outcome(std::span<const std::byte> outcome, std::uint64_t room);
  void forget_first();

  [[nodiscard]] const Parts& parts() const { return parts_; }
  [[nodiscard]] Parts& parts() { return parts_; }
  // Checks the invariants of a decoded queue.
  [[nodiscard]] bool is_sound() const;

 private:
  enum Part : std::uint8_t { kKeyPart, kSmallPart, kLargePart };

  // The index of a copy is empty until this is called.
  [[nodiscard]] KeyIndex& index() const;

  std::uint64_t first_ = 0;
  Parts parts_ = {KeyPages(), KeyPages(), KeyPages()};
  mutable KeyIndex index_;
};

}  // namespace synod::protocol

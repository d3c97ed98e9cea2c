// Writes and reads the heads of the entries of a run: all that precedes the length of a payload.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include <synod/fields.hpp>

#include "base/fill.hpp"

namespace synod {

// The encoding of one head, which also fits the heads that differ only in the lowest seven bits of
// their number. Those bits lie in one byte. The entries of a run mostly come from one origin, with
// consecutive numbers, so one pattern serves up to 128 of them.
class HeadPattern {
 public:
  // More than the longest entry without a payload.
  static constexpr std::size_t kBytes = 48;

  explicit HeadPattern(const Entry& entry) { assign(entry); }

  [[gnu::noinline]] void assign(const Entry& entry) {
    head_ = {entry.id, entry.kind, entry.has_envelope, entry.tag, entry.released_below, {}};
    head_.id.number &= ~kFreeBits;
    Fill fill(bytes_.data());
    FieldWriter(fill).put(head_);
    size_ = static_cast<std::size_t>(fill.at() - bytes_.data()) - 1;  // Without the length, 0.
    Measure origin;
    FieldWriter(origin).put(head_.id.origin);
    number_at_ = 1 + origin.size();
    fixed_bits_ = {};
    std::memset(fixed_bits_.data(), 0xff, size_);
    fixed_bits_[number_at_] = ~std::byte{kFreeBits};
  }

  // The head whose free bits are 0.
  [[nodiscard]] const Entry& head() const { return head_; }
  [[nodiscard]] std::size_t size() const { return size_; }

  // Becomes a pattern that fits `entry`.
  void fit(const Entry& entry) {
    const bool fits = (entry.id.number & ~kFreeBits) == head_.id.number &&
                      entry.id.origin == head_.id.origin && entry.kind == head_.kind &&
                      entry.has_envelope == head_.has_envelope && entry.tag == head_.tag &&
                      entry.released_below == head_.released_below;
    if (!fits) assign(entry);
  }
  // Writes the head with this number, and returns its end. Requires: the pattern fits, and `at` has
  // room for kBytes, all of which this may overwrite.
  [[nodiscard]] std::byte* write(std::uint64_t number, std::byte* at) const {
    std::memcpy(at, bytes_.data(), kBytes);
    at[number_at_] = bytes_[number_at_] | static_cast<std::byte>(number & kFreeBits);
    return at + size_;
  }

  // Whether the next head of `in` fits. It compares whole words, so it says no near the end.
  [[nodiscard]] bool is_next(ByteReader in) const {
    const std::span<const std::byte> next = in.raw(kBytes);
    if (next.empty()) return false;
    std::uint64_t differences = 0;
    for (std::size_t at = 0; at < kBytes; at += sizeof(differences))
      differences |= (word(&next[at]) ^ word(&bytes_[at])) & word(&fixed_bits_[at]);
    return differences == 0;
  }
  // Reads the next head, and returns its number. Requires: is_next(in).
  [[nodiscard]] std::uint64_t read(ByteReader& in) const {
    return head_.id.number | (static_cast<std::uint64_t>(in.raw(size_)[number_at_]) & kFreeBits);
  }

 private:
  static constexpr std::uint64_t kFreeBits = 0x7f;

  [[nodiscard]] static std::uint64_t word(const std::byte* at) {
    std::uint64_t value = 0;
    std::memcpy(&value, at, sizeof(value));
    return value;
  }

  Entry head_;
  std::array<std::byte, kBytes> bytes_ = {};
  std::array<std::byte, kBytes> fixed_bits_ = {};
  std::size_t size_ = 0;
  std::size_t number_at_ = 0;  // The place of the number's first byte.
};

}  // namespace synod

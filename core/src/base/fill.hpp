// A sink for fields (synod/fields.hpp) that writes into room of a known size.
#pragma once

#include <bit>
#include <cstring>
#include <span>

#include <synod/bytes.hpp>

namespace synod {

class Fill {
 public:
  // Requires: `at` has room for the measured size.
  explicit Fill(std::byte* at) : at_(at) {}

  void u8(std::uint8_t value) { *at_++ = static_cast<std::byte>(value); }
  void u16(std::uint16_t value) { fixed(value); }
  void u32(std::uint32_t value) { fixed(value); }
  void u64(std::uint64_t value) { fixed(value); }
  void varint(std::uint64_t value) { at_ = put_varint(value, at_); }
  void raw(std::span<const std::byte> bytes) {
    // Each id of a run has an origin of a few bytes, for which a call would take longer.
    if (bytes.size() >= 4 && bytes.size() <= 8) {
      std::memcpy(at_, bytes.data(), 4);
      std::memcpy(at_ + bytes.size() - 4, bytes.last<4>().data(), 4);
    } else if (!bytes.empty()) {
      std::memcpy(at_, bytes.data(), bytes.size());
    }
    at_ += bytes.size();
  }

  [[nodiscard]] const std::byte* at() const { return at_; }

 private:
  template <class Integer>
  void fixed(Integer value) {
    if constexpr (std::endian::native == std::endian::little) {
      std::memcpy(at_, &value, sizeof(value));
    } else {
      for (std::size_t i = 0; i < sizeof(value); ++i) {
        at_[i] = static_cast<std::byte>(value >> (8 * i));
      }
    }
    at_ += sizeof(value);
  }

  std::byte* at_;
};

}  // namespace synod

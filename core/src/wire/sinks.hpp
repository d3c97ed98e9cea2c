// Sinks for fields. The same code writes first to a Measure and then to a Fill, so the buffer has
// exactly the right size and needs no check at each byte.
#pragma once

#include <bit>
#include <cstring>
#include <span>
#include <variant>

#include <synod/bytes.hpp>
#include <synod/detail/check.hpp>
#include <synod/fields.hpp>

#include "base/blank_payload.hpp"

namespace synod::wire {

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

// Measures the output of `write(sink)`, and writes it to the room that `make_room(size)` returns.
template <class Write, class MakeRoom>
void write_into_room(const Write& write, const MakeRoom& make_room) {
  Measure measure;
  write(measure);
  std::byte* const room = make_room(measure.size());
  Fill fill(room);
  write(fill);
  SYNOD_CHECK(fill.at() == room + measure.size(), "what is written is what was measured");
}

// Replaces the bytes of `out` from `start` on by the output of `write(sink)`. Only what `out` gains
// is zeroed first.
template <class Write>
void write_measured(Bytes& out, std::size_t start, const Write& write) {
  write_into_room(write, [&](std::size_t size) {
    out.resize(start + size);
    return out.data() + start;
  });
}

// The same in a new payload, whose first `start` bytes stay undefined.
template <class Write>
[[nodiscard]] BlankPayload measured_payload(std::size_t start, const Write& write) {
  BlankPayload out;
  write_into_room(write, [&](std::size_t size) {
    out = blank_payload(start + size);
    return out.bytes.data() + start;
  });
  return out;
}

// Writes the fields of the kind that a message or a record holds.
template <class Variant, class Sink>
void put_fields_of(const Variant& held, Sink& sink) {
  std::visit([&sink](const auto& each) { FieldWriter<Sink>(sink).put(each); }, held);
}

}  // namespace synod::wire

#include <synod/bytes.hpp>

#include <algorithm>
#include <array>
#include <bit>

#include "base/blank_payload.hpp"
#include "base/thread_blocks.hpp"

namespace synod {
namespace {

constexpr std::size_t kVarintBytesMax = 10;

constexpr auto kEveryByte = [] {
  std::array<std::byte, 256> all{};
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = static_cast<std::byte>(i);
  return all;
}();

// Allocates the counts of a shared_ptr, and room for a payload behind them.
template <class Counts>
struct PayloadAllocator {
  using value_type = Counts;

  PayloadAllocator(std::size_t size, std::byte** room) : payload_bytes(size), payload(room) {}
  template <class Other>
  explicit(false) PayloadAllocator(const PayloadAllocator<Other>& other)
      : payload_bytes(other.payload_bytes), payload(other.payload) {}

  [[nodiscard]] Counts* allocate(std::size_t count) const {
    void* const block = take_block(count * sizeof(Counts) + payload_bytes);
    *payload = static_cast<std::byte*>(block) + count * sizeof(Counts);
    return static_cast<Counts*>(block);
  }
  void deallocate(Counts* block, std::size_t count) const {
    give_block(block, count * sizeof(Counts) + payload_bytes);
  }
  template <class Other>
  bool operator==(const PayloadAllocator<Other>& other) const {
    return payload_bytes == other.payload_bytes;
  }

  std::size_t payload_bytes;
  std::byte** payload;  // Gets the room. Only allocate() may use it.
};

// Returns the owner of `size` bytes, which begin at `room`.
[[gnu::always_inline]] inline std::shared_ptr<char> allocate_payload(std::size_t size,
                                                                     std::byte*& room) {
  return std::allocate_shared<char>(PayloadAllocator<char>(size, &room));
}

}  // namespace

[[gnu::flatten]] Payload Payload::copy_of(std::span<const std::byte> bytes) {
  if (bytes.empty()) return {};
  // The bookkeeping of a shared array would take many times the size of a short payload.
  if (bytes.size() == 1) return {nullptr, {&kEveryByte[static_cast<std::size_t>(bytes[0])], 1}};
  using Short = std::array<std::byte, 8>;
  if (bytes.size() <= sizeof(Short)) {
    auto copy = std::make_shared<Short>();
    std::memcpy(copy->data(), bytes.data(), bytes.size());
    const std::span<const std::byte> view(copy->data(), bytes.size());
    return Payload(std::move(copy), view);
  }
  std::byte* room = nullptr;
  auto owner = allocate_payload(bytes.size(), room);
  std::memcpy(room, bytes.data(), bytes.size());
  return {std::move(owner), {room, bytes.size()}};
}

BlankPayload blank_payload(std::size_t size) {
  std::byte* room = nullptr;
  auto owner = allocate_payload(size, room);
  return {Payload(std::move(owner), {room, size}), {room, size}};
}

Payload Payload::of(Bytes bytes) {
  const auto owner = std::make_shared<const Bytes>(std::move(bytes));
  return {owner, *owner};
}

Payload Payload::copy_of(std::string_view text) { return copy_of(std::as_bytes(std::span(text))); }

void ByteWriter::varint(std::uint64_t value) {
  std::array<std::byte, kVarintBytesMax> encoded;
  raw({encoded.data(), put_varint(value, encoded.data())});
}

void ByteWriter::f64(double value) { u64(std::bit_cast<std::uint64_t>(value)); }

void ByteWriter::u32(std::uint32_t value) { raw(std::as_bytes(std::span(&value, 1))); }

void ByteWriter::u64(std::uint64_t value) { raw(std::as_bytes(std::span(&value, 1))); }

void ByteWriter::raw(std::span<const std::byte> bytes) {
  out_->insert(out_->end(), bytes.begin(), bytes.end());
}

void ByteWriter::bytes(std::span<const std::byte> bytes) {
  varint(bytes.size());
  raw(bytes);
}

void ByteWriter::text(std::string_view text) { bytes(std::as_bytes(std::span(text))); }

std::uint64_t ByteReader::checked_varint() {
  const std::size_t size_max = ok_ ? std::min(rest_.size(), kVarintBytesMax) : 0;
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < size_max; ++i) {
    const auto byte = static_cast<std::uint8_t>(rest_[i]);
    value |= static_cast<std::uint64_t>(byte & 0x7f) << (7 * i);
    if (byte >= 0x80) continue;
    // The tenth byte holds one bit. Only the shortest encoding is valid, so equal values have equal
    // bytes.
    if ((byte == 0 && i > 0) || (i == kVarintBytesMax - 1 && byte > 1)) break;
    rest_ = rest_.subspan(i + 1);
    return value;
  }
  ok_ = false;
  return 0;
}

bool ByteReader::boolean() {
  const std::uint8_t value = u8();
  if (value > 1) ok_ = false;
  return ok_ && value == 1;
}

double ByteReader::f64() { return std::bit_cast<double>(u64()); }

std::span<const std::byte> ByteReader::bytes(std::size_t max) {
  const std::uint64_t size = varint();
  if (size > max) ok_ = false;
  return raw(static_cast<std::size_t>(size));
}

std::string_view ByteReader::text(std::size_t max) {
  const std::span<const std::byte> part = bytes(max);
  return {reinterpret_cast<const char*>(part.data()), part.size()};
}

std::size_t ByteReader::count(std::size_t max, std::size_t bytes_each_min) {
  const std::uint64_t counted = varint();
  const std::size_t room = bytes_each_min == 0 ? max : rest_.size() / bytes_each_min;
  if (counted > max || counted > room) ok_ = false;
  return ok_ ? static_cast<std::size_t>(counted) : 0;
}

}  // namespace synod

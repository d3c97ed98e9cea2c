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

// The head of a block whose rest is the bytes of a payload.
class BlockOwner final : public PayloadOwner {
 public:
  [[nodiscard]] static BlankPayload allocate(std::size_t size) {
    const std::size_t block_bytes = sizeof(BlockOwner) + size;
    auto* const block = static_cast<std::byte*>(take_block(block_bytes));
    const std::span bytes(block + sizeof(BlockOwner), size);
    return {Payload::adopt(bytes, ::new (block) BlockOwner(block_bytes)), bytes};
  }

 private:
  // A pool needs to know the size only of the blocks that it keeps.
  explicit BlockOwner(std::size_t block_bytes)
      : PayloadOwner(&free),
        block_bytes_(
            static_cast<std::uint32_t>(std::min(block_bytes, BlockPool::kBlockBytesMax + 1))) {}

  static void free(PayloadOwner* owner) {
    auto* const own = static_cast<BlockOwner*>(owner);
    give_block(own, own->block_bytes_);
  }

  std::uint32_t block_bytes_;
};

// Stands for an owner of any type.
class ForeignOwner final : public PayloadOwner {
 public:
  [[nodiscard]] static PayloadOwner* of(std::shared_ptr<const void>&& owner) {
    if (owner.use_count() == 0) return nullptr;
    return ::new (take_block(sizeof(ForeignOwner))) ForeignOwner(std::move(owner));
  }

 private:
  explicit ForeignOwner(std::shared_ptr<const void>&& owner)
      : PayloadOwner(&free), owner_(std::move(owner)) {}

  static void free(PayloadOwner* owner) {
    auto* const own = static_cast<ForeignOwner*>(owner);
    std::destroy_at(own);
    give_block(own, sizeof(ForeignOwner));
  }

  std::shared_ptr<const void> owner_;
};

}  // namespace

Payload::Payload(std::shared_ptr<const void> owner, std::span<const std::byte> bytes)
    : Payload(bytes.data(), bytes.size(), ForeignOwner::of(std::move(owner))) {}

Payload Payload::copy_of(std::span<const std::byte> bytes) {
  if (bytes.empty()) return {};
  if (bytes.size() == 1) return {&kEveryByte[static_cast<std::size_t>(bytes[0])], 1, nullptr};
  BlankPayload copy = BlockOwner::allocate(bytes.size());
  std::memcpy(copy.bytes.data(), bytes.data(), bytes.size());
  return std::move(copy.payload);
}

BlankPayload blank_payload(std::size_t size) { return BlockOwner::allocate(size); }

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

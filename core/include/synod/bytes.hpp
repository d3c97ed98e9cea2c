// File: bytes.hpp
//
// Writes and reads bytes. The reader checks every length before it uses it. Numbers are
// little-endian; var-ints are LEB128, at most ten bytes.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/detail/encoding/payload_owner.hpp>
#include <synod/detail/printing.hpp>

namespace synod {

using Bytes = std::vector<std::byte>;

// Immutable bytes with shared ownership: one allocation, shared by log, message and write. A
// payload may be a part of a larger buffer (a received frame, or the leader's batch), which it then
// keeps alive. To keep one for long, copy its bytes.
class Payload {
 public:
  Payload() = default;
  // Copies `bytes` into one allocation of their own.
  [[nodiscard]] static Payload copy_of(std::span<const std::byte> bytes);
  [[nodiscard]] static Payload copy_of(std::string_view text);
  // Takes ownership of `bytes`.
  [[nodiscard]] static Payload of(Bytes bytes);
  // Shares `owner`'s bytes. Requires: `owner` keeps `bytes` alive, and they never change.
  Payload(std::shared_ptr<const void> owner, std::span<const std::byte> bytes);
  Payload(const Payload& other) noexcept
      : first_(other.first_), size_(other.size_), owner_(other.owner_) {
    if (owner_ != nullptr) owner_->hold();
  }
  Payload(Payload&& other) noexcept
      : first_(std::exchange(other.first_, nullptr)),
        size_(std::exchange(other.size_, 0)),
        owner_(std::exchange(other.owner_, nullptr)) {}
  Payload& operator=(Payload other) noexcept {
    first_ = other.first_;
    size_ = other.size_;
    std::swap(owner_, other.owner_);
    return *this;
  }
  ~Payload() {
    if (owner_ != nullptr) owner_->release();
  }

  [[nodiscard]] std::span<const std::byte> bytes() const { return {first_, size_}; }
  [[nodiscard]] std::string_view text() const {
    return {reinterpret_cast<const char*>(first_), size_};
  }
  [[nodiscard]] std::size_t size() const { return size_; }
  // Shares `size` bytes from `offset` on. Requires: they exist.
  [[nodiscard]] Payload slice(std::size_t offset, std::size_t size) const {
    if (owner_ != nullptr) owner_->hold();
    return {bytes().subspan(offset, size).data(), size, owner_};
  }
  // Equal contents.
  friend bool operator==(const Payload& a, const Payload& b) {
    return (a.first_ == b.first_ && a.size_ == b.size_) || a.text() == b.text();
  }

  // These two are not for applications. The result of adopt() releases `owner` when it is
  // destroyed, but the call does not hold it.
  [[nodiscard]] PayloadOwner* owner() const { return owner_; }
  [[nodiscard]] static Payload adopt(std::span<const std::byte> bytes, PayloadOwner* owner) {
    return {bytes.data(), bytes.size(), owner};
  }

 private:
  // Takes over one hold of `owner`.
  Payload(const std::byte* first, std::size_t size, PayloadOwner* owner)
      : first_(first), size_(size), owner_(owner) {}

  const std::byte* first_ = nullptr;
  std::size_t size_ = 0;
  PayloadOwner* owner_ = nullptr;  // Null if the bytes need none.
};

// Not for applications. Writes a var-int, and returns its end. Requires: `at` has room for it.
inline std::byte* put_varint(std::uint64_t value, std::byte* at) {
  for (; value >= 0x80; value >>= 7) *at++ = static_cast<std::byte>(value | 0x80);
  *at = static_cast<std::byte>(value);
  return at + 1;
}

// Appends to a vector that the caller owns and may reuse.
class ByteWriter {
 public:
  explicit ByteWriter(Bytes& out) : out_(&out) {}

  void u8(std::uint8_t value) { out_->push_back(static_cast<std::byte>(value)); }
  void u32(std::uint32_t value);
  void u64(std::uint64_t value);
  void varint(std::uint64_t value);
  void boolean(bool value) { u8(value ? 1 : 0); }
  void f64(double value);
  // Writes the bytes without a length.
  void raw(std::span<const std::byte> bytes);
  // A var-int length, then the bytes.
  void bytes(std::span<const std::byte> bytes);
  void text(std::string_view text);

  [[nodiscard]] Bytes& out() { return *out_; }

 private:
  Bytes* out_;
};

// Reads a ByteWriter's output. After the first failure, ok() stays false and every read returns
// zero or nothing. Check ok() at the end, and before any loop over a count.
class ByteReader {
 public:
  explicit ByteReader(std::span<const std::byte> bytes) : rest_(bytes) {}

  std::uint8_t u8() { return fixed<std::uint8_t>(); }
  std::uint32_t u32() { return fixed<std::uint32_t>(); }
  std::uint64_t u64() { return fixed<std::uint64_t>(); }
  std::uint64_t varint() {
    std::uint64_t value = 0;
    // With nine bytes left, the loop needs no checks of the length, and the value cannot overflow.
    for (std::size_t i = 0; i < 9 && rest_.size() >= 9 && ok_; ++i) {
      const auto byte = static_cast<std::uint64_t>(rest_[i]);
      value |= (byte & 0x7f) << (7 * i);
      if (byte >= 0x80) continue;
      if (byte == 0 && i > 0) break;
      rest_ = rest_.subspan(i + 1);
      return value;
    }
    return checked_varint();
  }
  // A byte that must be 0 or 1.
  bool boolean();
  double f64();
  // Returns the next `size` bytes as a view into the input.
  std::span<const std::byte> raw(std::size_t size) {
    if (!ok_ || size > rest_.size()) {
      ok_ = false;
      return {};
    }
    const std::span<const std::byte> part = rest_.first(size);
    rest_ = rest_.subspan(size);
    return part;
  }
  // A var-int length of at most `max`, then that many bytes.
  std::span<const std::byte> bytes(std::size_t max);
  std::string_view text(std::size_t max);
  // Reads a count of at most `max` items, each of at least `bytes_each_min` bytes. Fails if the
  // remaining input cannot hold that many, so the caller may safely reserve room for them.
  std::size_t count(std::size_t max, std::size_t bytes_each_min);

  // Records a failure that the caller found in what it read.
  void fail() { ok_ = false; }
  [[nodiscard]] bool ok() const { return ok_; }
  // True when everything was read and nothing failed: trailing bytes are an error.
  [[nodiscard]] bool done() const { return ok_ && rest_.empty(); }
  [[nodiscard]] std::size_t left() const { return rest_.size(); }

 private:
  std::uint64_t checked_varint();
  template <class Integer>
  Integer fixed() {
    const std::span<const std::byte> part = raw(sizeof(Integer));
    Integer value = 0;
    static_assert(std::endian::native == std::endian::little);
    if (!part.empty()) std::memcpy(&value, part.data(), sizeof(value));
    return value;
  }

  std::span<const std::byte> rest_;
  bool ok_ = true;
};

template <std::same_as<Payload> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.add(value.bytes());
}

}  // namespace synod

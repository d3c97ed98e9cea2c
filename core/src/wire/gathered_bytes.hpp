// An encoding that leaves its large payloads where they are.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>

namespace synod::wire {

// It borrows each payload of kLoanBytesMin or more, and holds only the other bytes in its own
// buffer. A loan keeps its payload alive.
class GatheredBytes {
 public:
  GatheredBytes() = default;
  explicit GatheredBytes(Bytes encoded) : own_(std::move(encoded)), size_(own_.size()) {}

  // These two replace the content, and reuse the buffer. The first leaves `head_bytes` before the
  // message's body for the caller to fill, and returns them.
  std::span<std::byte> assign(std::size_t head_bytes, const Message& message);
  void assign(std::span<const Record> records);
  // Ends all loans.
  void clear() {
    loans_.clear();
    size_ = 0;
  }

  [[nodiscard]] std::size_t size() const { return size_; }
  // The bytes from `offset` on, as far as they lie in one place. Requires: offset < size().
  [[nodiscard]] std::span<const std::byte> piece_at(std::size_t offset) const {
    return borrows() ? piece_among_loans(offset) : std::span(own_).subspan(offset);
  }
  // The CRC-32C of the bytes from `offset` on.
  [[nodiscard]] std::uint32_t checksum_from(std::size_t offset) const;
  [[nodiscard]] bool borrows() const { return !loans_.empty(); }
  // The size of its own buffer.
  [[nodiscard]] std::size_t capacity() const { return own_.capacity(); }

 private:
  struct Loan {
    std::size_t offset = 0;      // Among all bytes.
    std::size_t own_offset = 0;  // So many of the own bytes precede it.
    Payload payload;
  };
  class LoanFinder;

  template <class Write>
  void gather(std::size_t head_bytes, const Write& write);
  [[nodiscard]] std::span<const std::byte> piece_among_loans(std::size_t offset) const;

  Bytes own_;
  std::size_t size_ = 0;
  std::vector<Loan> loans_;  // By ascending offset.
};

}  // namespace synod::wire

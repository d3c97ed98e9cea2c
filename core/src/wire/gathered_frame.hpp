// A frame for a write that gathers its bytes from several places.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/wire.hpp>

namespace synod::wire {

// It has the same bytes as encode_frame() writes. But it borrows each large field from a copy of
// the message, whose payloads are shared, and holds only the other bytes in its own buffer.
class GatheredFrame {
 public:
  // A shorter field costs less to copy than to gather.
  static constexpr std::size_t kLoanBytesMin = 16u << 10;

  GatheredFrame() = default;
  explicit GatheredFrame(Bytes encoded) : own_(std::move(encoded)), size_(own_.size()) {}

  // Replaces the content, and reuses the buffer.
  void assign(const Envelope& envelope, const Message& message);

  [[nodiscard]] std::size_t size() const { return size_; }
  // The bytes from `offset` on, as far as they lie in one place. Requires: offset < size().
  [[nodiscard]] std::span<const std::byte> piece_at(std::size_t offset) const {
    return borrows() ? piece_among_loans(offset) : std::span(own_).subspan(offset);
  }
  [[nodiscard]] bool borrows() const { return !loans_.empty(); }
  // The size of its own buffer.
  [[nodiscard]] std::size_t capacity() const { return own_.capacity(); }

 private:
  struct Loan {
    std::size_t offset = 0;      // In the frame.
    std::size_t own_offset = 0;  // So many of the frame's own bytes precede it.
    std::span<const std::byte> bytes;
  };
  class LoanFinder;

  // Sets the loans and the sizes.
  void lay_out(const Message& message);
  [[nodiscard]] std::span<const std::byte> piece_among_loans(std::size_t offset) const;

  Bytes own_;
  std::size_t size_ = 0;
  std::vector<Loan> loans_;                // By ascending offset.
  std::unique_ptr<const Message> lender_;  // Null without loans.
};

}  // namespace synod::wire

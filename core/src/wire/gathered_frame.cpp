#include "wire/gathered_frame.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/fields.hpp>

#include "wire/frame.hpp"
#include "wire/sinks.hpp"

namespace synod::wire {
namespace {

// A sink that leaves out the fields that a frame borrows.
class FillAroundLoans : public Fill {
 public:
  using Fill::Fill;

  void raw(std::span<const std::byte> bytes) {
    if (bytes.size() < GatheredFrame::kLoanBytesMin) Fill::raw(bytes);
  }
};

}  // namespace

// A sink that notes the fields to borrow, and measures the rest of the body.
class GatheredFrame::LoanFinder : public Measure {
 public:
  explicit LoanFinder(std::vector<Loan>& loans) : loans_(loans) {}

  void raw(std::span<const std::byte> bytes) {
    if (bytes.size() < kLoanBytesMin) return Measure::raw(bytes);
    const std::size_t own_offset = kFrameHeaderBytes + size();
    add({.offset = own_offset + borrowed_, .own_offset = own_offset, .bytes = bytes}, loans_);
    borrowed_ += bytes.size();
  }
  [[nodiscard]] std::size_t borrowed() const { return borrowed_; }

 private:
  [[gnu::noinline]] static void add(const Loan& loan, std::vector<Loan>& loans) {
    loans.push_back(loan);
  }

  std::vector<Loan>& loans_;
  std::size_t borrowed_ = 0;
};

void GatheredFrame::assign(const Envelope& envelope, const Message& message) {
  lay_out(message);
  lender_ = borrows() ? std::make_unique<const Message>(message) : nullptr;
  // A large field that is no payload has another address in the copy.
  if (lender_ != nullptr) lay_out(*lender_);
  FillAroundLoans fill(own_.data() + kFrameHeaderBytes);
  put_fields_of(message, fill);
  SYNOD_CHECK(fill.at() == own_.data() + own_.size(), "what is written is what was measured");
  std::uint32_t checksum = 0;
  for (std::size_t offset = kFrameHeaderBytes; offset < size_;) {
    const std::span<const std::byte> piece = piece_at(offset);
    checksum = crc32c(piece, checksum);
    offset += piece.size();
  }
  write_header(envelope, message, size_ - kFrameHeaderBytes, checksum, own_.data());
}

void GatheredFrame::lay_out(const Message& message) {
  loans_.clear();
  LoanFinder finder(loans_);
  put_fields_of(message, finder);
  own_.resize(kFrameHeaderBytes + finder.size());
  size_ = own_.size() + finder.borrowed();
}

std::span<const std::byte> GatheredFrame::piece_among_loans(std::size_t offset) const {
  const auto next = std::ranges::upper_bound(loans_, offset, {}, &Loan::offset);
  const std::span<const std::byte> own =
      std::span(own_).first(next != loans_.end() ? next->own_offset : own_.size());
  if (next == loans_.begin()) return own.subspan(offset);
  const Loan& last = *std::prev(next);
  const std::size_t beyond = offset - last.offset;
  if (beyond < last.bytes.size()) return last.bytes.subspan(beyond);
  return own.subspan(last.own_offset + beyond - last.bytes.size());
}

}  // namespace synod::wire

#include "wire/gathered_bytes.hpp"

#include <algorithm>
#include <iterator>

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/fields.hpp>

#include "wire/sinks.hpp"

namespace synod::wire {
namespace {

// A sink that leaves out what is borrowed.
class FillAroundLoans : public Fill {
 public:
  using Fill::Fill;

  void borrow(const Payload& /*payload*/) {}
};

}  // namespace

// A sink that notes the payloads to borrow, and measures the other bytes.
class GatheredBytes::LoanFinder : public Measure {
 public:
  LoanFinder(std::size_t head_bytes, std::vector<Loan>& loans)
      : head_bytes_(head_bytes), loans_(loans) {}

  void borrow(const Payload& payload) {
    const std::size_t own_offset = head_bytes_ + size();
    add(own_offset + borrowed_, own_offset, payload, loans_);
    borrowed_ += payload.size();
  }
  [[nodiscard]] std::size_t borrowed() const { return borrowed_; }

 private:
  [[gnu::noinline]] static void add(std::size_t offset, std::size_t own_offset,
                                    const Payload& payload, std::vector<Loan>& loans) {
    loans.push_back({offset, own_offset, payload});
  }

  std::size_t head_bytes_;
  std::vector<Loan>& loans_;
  std::size_t borrowed_ = 0;
};

template <class Write>
void GatheredBytes::gather(std::size_t head_bytes, const Write& write) {
  loans_.clear();
  LoanFinder finder(head_bytes, loans_);
  write(finder);
  own_.resize(head_bytes + finder.size());
  size_ = own_.size() + finder.borrowed();
  FillAroundLoans fill(own_.data() + head_bytes);
  write(fill);
  SYNOD_CHECK(fill.at() == own_.data() + own_.size(), "what is written is what was measured");
}

std::span<std::byte> GatheredBytes::assign(std::size_t head_bytes, const Message& message) {
  gather(head_bytes, writer_of(message));
  return std::span(own_).first(head_bytes);
}

[[gnu::flatten]] void GatheredBytes::assign(std::span<const Record> records) {
  gather(0, writer_of(records));
}

std::uint32_t GatheredBytes::checksum_from(std::size_t offset) const {
  std::uint32_t checksum = 0;
  while (offset < size_) {
    const std::span<const std::byte> piece = piece_at(offset);
    checksum = crc32c(piece, checksum);
    offset += piece.size();
  }
  return checksum;
}

std::span<const std::byte> GatheredBytes::piece_among_loans(std::size_t offset) const {
  const auto next = std::ranges::upper_bound(loans_, offset, {}, &Loan::offset);
  const std::span<const std::byte> own =
      std::span(own_).first(next != loans_.end() ? next->own_offset : own_.size());
  if (next == loans_.begin()) return own.subspan(offset);
  const Loan& last = *std::prev(next);
  const std::size_t beyond = offset - last.offset;
  if (beyond < last.payload.size()) return last.payload.bytes().subspan(beyond);
  return own.subspan(last.own_offset + beyond - last.payload.size());
}

}  // namespace synod::wire

#include "journal/reading/chain.hpp"

#include <array>

#include <synod/checksum.hpp>

namespace synod::journal_format {
namespace {

std::uint32_t content_of(const BatchHeader& header) {
  const std::array<std::uint32_t, 4> fields = {static_cast<std::uint32_t>(header.checkpoint),
                                               header.chain, header.body_bytes,
                                               header.body_checksum};
  return crc32c(std::as_bytes(std::span(fields)));
}

}  // namespace

std::optional<std::uint32_t> Chain::checksum_of(std::uint64_t number) const {
  if (number < known_from_ || number > last()) return std::nullopt;
  return links_[number - known_from_].checksum;
}

bool Chain::is_followed_by(const BatchHeader& header) const {
  return checksum_of(header.number - 1) == header.chain;
}

bool Chain::is_repeated_by(const BatchHeader& header) const {
  return checksum_of(header.number).has_value() &&
         links_[header.number - known_from_].content == content_of(header);
}

void Chain::append(const BatchHeader& header) {
  if (empty() || header.checkpoint != Checkpoint::kNone) beginnings_.push_back(header);
  if (empty()) known_from_ = header.number;
  links_.push_back({header.checksum, content_of(header)});
  const bool follows_hole = !holes_.empty() && holes_.back() == header.number;
  if (stretches_.empty() || stretches_.back().segment != header.segment || follows_hole) {
    stretches_.push_back({header.segment, header.offset, header.number});
  }
  stretches_.back().last = header.number;
  stretches_.back().checksum = header.checksum;
}

void Chain::skip_to(std::uint64_t number, std::uint32_t checksum) {
  known_from_ = number;
  links_ = {Link{.checksum = checksum}};
  holes_.push_back(number + 1);
}

void Chain::cut_after(std::uint64_t number) {
  links_.resize(number - known_from_ + 1);
  std::erase_if(beginnings_, [number](const BatchHeader& each) { return each.number > number; });
  std::erase_if(stretches_, [number](const Stretch& each) { return each.first > number; });
  Stretch& stretch = stretches_.back();
  if (stretch.last <= number) return;
  stretch.last = number;
  stretch.checksum = links_.back().checksum;
}

void Chain::begin_at(BatchHeader first) {
  const std::uint64_t number = first.number;
  std::erase_if(beginnings_, [number](const BatchHeader& each) { return each.number < number; });
  std::erase_if(stretches_, [number](const Stretch& each) { return each.last < number; });
  std::erase_if(holes_, [number](std::uint64_t next) { return next <= number; });
  stretches_.front().offset = first.offset;
  stretches_.front().first = number;
}

}  // namespace synod::journal_format

#include "store/keys/packed_elements.hpp"

#include <array>
#include <cmath>
#include <stdexcept>

#include <synod/bytes.hpp>

namespace store {
namespace {

// Requires: a valid length and its text begin there.
Text text_at(const char* at) {
  std::size_t size = 0;
  for (int shift = 0;; shift += 7) {
    const auto byte = static_cast<std::uint8_t>(*at++);
    size |= std::size_t{byte & 0x7fu} << shift;
    if (byte < 0x80) return {at, size};
  }
}

}  // namespace

PackedElements::PackedElements(Text packed, Values values) : values_(values) {
  packed_.reserve(packed.size() + 64);  // Most commands add at most one short element.
  packed_ = packed;
  starts_.reserve(std::min(packed.size(), kSmallElementsMax) + 1);
  synod::ByteReader in(std::as_bytes(std::span(packed)));
  while (in.ok() && in.left() > 0) {
    starts_.push_back(static_cast<std::uint16_t>(packed.size() - in.left()));
    text_bytes_ += static_cast<std::uint32_t>(in.raw(in.varint()).size());
    if (values == Values::kTexts)
      text_bytes_ += static_cast<std::uint32_t>(in.raw(in.varint()).size());
    if (values == Values::kScores && std::isnan(std::bit_cast<double>(in.u64()))) in.fail();
  }
  if (!in.ok() || packed.size() > UINT16_MAX) throw std::runtime_error("a packed value is damaged");
}

Text PackedElements::name_at(std::size_t index) const { return text_at(&packed_[starts_[index]]); }

Text PackedElements::value_at(std::size_t index) const {
  if (values_ == Values::kNone) return {};
  const char* const after = std::to_address(name_at(index).end());
  return values_ == Values::kTexts ? text_at(after) : Text(after, sizeof(double));
}

PackedElements PackedElements::part(std::size_t begin, std::size_t end) const {
  PackedElements made;
  made.packed_.reserve(start_of(end) - start_of(begin));
  made.starts_.reserve(end - begin);
  for (; begin < end; ++begin) made.insert_at(made.size(), name_at(begin));
  return made;
}

void PackedElements::insert_at(std::size_t index, Text name, Text value) {
  const std::size_t start = start_of(index);
  std::size_t end = start;
  const auto add = [&](Text text) {
    packed_.insert(end, text);
    end += text.size();
  };
  const auto add_length = [&](Text text) {
    std::array<std::byte, 10> length;
    add(as_text(std::span(length.data(), synod::put_varint(text.size(), length.data()))));
  };
  add_length(name);
  add(name);
  if (values_ == Values::kTexts) add_length(value);
  if (values_ != Values::kNone) add(value);
  starts_.insert(starts_.begin() + index, static_cast<std::uint16_t>(start));
  for (std::uint16_t& later : std::span(starts_).subspan(index + 1))
    later += static_cast<std::uint16_t>(end - start);
  text_bytes_ += static_cast<std::uint32_t>(bytes_of(name, value));
}

void PackedElements::erase_at(std::size_t index) {
  text_bytes_ -= static_cast<std::uint32_t>(bytes_of(name_at(index), value_at(index)));
  const std::size_t length = start_of(index + 1) - start_of(index);
  packed_.erase(start_of(index), length);
  starts_.erase(starts_.begin() + index);
  for (std::uint16_t& later : std::span(starts_).subspan(index))
    later -= static_cast<std::uint16_t>(length);
  if (packed_.capacity() > 4 * packed_.size()) packed_.shrink_to_fit();
}

std::size_t PackedElements::lower_bound(Name name) const {
  const auto is_before = [&](std::uint16_t start) {
    return ByHash()(Name(text_at(&packed_[start])), name);
  };
  return std::ranges::partition_point(starts_, is_before) - starts_.begin();
}

std::optional<std::size_t> PackedElements::find(Name name) const {
  const std::size_t index = lower_bound(name);
  return index < size() && name_at(index) == name.name() ? std::optional(index) : std::nullopt;
}

bool PackedElements::put(Name name, Text value) {
  const std::size_t index = lower_bound(name);
  if (index < size() && name_at(index) == name.name()) erase_at(index);
  if (size() >= kSmallElementsMax || bytes() + bytes_of(name.name(), value) > kSmallBytesMax)
    return false;
  insert_at(index, name.name(), value);
  return true;
}

bool PackedElements::erase(Name name) {
  const std::optional<std::size_t> index = find(name);
  if (index.has_value()) erase_at(*index);
  return index.has_value();
}

std::size_t PackedElements::start_of(std::size_t index) const {
  return index < size() ? starts_[index] : packed_.size();
}

std::size_t PackedElements::bytes_of(Text name, Text value) const {
  return name.size() + (values_ == Values::kTexts ? value.size() : 0);
}

}  // namespace store

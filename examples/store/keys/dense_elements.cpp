#include "store/keys/dense_elements.hpp"

#include <charconv>

namespace store {
namespace {

constexpr std::size_t kElementsMax = 512;
// Names that were chosen to collide must not make a search slow.
constexpr std::size_t kBucketSizeMax = 64;

// The first byte of a name is one of these:
//   up to kTextMax      the length of the text that follows
//   kTextMax + 1 to 8   the length of the integer that follows; its lowest bit is the sign
//   from kShort on      the high bits of an integer from 0 to 32767; its low byte follows
// An integer takes about as many bytes as in a set of Redis. A value follows with its length.
constexpr std::uint8_t kShort = 128;
constexpr std::uint8_t kTextMax = kShort - 9;

class PackedName {
 public:
  explicit PackedName(Text name) {
    if (name.size() > kTextMax) return;
    const std::optional<std::int64_t> number = parse_integer(name);
    if (!number.has_value()) {
      add(name.size());
      size_ += name.copy(bytes_.data() + 1, name.size());
    } else if (*number >= 0 && *number <= INT16_MAX) {
      add(kShort + (*number >> 8));
      add(*number);
    } else {
      std::uint64_t bits = static_cast<std::uint64_t>(*number) << 1 ^ (*number >> 63);
      add(kTextMax + (std::bit_width(bits) + 7) / 8);
      for (; bits != 0; bits >>= 8) add(bits);
    }
  }

  // Empty if the name is too long.
  [[nodiscard]] Text text() const { return {bytes_.data(), size_}; }

 private:
  void add(std::uint64_t byte) { bytes_[size_++] = static_cast<char>(byte); }

  std::array<char, 1 + kTextMax> bytes_;
  std::size_t size_ = 0;
};

std::size_t room_for(std::size_t bytes) { return bytes + std::max<std::size_t>(bytes / 16, 32); }

}  // namespace

ElementName::ElementName(std::int64_t number) {
  const char* end = std::to_chars(digits_.data(), digits_.data() + digits_.size(), number).ptr;
  digit_count_ = static_cast<std::uint8_t>(end - digits_.data());
}

DenseElements::Place DenseElements::after_name(Place place) const {
  const auto first = static_cast<std::uint8_t>(packed_[place]);
  return place + 1 + (first >= kShort ? 1 : first > kTextMax ? first - kTextMax : first);
}

DenseElements::Place DenseElements::after(Place place) const {
  if (!has_values_) return after_name(place);
  const Text value = value_at(place);
  return value.data() + value.size() - as_text(packed_).data();
}

ElementName DenseElements::name_at(Place place) const {
  const auto first = static_cast<std::uint8_t>(packed_[place]);
  if (first <= kTextMax) return ElementName(as_text(packed_).substr(place + 1, first));
  std::uint64_t bits = 0;
  for (Place at = after_name(place) - 1; at > place; --at) {
    bits = bits << 8 | static_cast<std::uint8_t>(packed_[at]);
  }
  if (first >= kShort) return ElementName((first - kShort) * 256 + static_cast<std::int64_t>(bits));
  return ElementName(static_cast<std::int64_t>(bits >> 1 ^ -(bits & 1)));
}

Text DenseElements::value_at(Place place) const {
  if (!has_values_) return {};
  synod::ByteReader in{std::span(packed_).subspan(after_name(place))};
  return as_text(in.raw(in.varint()));
}

std::size_t DenseElements::bucket_of(Name name) {
  return std::min<std::uint64_t>(name.hash() / ((std::uint64_t{1} << 53) / kBuckets), kBuckets - 1);
}

DenseElements::Place DenseElements::begin_of(std::size_t bucket) const {
  return bucket == 0 ? 0 : ends_[bucket - 1];
}

std::size_t DenseElements::size_of(std::size_t bucket) const {
  std::size_t count = 0;
  for (Place at = begin_of(bucket); at < ends_[bucket]; at = after(at)) ++count;
  return count;
}

std::optional<DenseElements::Place> DenseElements::find(Name name) const {
  const PackedName packed(name.name());
  if (packed.text().empty()) return std::nullopt;
  const std::size_t bucket = bucket_of(name);
  for (Place at = begin_of(bucket); at < ends_[bucket]; at = after(at)) {
    if (as_text(packed_).substr(at).starts_with(packed.text())) return at;
  }
  return std::nullopt;
}

DenseElements::Place DenseElements::lower_bound(Name name) const {
  const std::size_t bucket = bucket_of(name);
  Place at = begin_of(bucket);
  while (at < ends_[bucket] && ByHash()(Name(name_at(at)), name)) at = after(at);
  return at;
}

bool DenseElements::put(Name name, Text value) {
  const std::optional<Place> place = find(name);
  if (place.has_value() && value_at(*place).size() == value.size()) {
    const auto bytes = std::as_bytes(std::span(value));
    std::ranges::copy_backward(bytes, packed_.begin() + after(*place));
    return true;
  }
  if (place.has_value()) erase(name);
  return insert(name, value);
}

bool DenseElements::insert(Name name, Text value) {
  const PackedName packed(name.name());
  const std::size_t bucket = bucket_of(name), before = end();
  const std::size_t needed = before + packed.text().size() + (has_values_ ? 3 + value.size() : 0);
  if (packed.text().empty() || needed > UINT16_MAX || size_ == kElementsMax) return false;
  if (size_ >= kBucketSizeMax && size_of(bucket) == kBucketSizeMax) return false;
  const Place place = lower_bound(name);
  if (needed > packed_.capacity()) packed_.reserve(room_for(needed));
  synod::ByteWriter out(packed_);
  out.raw(std::as_bytes(std::span(packed.text().data(), packed.text().size())));
  if (has_values_) out.text(value);
  if (place < before) {
    const synod::Bytes element(packed_.begin() + before, packed_.end());
    packed_.resize(before);
    packed_.insert(packed_.begin() + place, element.begin(), element.end());
  }
  on_resized(bucket, end() - before);
  text_bytes_ += static_cast<std::uint32_t>(name.name().size() + value.size());
  ++size_;
  return true;
}

bool DenseElements::erase(Name name) {
  const std::optional<Place> place = find(name);
  if (!place.has_value()) return false;
  const Place next = after(*place);
  text_bytes_ -= static_cast<std::uint32_t>(name.name().size() + value_at(*place).size());
  --size_;
  packed_.erase(packed_.begin() + *place, packed_.begin() + next);
  on_resized(bucket_of(name), *place - next);
  if (packed_.capacity() > room_for(room_for(end())) + next - *place) packed_.shrink_to_fit();
  return true;
}

void DenseElements::on_resized(std::size_t bucket, std::ptrdiff_t difference) {
  for (; bucket < kBuckets; ++bucket) {
    ends_[bucket] = static_cast<std::uint16_t>(ends_[bucket] + difference);
  }
}

}  // namespace store

#include "protocol/log/key_queue.hpp"

#include <cstring>
#include <ranges>

namespace synod::protocol {
namespace {

constexpr std::uint64_t kKeysOfPage = KeyPages::kPageBytes / sizeof(KeyQueue::Known);
static_assert(sizeof(KeyQueue::Known) == 32 && std::endian::native == std::endian::little);

// The number of the key whose outcome begins the page. An empty page lies above all keys.
std::uint64_t first_key_on(const KeyPages& outcomes, std::uint64_t page) {
  const std::span<const std::byte> bytes = outcomes.page(page);
  return bytes.empty() ? ~std::uint64_t{0} : ByteReader(bytes).varint();
}

std::optional<Payload> outcome_on(const KeyPages& outcomes, std::uint64_t number) {
  const auto pages = std::views::iota(outcomes.first(), outcomes.open() + 1);
  const auto after = std::ranges::partition_point(
      pages, [&](std::uint64_t page) { return first_key_on(outcomes, page) <= number; });
  if (after == pages.begin()) return std::nullopt;
  for (ByteReader in(outcomes.page(*std::ranges::prev(after))); in.ok() && in.left() > 0;) {
    const std::uint64_t key = in.varint();
    const std::span<const std::byte> bytes = in.bytes(in.left());
    if (in.ok() && key == number) return Payload::copy_of(bytes);
  }
  return std::nullopt;
}

}  // namespace

std::uint64_t KeyQueue::end() const {
  const KeyPages::Extent keys = parts_[kKeyPart].extent();
  return keys.open * kKeysOfPage + keys.open_bytes / sizeof(Known);
}

KeyQueue::Known KeyQueue::at(std::uint64_t number) const {
  const std::span<const std::byte> page = parts_[kKeyPart].page(number / kKeysOfPage);
  std::array<std::byte, sizeof(Known)> record = {};
  std::memcpy(record.data(), &page[number % kKeysOfPage * sizeof(Known)], sizeof(Known));
  return std::bit_cast<Known>(record);
}

KeyIndex& KeyQueue::index() const {
  for (std::uint64_t number = first_ + index_.size(), last = end(); number < last; ++number) {
    index_.add(index_hash_of(at(number)), static_cast<std::uint32_t>(number));
  }
  return index_;
}

// The index has only the low bits of a number, which tell its distance from the first one.
std::optional<std::uint64_t> KeyQueue::find(const EntryKey& key) const {
  const auto widened = [this](std::uint32_t low) {
    return first_ + (low - static_cast<std::uint32_t>(first_));
  };
  const auto matches = [&](std::uint32_t low) {
    const Known known = at(widened(low));
    return known.user == key.user && known.high == key.high && known.low == key.low;
  };
  return index().find(index_hash_of(key), matches).transform(widened);
}

void KeyQueue::prefetch(const EntryKey& key) const { index_.prefetch(index_hash_of(key)); }

std::optional<Payload> KeyQueue::outcome_of(std::uint64_t number) const {
  return outcome_on(parts_[kSmallPart], number).or_else([&] {
    return outcome_on(parts_[kLargePart], number);
  });
}

void KeyQueue::add(const EntryKey& key, std::uint32_t print) {
  const Known known{key.user, key.high, key.low, key.request, print};
  parts_[kKeyPart].add([&known](ByteWriter out) { out.raw(std::as_bytes(std::span(&known, 1))); });
}

void KeyQueue::keep_outcome(std::span<const std::byte> outcome, std::uint64_t room) {
  parts_[outcome.size() <= kSmallOutcomeBytes ? kSmallPart : kLargePart].add([&](ByteWriter out) {
    out.varint(end() - 1);
    out.bytes(outcome);
  });
  KeyPages& large = parts_[kLargePart];
  while (large.bytes() > room && large.first() < large.open()) large.drop_first();
}

void KeyQueue::forget_first() {
  constexpr std::uint64_t kAhead = 8;
  if (size() > kAhead) index_.prefetch(index_hash_of(at(first_ + kAhead)));
  index().erase(index_hash_of(at(first_)), static_cast<std::uint32_t>(first_));
  if (++first_ % kKeysOfPage != 0) return;
  parts_[kKeyPart].drop_first();
  for (KeyPages& outcomes : std::span(parts_).subspan(kSmallPart)) {
    while (outcomes.first() < outcomes.open() &&
           first_key_on(outcomes, outcomes.first() + 1) <= first_) {
      outcomes.drop_first();
    }
  }
}

bool KeyQueue::is_sound() const {
  const KeyPages& keys = parts_[kKeyPart];
  const KeyPages::Extent extent = keys.extent();
  const bool has_whole_records =
      keys.bytes() == (extent.open - extent.first) * KeyPages::kPageBytes + extent.open_bytes &&
      extent.open_bytes % sizeof(Known) == 0;
  return has_whole_records && first_ / kKeysOfPage == extent.first && first_ <= end();
}

}  // namespace synod::protocol

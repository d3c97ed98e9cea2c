// File: filler.hpp
//
// Random messages and records, for tests of a communicator or a storage.
#pragma once

#include <synod/fields.hpp>
#include <synod/prng.hpp>

namespace synod::testing {

// Short, long and extreme ones alike, because a var-int has ten lengths.
inline std::uint64_t any_number(Prng& prng) {
  if (prng.chance(0.05)) return std::numeric_limits<std::uint64_t>::max();
  return prng.next() >> prng.below(64);
}

// Fills a struct with random fields, from the same list that they are written by.
class Filler {
 public:
  explicit Filler(Prng& prng) : prng_(prng) {}

  template <Listed Struct>
  void fill(Struct& value) {
    std::apply([this](auto&... fields) { (this->fill(fields), ...); }, Struct::fields(value));
  }
  template <class... Kinds>
  void fill(std::variant<Kinds...>& value, std::size_t kind) {
    std::size_t at = 0;
    ((at++ == kind ? fill(value.template emplace<Kinds>()) : void()), ...);
  }

 private:
  template <std::size_t kSize>
  void fill(const char (& /*words*/)[kSize]) {}
  template <std::unsigned_integral Integer>
  void fill(Integer& value) {
    value = static_cast<Integer>(any_number(prng_));
  }
  template <class Tag>
  void fill(Number<Tag>& value) {
    value = Number<Tag>(any_number(prng_));
  }
  template <class Enum>
    requires std::is_enum_v<Enum>
  void fill(Enum& value) {
    value = static_cast<Enum>(prng_.below(static_cast<std::uint64_t>(last_of(value)) + 1));
  }
  void fill(bool& value) { value = prng_.chance(0.5); }
  void fill(Duration& age) { age = Duration(static_cast<std::int64_t>(any_number(prng_) >> 1)); }
  void fill(std::string& text) {
    text.resize(prng_.below(8));
    for (char& each : text) each = static_cast<char>('a' + prng_.below(26));
  }
  void fill(Payload& payload) {
    Bytes bytes(prng_.below(20));
    for (std::byte& each : bytes) each = static_cast<std::byte>(prng_.next());
    payload = Payload::copy_of(bytes);
  }
  void fill(Entry& entry) {
    fill(entry.id);
    entry.kind =
        static_cast<EntryKind>(prng_.below(static_cast<std::uint64_t>(EntryKind::kMembers) + 1));
    if (prng_.chance(0.5)) fill(entry.tag);
    if (prng_.chance(0.5)) fill(entry.released_below);
    entry.has_envelope = entry.released_below % 2 == 1;
    fill(entry.payload);
  }
  void fill(EntryRun& run) {
    std::vector<Entry> entries;
    fill(entries);
    run = std::move(entries);
  }
  template <class Item>
  void fill(std::vector<Item>& items) {
    items.resize(prng_.below(4));
    for (Item& item : items) fill(item);
  }
  template <class Item>
  void fill(std::optional<Item>& item) {
    if (prng_.chance(0.5)) fill(item.emplace());
  }

  Prng& prng_;
};

}  // namespace synod::testing

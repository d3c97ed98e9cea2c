// File: fields.hpp
//
// Encodes and decodes structs, from the one list of fields that each of them has:
//
//   struct Fetch {
//     std::uint64_t nonce = 0;
//     RoundNum first;
//     RoundNum last;
//     static auto fields(auto& m) { return std::tie("fetch", m.nonce, m.first, "..{}", m.last); }
//   };
//
// The encoder writes the fields in list order. The strings in the list format a trace line, such as
// "fetch r7..9". They are not encoded, and follow these rules:
//  - Words at the beginning name the kind.
//  - Any others belong to the following field, whose text takes the place of {}. They are left
//    out if the field has its default value, unless it is a round, a node or an incarnation.
//    In that case the trace shows the text before a | instead.
//  - A plain number, a flag and a duration are shown only with words of their own.
//
// A field may have any type for which FieldWriter and FieldReader have an overload. Each value has
// exactly one encoding; docs/formats/wire.md shows them.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <concepts>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/cluster.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>

namespace synod {

// The first byte of an entry: its kind, and which of the optional fields follow.
inline constexpr std::uint8_t kEntryKindBits = 0x0f;
inline constexpr std::uint8_t kEntryTagBit = 0x10;
inline constexpr std::uint8_t kEntrySettlesBit = 0x20;
// Entry::has_envelope. No field follows.
inline constexpr std::uint8_t kEntryEnvelopeBit = 0x40;
// Which of the optional fields of a genesis map follow.
inline constexpr std::uint8_t kMapSurvivorBit = 1;
inline constexpr std::uint8_t kMapVersionBit = 2;
// GenesisMap::window_grows. No field follows.
inline constexpr std::uint8_t kMapWindowBit = 4;

// A shorter payload costs less to copy into a frame or a batch than to borrow from its place.
inline constexpr std::size_t kLoanBytesMin = 16u << 10;

template <class Struct>
concept Listed = requires(Struct& value) { Struct::fields(value); };

// A text that a later format has put in front of a struct's fields. It takes no byte if it is
// empty. Otherwise a zero byte announces it, so the next field must never begin with one.
struct PrefixedText {
  Payload bytes;

  friend bool operator==(const PrefixedText&, const PrefixedText&) = default;
  SYNOD_PRINTED(bytes);
};

// The same for a list.
template <class Item>
struct PrefixedList {
  std::vector<Item> items;

  friend bool operator==(const PrefixedList&, const PrefixedList&) = default;
  SYNOD_PRINTED(items);
};

// An origin with its encoding. A run has few origins, so each is encoded and decoded once.
class LastOrigin {
 public:
  void assign(const OriginId& origin) {
    origin_ = origin;
    const std::byte* const end =
        put_varint(origin.key, put_varint(origin.round.value(), bytes_.data()));
    size_ = static_cast<std::size_t>(end - bytes_.data());
  }
  [[nodiscard]] const OriginId& origin() const { return origin_; }
  [[nodiscard]] std::span<const std::byte> bytes() const { return {bytes_.data(), size_}; }
  // Compares two words, so it says no near the end of the input.
  [[nodiscard]] bool is_next(ByteReader in) const {
    const auto own = std::bit_cast<std::array<std::uint64_t, 2>>(bytes_);
    if (!in.ok() || in.left() < sizeof(own)) return false;
    const std::uint64_t first = in.u64() ^ own[0];
    if (size_ <= 8) return first << (64 - 8 * size_) == 0;
    return first == 0 && (in.u64() ^ own[1]) << (128 - 8 * size_) == 0;
  }

 private:
  OriginId origin_;
  std::array<std::byte, 16> bytes_ = {};  // The nil origin is two zeros.
  std::size_t size_ = 2;
};

// Writes to a ByteWriter, or to anything else with its u8, u64, varint and raw. A sink that also
// has borrow() gets the payloads of kLoanBytesMin or more there, in place of their bytes.
template <class Sink>
class FieldWriter {
 public:
  explicit FieldWriter(Sink& out) : out_(out) {}

  template <Listed Struct>
  void put(const Struct& value) {
    std::apply([this](const auto&... fields) { (this->put(fields), ...); }, Struct::fields(value));
  }
  template <std::size_t kSize>
  void put(const char (& /*words*/)[kSize]) {}

  template <std::unsigned_integral Integer>
  void put(Integer value) {
    out_.varint(value);
  }
  template <class Tag>
  void put(Number<Tag> number) {
    out_.varint(number.value());
  }
  void put(Incarnation incarnation) { out_.u64(incarnation.value()); }  // Random: no var-int.
  void put(bool value) { out_.u8(value ? 1 : 0); }
  template <class Enum>
    requires std::is_enum_v<Enum>
  void put(Enum value) {
    out_.u8(static_cast<std::uint8_t>(value));
  }
  // Encodes max() as 0, and other ages as microseconds plus one. A negative age counts as zero.
  void put(Duration age) {
    if (age == Duration::max()) return out_.u8(0);
    out_.varint(age < Duration::zero() ? 1 : static_cast<std::uint64_t>(age.count()) + 1);
  }
  void put(std::span<const std::byte> bytes) {
    out_.varint(bytes.size());
    out_.raw(bytes);
  }
  void put(const Payload& payload) {
    out_.varint(payload.size());
    put_raw(payload);
  }
  void put(const std::string& text) { put(std::as_bytes(std::span(text))); }
  void put(const PrefixedText& text) {
    if (text.bytes.size() == 0) return;
    out_.u8(0);
    put(text.bytes);
  }
  template <class Item>
  void put(const PrefixedList<Item>& list) {
    if (list.items.empty()) return;
    out_.u8(0);
    put(list.items);
  }
  void put(const Entry& entry) {
    put_entry(entry, [this](const EntryId& id) { put(id); });
  }
  void put(const GenesisMap& map) {
    const bool names_version = map.version != kUnnamedVersion;
    put(map.members);
    put(map.policy);
    put(map.origins_max);
    out_.u8(static_cast<std::uint8_t>((map.survivor ? kMapSurvivorBit : 0) |
                                      (names_version ? kMapVersionBit : 0) |
                                      (map.window_grows ? kMapWindowBit : 0)));
    if (map.survivor) put(*map.survivor);
    if (names_version) put(map.version);
  }
  void put(const EntryRun& entries) {
    if (!entries.is_packed()) return put_run(entries);
    out_.varint(entries.size());
    put_raw(entries.encoding());
  }
  void put(const std::vector<EntryId>& ids) { put_run(ids); }
  template <class Item>
  void put(const std::vector<Item>& items) {
    out_.varint(items.size());
    for (const Item& item : items) put(item);
  }
  template <class Item>
  void put(const std::optional<Item>& item) {
    put(item.has_value());
    if (item) put(*item);
  }
  template <class... Kinds>
  void put(const std::variant<Kinds...>& value) {
    out_.u8(static_cast<std::uint8_t>(value.index()));
    std::visit([this](const auto& kind) { this->put(kind); }, value);
  }

 private:
  void put_raw(const Payload& payload) {
    if constexpr (requires { out_.borrow(payload); }) {
      if (payload.size() >= kLoanBytesMin) return out_.borrow(payload);
    }
    out_.raw(payload.bytes());
  }
  // Any byte that it writes might be a part of `out_`, so only a copy can stay in a register.
  template <class Run>
  [[gnu::flatten]] void put_run(const Run& run) {
    constexpr bool kCopies =
        sizeof(Sink) == sizeof(void*) && std::is_trivially_copyable_v<Sink> && std::copyable<Sink>;
    std::conditional_t<kCopies, Sink, Sink&> out = out_;
    FieldWriter writer(out);
    out.varint(run.size());
    if (run.size() == 1) {
      writer.put(run[0]);
    } else {
      LastOrigin last;
      for (const auto& item : run) writer.put_in_run(item, last);
    }
    if constexpr (kCopies) out_ = out;
  }
  void put_in_run(const Entry& entry, LastOrigin& last) {
    put_entry(entry, [&](const EntryId& id) { put_in_run(id, last); });
  }
  void put_in_run(const EntryId& id, LastOrigin& last) {
    if (id.origin != last.origin()) last.assign(id.origin);
    out_.raw(last.bytes());
    put(id.number);
  }
  template <class PutId>
  void put_entry(const Entry& entry, const PutId& put_its_id) {
    const bool tagged = entry.tag != 0;
    const bool settles = entry.released_below != 0;
    out_.u8(static_cast<std::uint8_t>(
        static_cast<std::uint8_t>(entry.kind) | (tagged ? kEntryTagBit : 0) |
        (settles ? kEntrySettlesBit : 0) | (entry.has_envelope ? kEntryEnvelopeBit : 0)));
    put_its_id(entry.id);
    if (tagged) put(entry.tag);
    if (settles) put(entry.released_below);
    put(entry.payload);
  }

  Sink& out_;
};

// A sink that only counts.
class Measure {
 public:
  void u8(std::uint8_t /*value*/) { size_ += 1; }
  void u64(std::uint64_t /*value*/) { size_ += sizeof(std::uint64_t); }
  void varint(std::uint64_t value) {
    size_ += kBytesByHighestBit[63 ^ std::countl_zero(value | 1)];
  }
  void raw(std::span<const std::byte> bytes) { size_ += bytes.size(); }

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  static constexpr auto kBytesByHighestBit = [] {
    std::array<std::size_t, 64> bytes = {};
    for (std::size_t bit = 0; bit < bytes.size(); ++bit) bytes[bit] = bit / 7 + 1;
    return bytes;
  }();

  std::size_t size_ = 0;
};

// Makes payloads that share one buffer.
class PayloadSource {
 public:
  // `owner` keeps `body` alive. Without an owner, take() copies the body once.
  PayloadSource(std::shared_ptr<const void> owner, std::span<const std::byte> body)
      : body_(body), shared_(owner != nullptr ? Payload(std::move(owner), body) : Payload()) {}

  explicit PayloadSource(Payload body) : body_(body.bytes()), shared_(std::move(body)) {}

  // Gives each payload an allocation of its own.
  [[nodiscard]] static PayloadSource of_copies() { return PayloadSource(); }

  // Requires: `part` lies in the body.
  [[nodiscard]] Payload take(std::span<const std::byte> part) {
    if (part.empty()) return {};
    if (copies_) return Payload::copy_of(part);
    return shared().slice(offset_of(part), part.size());
  }

 private:
  friend class FieldReader;

  PayloadSource() : copies_(true) {}
  [[nodiscard]] const Payload& shared() {
    if (shared_.size() == 0) copy_body();
    return shared_;
  }
  [[nodiscard]] std::size_t offset_of(std::span<const std::byte> part) const {
    return static_cast<std::size_t>(part.data() - body_.data());
  }
  void copy_body();

  bool copies_ = false;
  std::span<const std::byte> body_;
  Payload shared_;  // The body, once it has an owner.
};

// The reader enforces these limits even if the input is long enough.
struct FieldLimits {
  std::size_t text_bytes = 256;                                         // Of one text.
  std::size_t founders = 1024;                                          // In one list.
  std::size_t vote_bytes = std::numeric_limits<std::size_t>::max();     // Of one vote.
  std::size_t vote_sections = std::numeric_limits<std::size_t>::max();  // Of all votes together.
};

// Reads a FieldWriter's output. It checks all input, and never allocates more items than the
// remaining bytes could hold. After a failure, in.ok() is false and the caller must discard the
// value.
class FieldReader {
 public:
  explicit FieldReader(ByteReader& in, PayloadSource payloads = PayloadSource::of_copies(),
                       const FieldLimits& limits = {})
      : in_(in), payloads_(std::move(payloads)), limits_(limits) {}

  template <Listed Struct>
  void get(Struct& value) {
    std::apply([this](auto&... fields) { (this->get(fields), ...); }, Struct::fields(value));
  }
  template <std::size_t kSize>
  void get(const char (& /*words*/)[kSize]) {}
  // Makes `value` the alternative of that number, and reads it.
  template <class... Kinds>
  void get(std::uint8_t kind, std::variant<Kinds...>& value) {
    using Get = void (*)(FieldReader&, std::variant<Kinds...>&);
    static constexpr std::array<Get, sizeof...(Kinds)> kGets = {
        [](FieldReader& in, std::variant<Kinds...>& to) {
          in.get(to.template emplace<Kinds>());
        }...};
    if (kind >= kGets.size()) return in_.fail();
    kGets[kind](*this, value);
  }
  template <class... Kinds>
  void get(std::variant<Kinds...>& value) {
    get(in_.u8(), value);
  }

  template <std::unsigned_integral Integer>
  void get(Integer& value) {
    const std::uint64_t read = in_.varint();
    if (!std::in_range<Integer>(read)) in_.fail();
    value = in_.ok() ? static_cast<Integer>(read) : Integer(0);
  }
  template <class Tag>
  void get(Number<Tag>& number) {
    number = Number<Tag>(in_.varint());
  }
  void get(Incarnation& incarnation) { incarnation = Incarnation(in_.u64()); }
  void get(OriginId& origin) {
    if (!last_.is_next(in_)) return get_another(origin);
    (void)in_.raw(last_.bytes().size());
    origin.round = last_.origin().round;
    origin.key = last_.origin().key;
  }
  void get(bool& value) { value = in_.boolean(); }
  // Requires: an overload of `last_of` for the enumeration.
  template <class Enum>
    requires std::is_enum_v<Enum>
  void get(Enum& value) {
    const std::uint8_t read = in_.u8();
    if (read > static_cast<std::uint8_t>(last_of(value))) in_.fail();
    value = in_.ok() ? static_cast<Enum>(read) : Enum(0);
  }
  void get(Duration& age);
  void get(Payload& payload) { payload = payloads_.take(bytes_of_field()); }
  void get(std::string& text) { text = in_.text(std::min(limits_.text_bytes, spare())); }
  void get(PrefixedText& text);
  template <class Item>
  void get(PrefixedList<Item>& list) {
    list.items.clear();
    if (ByteReader(in_).u8() != 0) return;
    (void)in_.u8();
    get(list.items);
    if (list.items.empty()) in_.fail();
  }
  void get(Entry& entry);
  void get(EntryRun& entries);
  void get(GenesisMap& map);
  // Drops trailing sections that exceed the limit, as the sender does.
  void get(VoteSections& sections);
  template <class Item>
  void get(std::vector<Item>& items) {
    items.clear();
    const std::size_t bytes_each = bytes_min<Item>();
    const std::size_t count = in_.count(in_.left(), bytes_each);
    if (count * bytes_each > spare()) return in_.fail();
    items.reserve(count);
    owed_ += count * bytes_each;
    for (std::size_t i = 0; i < count && in_.ok(); ++i) {
      owed_ -= bytes_each;
      get(items.emplace_back());
    }
  }
  template <class Item>
  void get(std::optional<Item>& item) {
    item.reset();
    if (in_.boolean()) get(item.emplace());
  }

 private:
  struct Shortest : Measure {
    void varint(std::uint64_t /*value*/) { u8(0); }
  };
  // The minimum encoded size of an item. A default-constructed item has no optional parts.
  template <class Item>
  [[nodiscard]] static std::size_t bytes_min() {
    Shortest sink;
    FieldWriter(sink).put(Item());
    return sink.size();
  }

  void get_another(OriginId& origin);
  // All fields but the payload.
  void get_head(Entry& entry);
  void get_packed(EntryRun& entries);
  // What the present item may take. No byte pays for memory twice, however deep the lists nest.
  [[nodiscard]] std::size_t spare() const { return in_.left() - std::min(in_.left(), owed_); }
  [[nodiscard]] std::span<const std::byte> bytes_of_field() {
    const std::uint64_t size = in_.varint();
    if (size > spare()) in_.fail();
    return in_.raw(size);
  }

  ByteReader& in_;
  std::size_t owed_ = 0;  // The fewest bytes that the later items of all open lists need.
  PayloadSource payloads_;
  FieldLimits limits_;
  LastOrigin last_;
};

template <Listed Struct>
void encode(const Struct& value, ByteWriter& out) {
  FieldWriter(out).put(value);
}
template <Listed Struct>
void decode(ByteReader& in, Struct& value) {
  FieldReader(in).get(value);
}

// For entries and notes. The value has any type that a field may have.
template <class Value>
[[nodiscard]] Payload to_payload(const Value& value) {
  Bytes bytes;
  ByteWriter out(bytes);
  FieldWriter(out).put(value);
  return Payload::copy_of(bytes);
}
// False, and `value` unchanged, unless the bytes are exactly one such value.
template <class Value>
[[nodiscard]] bool from_bytes(std::span<const std::byte> bytes, Value& value) {
  ByteReader in(bytes);
  Value read{};
  FieldReader(in).get(read);
  if (in.done()) value = std::move(read);
  return in.done();
}

}  // namespace synod

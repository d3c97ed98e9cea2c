#include "unit/wire/samples.hpp"

#include "wire/codec.hpp"

namespace synod::testing {
namespace {

// Short, long and extreme ones alike, because a var-int has ten lengths.
std::uint64_t any_number(Prng& prng) {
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
  void fill(const char (&/*words*/)[kSize]) {}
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
    entry.kind = static_cast<EntryKind>(prng_.below(5));
    if (prng_.chance(0.5)) fill(entry.tag);
    if (prng_.chance(0.5)) fill(entry.released_below);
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

}  // namespace

Message random_message(Prng& prng, std::size_t kind) {
  Message message;
  Filler(prng).fill(message, kind);
  return message;
}

Record random_record(Prng& prng, std::size_t kind) {
  Record record;
  Filler(prng).fill(record, kind);
  return record;
}

Envelope random_envelope(Prng& prng) {
  return {ClusterId(prng.next()), NodeId(any_number(prng)), Incarnation(prng.next())};
}

std::vector<Message> sample_messages(std::size_t each) {
  Prng prng(1);
  std::vector<Message> samples;
  for (std::size_t i = 0; i < each * Message::kKinds; ++i) {
    samples.push_back(random_message(prng, i % Message::kKinds));
  }
  return samples;
}

std::vector<Record> sample_records(std::size_t each) {
  Prng prng(2);
  std::vector<Record> samples;
  for (std::size_t i = 0; i < each * Record::kKinds; ++i) {
    samples.push_back(random_record(prng, i % Record::kKinds));
  }
  return samples;
}

Bytes frame_of(const Envelope& envelope, const Message& message) {
  Bytes frame;
  encode_frame(envelope, message, frame);
  return frame;
}

Bytes body_of(const Message& message) {
  Bytes body;
  wire::append_body(message, 0, body);
  return body;
}

Bytes bytes_of(const Record& record) {
  Bytes bytes;
  ByteWriter out(bytes);
  encode_record(record, out);
  return bytes;
}

std::optional<Message> message_of(std::size_t kind, std::span<const std::byte> body) {
  std::optional<Message> message(std::in_place);
  const bool sound = wire::decode_body(static_cast<std::uint8_t>(kind), body,
                                       PayloadSource(nullptr, body), Limits{}, *message);
  return sound ? message : std::nullopt;
}

}  // namespace synod::testing

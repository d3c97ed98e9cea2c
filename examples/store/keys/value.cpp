#include "store/keys/value.hpp"

#include <array>
#include <cmath>
#include <stdexcept>

#include <synod/bytes.hpp>

namespace store {
namespace {

using synod::ByteReader;
using synod::ByteWriter;

void write_element(const Set::Element& element, ByteWriter out) { out.text(element.text); }
void write_element(const Hash::Element& element, ByteWriter out) {
  out.text(element.text);
  out.text(element.value);
}
void write_element(const CompactDictionary<double>::Element& element, ByteWriter out) {
  out.text(element.text);
  out.f64(element.value);
}

Text read_text(ByteReader& in) { return as_text(in.raw(in.varint())); }

void read_element(ByteReader& in, std::string& string) { string += as_text(in.raw(in.left())); }
void read_element(ByteReader& in, List& list) { list.insert(list.size(), read_text(in)); }
void read_element(ByteReader& in, Set& set) { set.put(read_text(in)); }
void read_element(ByteReader& in, Hash& hash) {
  const Text field = read_text(in);
  hash.put(field, read_text(in));
}
void read_element(ByteReader& in, SortedSet& set) {
  const Text member = read_text(in);
  const double score = in.f64();
  std::isnan(score) ? in.fail() : set.put(member, score);
}

Packer packer_for(const std::string& string) {
  return [rest = Text(string)](std::size_t bytes) mutable {
    std::string part(rest.substr(0, bytes));
    rest.remove_prefix(part.size());
    return part;
  };
}
Packer packer_for(const List& list) {
  return [&list, index = std::size_t{0}](std::size_t bytes) mutable {
    synod::Bytes part;
    while (index < list.size() && part.size() < bytes) ByteWriter(part).text(list[index++]);
    return std::string(as_text(part));
  };
}
Packer packer_for(const auto& collection) {
  const auto& all = collection.elements();
  return [at = all.begin(), end = all.end()](std::size_t bytes) mutable {
    synod::Bytes part;
    for (; at != end && part.size() < bytes; ++at) write_element(*at, ByteWriter(part));
    return std::string(as_text(part));
  };
}

std::optional<Text> packed_bytes_in(const std::string& string) { return string; }
std::optional<Text> packed_bytes_in(const Stream& /*stream*/) { return std::nullopt; }
std::optional<Text> packed_bytes_in(const auto& collection) {
  const PackedElements* elements = collection.packed();
  return elements != nullptr ? std::optional(elements->packed()) : std::nullopt;
}

std::size_t bytes_in(const std::string& string) { return string.size(); }
std::size_t bytes_in(const Stream& stream) { return stream.weight(); }
std::size_t bytes_in(const auto& collection) { return collection.bytes(); }
std::size_t size_in(const std::string& /*string*/) { return 1; }
std::size_t size_in(const Stream& stream) { return stream.weight() / 128; }
std::size_t size_in(const auto& collection) { return collection.size(); }

std::size_t bytes_of(const Value& value) {
  return std::visit([](const auto& each) { return bytes_in(each); }, value);
}

}  // namespace

Text name_of(Type type) {
  return std::array{
      "string", "list", "set", "zset", "hash", "stream"}[static_cast<std::size_t>(type)];
}

std::size_t size_of(const Value& value) {
  return std::visit([](const auto& each) { return size_in(each); }, value);
}

bool is_small(const Value& value) {
  if (type_of(value) == Type::kStream) return false;
  return size_of(value) <= kSmallElementsMax && bytes_of(value) <= kSmallBytesMax;
}

std::size_t weight_of(const Value& value) {
  constexpr std::array<std::size_t, 6> kPerElement{128, 8, 64, 160, 112, 0};
  const std::size_t copies = type_of(value) == Type::kSortedSet ? 2 : 1;
  return copies * bytes_of(value) + kPerElement[value.index()] * size_of(value);
}

Packer packer_of(const Value& value) {
  return std::visit([](const auto& each) { return packer_for(each); }, value);
}

std::optional<Text> packed_bytes(const Value& value) {
  return std::visit([](const auto& each) { return packed_bytes_in(each); }, value);
}

std::optional<Text> packed_field(Text packed_hash, Text name) {
  for (ByteReader in(std::as_bytes(std::span(packed_hash))); in.ok() && in.left() > 0;) {
    const Text field = read_text(in), value = read_text(in);
    if (field == name) return value;
  }
  return std::nullopt;
}

ValuePtr empty_value(Type type) {
  switch (type) {
    case Type::kString:
      return std::make_shared<Value>();
    case Type::kList:
      return std::make_shared<Value>(std::in_place_type<List>);
    case Type::kSet:
      return std::make_shared<Value>(std::in_place_type<Set>);
    case Type::kSortedSet:
      return std::make_shared<Value>(std::in_place_type<SortedSet>);
    case Type::kHash:
      return std::make_shared<Value>(std::in_place_type<Hash>);
    case Type::kStream:
      return std::make_shared<Value>(std::in_place_type<Stream>);
  }
  throw std::runtime_error("a value has an unknown type");
}

ValuePtr small_value(Type type, Text packed) {
  switch (type) {
    case Type::kString:
      return std::make_shared<Value>(std::in_place_type<std::string>, packed);
    case Type::kList:
      return std::make_shared<Value>(std::in_place_type<List>, packed);
    case Type::kSet:
      return std::make_shared<Value>(std::in_place_type<Set>, packed);
    case Type::kSortedSet:
      return std::make_shared<Value>(std::in_place_type<SortedSet>, packed);
    case Type::kHash:
      return std::make_shared<Value>(std::in_place_type<Hash>, packed);
    case Type::kStream:
      break;
  }
  throw std::runtime_error("a small value has an invalid type");
}

void unpack(Text packed, Value& into) {
  ByteReader in(std::as_bytes(std::span(packed)));
  while (in.ok() && in.left() > 0) std::visit([&in](auto& each) { read_element(in, each); }, into);
  if (!in.ok()) throw std::runtime_error("a packed value is damaged");
}

}  // namespace store

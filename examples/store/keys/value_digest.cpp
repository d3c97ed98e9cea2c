#include "store/keys/value_digest.hpp"

#include <bit>

namespace store {
namespace {

constexpr std::size_t kDigestBlockBytes = 256;

// The pairs of neighbours stand for a list's order. They use only the start of an element, so that
// a push beside a long one stays cheap. 0 stands for either end of the list.
Digest outline_of(Text element) { return text_digest(element.substr(0, 64)) + element.size(); }
Digest outline_before(const List& list, std::size_t index) {
  return index > 0 ? outline_of(list[index - 1]) : 0;
}
Digest digest_between(Digest before, Text element, Digest after) {
  const Digest own = outline_of(element);
  return text_digest(element) + mixed(before, own) + mixed(own, after) - mixed(before, after);
}

// What the elements from `begin` on have added, as each was appended.
Digest tail_digest(const List& list, std::size_t begin) {
  Digest sum = 0;
  for (Digest before = outline_before(list, begin); begin < list.size(); ++begin) {
    const Text element = list[begin];
    sum += digest_between(before, element, 0);
    before = outline_of(element);
  }
  return sum;
}

Digest whole_digest(const std::string& string) { return range_digest(string, 0, string.size()); }
Digest whole_digest(const List& list) { return tail_digest(list, 0); }
Digest whole_digest(const Stream& stream) { return stream.digest(); }
Digest whole_digest(const auto& collection) {
  Digest sum = 0;
  for (const auto& each : collection.elements()) sum += element_digest(each.name(), each.value);
  return sum;
}

// For a set, a hash or a sorted set.
Digest packed_digest(Text packed, Type type) {
  Digest sum = 0;
  for (synod::ByteReader in(std::as_bytes(std::span(packed))); in.ok() && in.left() > 0;) {
    const Text name = in.text(in.left());
    sum += type == Type::kSortedSet
               ? element_digest(name, in.f64())
               : element_digest(name, type == Type::kHash ? in.text(in.left()) : Text());
  }
  return sum;
}

}  // namespace

Digest digest_of(const Value& value) {
  return std::visit([](const auto& each) { return whole_digest(each); }, value);
}

Digest unpack_with_digest(Text packed, Value& into) {
  if (const auto* string = std::get_if<std::string>(&into)) {
    const std::size_t size = string->size();
    const Digest before = range_digest(*string, size, Text::npos);
    unpack(packed, into);
    return range_digest(*string, size, Text::npos) - before;
  }
  if (const auto* list = std::get_if<List>(&into)) {
    const std::size_t size = list->size();
    unpack(packed, into);
    return tail_digest(*list, size);
  }
  if (const auto* stream = std::get_if<Stream>(&into)) {
    const Digest before = stream->digest();
    unpack(packed, into);
    return stream->digest() - before;
  }
  unpack(packed, into);
  return packed_digest(packed, type_of(into));
}

Digest element_digest(Text name, Text value) {
  return mixed(text_digest(name), text_digest(value));
}

Digest element_digest(Text member, double score) {
  return mixed(text_digest(member), score == 0 ? 0 : std::bit_cast<Digest>(score));
}

Digest element_digest(const List& list, std::size_t index) {
  const Digest after = index + 1 < list.size() ? outline_of(list[index + 1]) : 0;
  return digest_between(outline_before(list, index), list[index], after);
}

Digest range_digest(Text string, std::size_t begin, std::size_t end) {
  Digest sum = 0;
  end = std::min(end, string.size());
  for (std::size_t at = begin - begin % kDigestBlockBytes; at < end; at += kDigestBlockBytes) {
    sum += mixed(at, text_digest(string.substr(at, kDigestBlockBytes)));
  }
  return sum;
}

}  // namespace store

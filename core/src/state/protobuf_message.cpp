#include <synod/detail/protobuf_message.hpp>

#include <stdexcept>
#include <utility>

#include <synod/text.hpp>

namespace synod::protobuf_message {
namespace {

// Protobuf's parser has the same limit.
constexpr int kNestingMax = 100;

enum class WireType : std::uint8_t { kVarint, kFixed64, kLength, kGroupBegin, kGroupEnd, kFixed32 };

// Unlike ByteReader::varint(), Protobuf accepts padding and drops the bits beyond the 64th.
std::uint64_t padded_varint(ByteReader& in) {
  std::uint64_t value = 0;
  for (int shift = 0; shift < 64; shift += 7) {
    const std::uint64_t byte = in.u8();
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80) return value;
  }
  in.fail();
  return 0;
}

// Walks through a message without keeping any of it. Apart from strings, it refuses only what
// Protobuf refuses too.
class StringCheck {
 public:
  explicit StringCheck(FindField find) : find_(find) {}

  // Reads to the end of `in`, or of a group. An unknown group has no descriptor.
  bool fields(ByteReader& in, const void* descriptor, int depth, bool is_group) {
    if (depth > kNestingMax) return fail("is nested more than 100 levels deep");
    while (in.ok() && in.left() > 0) {
      const auto tag = static_cast<std::uint32_t>(padded_varint(in));
      if (WireType(tag & 7) == WireType::kGroupEnd) return is_group;
      if (!value(in, tag, descriptor, depth)) return false;
    }
    return in.ok() && !is_group;
  }
  [[nodiscard]] std::string problem() const { return problem_.empty() ? "is malformed" : problem_; }

 private:
  bool value(ByteReader& in, std::uint32_t tag, const void* descriptor, int depth) {
    switch (WireType(tag & 7)) {
      case WireType::kVarint:
        padded_varint(in);
        return true;
      case WireType::kFixed64:
        in.u64();
        return true;
      case WireType::kFixed32:
        in.u32();
        return true;
      case WireType::kLength:
        return content(in.raw(padded_varint(in)), field_of(descriptor, tag), depth);
      case WireType::kGroupBegin: {
        const Field field = field_of(descriptor, tag);
        const bool is_known = field.kind == Field::Kind::kGroup;
        return fields(in, is_known ? field.descriptor : nullptr, depth + 1, true);
      }
      default:
        return false;
    }
  }
  bool content(std::span<const std::byte> bytes, const Field& field, int depth) {
    if (field.kind == Field::Kind::kMessage) {
      ByteReader in(bytes);
      return fields(in, field.descriptor, depth + 1, false);
    }
    const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    if (field.kind != Field::Kind::kString || is_utf8(text)) return true;
    return fail("has a string that is not UTF-8 in " + std::string(field.name));
  }
  [[nodiscard]] Field field_of(const void* descriptor, std::uint32_t tag) const {
    return descriptor != nullptr ? find_(descriptor, static_cast<int>(tag >> 3)) : Field();
  }
  bool fail(std::string problem) {
    problem_ = std::move(problem);
    return false;
  }

  FindField find_;
  std::string problem_;
};

}  // namespace

void refuse(std::string_view type, std::string_view problem) {
  throw std::runtime_error("the Protobuf message " + std::string(type) + " " +
                           std::string(problem));
}

std::string check_strings(std::span<const std::byte> bytes, const void* descriptor,
                          FindField find) {
  StringCheck check(find);
  ByteReader in(bytes);
  return check.fields(in, descriptor, 0, false) ? "" : check.problem();
}

}  // namespace synod::protobuf_message

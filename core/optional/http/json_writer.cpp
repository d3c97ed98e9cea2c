#include <algorithm>
#include <stdexcept>

#include <absl/strings/escaping.h>
#include <simdjson.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/http/detail/json_text.hpp>

#include "http/json_stand_ins.hpp"

namespace synod::json {
namespace {

// A long string is written in parts, so that the limit is checked between them, and a part is still
// in the cache for its second pass. Base64 needs a multiple of three.
constexpr std::size_t kStringPartBytes = 12 << 10;

// The part does not end within a character, which has at most three bytes after its first.
std::string_view first_part_of(std::string_view text) {
  const std::size_t size_max = std::min(kStringPartBytes + 3, text.size());
  std::size_t size = kStringPartBytes;
  while (size < size_max && (text[size] & 0xc0) == 0x80) ++size;
  return text.substr(0, size);
}

}  // namespace

Writer::Writer(std::string& out, std::size_t bytes_max) : out_(out), bytes_max_(bytes_max) {
  levels_.reserve(8);
  levels_.emplace_back();
}

void Writer::enter(const char* name) {
  Level& level = levels_.back();
  if (level.shape == Shape::kStruct || level.shape == Shape::kObject) {
    const std::size_t place = name == nullptr ? level.unnamed++ : 0;
    return enter_key([&] { name != nullptr ? text(name) : text(name_at(place)); });
  }
  if (level.shape == Shape::kArray) separate();
  levels_.emplace_back();
}

void Writer::enter_key(absl::FunctionRef<void()> write_key) {
  levels_.back().shape = Shape::kObject;
  separate();
  const std::size_t first = out_.size();
  levels_.emplace_back();
  write_key();
  if (out_[first] != '"') out_.insert(first, 1, '"') += '"';
  out_ += ':';
}

// The eighth is for escapes, so that a long string is not moved just before its end.
void Writer::make_room(std::size_t bytes) {
  const std::size_t size = out_.size() + bytes;
  if (size > bytes_max_)
    throw std::length_error("the JSON has more than " + std::to_string(bytes_max_) + " bytes");
  if (size > out_.capacity()) out_.reserve(size + bytes / 8);
}

void Writer::separate() {
  Level& level = levels_.back();
  out_ += level.members++ > 0 ? ',' : level.shape == Shape::kArray ? '[' : '{';
}

void Writer::leave() {
  const Level level = levels_.back();
  levels_.pop_back();
  if (level.shape != Shape::kPlain) {
    const bool is_array = level.shape == Shape::kArray;
    if (level.members == 0) out_ += is_array ? '[' : '{';
    out_ += is_array ? ']' : '}';
  }
  make_room(0);
}

void Writer::length(std::uint64_t elements) {
  if (levels_.back().shape == Shape::kStruct) return begin(Shape::kArray);
  enter(nullptr);
  integer(elements);
  leave();
}

void Writer::text(std::string_view value) {
  make_room(value.size() + 2);
  out_ += '"';
  while (!value.empty()) {
    const std::string_view part = first_part_of(value);
    if (simdjson::validate_utf8(part) && !part.contains(kStandInStart)) {
      append_json_characters(out_, part);
    } else {
      append_json_characters(out_, with_stand_ins(part));
    }
    value.remove_prefix(part.size());
    make_room(value.size() + 1);
  }
  out_ += '"';
}

void Writer::bytes(std::span<const std::byte> value) {
  make_room((value.size() + 2) / 3 * 4 + 2);
  out_ += '"';
  for (std::size_t at = 0; at < value.size(); at += kStringPartBytes) {
    const std::size_t size = std::min(kStringPartBytes, value.size() - at);
    out_ += absl::Base64Escape({reinterpret_cast<const char*>(value.data() + at), size});
  }
  out_ += '"';
}

// In JSON, a line break can only be white space.
void Writer::raw(std::string_view value) {
  make_room(value.size());
  out_ += value;
  const auto is_break = [](char each) { return each == '\n' || each == '\r'; };
  std::ranges::replace_if(std::span(out_).last(value.size()), is_break, ' ');
}

}  // namespace synod::json

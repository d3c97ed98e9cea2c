#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <iterator>

#include <absl/strings/escaping.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/http/detail/json_text.hpp>
#include <synod/text.hpp>

namespace synod::json {
namespace {

// A double holds every integer up to this one, and the next.
constexpr std::int64_t kExactMax = (std::int64_t{1} << 53) - 1;

template <class Number>
void put_number(std::string& out, Number value, bool is_quoted = false) {
  std::array<char, 32> digits{};
  if (is_quoted) out += '"';
  out.append(digits.data(), std::to_chars(digits.begin(), digits.end(), value).ptr);
  if (is_quoted) out += '"';
}

}  // namespace

Writer::Writer(std::string& out) : out_(out) {
  levels_.reserve(8);
  levels_.emplace_back();
}

void Writer::enter(const char* name) {
  Level& level = levels_.back();
  if (level.shape == Shape::kStruct || level.shape == Shape::kObject)
    return name != nullptr ? enter_key(name) : enter_key("value" + std::to_string(level.unnamed++));
  if (level.shape == Shape::kArray) separate();
  levels_.emplace_back();
}

void Writer::enter_key(std::string_view key) {
  levels_.back().shape = Shape::kObject;
  separate();
  quote(key);
  out_ += ':';
  levels_.emplace_back();
}

void Writer::separate() {
  Level& level = levels_.back();
  out_ += level.members++ > 0 ? ',' : level.shape == Shape::kArray ? '[' : '{';
}

void Writer::leave() {
  const Level level = levels_.back();
  levels_.pop_back();
  if (level.shape == Shape::kPlain) return;
  const bool is_array = level.shape == Shape::kArray;
  if (level.members == 0) out_ += is_array ? '[' : '{';
  out_ += is_array ? ']' : '}';
}

void Writer::length(std::uint64_t elements) {
  if (levels_.back().shape == Shape::kStruct) return begin(Shape::kArray);
  enter(nullptr);
  integer(elements);
  leave();
}

void Writer::integer(std::int64_t value) {
  put_number(out_, value, value > kExactMax || value < -kExactMax);
}

void Writer::integer(std::uint64_t value) {
  put_number(out_, value, value > std::uint64_t{kExactMax});
}

void Writer::real(double value) {
  if (std::isnan(value)) return quote("NaN");
  if (std::isinf(value)) return quote(value > 0 ? "Infinity" : "-Infinity");
  const std::size_t first = out_.size();
  put_number(out_, value);
  // Parsers take "-0" for an integer, which has no sign.
  if (out_.find_first_of(".e", first) == std::string::npos) out_ += ".0";
}

void Writer::text(std::string_view value) {
  if (is_utf8(value)) return quote(value);
  out_ += R"({"base64":)";
  bytes(std::as_bytes(std::span(value)));
  out_ += '}';
}

void Writer::bytes(std::span<const std::byte> value) {
  out_ += '"';
  out_ += absl::Base64Escape({reinterpret_cast<const char*>(value.data()), value.size()});
  out_ += '"';
}

// In JSON, a line break can only be white space.
void Writer::raw(std::string_view value) {
  std::ranges::replace_copy_if(
      value, std::back_inserter(out_), [](char each) { return each == '\n' || each == '\r'; }, ' ');
}

void Writer::quote(std::string_view value) { append_json_string(out_, value); }

}  // namespace synod::json

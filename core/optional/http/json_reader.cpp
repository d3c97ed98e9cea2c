#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <stdexcept>

#include <absl/strings/escaping.h>
#include <nlohmann/json.hpp>

#include <synod/http/detail/json_text.hpp>

namespace synod::json {
namespace {

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number value{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, value);
  return error == std::errc() && stop == end ? std::optional(value) : std::nullopt;
}

template <class Number>
Number integer_in(std::string_view text, Number min, Number max) {
  const std::optional<Number> value = number_in<Number>(text);
  if (value.has_value() && *value >= min && *value <= max) return *value;
  Reader::refuse("this must be an integer from " + std::to_string(min) + " to " +
                 std::to_string(max));
}

std::string from_base64(std::string_view text) {
  std::string bytes;
  if (!absl::Base64Unescape({text.data(), text.size()}, &bytes))
    Reader::refuse("this is not base64");
  return bytes;
}

template <class Name>
std::string list_of(std::span<const Name> names) {
  std::string list;
  for (const Name& name : names) list.append(list.empty() ? "\"" : ", \"").append(name) += '"';
  return list;
}

}  // namespace

enum class Kind : std::uint8_t { kNull, kFalse, kTrue, kNumber, kString, kObject, kArray };

struct Reader::Token {
  Kind kind = Kind::kNull;
  bool is_visited = false;  // Only for a key.
  // For an object or an array: the place after its last token, and the number of its members. For
  // a string or a number: its part of `texts_`.
  std::uint32_t at = 0;
  std::uint32_t size = 0;
};

struct Reader::Level {
  std::size_t place = 0;  // Of the value.
  Shape shape = Shape::kPlain;
  std::size_t next = 0;  // The place of the member that follows the last one visited in order.
  std::size_t visited = 0;
  std::size_t unnamed = 0;
  std::string missing = {};  // The first required member that the object lacks.
};

// Gets the events of nlohmann/json. Its own tree would take more memory, and would hide a key that
// comes twice.
class Reader::Parser {
 public:
  explicit Parser(Reader& reader) : tokens_(reader.tokens_), texts_(reader.texts_) {}

  bool null() { return add(Kind::kNull); }
  bool boolean(bool value) { return add(value ? Kind::kTrue : Kind::kFalse); }
  bool number_integer(std::int64_t value) { return add(Kind::kNumber, std::to_string(value)); }
  bool number_unsigned(std::uint64_t value) { return add(Kind::kNumber, std::to_string(value)); }
  // The parser has replaced the point by that of the locale.
  bool number_float(double /*value*/, std::string text) {
    std::ranges::replace(text, ',', '.');
    return add(Kind::kNumber, text);
  }
  bool string(const std::string& text) { return add(Kind::kString, text); }
  static bool binary(const nlohmann::json::binary_t& /*bytes*/) { return false; }
  bool key(const std::string& text) {
    ++tokens_[open_.back()].size;
    return add(Kind::kString, text);
  }
  bool start_object(std::size_t /*size*/) { return open(Kind::kObject); }
  bool start_array(std::size_t /*size*/) { return open(Kind::kArray); }
  bool end_object() { return end_array(); }
  bool end_array() {
    tokens_[open_.back()].at = static_cast<std::uint32_t>(tokens_.size());
    open_.pop_back();
    return true;
  }
  // The parser's own message quotes the input, without a limit.
  static bool parse_error(std::size_t place, const std::string& /*token*/,
                          const nlohmann::json::exception& /*error*/) {
    refuse("this is not JSON in UTF-8: the first mistake ends at byte " + std::to_string(place));
  }

 private:
  bool add(Kind kind, std::string_view text = {}) {
    if (!open_.empty() && tokens_[open_.back()].kind == Kind::kArray) ++tokens_[open_.back()].size;
    tokens_.push_back({kind, false, static_cast<std::uint32_t>(texts_.size()),
                       static_cast<std::uint32_t>(text.size())});
    texts_ += text;
    return true;
  }
  bool open(Kind kind) {
    if (open_.size() == kDepthMax)
      refuse("the JSON has more than " + std::to_string(kDepthMax) + " levels");
    add(kind);
    open_.push_back(tokens_.size() - 1);
    return true;
  }

  std::vector<Token>& tokens_;
  std::string& texts_;
  std::vector<std::size_t> open_;  // The places of the objects and arrays that have not ended.
};

Reader::Reader() = default;
Reader::~Reader() = default;

void Reader::refuse(const std::string& why) { throw std::runtime_error(why); }

void Reader::parse(std::string_view text) {
  if (text.size() > std::numeric_limits<std::uint32_t>::max()) refuse("the JSON has 4 GiB or more");
  // The parser would take it for the end of the text.
  if (text.contains('\0')) refuse("this is not JSON: it has a zero byte");
  tokens_.reserve(16);
  levels_.reserve(4);
  Parser parser(*this);
  if (!nlohmann::json::sax_parse(text.begin(), text.end(), &parser)) refuse("this is not JSON");
  levels_.emplace_back();
}

const Reader::Token& Reader::token() const { return tokens_[levels_.back().place]; }

std::string_view Reader::text_at(std::size_t place) const {
  return std::string_view(texts_).substr(tokens_[place].at, tokens_[place].size);
}

std::size_t Reader::after(std::size_t place) const {
  return tokens_[place].kind >= Kind::kObject ? tokens_[place].at : place + 1;
}

std::string Reader::path() const {
  constexpr std::size_t kKeyBytesMax = 100;
  std::string path;
  for (std::size_t depth = 1; depth < levels_.size(); ++depth) {
    const Level& outer = levels_[depth - 1];
    if (outer.shape == Shape::kArray) path += '/' + std::to_string(outer.visited - 1);
    if (outer.shape != Shape::kObject) continue;
    path += '/';
    const bool is_missing = levels_[depth].place == outer.place;
    const std::string_view key = is_missing ? outer.missing : text_at(levels_[depth].place - 1);
    for (const char each : key.substr(0, kKeyBytesMax))
      path += each == '~' ? "~0" : each == '/' ? "~1" : std::string(1, each);
  }
  return path;
}

// --- Members -------------------------------------------------------------------------------------

void Reader::begin(Shape shape) {
  if (shape == Shape::kObject && !is_object()) refuse("this must be an object");
  if (shape == Shape::kArray && token().kind != Kind::kArray) refuse("this must be an array");
  levels_.back().shape = shape;
  levels_.back().next = levels_.back().place + 1;
}

bool Reader::enter(const char* name) {
  if (levels_.back().shape == Shape::kStruct) begin(Shape::kObject);
  Level& level = levels_.back();
  if (level.shape == Shape::kPlain) {
    levels_.push_back({level.place});
    return true;
  }
  if (level.shape == Shape::kArray) {
    if (left() == 0) refuse("this array has too few elements");
    ++level.visited;
    levels_.push_back({std::exchange(level.next, after(level.next))});
    return true;
  }
  absent_ = name != nullptr ? name : "value" + std::to_string(level.unnamed++);
  for (std::size_t key = level.place + 1; key < token().at; key = after(key + 1)) {
    if (tokens_[key].is_visited || text_at(key) != absent_) continue;
    enter_member(key);
    return true;
  }
  return false;
}

void Reader::enter_member(std::size_t key) {
  tokens_[key].is_visited = true;
  ++levels_.back().visited;
  levels_.push_back({key + 1});
}

std::string_view Reader::enter_key() {
  const std::size_t key = std::exchange(levels_.back().next, after(levels_.back().next + 1));
  enter_member(key);
  return text_at(key);
}

std::size_t Reader::enter_choice(std::span<const std::string> names) {
  if (!is_object() || token().size != 1)
    refuse("this must be an object with one of these keys: " + list_of(names));
  begin(Shape::kObject);
  const auto found = std::ranges::find(names, enter_key());
  if (found == names.end()) refuse("this key must be one of " + list_of(names));
  return static_cast<std::size_t>(found - names.begin());
}

void Reader::miss() {
  if (levels_.back().missing.empty()) levels_.back().missing = absent_;
}

void Reader::leave() {
  if (levels_.back().shape == Shape::kStruct) begin(Shape::kObject);
  const Level& level = levels_.back();
  if (level.shape == Shape::kArray && left() > 0) refuse("this array has too many elements");
  if (level.shape == Shape::kObject && left() > 0) {
    std::size_t key = level.place + 1;
    while (tokens_[key].is_visited) key = after(key + 1);
    enter_member(key);
    refuse("this field is unknown, or comes twice");
  }
  if (!level.missing.empty()) {
    levels_.push_back({level.place});  // By this, path() knows the missing member.
    refuse("this field is missing");
  }
  levels_.pop_back();
}

void Reader::finish() {
  if (!levels_.empty()) leave();
}

std::uint64_t Reader::length() {
  if (levels_.back().shape == Shape::kStruct) {
    begin(Shape::kArray);
    return left();
  }
  if (!enter(nullptr)) refuse("this lacks the length " + absent_);
  // cereal makes room for any length, but each element takes at least one token.
  const std::uint64_t elements = integer(tokens_.size());
  leave();
  return elements;
}

std::size_t Reader::left() const {
  return token().kind >= Kind::kObject ? token().size - levels_.back().visited : 0;
}

// --- Values --------------------------------------------------------------------------------------

bool Reader::is_null() const { return token().kind == Kind::kNull; }
bool Reader::is_string() const { return token().kind == Kind::kString; }
bool Reader::is_object() const { return token().kind == Kind::kObject; }

std::string_view Reader::scalar() const {
  return is_string() || token().kind == Kind::kNumber ? text_at(levels_.back().place) : "";
}

bool Reader::boolean() const {
  if (token().kind != Kind::kTrue && token().kind != Kind::kFalse)
    refuse("this must be true or false");
  return token().kind == Kind::kTrue;
}

std::int64_t Reader::integer(std::int64_t min, std::int64_t max) const {
  return integer_in(scalar(), min, max);
}

std::uint64_t Reader::integer(std::uint64_t max) const {
  return integer_in<std::uint64_t>(scalar(), 0, max);
}

double Reader::real(double max) const {
  using Limits = std::numeric_limits<double>;
  if (scalar() == "NaN") return Limits::quiet_NaN();
  if (scalar() == "Infinity") return Limits::infinity();
  if (scalar() == "-Infinity") return -Limits::infinity();
  if (token().kind != Kind::kNumber) refuse("this must be a number");
  const std::optional<double> value = number_in<double>(scalar());
  // The shortest text of the largest float is a little above it.
  if (!value.has_value() || std::abs(*value) * (1 - 0x1p-25) > max)
    refuse("this number is out of range");
  return std::clamp(*value, -max, max);
}

std::string Reader::text() const {
  if (is_string()) return std::string(scalar());
  const std::size_t key = levels_.back().place + 1;
  if (!is_object() || token().size != 1 || text_at(key) != "base64" ||
      tokens_[key + 1].kind != Kind::kString)
    refuse("this must be a string");
  return from_base64(text_at(key + 1));
}

Bytes Reader::bytes() const {
  if (!is_string()) refuse("this must be a string in base64");
  const std::string decoded = from_base64(scalar());
  const auto all = std::as_bytes(std::span(decoded));
  return {all.begin(), all.end()};
}

std::size_t Reader::choice(std::span<const std::string_view> names) const {
  const auto found = is_string() ? std::ranges::find(names, scalar()) : names.end();
  if (found == names.end()) refuse("this must be one of " + list_of(names));
  return static_cast<std::size_t>(found - names.begin());
}

std::string Reader::raw() const {
  std::string text;
  Writer out(text);
  write(levels_.back().place, out);
  out.finish();
  return text;
}

void Reader::write(std::size_t place, Writer& out) const {
  const Token& value = tokens_[place];
  if (value.kind == Kind::kNull) return out.null();
  if (value.kind == Kind::kNumber) return out.raw(text_at(place));
  if (value.kind == Kind::kString) return out.text(text_at(place));
  if (value.kind < Kind::kObject) return out.boolean(value.kind == Kind::kTrue);
  const bool has_keys = value.kind == Kind::kObject;
  out.begin(has_keys ? Shape::kObject : Shape::kArray);
  for (std::size_t member = place + 1; member < value.at; member = after(member)) {
    has_keys ? out.enter_key(text_at(member++)) : out.enter(nullptr);
    write(member, out);
    out.leave();
  }
}

}  // namespace synod::json

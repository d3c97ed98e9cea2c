#include <algorithm>
#include <stdexcept>
#include <utility>

#include <absl/strings/escaping.h>
#include <absl/strings/str_join.h>

#include <synod/http/detail/json_text.hpp>

namespace synod::json {
namespace {

std::string from_base64(std::string_view text) {
  std::string bytes;
  if (!absl::Base64Unescape({text.data(), text.size()}, &bytes))
    Reader::refuse("this is not base64");
  return bytes;
}

std::string list_of(std::span<const std::string> names) {
  return '"' + absl::StrJoin(names, R"(", ")") + '"';
}

}  // namespace

Reader::Reader() = default;
Reader::~Reader() = default;

void Reader::refuse(const std::string& why) { throw std::runtime_error(why); }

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
  if (shape == Shape::kArray && !is_array()) refuse("this must be an array");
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
  absent_ = name != nullptr ? name : name_at(level.unnamed++);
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

void Reader::enter_item(absl::FunctionRef<void()> read_key) {
  if (is_object()) {
    enter_key();
    levels_.push_back({levels_.back().place - 1});
  } else {
    (void)enter(nullptr);
    begin(Shape::kArray);
    (void)enter(nullptr);
  }
  read_key();
  leave();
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
  const auto elements = static_cast<std::uint64_t>(integer(0, tokens_.size()));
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
bool Reader::is_array() const { return token().kind == Kind::kArray; }
bool Reader::is_number() const { return token().kind == Kind::kNumber; }

std::string_view Reader::scalar() const {
  return is_string() || is_number() ? text_at(levels_.back().place) : "";
}

bool Reader::boolean() const {
  if (token().kind != Kind::kTrue && token().kind != Kind::kFalse)
    refuse("this must be true or false");
  return token().kind == Kind::kTrue;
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

void Reader::bytes(std::span<std::byte> to) const {
  const Bytes all = bytes();
  if (all.size() != to.size()) refuse("this must have " + std::to_string(to.size()) + " bytes");
  std::ranges::copy(all, to.begin());
}

std::size_t Reader::choice(std::span<const std::string> names) const {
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
    has_keys ? out.enter_key([&] { out.text(text_at(member++)); }) : out.enter(nullptr);
    write(member, out);
    out.leave();
  }
}

}  // namespace synod::json

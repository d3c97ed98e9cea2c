#include <charconv>

#include <absl/strings/ascii.h>

#include "store/scripts/json.hpp"

namespace store::scripts {
namespace {

// strtod reads these too: "+1", "0x10", "01", "inf" and "nan".
bool is_foreign_number(Text text) {
  if (text.starts_with('+')) return true;
  if (text.starts_with('-')) text.remove_prefix(1);
  if (text.size() > 1 && text[0] == '0') {
    return absl::ascii_tolower(text[1]) == 'x' || absl::ascii_isdigit(text[1]);
  }
  return is(text.substr(0, 3), "inf") || is(text.substr(0, 3), "nan");
}

void add_utf8(Buffer& out, unsigned code) {
  const int tail = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  constexpr unsigned kFirstBits[] = {0, 0xc0, 0xe0, 0xf0};
  out.add(static_cast<char>(kFirstBits[tail] | code >> 6 * tail));
  for (int i = tail - 1; i >= 0; --i) out.add(static_cast<char>(0x80 | (code >> 6 * i & 0x3f)));
}

class JsonReader {
 public:
  // A zero must follow the text. An earlier one ends it.
  JsonReader(lua_State* lua, Text text) : lua_(lua), text_(before_zero(text)) {
    spend(4 * text_.size());
  }

  void read_document() {
    advance();
    read_value(0);
    advance();
    expect(kEnd, "the end");
  }

 private:
  // A token's kind is its first byte, or one of these.
  static constexpr char kEnd = '\0', kNumber = '0', kInvalid = '?';

  [[nodiscard]] const char* token_name() const {
    constexpr Text kKinds = "{}[]\"0tfn:,";
    constexpr const char* kNames[] = {"T_OBJ_BEGIN", "T_OBJ_END", "T_ARR_BEGIN", "T_ARR_END",
                                      "T_STRING",    "T_NUMBER",  "T_BOOLEAN",   "T_BOOLEAN",
                                      "T_NULL",      "T_COLON",   "T_COMMA"};
    return kind_ == kInvalid ? problem_ : kind_ == kEnd ? "T_END" : kNames[kKinds.find(kind_)];
  }

  [[noreturn]] void refuse(const char* expected) const {
    complain(lua_, "Expected %s but found %s at character %d", expected, token_name(),
             static_cast<int>(token_begin_ + 1));
  }
  void expect(char kind, const char* expected) const {
    if (kind_ != kind) refuse(expected);
  }
  void set_invalid(const char* problem) {
    kind_ = kInvalid;
    problem_ = problem;
    token_begin_ = at_;
  }

  // Reads the next token.
  void advance() {
    spend(30);
    token_begin_ = at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
    const Text rest = text_.substr(at_);
    kind_ = rest.empty() ? kEnd : rest[0];
    if (kind_ == kEnd) return;
    if (kind_ == '"') return scan_string();
    for (const Text word : {"{", "}", "[", "]", ":", ",", "true", "false", "null"}) {
      if (!rest.starts_with(word)) continue;
      at_ += word.size();
      return;
    }
    const bool is_allowed = running->json.decodes_invalid != 0 || !is_foreign_number(rest);
    if (kind_ != '-' && !absl::ascii_isdigit(kind_) && !(is_allowed && is_foreign_number(rest))) {
      return set_invalid("invalid token");
    }
    char* end = nullptr;
    number_ = with_plain_nan(std::strtod(rest.data(), &end));
    spend(100 + 10 * (end - rest.data()));
    if (!is_allowed || end == rest.data()) return set_invalid("invalid number");
    kind_ = kNumber;
    at_ += end - rest.data();
  }

  void scan_string() {
    string_.clear();
    for (++at_;;) {
      const std::size_t begin = at_;
      while (at_ < text_.size() && text_[at_] != '"' && text_[at_] != '\\') ++at_;
      string_.add(text_.substr(begin, at_ - begin));
      if (at_ == text_.size()) return set_invalid("unexpected end of string");
      if (text_[at_] == '"') break;
      const char letter = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
      if (const std::size_t index = kEscapeLetters.find(letter); index != Text::npos) {
        string_.add(kEscapedBytes[index]);
        at_ += 2;
      } else if (!scan_unicode()) {
        return set_invalid(letter == 'u' ? "invalid unicode escape code" : "invalid escape code");
      }
    }
    ++at_;
  }

  // The number in an escape such as \u20ac.
  [[nodiscard]] std::optional<unsigned> code_at(std::size_t offset) const {
    const Text escape = text_.substr(offset, 6);
    if (escape.size() < 6 || !escape.starts_with("\\u")) return std::nullopt;
    unsigned code = 0;
    const char* end = escape.data() + escape.size();
    if (std::from_chars(escape.data() + 2, end, code, 16).ptr != end) return std::nullopt;
    return code;
  }

  bool scan_unicode() {
    std::optional<unsigned> code = code_at(at_);
    if (!code.has_value()) return false;
    if (*code >= 0xd800 && *code < 0xe000) {  // Half of a pair.
      const unsigned low = code_at(at_ + 6).value_or(0);
      if (*code >= 0xdc00 || low < 0xdc00 || low >= 0xe000) return false;
      code = 0x10000 + (*code - 0xd800) * 0x400 + (low - 0xdc00);
      at_ += 6;
    }
    at_ += 6;
    add_utf8(string_, *code);
    return true;
  }

  // Pushes the value that begins with the present token.
  void read_value(int depth) {
    switch (kind_) {
      case '"':
        return push_text(lua_, string_.text());
      case kNumber:
        return lua_pushnumber(lua_, number_);
      case 't':
      case 'f':
        return lua_pushboolean(lua_, kind_ == 't');
      case 'n':
        return lua_pushlightuserdata(lua_, nullptr);
      case '[':
      case '{':
        return read_table(kind_ == '[', depth + 1);
      default:
        refuse("value");
    }
  }

  void read_table(bool is_array, int depth) {
    if (depth > std::min(running->json.decode_depth, kDepthMax) || lua_checkstack(lua_, 3) == 0) {
      complain(lua_, "Found too many nested data structures (%d) at character %d", depth,
               static_cast<int>(at_));
    }
    const char end = is_array ? ']' : '}';
    lua_newtable(lua_);
    advance();
    if (kind_ == end) return;
    for (int index = 1;; ++index) {
      is_array ? lua_pushinteger(lua_, index) : read_key();
      read_value(depth);
      lua_rawset(lua_, -3);
      advance();
      if (kind_ == end) return;
      expect(',', is_array ? "comma or array end" : "comma or object end");
      advance();
    }
  }

  void read_key() {
    expect('"', "object key string");
    push_text(lua_, string_.text());
    advance();
    expect(':', "colon");
    advance();
  }

  lua_State* lua_;
  Text text_;
  std::size_t at_ = 0;
  // The present token.
  char kind_ = kEnd;
  std::size_t token_begin_ = 0;
  double number_ = 0;
  Buffer string_;
  const char* problem_ = "";
};

}  // namespace

int json_decode(lua_State* lua) {
  luaL_argcheck(lua, lua_gettop(lua) == 1, 1, "expected 1 argument");
  const Text text = text_argument(lua, 1);
  if (text.size() >= 2 && (text[0] == '\0' || text[1] == '\0')) {
    complain(lua, "JSON parser does not support UTF-16 or UTF-32");
  }
  JsonReader(lua, text).read_document();
  return 1;
}

}  // namespace store::scripts

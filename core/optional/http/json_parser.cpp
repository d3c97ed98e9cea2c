// Turns a text of RFC 8259 into the tokens of a Reader. A number keeps its spelling, because only
// the type of its field tells what it means (ADR 111).
#include <limits>

#include <absl/strings/ascii.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/http/detail/json_text.hpp>

#include "base/utf8.hpp"
#include "http/json_stand_ins.hpp"

namespace synod::json {

class Reader::Parser {
 public:
  Parser(Reader& reader, std::string_view text)
      : tokens_(reader.tokens_), texts_(reader.texts_), size_(text.size()), rest_(text) {}

  void whole_text() {
    const std::size_t valid = utf8::valid_bytes(rest_);
    if (valid < size_) rest_.remove_prefix(valid);
    require(valid == size_);
    take(kByteOrderMark);
    value(0);
    require(rest_.empty());
  }

 private:
  // Takes a value and the blanks around it.
  void value(std::size_t depth) {
    skip_blanks();
    if (rest_.starts_with('"')) {
      string();
    } else if (take("{")) {
      members(Kind::kObject, "}", depth + 1);
    } else if (take("[")) {
      members(Kind::kArray, "]", depth + 1);
    } else if (take("null")) {
      tokens_.push_back({Kind::kNull});
    } else if (take("true")) {
      tokens_.push_back({Kind::kTrue});
    } else if (take("false")) {
      tokens_.push_back({Kind::kFalse});
    } else {
      number();
    }
    skip_blanks();
  }

  void members(Kind kind, std::string_view end, std::size_t depth) {
    if (depth > kDepthMax)
      refuse("the JSON has more than " + std::to_string(kDepthMax) + " levels");
    const std::size_t place = tokens_.size();
    tokens_.push_back({kind});
    skip_blanks();
    while (!take(end)) {
      if (tokens_[place].size++ > 0) require(take(","));
      if (kind == Kind::kObject) {
        skip_blanks();
        string();
        skip_blanks();
        require(take(":"));
      }
      value(depth);
    }
    tokens_[place].at = static_cast<std::uint32_t>(tokens_.size());
  }

  void number() {
    const std::string_view all = rest_;
    take("-");
    if (!take("0")) digits();
    if (take(".")) digits();
    if (take("e") || take("E")) {
      if (!take("+")) take("-");
      digits();
    }
    const std::size_t first = texts_.size();
    texts_ += all.substr(0, all.size() - rest_.size());
    add_text(Kind::kNumber, first);
  }

  void digits() {
    const auto has_digit = [this] { return !rest_.empty() && absl::ascii_isdigit(rest_[0]); };
    require(has_digit());
    while (has_digit()) rest_.remove_prefix(1);
  }

  void string() {
    require(take("\""));
    const std::size_t first = texts_.size();
    for (;;) {
      const std::size_t plain = unescaped_json_bytes(rest_);
      texts_ += rest_.substr(0, plain);
      rest_.remove_prefix(plain);
      if (take("\"")) break;
      require(take("\\") && !rest_.empty());
      escape();
    }
    replace_stand_ins(first);
    add_text(Kind::kString, first);
  }

  // Takes what follows a backslash.
  void escape() {
    if (take("u")) {
      char32_t code = code_unit();
      if (code >> 10 == 0xd800 >> 10 && take("\\u")) {
        const char32_t low = code_unit();
        require(low >> 10 == 0xdc00 >> 10);
        code = 0x1'0000 + ((code & 0x3ff) << 10 | (low & 0x3ff));
      }
      require(utf8::is_character(code));
      return utf8::append(texts_, code);
    }
    const std::size_t place = std::string_view("n\"\\/bfrt").find(rest_[0]);
    require(place != std::string_view::npos);
    texts_ += "\n\"\\/\b\f\r\t"[place];
    rest_.remove_prefix(1);
  }

  char32_t code_unit() {
    std::uint16_t unit = 0;
    require(rest_.size() >= 4 && parse_whole(rest_.substr(0, 4), unit, 16));
    rest_.remove_prefix(4);
    return unit;
  }

  void replace_stand_ins(std::size_t first) {
    std::size_t to = texts_.find(kStandInStart, first);
    if (to == std::string::npos) return;
    for (std::string_view rest = std::string_view(texts_).substr(to); !rest.empty();) {
      const utf8::Character next = utf8::first_of(rest);
      texts_[to++] = is_stand_in(next.code) ? static_cast<char>(next.code) : rest[0];
      rest.remove_prefix(is_stand_in(next.code) ? next.bytes : 1);
    }
    texts_.resize(to);
  }

  void add_text(Kind kind, std::size_t first) {
    tokens_.push_back({kind, false, static_cast<std::uint32_t>(first),
                       static_cast<std::uint32_t>(texts_.size() - first)});
  }

  void skip_blanks() {
    while (take(" ") || take("\n") || take("\t") || take("\r")) continue;
  }

  bool take(std::string_view word) {
    const bool is_next = rest_.starts_with(word);
    if (is_next) rest_.remove_prefix(word.size());
    return is_next;
  }

  void require(bool is_right) const {
    if (!is_right) fail();
  }
  [[noreturn]] void fail() const {
    refuse("this is not JSON in UTF-8: the first mistake is near byte " +
           std::to_string(size_ - rest_.size() + 1));
  }

  std::vector<Token>& tokens_;
  std::string& texts_;
  std::size_t size_;  // Of the whole text.
  std::string_view rest_;
};

void Reader::parse(std::string_view text) {
  if (text.size() > std::numeric_limits<std::uint32_t>::max()) refuse("the JSON has 4 GiB or more");
  tokens_.reserve(16);
  texts_.reserve(text.size());
  levels_.reserve(4);
  Parser(*this, text).whole_text();
  levels_.emplace_back();
}

}  // namespace synod::json

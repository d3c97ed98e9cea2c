#include "store/scripts/pattern.hpp"

#include <utility>

#include <absl/strings/ascii.h>

namespace store::scripts {
namespace {

// `name` follows a "%". A capital letter means the opposite.
bool is_in_class(unsigned char byte, unsigned char name) {
  const auto is = [name](bool is_member) { return is_member != absl::ascii_isupper(name); };
  switch (absl::ascii_tolower(name)) {
    case 'a':
      return is(absl::ascii_isalpha(byte));
    case 'c':
      return is(absl::ascii_iscntrl(byte));
    case 'd':
      return is(absl::ascii_isdigit(byte));
    case 'l':
      return is(absl::ascii_islower(byte));
    case 'p':
      return is(absl::ascii_ispunct(byte));
    case 's':
      return is(absl::ascii_isspace(byte));
    case 'u':
      return is(absl::ascii_isupper(byte));
    case 'w':
      return is(absl::ascii_isalnum(byte));
    case 'x':
      return is(absl::ascii_isxdigit(byte));
    case 'z':
      return is(byte == 0);
    default:
      return byte == name;
  }
}

// A set stands for one byte: "a", ".", "%d" or "[^a-z%d]".
bool is_in_set(unsigned char byte, Text set) {
  spend(4 + 4 * set.size());
  const auto at = [set](std::size_t index) { return static_cast<unsigned char>(set[index]); };
  if (set[0] == '%') return is_in_class(byte, at(1));
  if (set[0] != '[') return set[0] == '.' || at(0) == byte;
  const bool is_negated = set[1] == '^';
  const std::size_t end = set.size() - 1;
  for (std::size_t i = is_negated ? 2 : 1; i < end; ++i) {
    bool is_listed = at(i) == byte;
    if (set[i] == '%') {
      is_listed = is_in_class(byte, at(++i));
    } else if (set[i + 1] == '-' && i + 2 < end) {
      is_listed = at(i) <= byte && byte <= at(i + 2);
      i += 2;
    }
    if (is_listed) return !is_negated;
  }
  return is_negated;
}

// "%b()", "%f[set]" and "%1" cannot be repeated.
bool begins_with_special(Text pattern) {
  return pattern.size() > 1 && pattern[0] == '%' &&
         (pattern[1] == 'b' || pattern[1] == 'f' || absl::ascii_isdigit(pattern[1]));
}

}  // namespace

Matcher::Matcher(lua_State* lua, Text subject, Text pattern)
    : lua_(lua), subject_(subject), pattern_(before_zero(pattern)) {
  spend(pattern_.size());
}

bool Matcher::take_anchor() {
  if (!pattern_.starts_with('^')) return false;
  pattern_.remove_prefix(1);
  return true;
}

bool Matcher::matches_at(std::size_t begin) {
  begin_ = begin;
  capture_count_ = 0;
  return match(begin, pattern_, 0);
}

void Matcher::push_capture(int index) const {
  if (index == 0 && !has_captures()) return push_text(lua_, whole());
  if (index >= capture_count_) complain(lua_, "invalid capture index");
  const auto [kind, begin, end] = captures_[index];
  if (kind == Capture::kOpen) complain(lua_, "unfinished capture");
  if (kind == Capture::kPosition) return lua_pushinteger(lua_, static_cast<lua_Integer>(begin + 1));
  push_text(lua_, subject_.substr(begin, end - begin));
}

int Matcher::push_captures() const {
  const int count = std::max(capture_count_, 1);
  luaL_checkstack(lua_, count, "too many captures");
  for (int i = 0; i < count; ++i) push_capture(i);
  return count;
}

// Whether the rest of the pattern matches from `at` on. If so, it has set the end of the match.
bool Matcher::match(std::size_t at, Text pattern, int depth) {
  spend(15);
  if (depth > kDepthMax) complain(lua_, "pattern too complex");
  while (!pattern.empty() && pattern != "$") {
    if (pattern[0] == '(' || pattern[0] == ')') return match_capture(at, pattern, depth + 1);
    if (begins_with_special(pattern)) {
      const std::optional<std::size_t> after = take_special(at, pattern);
      if (!after.has_value()) return false;
      at = *after;
      continue;
    }
    const Text set = take_set(pattern);
    if (!pattern.empty() && Text("?*+-").find(pattern[0]) != Text::npos) {
      return match_repeated(at, set, pattern[0], pattern.substr(1), depth + 1);
    }
    if (!fits(at++, set)) return false;
  }
  end_ = at;
  return pattern.empty() || at == subject_.size();
}

bool Matcher::match_capture(std::size_t at, Text pattern, int depth) {
  if (pattern[0] == '(') {
    if (capture_count_ == LUA_MAXCAPTURES) complain(lua_, "too many captures");
    const bool is_position = pattern.starts_with("()");
    captures_[capture_count_++] = {is_position ? Capture::kPosition : Capture::kOpen, at, at};
    if (match(at, pattern.substr(is_position ? 2 : 1), depth)) return true;
    --capture_count_;
    return false;
  }
  int index = capture_count_ - 1;
  while (index >= 0 && captures_[index].kind != Capture::kOpen) --index;
  if (index < 0) complain(lua_, "invalid pattern capture");
  captures_[index] = {Capture::kClosed, captures_[index].begin, at};
  if (match(at, pattern.substr(1), depth)) return true;
  captures_[index].kind = Capture::kOpen;
  return false;
}

bool Matcher::match_repeated(std::size_t at, Text set, char repeat, Text rest, int depth) {
  if (repeat == '-') {  // As few as possible.
    while (!match(at, rest, depth)) {
      if (!fits(at++, set)) return false;
    }
    return true;
  }
  std::size_t count = 0;
  while ((repeat != '?' || count == 0) && fits(at + count, set)) ++count;
  for (; count > 0; --count) {
    if (match(at + count, rest, depth)) return true;
  }
  return repeat != '+' && match(at, rest, depth);
}

// Returns where the subject goes on, if it fits.
std::optional<std::size_t> Matcher::take_special(std::size_t at, Text& pattern) const {
  spend(15);
  const char name = pattern[1];
  pattern.remove_prefix(2);
  if (name == 'b') {
    if (pattern.size() < 2) complain(lua_, "unbalanced pattern");
    return end_of_balanced(at, std::exchange(pattern, pattern.substr(2)));
  }
  if (name == 'f') {
    if (!pattern.starts_with('[')) complain(lua_, "missing '[' after '%%f' in pattern");
    const Text set = take_set(pattern);
    const char before = at > 0 ? subject_[at - 1] : '\0';
    const char after = at < subject_.size() ? subject_[at] : '\0';
    return !is_in_set(before, set) && is_in_set(after, set) ? std::optional(at) : std::nullopt;
  }
  const int index = name - '1';
  if (index < 0 || index >= capture_count_ || captures_[index].kind == Capture::kOpen) {
    complain(lua_, "invalid capture index");
  }
  const auto [kind, begin, end] = captures_[index];
  spend((end - begin) / 4);
  const bool is_repeated = subject_.substr(at).starts_with(subject_.substr(begin, end - begin));
  return kind == Capture::kClosed && is_repeated ? std::optional(at + end - begin) : std::nullopt;
}

std::optional<std::size_t> Matcher::end_of_balanced(std::size_t at, Text pair) const {
  if (!subject_.substr(at).starts_with(pair[0])) return std::nullopt;
  for (std::size_t open = 1; ++at < subject_.size();) {
    spend(3);
    if (subject_[at] != pair[1]) {
      open += subject_[at] == pair[0];
    } else if (--open == 0) {
      return at + 1;
    }
  }
  return std::nullopt;
}

Text Matcher::take_set(Text& pattern) const {
  std::size_t size = pattern[0] == '%' ? 2 : 1;
  if (size > pattern.size()) complain(lua_, "malformed pattern (ends with '%%')");
  if (pattern[0] == '[') {
    size = pattern.starts_with("[^") ? 2 : 1;
    do {  // The first member may be a "]".
      if (size >= pattern.size()) complain(lua_, "malformed pattern (missing ']')");
      size += pattern[size] == '%' ? 2 : 1;
      spend(2);
    } while (size >= pattern.size() || pattern[size] != ']');
    ++size;
  }
  return std::exchange(pattern, pattern.substr(size)).substr(0, size);
}

bool Matcher::fits(std::size_t at, Text set) const {
  return at < subject_.size() && is_in_set(subject_[at], set);
}

}  // namespace store::scripts

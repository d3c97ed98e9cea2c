// Lua's patterns. Lua's own matcher can take exponential time and overflow the stack, and no hook
// runs meanwhile. This one counts its steps and its depth.
#pragma once

#include <optional>

#include "store/scripts/library.hpp"

namespace store::scripts {

// All functions raise Lua errors.
class Matcher {
 public:
  // As in Lua 5.1, a zero ends the pattern.
  Matcher(lua_State* lua, Text subject, Text pattern);

  // Removes a "^" from the pattern's start, and returns whether there was one.
  bool take_anchor();
  // Whether a match begins at this offset.
  [[nodiscard]] bool matches_at(std::size_t begin);

  // These concern the last match. Without captures, the whole match counts as one.
  [[nodiscard]] std::size_t end() const { return end_; }
  [[nodiscard]] Text whole() const { return subject_.substr(begin_, end_ - begin_); }
  [[nodiscard]] bool has_captures() const { return capture_count_ > 0; }
  void push_capture(int index) const;
  int push_captures() const;  // NOLINT(modernize-use-nodiscard)

 private:
  struct Capture {
    enum Kind : std::uint8_t { kOpen, kClosed, kPosition };
    Kind kind;
    std::size_t begin, end;
  };

  bool match(std::size_t at, Text pattern, int depth);
  bool match_capture(std::size_t at, Text pattern, int depth);
  bool match_repeated(std::size_t at, Text set, char repeat, Text rest, int depth);
  [[nodiscard]] std::optional<std::size_t> take_special(std::size_t at, Text& pattern) const;
  [[nodiscard]] std::optional<std::size_t> end_of_balanced(std::size_t at, Text pair) const;
  [[nodiscard]] Text take_set(Text& pattern) const;
  [[nodiscard]] bool fits(std::size_t at, Text set) const;

  lua_State* lua_;
  Text subject_, pattern_;
  std::size_t begin_ = 0, end_ = 0;
  int capture_count_ = 0;
  Capture captures_[LUA_MAXCAPTURES];
};

}  // namespace store::scripts

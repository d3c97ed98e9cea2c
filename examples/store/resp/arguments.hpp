// Reads the words of a request, by position or one after the other.
#pragma once

#include <cstdint>

#include "store/resp/request_parser.hpp"

namespace store {

class Arguments {
 public:
  explicit Arguments(Words words) : words_(words) {}

  // Word 0 is the name of the command.
  [[nodiscard]] Text operator[](std::size_t index) const { return words_[index]; }
  [[nodiscard]] Words words() const { return words_; }

  // The following begin at word 1. If a word is missing, they throw a syntax error.
  [[nodiscard]] std::size_t left() const { return words_.size() - at_; }
  [[nodiscard]] Words rest() const { return words_.subspan(at_); }
  Text next() { return next(1)[0]; }
  Words next(std::size_t count) {
    require(count <= left(), kSyntaxError);
    at_ += count;
    return words_.subspan(at_ - count, count);
  }
  std::int64_t integer(Text error = kNoInteger) { return to_integer(next(), error); }
  std::int64_t at_least(std::int64_t min, Text error) {
    const std::int64_t number = integer(error);
    require(number >= min, error);
    return number;
  }
  // Takes the next word if it is `keyword`, and enough values follow.
  bool accept(Text keyword, std::size_t values = 0) {
    const bool is_next = left() > values && is(words_[at_], keyword);
    at_ += is_next;
    return is_next;
  }
  // The same, and it sets `is_given`.
  bool flag(Text keyword, bool& is_given) { return accept(keyword) && (is_given = true); }
  void expect(Text keyword, std::size_t values = 0) {
    require(accept(keyword, values), kSyntaxError);
  }
  // Takes one of two keywords, and returns whether it is the first.
  bool either(Text first, Text second) {
    if (accept(first)) return true;
    expect(second);
    return false;
  }
  void finish() const { require(left() == 0, kSyntaxError); }
  // Throws an error such as "ERR invalid expire time in 'set' command".
  void check(bool condition, Text complaint) const {
    if (!condition) fail("ERR " + std::string(complaint) + " '" + lower(words_[0]) + "' command");
  }
  void check_arity(bool is_right) const { check(is_right, "wrong number of arguments for"); }

 private:
  Words words_;
  std::size_t at_ = 1;
};

}  // namespace store

// Writes replies in RESP 2 or RESP 3.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "store/resp/text.hpp"

namespace store {

enum class Protocol : std::uint8_t { kResp2 = 2, kResp3 = 3 };

inline constexpr Text kReplyTooLarge = "ERR the reply would exceed 128 MiB: ask for less at a time";

class Reply {
 public:
  // Appends to `out`. Throws an Error if a string would make that longer than `bytes_max`.
  Reply(std::string& out, Protocol protocol, std::size_t bytes_max = std::string::npos)
      : out_(out), protocol_(protocol), bytes_max_(bytes_max) {}

  void ok() { out_ += "+OK\r\n"; }
  void status(Text text) { line('+', text); }
  void error(Text text) { line('-', text); }
  void integer(std::int64_t number) { header(':', number); }
  void score(double number);
  void string(Text text);
  void string_or_null(std::optional<Text> text) { text.has_value() ? string(*text) : null(); }
  void verbatim(Text text);
  void null() { out_ += is_resp3() ? "_\r\n" : "$-1\r\n"; }
  void null_array() { out_ += is_resp3() ? "_\r\n" : "*-1\r\n"; }

  // The elements follow each of these.
  void array(std::size_t size) { header('*', size); }
  void set(std::size_t size) { header(is_resp3() ? '~' : '*', size); }
  void push(std::size_t size) { header(is_resp3() ? '>' : '*', size); }
  void map(std::size_t size) { is_resp3() ? header('%', size) : array(2 * size); }
  // An array of pairs, which is flat in RESP 2. Call pair() before each.
  void pairs(std::size_t size) { array(is_resp3() ? size : 2 * size); }
  void pair() {
    if (is_resp3()) array(2);
  }

  void strings(const auto& texts) {
    array(std::size(texts));
    for (const Text text : texts) string(text);
  }
  [[nodiscard]] std::size_t string_count() const { return string_count_; }
  [[nodiscard]] bool is_resp3() const { return protocol_ == Protocol::kResp3; }

 private:
  void header(char kind, std::int64_t number);
  void line(char kind, Text text);

  std::string& out_;
  Protocol protocol_;
  std::size_t bytes_max_;
  std::size_t string_count_ = 0;
};

[[nodiscard]] std::string score_text(double score);

}  // namespace store

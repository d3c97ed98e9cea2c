// Splits a client's bytes into requests. The reader of hiredis lacks inline commands and limits,
// and is slower: see bench/resp_bench.cpp.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "store/limits.hpp"
#include "store/resp/text.hpp"

namespace store {

using Words = std::span<const Text>;

class RequestParser {
 public:
  // Returns the size of the request at the start of `input`, or 0 if it is incomplete. After 0, the
  // next input must begin with the same bytes: the parser goes on where it stopped. Throws an Error
  // if the bytes are no request.
  [[nodiscard]] std::size_t parse(Text input, std::size_t bytes_max = kRequestBytesMax);
  void restart() { checked_ = 0; }
  // After an Error with `is_limit`, the request is merely too long. Call this with the same input,
  // and then with what follows, to get past it. Returns how many bytes to drop.
  [[nodiscard]] std::size_t skip(Text input);
  [[nodiscard]] bool is_skipping() const { return is_skipping_; }
  // Frees the words of a long request.
  void release();
  // Valid until the input changes, or the next call. An empty line has no words.
  [[nodiscard]] Words words() const { return words_; }

 private:
  [[nodiscard]] bool parse_array(Text input, std::size_t bytes_max, bool keeps_words);
  [[nodiscard]] std::size_t parse_inline(Text input, std::size_t bytes_max);

  std::size_t checked_ = 0;   // The bytes of the request's header and its complete words.
  std::int64_t missing_ = 0;  // Its other words.
  bool is_skipping_ = false;
  std::vector<Text> words_;
  std::string unquoted_;  // The words of an inline command point here.
};

[[nodiscard]] std::string encode_request(Words words);

}  // namespace store

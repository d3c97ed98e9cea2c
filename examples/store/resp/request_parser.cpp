#include "store/resp/request_parser.hpp"

#include <charconv>
#include <limits>
#include <utility>

#include <absl/strings/ascii.h>

#include "store/resp/reply.hpp"

namespace store {
namespace {

constexpr Text kUnbalanced = "ERR Protocol error: unbalanced quotes in request";
constexpr Text kWrongCount = "ERR Protocol error: invalid multibulk length";
constexpr Text kWrongLength = "ERR Protocol error: invalid bulk length";
constexpr std::int64_t kRedisBulkBytesMax = 512 << 20;
constexpr std::size_t kCapacityKept = 256;

// A line such as "$5\r\n". Its size is 0 if it is incomplete.
struct Header {
  std::size_t size = 0;
  std::int64_t number = 0;
};

// Throws `too_long` for a line without an end, and `wrong` for one without a number.
Header any_header_in(Text input, char mark, Text too_long, Text wrong) {
  const std::size_t end = input.substr(0, kInlineBytesMax).find('\r');
  require(end != Text::npos || input.size() <= kInlineBytesMax, too_long);
  if (end == Text::npos || end + 2 > input.size()) return {};
  if (input[0] != mark)
    fail(std::string("ERR Protocol error: expected '") + mark + "', got '" + input[0] + "'");
  return {end + 2, to_integer(input.substr(1, end - 1), wrong)};
}

// The same. It reads a positive number of up to nine digits in one pass.
inline Header header_in(Text input, char mark, Text too_long, Text wrong) {
  const std::size_t end_max = std::min<std::size_t>(input.size(), 10);
  std::size_t end = 1;
  std::int64_t number = 0;
  for (; end < end_max && absl::ascii_isdigit(input[end]); ++end)
    number = 10 * number + (input[end] - '0');
  const bool is_usual = end > 1 && end + 2 <= input.size() && input[0] == mark && input[1] != '0' &&
                        input[end] == '\r';
  return is_usual ? Header{end + 2, number} : any_header_in(input, mark, too_long, wrong);
}

// One word of a request.
struct Bulk {
  std::size_t begin, length;
  [[nodiscard]] std::size_t size() const { return begin + length + 2; }
};

// Nothing if its header is incomplete.
inline std::optional<Bulk> bulk_in(Text input) {
  const auto [size, length] =
      header_in(input, '$', "ERR Protocol error: too big bulk count string", kWrongLength);
  if (size == 0) return std::nullopt;
  require(0 <= length && length <= kRedisBulkBytesMax, kWrongLength);
  return Bulk{size, static_cast<std::size_t>(length)};
}

Error too_long(std::size_t bytes_max) {
  if (bytes_max == kRequestBytesMax)
    return {"ERR a value may have at most 64 MiB, and a request 65 MiB", true};
  return {"ERR Protocol error: a request may have at most " + std::to_string(bytes_max) + " bytes"};
}

// `line` begins after a backslash.
char take_escaped(Text& line) {
  const char first = line[0];
  unsigned char byte = 0;
  const bool is_hex = first == 'x' && line.size() >= 3 &&
                      std::from_chars(&line[1], &line[1] + 2, byte, 16).ptr == &line[1] + 2;
  line.remove_prefix(is_hex ? 3 : 1);
  if (is_hex) return static_cast<char>(byte);
  const std::size_t named = Text("nrtba").find(first);
  return named == Text::npos ? first : "\n\r\t\b\a"[named];
}

// `line` begins after the opening quote.
void take_quoted(Text& line, char quote, std::string& out) {
  while (true) {
    require(!line.empty(), kUnbalanced);
    const char next = line[0];
    line.remove_prefix(1);
    if (next == quote) break;
    const bool escapes = next == '\\' && !line.empty() && (quote == '"' || line[0] == quote);
    out += escapes ? take_escaped(line) : next;
  }
  require(line.empty() || absl::ascii_isspace(line[0]), kUnbalanced);
}

void take_inline_word(Text& line, std::string& out) {
  while (!line.empty()) {
    const char next = line[0];
    line.remove_prefix(1);
    if (next == ' ' || next == '\t' || next == '\r') return;
    if (next == '"' || next == '\'') return take_quoted(line, next, out);
    out += next;
  }
}

}  // namespace

std::size_t RequestParser::parse(Text input, std::size_t bytes_max) {
  words_.clear();
  if (input.empty()) return 0;
  if (input[0] != '*') return parse_inline(input, std::min(bytes_max, kInlineBytesMax));
  // The input may have moved since the last call. So first find the end, and then the words.
  if (checked_ > 0 && !parse_array(input, bytes_max, false)) return 0;
  checked_ = 0;
  return parse_array(input, bytes_max, true) ? std::exchange(checked_, 0) : 0;
}

// Meanwhile, `checked_` counts the bytes up to the next word that have yet to be dropped.
std::size_t RequestParser::skip(Text input) {
  is_skipping_ = true;
  for (std::size_t dropped = 0;;) {
    const std::size_t step = std::min(checked_, input.size() - dropped);
    dropped += step;
    checked_ -= step;
    is_skipping_ = checked_ > 0 || missing_ > 0;
    if (checked_ > 0 || !is_skipping_) return dropped;
    const std::optional<Bulk> bulk = bulk_in(input.substr(dropped));
    if (!bulk.has_value()) return dropped;
    checked_ = bulk->size();
    --missing_;
  }
}

void RequestParser::release() {
  words_.clear();
  if (words_.capacity() > kCapacityKept) words_.shrink_to_fit();
  if (unquoted_.capacity() > kCapacityKept) std::string().swap(unquoted_);
}

bool RequestParser::parse_array(Text input, std::size_t bytes_max, bool keeps_words) {
  if (checked_ == 0) {
    const auto [size, count] =
        header_in(input, '*', "ERR Protocol error: too big mbulk count string", kWrongCount);
    if (size == 0) return false;
    require(count <= std::numeric_limits<std::int32_t>::max(), kWrongCount);
    missing_ = count;
    checked_ = size;
  }
  for (; missing_ > 0; --missing_) {
    const Text rest = input.substr(checked_);
    const std::optional<Bulk> bulk = bulk_in(rest);
    if (!bulk.has_value()) return false;
    const std::size_t size = bulk->size();
    if (bulk->length > kValueBytesMax || checked_ + size > bytes_max) throw too_long(bytes_max);
    if (rest.size() < size) return false;
    if (keeps_words) words_.push_back(rest.substr(bulk->begin, bulk->length));
    checked_ += size;
  }
  return true;
}

std::size_t RequestParser::parse_inline(Text input, std::size_t bytes_max) {
  const std::size_t end = input.substr(0, bytes_max).find('\n');
  if (end == Text::npos) {
    require(input.size() <= bytes_max, "ERR Protocol error: too big inline request");
    return 0;
  }
  unquoted_.clear();
  unquoted_.reserve(end);  // So the words do not move.
  for (Text line = input.substr(0, end); !line.empty();) {
    if (absl::ascii_isspace(line[0])) {
      line.remove_prefix(1);
      continue;
    }
    const std::size_t begin = unquoted_.size();
    take_inline_word(line, unquoted_);
    words_.push_back(Text(unquoted_).substr(begin));
  }
  return end + 1;
}

std::string encode_request(Words words) {
  std::string request;
  Reply(request, Protocol::kResp2).strings(words);
  return request;
}

}  // namespace store

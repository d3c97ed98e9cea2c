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

// A line such as "$5\r\n", without its end; nothing if it is incomplete.
std::optional<Text> header_in(Text input, Text too_long) {
  const std::size_t end = input.substr(0, kInlineBytesMax).find('\r');
  require(end != Text::npos || input.size() <= kInlineBytesMax, too_long);
  if (end == Text::npos || end + 2 > input.size()) return std::nullopt;
  return input.substr(0, end);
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

void RequestParser::release() {
  words_.clear();
  if (words_.capacity() > kCapacityKept) words_.shrink_to_fit();
  if (unquoted_.capacity() > kCapacityKept) std::string().swap(unquoted_);
}

bool RequestParser::parse_array(Text input, std::size_t bytes_max, bool keeps_words) {
  if (checked_ == 0) {
    const auto header = header_in(input, "ERR Protocol error: too big mbulk count string");
    if (!header.has_value()) return false;
    missing_ = to_integer(header->substr(1), kWrongCount);
    require(missing_ <= std::numeric_limits<std::int32_t>::max(), kWrongCount);
    checked_ = header->size() + 2;
  }
  for (; missing_ > 0; --missing_) {
    const Text rest = input.substr(checked_);
    const auto header = header_in(rest, "ERR Protocol error: too big bulk count string");
    if (!header.has_value()) return false;
    if (rest[0] != '$')
      fail(std::string("ERR Protocol error: expected '$', got '") + rest[0] + "'");
    const std::int64_t length = to_integer(header->substr(1), kWrongLength);
    require(0 <= length && length <= kRedisBulkBytesMax, kWrongLength);
    const std::size_t size = header->size() + length + 4;
    if (checked_ + size > bytes_max) {
      fail("ERR Protocol error: a request may have at most " + std::to_string(bytes_max) +
           " bytes");
    }
    if (rest.size() < size) return false;
    if (keeps_words) words_.push_back(rest.substr(header->size() + 2, length));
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

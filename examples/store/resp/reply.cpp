#include "store/resp/reply.hpp"

#include <charconv>

namespace store {

void Reply::score(double number) {
  is_resp3() ? line(',', score_text(number)) : string(score_text(number));
}

void Reply::string(Text text) {
  if (out_.size() + text.size() > bytes_max_) throw Error{std::string(kReplyTooLarge), true};
  ++string_count_;
  header('$', text.size());
  out_.reserve(out_.size() + text.size() + 2);
  out_ += text;
  out_ += "\r\n";
}

void Reply::verbatim(Text text) {
  if (!is_resp3()) return string(text);
  header('=', text.size() + 4);
  out_.append("txt:").append(text).append("\r\n");
}

void Reply::header(char kind, std::int64_t number) {
  char text[24] = {kind};
  char* end = std::to_chars(text + 1, std::end(text) - 2, number).ptr;
  *end++ = '\r';
  *end++ = '\n';
  out_.append(text, end - text);
}

void Reply::line(char kind, Text text) {
  text = text.substr(0, text.find_last_not_of("\r\n") + 1);
  out_ += kind;
  for (const char each : text) out_ += each == '\r' || each == '\n' ? ' ' : each;
  out_ += "\r\n";
}

std::string score_text(double score) {
  char text[32];
  return {text, std::to_chars(text, std::end(text), score, std::chars_format::general, 17).ptr};
}

}  // namespace store

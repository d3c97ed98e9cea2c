#include <algorithm>
#include <utility>

#include <synod/text.hpp>

#include "base/utf8.hpp"

namespace synod {
namespace {

// In a pattern, "a" stands for a visible ASCII character or white space.
struct TextSignature {
  std::string_view pattern;
  std::size_t unit_bytes;
  bool is_big_endian;
};
constexpr std::size_t kTextSignatureBytes = 4;
constexpr TextSignature kTextSignatures[] = {
    {{"\xff\xfe\0\0", 4}, 4, false}, {{"\0\0\xfe\xff", 4}, 4, true}, {"\xff\xfe", 2, false},
    {"\xfe\xff", 2, true},           {{"a\0a\0", 4}, 2, false},      {{"\0a\0a", 4}, 2, true}};

bool fits_signature(char wanted, char found) {
  const bool is_ascii = (found >= ' ' && found <= '~') || (found >= '\t' && found <= '\r');
  return wanted == 'a' ? is_ascii : wanted == found;
}

}  // namespace

void TextDecoder::add(std::string_view bytes, std::string& text) {
  undecoded_ += bytes;
  if (unit_bytes_ == 0) {
    // A short line must not wait for the next one. After a mark, its "\n" is half a character.
    const bool has_line = undecoded_.ends_with('\n') && !undecoded_.starts_with("\xff\xfe");
    if (undecoded_.size() < kTextSignatureBytes && !has_line) return;
    choose_encoding();
  }
  decode(text);
}

void TextDecoder::finish(std::string& text) {
  if (unit_bytes_ == 0) choose_encoding();
  decode(text);
  if (!std::exchange(undecoded_, {}).empty() || high_surrogate_ != 0) {
    high_surrogate_ = 0;
    put_unit(utf8::kReplacement, text);
  }
  if (held_ != "\r") text += held_;
  held_.clear();
}

void TextDecoder::choose_encoding() {
  unit_bytes_ = 1;
  for (const TextSignature& each : kTextSignatures) {
    const std::string_view start = std::string_view(undecoded_).substr(0, each.pattern.size());
    if (!std::ranges::equal(each.pattern, start, fits_signature)) continue;
    unit_bytes_ = each.unit_bytes;
    is_big_endian_ = each.is_big_endian;
    return;
  }
}

void TextDecoder::decode(std::string& text) {
  std::size_t at = 0;
  for (; at + unit_bytes_ <= undecoded_.size(); at += unit_bytes_) {
    char32_t unit = 0;
    for (std::size_t i = 0; i < unit_bytes_; ++i) {
      const char byte = undecoded_[at + (is_big_endian_ ? i : unit_bytes_ - 1 - i)];
      unit = unit << 8 | static_cast<unsigned char>(byte);
    }
    unit_bytes_ == 1 ? put_byte(undecoded_[at], text) : put_unit(unit, text);
  }
  undecoded_.erase(0, at);
}

void TextDecoder::put_unit(char32_t unit, std::string& text) {
  const auto put = [&](char32_t code) {
    for (const char byte : utf8::encode(utf8::is_character(code) ? code : utf8::kReplacement)) {
      put_byte(byte, text);
    }
  };
  if (const char32_t high = std::exchange(high_surrogate_, 0); high != 0) {
    if (unit >= 0xdc00 && unit < 0xe000) {
      return put(0x1'0000 + ((high - 0xd800) << 10) + (unit - 0xdc00));
    }
    put(utf8::kReplacement);
  }
  if (unit >= 0xd800 && unit < 0xdc00) {
    high_surrogate_ = unit;
  } else {
    put(unit);
  }
}

void TextDecoder::put_byte(char byte, std::string& text) {
  if (is_at_line_start_ && utf8::kByteOrderMark.starts_with(held_ + byte)) {
    held_ += byte;
    if (held_ == utf8::kByteOrderMark) held_.clear();
    return;
  }
  if (byte != '\n' || held_ != "\r") text += held_;
  held_.clear();
  (byte == '\r' ? held_ : text) += byte;
  is_at_line_start_ = byte == '\n';
}

std::string decode_text(std::string_view bytes) {
  std::string text;
  TextDecoder decoder;
  decoder.add(bytes, text);
  decoder.finish(text);
  if (text.find('\n') == text.npos) std::ranges::replace(text, '\r', '\n');
  return text;
}

}  // namespace synod

// JSON has only Unicode, but a std::string may hold any bytes. So each byte that is not UTF-8 has a
// character for private use that stands in for it (ADR 111). If such a character is itself in a
// string, each of its four bytes gets a stand-in, so that every string is read back as it was.
#pragma once

#include <string_view>

namespace synod::json {

// In UTF-8, each stand-in begins with these bytes.
inline constexpr std::string_view kStandInStart = "\xf4\x8f";

constexpr bool is_stand_in(char32_t code) { return code >= 0x10'fe80 && code <= 0x10'feff; }

// Requires: the byte is not ASCII. It is the lowest byte of the result.
constexpr char32_t stand_in_for(char byte) { return 0x10'fe00 + static_cast<unsigned char>(byte); }

}  // namespace synod::json

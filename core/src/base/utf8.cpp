#include "base/utf8.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>

namespace synod::utf8 {
namespace {

// The grammar of RFC 3629, section 4, as an automaton. A state is the place of its six bits in a
// row of kNextStates, so a step is one shift, and mixed text costs no mispredicted branches.
enum State : std::uint8_t {
  kBroken = 0,
  kWhole = 6,
  kLacksOne = 12,
  kLacksTwo = 18,
  kLacksThree = 24,
  kAfterE0 = 30,
  kAfterED = 36,
  kAfterF0 = 42,
  kAfterF4 = 48,
};

constexpr std::array<std::uint64_t, 256> kNextStates = [] {
  std::array<std::uint64_t, 256> rows = {};
  const auto allow = [&rows](State from, std::size_t first, std::size_t last, State to) {
    for (std::size_t byte = first; byte <= last; ++byte) rows[byte] |= std::uint64_t{to} << from;
  };
  allow(kWhole, 0x00, 0x7f, kWhole);
  allow(kWhole, 0xc2, 0xdf, kLacksOne);
  allow(kWhole, 0xe0, 0xe0, kAfterE0);
  allow(kWhole, 0xe1, 0xec, kLacksTwo);
  allow(kWhole, 0xed, 0xed, kAfterED);
  allow(kWhole, 0xee, 0xef, kLacksTwo);
  allow(kWhole, 0xf0, 0xf0, kAfterF0);
  allow(kWhole, 0xf1, 0xf3, kLacksThree);
  allow(kWhole, 0xf4, 0xf4, kAfterF4);
  allow(kAfterE0, 0xa0, 0xbf, kLacksOne);
  allow(kAfterED, 0x80, 0x9f, kLacksOne);
  allow(kAfterF0, 0x90, 0xbf, kLacksTwo);
  allow(kAfterF4, 0x80, 0x8f, kLacksTwo);
  allow(kLacksThree, 0x80, 0xbf, kLacksTwo);
  allow(kLacksTwo, 0x80, 0xbf, kLacksOne);
  allow(kLacksOne, 0x80, 0xbf, kWhole);
  return rows;
}();

using Block = std::array<std::uint64_t, 4>;

bool is_ascii_block(const char* bytes) {
  Block words;
  std::memcpy(words.data(), bytes, sizeof(words));
  return ((words[0] | words[1] | words[2] | words[3]) & 0x8080'8080'8080'8080) == 0;
}

}  // namespace

std::size_t valid_bytes(std::string_view text) {
  std::size_t valid = 0;
  std::uint64_t state = kWhole;  // Only its lowest six bits count.
  for (std::size_t at = 0; at < text.size() && state % 64 != kBroken;) {
    const std::size_t end = std::min(at + sizeof(Block), text.size());
    if (valid == at && end - at == sizeof(Block) && is_ascii_block(&text[at])) valid = at = end;
    while (at < end) {
      state = kNextStates[static_cast<unsigned char>(text[at++])] >> state % 64;
      valid = state % 64 == kWhole ? at : valid;
    }
  }
  return valid;
}

}  // namespace synod::utf8

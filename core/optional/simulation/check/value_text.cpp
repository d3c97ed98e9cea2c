#include <synod/simulation/detail/value_text.hpp>

#include <algorithm>

#include <synod/detail/encoding/number_text.hpp>

namespace synod::simulation {

std::string hexadecimal(std::span<const std::byte> bytes, std::size_t shown_max) {
  std::string text = "0x";
  for (const std::byte byte : bytes.first(std::min(shown_max, bytes.size()))) {
    text += hex_text("", std::to_integer<unsigned>(byte), 2);
  }
  return bytes.size() > shown_max ? text + "…" : text;
}

std::string first_difference(std::span<const std::byte> here, std::span<const std::byte> there) {
  const auto [a, b] = std::mismatch(here.begin(), here.end(), there.begin(), there.end());
  const auto at = static_cast<std::size_t>(a - here.begin());
  constexpr std::size_t kShown = 8;
  return "from byte " + std::to_string(at) + " on " + hexadecimal(here.subspan(at), kShown) +
         " here and " + hexadecimal(there.subspan(at), kShown) + " there";
}

}  // namespace synod::simulation

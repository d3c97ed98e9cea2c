#include "remembered.hpp"

#include <charconv>
#include <random>
#include <string>

namespace calculator {

std::optional<OperationId> parse_operation_id(std::string_view text) {
  constexpr std::size_t kHalf = 16;
  std::string digits(text);
  for (const std::size_t dash : {23U, 18U, 13U, 8U}) {
    if (text.size() == 2 * kHalf + 4 && text[dash] == '-') digits.erase(dash, 1);
  }
  const auto read = [&digits](std::size_t from, std::uint64_t& half) {
    const char* const begin = digits.data() + from;
    return std::from_chars(begin, begin + kHalf, half, 16).ptr == begin + kHalf;
  };
  OperationId id;
  const bool is_read = digits.size() == 2 * kHalf && read(0, id.high) && read(kHalf, id.low);
  return is_read && !id.is_nil() ? std::optional(id) : std::nullopt;
}

std::string random_operation_id() {
  std::random_device device;
  std::string digits(32, '0');
  for (char& digit : digits) digit = "0123456789abcdef"[device() % 16];
  return digits;
}

}  // namespace calculator

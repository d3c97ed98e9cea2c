#include <synod/dated_key.hpp>

#include <chrono>
#include <cstdint>
#include <format>

#include "host/shared/system_seed.hpp"

namespace synod {

// RFC 9562 puts the milliseconds since 1970 first. The digit 7 is the version, and the two highest
// bits of the next group are the variant.
std::string make_dated_key() {
  const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  const auto date = static_cast<std::uint64_t>(now.time_since_epoch().count());
  const std::uint64_t bits = system_seed();
  return std::format("{:08x}-{:04x}-7{:03x}-{:04x}-{:012x}", date >> 16, date & 0xffff,
                     bits & 0xfff, 0x8000 | (bits >> 50), system_seed() >> 16);
}

}  // namespace synod

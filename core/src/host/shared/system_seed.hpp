// Random bits from the system, for callers that have no seed.
#pragma once

#include <unistd.h>

#include <cstdint>
#include <random>

namespace synod {

[[nodiscard]] inline std::uint64_t system_seed() {
  // This needs no descriptor, but a sandbox may forbid it.
  if (std::uint64_t seed = 0; ::getentropy(&seed, sizeof(seed)) == 0) return seed;
  // Its constructor asks the processor for its features, which is slow in a virtual machine.
  thread_local std::random_device device;
  return (std::uint64_t{device()} << 32) ^ device();
}

}  // namespace synod

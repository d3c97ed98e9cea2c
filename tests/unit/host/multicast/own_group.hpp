#pragma once

#include <unistd.h>

#include <string>

namespace synod {

// A multicast group that no other test process uses: its address contains the id of this process.
inline std::string own_group(int number) {
  const auto process = static_cast<unsigned>(getpid());
  return "239." + std::to_string(128 + (process >> 16)) + "." + std::to_string(process >> 8 & 255) +
         "." + std::to_string(process & 255) + ":" + std::to_string(19'000 + number);
}

}  // namespace synod

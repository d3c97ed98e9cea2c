// How a node describes itself to clients.
#pragma once

#include <string>

#include "store/resp/text.hpp"

namespace store {

struct Address {
  // Splits "host:port" or "[address]:port".
  [[nodiscard]] static Address of(Text text);

  Text host, port;
};

// Forty hexadecimal digits that change with each start of the process.
[[nodiscard]] const std::string& run_id();

}  // namespace store

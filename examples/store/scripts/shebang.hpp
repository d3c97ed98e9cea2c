// A script's optional first line, such as "#!lua flags=no-writes,allow-stale".
#pragma once

#include "store/resp/text.hpp"

namespace store::scripts {

struct Shebang {
  std::size_t bytes = 0;  // Without the line's end. 0 if there is no such line.
  bool forbids_writes = false;
  bool allows_oom = false;
};

// Throws an Error if the line is invalid.
[[nodiscard]] Shebang shebang_of(Text source);

}  // namespace store::scripts

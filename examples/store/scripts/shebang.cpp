#include "store/scripts/shebang.hpp"

#include <algorithm>

#include "store/resp/request_parser.hpp"

namespace store::scripts {
namespace {

void set_flag(Shebang& shebang, Text flag) {
  if (flag == "no-writes") {
    shebang.forbids_writes = true;
  } else if (flag == "allow-oom") {
    shebang.allows_oom = true;
  } else if (flag != "allow-stale" && flag != "no-cluster" && flag != "allow-cross-slot-keys") {
    fail("ERR Unexpected flag in script shebang: " + excerpt(flag));
  }
}

}  // namespace

Shebang shebang_of(Text source) {
  if (!source.starts_with("#!")) return {};
  Shebang shebang{.bytes = source.find('\n')};
  require(shebang.bytes < source.find('\0'), "ERR Invalid script shebang");
  RequestParser line;  // The words have quotes as in an inline command.
  try {
    (void)line.parse(source);
  } catch (const Error&) {
    fail("ERR Invalid engine in script shebang");
  }
  if (line.words()[0] != "#!lua") {
    fail("ERR Unexpected engine in script shebang: " + excerpt(line.words()[0]));
  }
  constexpr Text kFlags = "flags=";
  for (const Text option : line.words().subspan(1)) {
    if (!option.starts_with(kFlags)) fail("ERR Unknown lua shebang option: " + excerpt(option));
    if (option == kFlags) continue;
    for (std::size_t begin = kFlags.size(), end = 0; end < option.size(); begin = end + 1) {
      end = std::min(option.find(',', begin), option.size());
      set_flag(shebang, option.substr(begin, end - begin));
    }
  }
  return shebang;
}

}  // namespace store::scripts

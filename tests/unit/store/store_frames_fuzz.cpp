// libFuzzer: the parser finds the same request however the bytes are split, in bounded memory.
#include "store/resp/request_parser.hpp"
#include "support/allocation_bound.hpp"

namespace store {
namespace {

void parse_frame(Text input) {
  RequestParser split, whole;
  std::size_t size = 0;
  try {
    // A word of one letter takes a view, in a vector that grows.
    const synod::testing::AllocationBound bound(input.size(), {.factor = 26});
    size = split.parse(input.substr(0, input.size() / 2));
    if (size == 0) size = split.parse(input);
  } catch (const Error&) {
    return;
  }
  if (size > input.size() || whole.parse(input) != size) std::abort();
  if (size > 0 && !std::ranges::equal(split.words(), whole.words())) std::abort();
}

}  // namespace
}  // namespace store

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  store::parse_frame({reinterpret_cast<const char*>(bytes), size});
  return 0;
}

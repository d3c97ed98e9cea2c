// libFuzzer: the parser finds the same request however the bytes are split, in bounded memory.
#include "store/resp/request_parser.hpp"
#include "support/allocation_bound.hpp"

namespace store {
namespace {

// The size of the request, or the error. Beforehand, the parser sees a copy of the first `cut`
// bytes.
std::string outcome_of(RequestParser& parser, Text input, std::size_t cut) {
  // A word of one letter takes a view, in a vector that grows.
  const synod::testing::AllocationBound bound(input.size(), {.factor = 26});
  try {
    (void)parser.parse(std::string(input.substr(0, cut)));
    return std::to_string(parser.parse(input));
  } catch (const Error& error) {
    return error.text;
  }
}

// How much the parser drops of a request that is too long, if that arrives in two pieces.
std::string skipped_of(Text input, std::size_t cut) {
  RequestParser parser;
  try {
    try {
      return std::to_string(parser.parse(input));
    } catch (const Error& error) {
      if (!error.is_limit) throw;
    }
    std::size_t dropped = parser.skip(input.substr(0, cut));
    if (parser.is_skipping()) dropped += parser.skip(input.substr(dropped));
    return std::to_string(dropped);
  } catch (const Error& error) {
    return error.text;
  }
}

void parse_frame(Text input) {
  RequestParser split, whole;
  const std::string outcome = outcome_of(whole, input, 0);
  if (outcome_of(split, input, input.size() / 2) != outcome) std::abort();
  if (skipped_of(input, input.size() / 2) != skipped_of(input, 0)) std::abort();
  if (parse_integer(outcome) > 0 && !std::ranges::equal(split.words(), whole.words())) std::abort();
}

}  // namespace
}  // namespace store

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  store::parse_frame({reinterpret_cast<const char*>(bytes), size});
  return 0;
}

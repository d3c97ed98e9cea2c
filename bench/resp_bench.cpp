// The store's request parser, as a ratio to the reader of hiredis, on a pipeline of 16 SETs.
#include <array>

#include <hiredis/hiredis.h>

#include "ratio_timer.hpp"
#include "store/resp/request_parser.hpp"

namespace store {
namespace {

void parse_requests(benchmark::State& state) {
  constexpr std::size_t kRequests = 16;
  const std::string value(state.range(0), 'x');
  std::string input;
  for (std::size_t i = 0; i < kRequests; ++i)
    input += encode_request(std::array<Text, 3>{"SET", "key:000000012345", value});
  RequestParser parser;
  redisReader* const reader = redisReaderCreate();
  std::size_t words = 0;
  const auto own = [&] {
    for (Text rest = input; !rest.empty(); words += parser.words().size())
      rest.remove_prefix(parser.parse(rest));
  };
  const auto hiredis = [&] {
    redisReaderFeed(reader, input.data(), input.size());
    for (void* request = nullptr;
         redisReaderGetReply(reader, &request) == REDIS_OK && request != nullptr;) {
      words += static_cast<redisReply*>(request)->elements;
      freeReplyObject(request);
    }
  };
  synod::bench::RatioTimer timer(state);
  for (auto _ : state) timer.once(own, hiredis);
  if (words != 2 * 3 * kRequests * state.iterations()) state.SkipWithError("words are missing");
  redisReaderFree(reader);
}

BENCHMARK(parse_requests)->Arg(3)->Arg(256)->UseManualTime();

}  // namespace
}  // namespace store

BENCHMARK_MAIN();

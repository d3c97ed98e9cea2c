// libFuzzer: any bytes as a script, a shebang, JSON, MessagePack, a format of struct and a pattern.
// Each runs twice, and must do the same.
#include <cstdlib>

#include "store/resp/request_parser.hpp"
#include "store/store.hpp"

namespace store {
namespace {

// They get the input, and its two halves.
constexpr Text kReaders[] = {
    "local value = cjson.decode(ARGV[1]) return {cjson.encode(value), value}",
    "return {cmsgpack.pack(cmsgpack.unpack(ARGV[1])), cmsgpack.unpack_one(ARGV[1], 1)}",
    "return {struct.pack(ARGV[2], struct.unpack(ARGV[2], ARGV[3])), struct.size(ARGV[2])}",
    "return {ARGV[3]:find(ARGV[2]), ARGV[3]:gsub(ARGV[2], ARGV[3]), ARGV[3]:gmatch(ARGV[2])()}"};

void run_as(std::size_t kind, Text input) {
  const Text first = input.substr(0, input.size() / 2), second = input.substr(first.size());
  const std::string own = (kind == std::size(kReaders) ? "#!lua " : "") + std::string(input);
  const Text script = kind < std::size(kReaders) ? kReaders[kind] : own;
  // Among writes, a read gets only a millisecond of work.
  const Batch batch{
      encode_request(std::array<Text, 6>{"EVAL_RO", script, "0", input, first, second})};
  const auto outcome = [&batch] {
    Store::Local local;
    std::string replies =
        Store()
            .apply({.round = synod::RoundNum(1), .id = {}, .version = Store::kVersion}, batch,
                   local)
            .replies;
    return std::pair(std::move(replies), local.work);
  };
  if (const auto first_outcome = outcome(); first_outcome != outcome()) std::abort();
}

}  // namespace
}  // namespace store

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  if (size > 0) store::run_as(bytes[0] % 6, {reinterpret_cast<const char*>(bytes) + 1, size - 1});
  return 0;
}

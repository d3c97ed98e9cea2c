// libFuzzer: any bytes as a log entry, a piece of a snapshot, a packed value, a pattern and
// numbers.
#include "local_node.hpp"

namespace store {
namespace {

void read_as(std::uint8_t kind, Text input) {
  LocalNode node;
  const Text first = input.substr(0, input.size() / 2), second = input.substr(first.size());
  if (kind == 0) {
    Store::Entry entry;
    if (synod::decode_value(std::as_bytes(std::span(input)), entry).empty()) node.apply(entry);
  } else if (kind == 1) {
    node.state.restore(Piece(input));
    (void)rest_of(node.state.freeze());
    node.apply(Batch{"KEYS *\nSORT '' ALPHA\nHGETALL ''\nFLUSHALL\n"});
  } else if (kind == 2) {
    (void)matches(first, second);
    (void)decimal_sum(to_float(first), to_float(second));
  } else {
    unpack(input, *empty_value(static_cast<Type>(kind - 3)));
  }
}

}  // namespace
}  // namespace store

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  try {
    if (size > 0)
      store::read_as(bytes[0] % 9, {reinterpret_cast<const char*>(bytes) + 1, size - 1});
  } catch (const std::runtime_error&) {
  } catch (const std::out_of_range&) {
  } catch (const store::Error&) {
  }
  return 0;
}

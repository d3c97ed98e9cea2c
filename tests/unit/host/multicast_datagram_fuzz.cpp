// Any bytes, with a right checksum, as datagrams for one joiner.
#include <synod/check.hpp>
#include <synod/checksum.hpp>

#include <algorithm>

#include "host/multicast_parts.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  using namespace synod;
  using namespace synod::multicast_detail;
  constexpr std::uint64_t kBytesMax = 1000;
  Joiner joiner(kBytesMax / 2, kBytesMax);
  Timestamp now;
  ByteReader in(std::as_bytes(std::span(input, size)));
  while (in.ok() && in.left() > 0) {
    // A sound header, so that the fuzzer spends its time on what follows.
    Bytes bytes;
    encode({ClusterId(1), NodeId(1), Incarnation(1), {0xef00'0001, 7000}, {}, Want{}}, bytes);
    bytes.resize(bytes.size() - 8);
    ByteWriter out(bytes);
    const std::size_t length = in.u8();
    out.raw(in.raw(std::min(length, in.left())));
    out.u32(crc32c(bytes));
    Datagram datagram;
    if (decode(bytes, datagram) != Reading::kSound) continue;
    if (const Part* const part = std::get_if<Part>(&datagram.content)) {
      (void)joiner.add(datagram.from, *part, true, now);
    }
    now = now.after(Joiner::kPatience);
    (void)joiner.take_requests(now);
    SYNOD_CHECK(joiner.bytes() <= kBytesMax, "the joiner holds too much");
  }
  return 0;
}

// Any bytes, with a right checksum, as datagrams for one joiner.
#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>

#include <algorithm>

#include "host/multicast_parts.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  using namespace synod;
  using namespace synod::multicast_detail;
  constexpr std::uint64_t kBytesMax = 4000;
  Joiner joiner(300, kBytesMax);
  Timestamp now;
  ByteReader in(std::as_bytes(std::span(input, size)));
  while (in.ok() && in.left() > 0) {
    // A sound header, so that the fuzzer spends its time on what follows.
    Bytes bytes;
    encode({ClusterId(1), NodeId(1), Incarnation(1), {0xef00'0001, 7000}, {}, Want{}}, bytes);
    bytes.resize(bytes.size() - 9);
    ByteWriter out(bytes);
    const std::size_t length = in.u8();
    out.raw(in.raw(std::min(length, in.left())));
    out.u32(crc32c(bytes));
    Datagram datagram;
    if (decode(bytes, datagram) != Reading::kSound) continue;
    if (std::holds_alternative<Part>(datagram.content) ||
        std::holds_alternative<Gone>(datagram.content)) {
      joiner.add(datagram, static_cast<Joiner::Interest>(datagram.to.size() % 3), now);
    }
    now = now.after(Joiner::kPatience);
    (void)joiner.take_requests(now);
    (void)joiner.take_frames();
    SYNOD_CHECK(joiner.bytes() <= kBytesMax, "the joiner holds too much");
  }
  return 0;
}

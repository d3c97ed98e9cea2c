// Any bytes, with a right checksum, as datagrams for one joiner.
#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>

#include <algorithm>

#include "host/multicast/multicast_parts.hpp"
#include "support/allocation_bound.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  using namespace synod;
  using namespace synod::multicast_detail;
  constexpr std::uint64_t kBytesMax = 4000;
  Joiner joiner(300, kBytesMax);
  Timestamp now;
  ByteReader in(std::as_bytes(std::span(input, size)));
  // A sound header, so that the fuzzer spends its time on what follows.
  Bytes header;
  encode({ClusterId(1), NodeId(1), Incarnation(1), {0xef00'0001, 7000}, {}, Want{}}, header);
  header.resize(header.size() - 9);
  std::vector<Bytes> datagrams;
  std::size_t received = 0;
  while (in.ok() && in.left() > 0) {
    Bytes& bytes = datagrams.emplace_back(header);
    ByteWriter out(bytes);
    const std::size_t length = in.u8();
    out.raw(in.raw(std::min(length, in.left())));
    out.u32(crc32c(bytes));
    received += bytes.size();
  }
  const testing::AllocationBound bound(received);
  for (const Bytes& kept : datagrams) {
    const Bytes bytes = kept;  // Ends with this turn, so the joiner must not refer to it.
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

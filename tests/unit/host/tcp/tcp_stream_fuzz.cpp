// A hello, and a stream of frames that arrives in reads of any size.
#include <synod/detail/check.hpp>
#include <synod/wire.hpp>

#include "host/tcp/tcp_frames.hpp"
#include "host/tcp/tcp_hello.hpp"
#include "host/tcp/tcp_parts.hpp"
#include "support/allocation_bound.hpp"
#include "support/fuzz_input.hpp"

namespace {

using namespace synod;
using namespace synod::tcp_detail;
using namespace synod::testing;

constexpr NodeId kSender(2);

// The payloads share a copy of the body, and a vote keeps up to 64 sections, however short.
constexpr testing::Allowance kWithVote{.factor = 17, .constant = 1024 + 64 * sizeof(VoteSection)};

void fuzz_hello(ByteReader& in) {
  const Hello self{kOldestLiveFormat, ClusterId(1), NodeId(1), Incarnation(1), 1};
  auto bytes = encode_hello(self);
  forge(bytes, in);
  damage(bytes, in);
  const AllocationBound bound(bytes.size());
  Hello hello;
  if (decode_hello(bytes, hello) != HelloStatus::kSound)
    return (void)describe_other_protocol(bytes);
  SYNOD_CHECK(encode_hello(hello) == bytes, "a hello has one form");
}

void add_frame(ByteReader& in, Bytes& stream) {
  static const Bytes sample = [] {
    Bytes frame;
    encode_frame({ClusterId(1), kSender, Incarnation(1)}, Message(), frame);
    return frame;
  }();
  // docs/formats/wire.md gives the offsets.
  std::byte header[kFrameHeaderBytes];
  std::memcpy(header, sample.data(), sizeof(header));
  header[6] = std::byte{in.u8()};
  const std::span<const std::byte> body = take_chunk(in);
  const auto length = static_cast<std::uint32_t>(body.size());
  const std::uint32_t sum = crc32c(body);
  std::memcpy(header + 8, &length, sizeof(length));
  std::memcpy(header + 36, &sum, sizeof(sum));
  forge(header, in);
  ByteWriter(stream).raw(header);
  ByteWriter(stream).raw(body);
}

// Sends the first `size` bytes of the stream as two parts.
void cut_into_parts(std::size_t size, Bytes& stream) {
  size = std::min(size, stream.size());
  if (size < 2) return;
  const std::size_t half = size / 2;
  const PartHead first = encode_part_head(half);
  const PartHead second = encode_part_head(size - half);
  stream.insert(stream.begin() + static_cast<std::ptrdiff_t>(half), second.begin(), second.end());
  stream.insert(stream.begin(), first.begin(), first.end());
}

void read_stream(std::span<const std::byte> rest, std::size_t read_max, const Limits& limits) {
  const AllocationBound bound(rest.size(), kWithVote);
  TcpFrames frames(limits, 64);
  std::vector<Received> received;
  while (!rest.empty()) {
    const std::span<std::byte> room = frames.room();
    SYNOD_CHECK(!room.empty(), "there is always room for a read");
    const std::size_t count = std::min({room.size(), rest.size(), read_max});
    std::memcpy(room.data(), rest.data(), count);
    rest = rest.subspan(count);
    frames.filled(count);
    if (frames.take(kSender, received).fault != StreamFault::kNone) return;
    received.clear();
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  ByteReader in(std::as_bytes(std::span(input, size)));
  const std::size_t read_max = 13 + 4 * std::size_t{in.u8()};
  const Limits limits = in.u8() % 2 == 0 ? Limits{} : Limits{.frame_bytes_max = 100};
  fuzz_hello(in);
  Bytes stream;
  for (int count = in.u8() % 4; count >= 0; --count) add_frame(in, stream);
  damage(stream, in);
  read_stream(stream, read_max, limits);
  cut_into_parts(stream.size() - std::min<std::size_t>(in.u8(), stream.size()), stream);
  damage(stream, in);
  read_stream(stream, read_max, limits);
  return 0;
}

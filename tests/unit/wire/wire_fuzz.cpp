// libFuzzer: whatever comes in, decoding ends in a value or an error; and a value has one form.
#include <synod/wire.hpp>

#include <algorithm>
#include <cstdlib>

#include "support/allocation_bound.hpp"
#include "wire/codec.hpp"

namespace {

using namespace synod;

// The payloads share a copy of the body, and a vote keeps up to 64 sections, however short.
constexpr testing::Allowance kWithVote{.factor = 17, .constant = 1024 + 64 * sizeof(VoteSection)};

void expect(bool holds) {
  if (!holds) std::abort();
}

// As it came: hardly ever past the checksum, which is the point.
void fuzz_frame(std::span<const std::byte> input) {
  const Limits limits;
  const testing::AllocationBound bound(input.size(), kWithVote);
  std::size_t size = 0;
  const FrameStatus status = peek_frame(input, limits, size);
  expect(size <= limits.frame_bytes_max);
  if (status == FrameStatus::kReady) (void)decode_frame(nullptr, input.first(size), limits);
}

// Behind the checksum.
void fuzz_body(std::uint8_t kind, std::span<const std::byte> body, PayloadSource payloads) {
  const Limits limits;
  if (!wire::is_known_kind(kind)) return;
  Bytes encoded;
  encoded.reserve(body.size());
  const testing::AllocationBound bound(body.size(), kWithVote);
  Message message;
  if (!wire::decode_body(kind, body, std::move(payloads), limits, message)) return;

  wire::write_body(message, 0, encoded);
  // Of a vote what does not fit is dropped; anything else comes out as it went in.
  expect(encoded.size() <= body.size());
  if (encoded.size() == body.size()) {
    expect(std::equal(encoded.begin(), encoded.end(), body.begin()));
  }
}

void fuzz_record(std::span<const std::byte> input) {
  Bytes encoded;
  encoded.reserve(input.size());
  const testing::AllocationBound bound(input.size());
  ByteReader in(input);
  const std::optional<Record> record = decode_record(in);
  if (!record) return;
  ByteWriter out(encoded);
  encode_record(*record, out);
  expect(encoded.size() == input.size() - in.left());
  expect(std::equal(encoded.begin(), encoded.end(), input.begin()));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  const auto input = std::as_bytes(std::span(bytes, size));
  fuzz_frame(input);
  fuzz_record(input);
  if (input.empty()) return 0;
  const auto body = input.subspan(1);
  fuzz_body(bytes[0], body, synod::PayloadSource(nullptr, body));
  // A packed run repeats its input, so only copies show that an entry has one encoding.
  fuzz_body(bytes[0], body, synod::PayloadSource::of_copies());
  return 0;
}

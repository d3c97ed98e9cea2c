// The content of a snapshot: its sections, the library's head, the components, and a sample state.
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>

#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/window.hpp>
#include <synod/detail/snapshot_loader.hpp>
#include <synod/detail/state_adapter.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"
#include "support/allocation_bound.hpp"
#include "support/fuzz_input.hpp"

namespace {

using namespace synod;
using namespace synod::testing;

struct Sample {
  using Entry = std::uint8_t;
  using Outcome = bool;
  Outcome apply(const ApplyContext& /*context*/, const Entry& /*entry*/) { return true; }
  auto components() { return std::tie(leases, membership, window); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(names, numbers);
  }

  Leases leases;
  Membership membership;
  Window window;
  std::vector<std::string> names;
  std::map<std::string, std::vector<std::uint32_t>> numbers;
};

void fuzz_head(std::span<const std::byte> head) {
  const AllocationBound bound(head.size());
  (void)protocol::decode_head(RoundNum(ByteReader(head).varint()), head);
}

void fuzz_component(Component&& component, std::span<const std::byte> bytes) {
  const Payload saved = Payload::copy_of(bytes);
  const AllocationBound bound(bytes.size());
  (void)component.load(saved);
}

void fuzz_sections(ByteReader& in) {
  const std::size_t part_bytes = 7 + std::size_t{in.u8()};
  Bytes bytes;
  ByteWriter out(bytes);
  out.u8(kNewestFormat);
  for (int count = in.u8() % 3; count >= 0; --count) {
    const std::span<const std::byte> section = take_chunk(in);
    out.u64(section.size());
    out.raw(section);
  }
  out.u64(0);  // The loader leaves the seal to its caller.
  damage(bytes, in);

  StateAdapter<Sample> state(nullptr);
  const AllocationBound bound(bytes.size());
  SnapshotLoader loader(state, {RoundNum(1), bytes.size()});
  while (!loader.is_done()) {
    const SnapshotRange range = loader.next(part_bytes);
    loader.add(std::span(bytes).subspan(range.offset, range.size));
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  ByteReader in(std::as_bytes(std::span(input, size)));
  const int part = in.u8() % 5;
  if (part == 0) fuzz_head(in.raw(in.left()));
  if (part == 1) fuzz_component(Leases(), in.raw(in.left()));
  if (part == 2) fuzz_component(Membership(), in.raw(in.left()));
  if (part == 3) fuzz_component(Window(), in.raw(in.left()));
  if (part == 4) fuzz_sections(in);
  return 0;
}

// The dearest leases: many empty lines.
extern "C" int LLVMFuzzerInitialize(int* /*count*/, char*** /*arguments*/) {
  Bytes lines;
  ByteWriter(lines).varint(1000);
  lines.resize(lines.size() + 3000);
  fuzz_component(Leases(), lines);
  return 0;
}

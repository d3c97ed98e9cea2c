// The items of a shared journal: a start replays them, and then a compaction copies the live ones.
#include <cstdlib>
#include <optional>

#include "groups/journal/replay.hpp"
#include "support/allocation_bound.hpp"
#include "support/fuzz_input.hpp"

namespace {

using namespace synod;
using namespace synod::groups::shared_format;
using namespace synod::testing;

// An exception to the factor 16: even an item of five bytes becomes a whole Item in two growing
// vectors, or a group, and a record of one byte becomes a whole Record.
constexpr Allowance kAllowance{.factor = 3 * sizeof(Record), .constant = 2048};

void require(bool holds) {
  if (!holds) std::abort();
}

void check_groups(const GroupTable& table) {
  std::uint64_t bytes = 0;
  for (const auto& [id, group] : table.groups()) {
    bytes += group.bytes;
    require(group.replaceable_memory() <= group.memory);
    std::uint64_t index = group.writes.empty() ? 0 : group.writes.front().index;
    for (const Item& write : group.writes) {
      require(write.index == index++);
      std::vector<Record> records;
      (void)append_records(write, records);
    }
  }
  require(bytes == table.bytes());
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  std::vector<Record> records;
  for (ByteReader in(std::as_bytes(std::span(input, size))); in.left() > 0;) {
    Entry entry;
    entry.payload = Payload::copy_of(take_chunk(in));
    records.emplace_back(AcceptedRecord{{RoundNum(1), {}, entry}});
  }
  const AllocationBound bound(size, kAllowance);
  GroupTable table;
  if (!replay(std::move(records), table).ok()) return 0;
  check_groups(table);
  std::vector<Payload> copies;
  std::uint64_t copied = 0;
  require(!table.collect({}, UINT64_MAX, UINT64_MAX, copies, copied).has_value());
  require(copied <= table.bytes());
  return 0;
}

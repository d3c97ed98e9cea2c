#include "protocol/values/packed_entries.hpp"

#include <cstring>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/fields.hpp>

#include "base/blank_payload.hpp"
#include "protocol/values/head_pattern.hpp"

namespace synod {
namespace {

std::size_t encoded_size(const Entry& entry) {
  Measure measure;
  FieldWriter(measure).put(entry);
  return measure.size();
}

}  // namespace

PackedEntries::PackedEntries(Payload bytes, std::size_t count)
    : bytes_(std::move(bytes)), room_(std::allocator<Entry>().allocate(count), count) {}

PackedEntries::~PackedEntries() { std::allocator<Entry>().deallocate(room_.data(), room_.size()); }

EntryRun PackedEntries::run_of(const std::shared_ptr<const PackedEntries>& entries) {
  EntryRun run(entries, entries->room_.first(entries->size_));
  run.declare_packed();
  return run;
}

// The encoding of each entry ends with its payload.
Payload EntryRun::encoding() const {
  SYNOD_CHECK(is_packed(), "only a packed run keeps its encoding");
  const Entry& first = *begin();
  const std::byte* const from = std::to_address(first.payload.bytes().end()) - encoded_size(first);
  const std::byte* const to = std::to_address((*this)[size() - 1].payload.bytes().end());
  PayloadOwner* const owner = first.payload.owner();
  if (owner != nullptr) owner->hold();
  return Payload::adopt({from, to}, owner);
}

EntryRun packed(EntryRun run) {
  if (run.size() < 2 || run.is_packed()) return run;
  HeadPattern pattern(run[0]);
  Measure measure;
  std::size_t head_bytes = 0;
  for (const Entry& entry : run) {
    if (entry.payload.size() >= kLoanBytesMin) return run;
    pattern.fit(entry);
    head_bytes += pattern.size();
    FieldWriter(measure).put(entry.payload);
  }
  const std::size_t size = head_bytes + measure.size();
  BlankPayload encoding = blank_payload(size + HeadPattern::kBytes);
  const auto entries = std::make_shared<PackedEntries>(std::move(encoding.payload), run.size());
  std::byte* at = encoding.bytes.data();
  for (const Entry& entry : run) {
    pattern.fit(entry);
    const std::span<const std::byte> payload = entry.payload.bytes();
    prefetch_ahead(at, pattern.size() + payload.size());
    at = put_varint(payload.size(), pattern.write(entry.id.number, at));
    entries->add(entry, entry.id.number, {at, payload.size()});
    if (!payload.empty()) std::memcpy(at, payload.data(), payload.size());
    at += payload.size();
  }
  SYNOD_CHECK(at == encoding.bytes.data() + size, "what is written is what was measured");
  return PackedEntries::run_of(entries);
}

}  // namespace synod

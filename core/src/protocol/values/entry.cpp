#include <algorithm>

#include <synod/detail/check.hpp>
#include <synod/fields.hpp>
#include <synod/log_time.hpp>

#include "base/thread_blocks.hpp"

namespace synod {

EntryRun::EntryRun(Entry entry)
    : first_(std::allocate_shared<Entry>(BlockAllocator<Entry>(), std::move(entry))), size_(1) {}

EntryRun::EntryRun(std::vector<Entry> entries) : size_(static_cast<std::uint32_t>(entries.size())) {
  if (entries.empty()) return;
  // A run may be retained for long, and the limits do not count unused capacity.
  if (entries.capacity() > 2 * entries.size()) entries.shrink_to_fit();
  const auto owner = std::make_shared<std::vector<Entry>>(std::move(entries));
  first_ = {owner, owner->data()};
}

EntryRun::EntryRun(std::initializer_list<Entry> entries) : EntryRun(std::vector(entries)) {}

EntryRun EntryRun::slice(std::size_t offset, std::size_t count) const {
  SYNOD_CHECK(offset <= size() && count <= size() - offset, "a slice lies within its run");
  EntryRun part;
  part.first_ = {first_, begin() + offset};
  part.size_ = static_cast<std::uint32_t>(count);
  part.is_packed_ = is_packed_;
  return part;
}

bool operator==(const EntryRun& a, const EntryRun& b) { return std::ranges::equal(a, b); }

std::vector<PlacedRun> runs_of(std::span<const PlacedEntry> entries) {
  std::vector<PlacedRun> runs;
  for (auto next = entries.begin(); next != entries.end();) {
    const PlacedEntry& first = *next;
    const auto is_apart = [](const PlacedEntry& one, const PlacedEntry& other) {
      return other.coord != one.coord || other.round != one.round.plus(1);
    };
    const auto last = std::adjacent_find(next, entries.end(), is_apart);
    const auto end = last == entries.end() ? last : last + 1;
    if (end - next == 1) {
      runs.emplace_back(first.round, first.coord, EntryRun(next++->entry));
      continue;
    }
    std::vector<Entry> run;
    run.reserve(end - next);
    for (; next != end; ++next) run.push_back(next->entry);
    runs.emplace_back(first.round, first.coord, std::move(run));
  }
  return runs;
}

std::vector<PlacedEntry> entries_of(const PlacedRun& run) {
  std::vector<PlacedEntry> entries;
  for (RoundNum at = run.first; at < run.end(); at = at.next()) entries.push_back(run.placed(at));
  return entries;
}

Payload encode(const Readmit& readmit) { return to_payload(readmit); }
bool decode(const Payload& payload, Readmit& readmit) {
  return from_bytes(payload.bytes(), readmit);
}

Payload encode(const MembersChange& change) { return to_payload(change); }
bool decode(const Payload& payload, MembersChange& change) {
  return from_bytes(payload.bytes(), change);
}

// A step without an overlap has the bytes of the formats before 11.
Payload encode(const TimeStep& step) {
  Bytes bytes;
  ByteWriter out(bytes);
  FieldWriter(out).put(step);
  if (step.overlap > Duration::zero()) FieldWriter(out).put(step.overlap);
  return Payload::copy_of(bytes);
}
bool decode(const Payload& payload, TimeStep& step) {
  ByteReader in(payload.bytes());
  TimeStep read;
  FieldReader(in).get(read);
  const bool has_overlap = in.left() > 0;
  if (has_overlap) FieldReader(in).get(read.overlap);
  const bool is_sound = in.done() && has_overlap == (read.overlap > Duration::zero()) &&
                        read.overlap <= kTimeResolution;
  if (is_sound) step = read;
  return is_sound;
}

}  // namespace synod

#include "simulation/checkers/space_watch.hpp"

#include <algorithm>

#include <synod/journal.hpp>

#include "journal/format.hpp"
#include "journal/reuse/sectors.hpp"
#include "node/storage/write_queue.hpp"
#include "simulation/faults/disk_audit.hpp"

namespace synod::simulation {
namespace {

// The headers of a batch and of its segment, and padding.
constexpr std::uint64_t kBatchOverhead = 256;

struct Usage {
  std::uint64_t snapshots = 0;  // Also unfinished ones.
  std::uint64_t segments = 0;
  std::vector<std::string> empty_segments;
  std::string last_written;  // The newest segment that is not empty.
  std::uint64_t spares = 0;
  std::uint64_t reserved = 0;
  std::uint64_t written = 0;
};

// Files that a start has set aside are the operator's.
Usage usage_of(const SimulatedDisk& disk) {
  Usage usage;
  for (const std::string& name : disk.names()) {
    if (name.starts_with("snapshot")) ++usage.snapshots;
    if (!name.starts_with("segment")) continue;
    if (journal_format::is_temporary(name)) {
      ++usage.spares;
      continue;
    }
    const std::uint64_t written = used_bytes(name, *disk.content(name));
    ++usage.segments;
    if (written == 0) usage.empty_segments.push_back(name);
    if (written > 0) usage.last_written = std::max(usage.last_written, name);
    usage.reserved += disk.content(name)->size();
    usage.written += written;
  }
  return usage;
}

// The most that a batch takes in a padded segment: each sector begins with a stamp.
std::uint64_t stored_bytes_max(const WriteBatch& batch, std::uint64_t sector) {
  std::uint64_t bytes = kBatchOverhead;
  for (const Record& record : batch.records) bytes += size_of(record);
  return (bytes / (sector - journal_format::kStampBytes) + 1) * sector;
}

std::string too_many(std::uint64_t found, std::uint64_t max, const std::string& what) {
  if (found <= max) return {};
  return " keeps " + std::to_string(found) + " " + what + ", and may keep " + std::to_string(max) +
         ".";
}

}  // namespace

std::string SpaceWatch::check_start(const Loaded& loaded) {
  const Usage usage = usage_of(disk_);
  snapshot_ = loaded.snapshot.value_or(SavedSnapshot{});
  const bool lacks_snapshot = loaded.loss.has_value() && loaded.loss->snapshot > RoundNum(0);
  for (const std::string& name : usage.empty_segments) {
    if (lacks_snapshot && name < usage.last_written) kept_empty_segments_.push_back(name);
  }
  stretches_.back().bytes = usage.written + kBatchOverhead + disk_.sector_bytes();
  for (const Record& record : loaded.records) {
    if (holds_entry(record)) stretches_.back().entry_bytes += size_of(record);
  }
  std::string spares = too_many(usage.spares, 0, "spare segments after a start");
  if (loaded.loss.has_value()) return spares;  // A start keeps damaged files as they are.
  const std::uint64_t slack = kBatchOverhead + disk_.sector_bytes();
  return spares + too_many(usage.snapshots, 1, "snapshots after a start") +
         too_many(usage.reserved - usage.written, segment_bytes_ + usage.segments * slack,
                  "unused bytes after a start");
}

void SpaceWatch::written(const WriteBatch& batch) {
  if (batch.checkpoint) stretches_.push_back({batch.checkpoint_round});
  refused_bytes_ = 0;
  Stretch& last = stretches_.back();
  last.bytes += stored_bytes_max(batch, disk_.sector_bytes());
  for (const Record& record : batch.records) {
    if (holds_entry(record) && !batch.checkpoint) last.entry_bytes += size_of(record);
  }
}

void SpaceWatch::refused(const WriteBatch& batch) {
  refused_bytes_ = std::max(refused_bytes_, stored_bytes_max(batch, disk_.sector_bytes()));
}

std::string SpaceWatch::check_files() {
  while (stretches_.size() > 1 && stretches_[1].checkpoint <= snapshot_.round)
    stretches_.pop_front();
  std::uint64_t needed = refused_bytes_;
  for (const Stretch& stretch : stretches_) needed += stretch.bytes;
  Usage usage = usage_of(disk_);
  for (const std::string& kept : kept_empty_segments_) std::erase(usage.empty_segments, kept);
  return too_many(usage.snapshots, 3, "snapshots") +
         too_many(usage.empty_segments.size(), 1, "empty segments") +
         too_many(usage.spares, JournalOptions().spare_segments_max, "spare segments") +
         too_many(usage.written, needed, "bytes of batches");
}

std::string SpaceWatch::check_log(std::uint64_t snapshot_every_bytes, bool takes_stubs) const {
  if (snapshot_every_bytes == 0) return {};
  return too_many(stretches_.back().entry_bytes,
                  std::max(snapshot_every_bytes, takes_stubs ? 0 : snapshot_.size / 2),
                  "bytes of entries since its last snapshot");
}

}  // namespace synod::simulation

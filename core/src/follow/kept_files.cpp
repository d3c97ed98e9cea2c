#include "follow/kept_files.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "follow/catalog_survey.hpp"
#include "follow/kept_format.hpp"
#include "journal/steps.hpp"

namespace synod::follow {

void KeptFiles::open(const journal_format::JournalParts& parts, const journal_format::Tail& tail,
                     std::optional<SavedSnapshot> snapshot, Done done) {
  constexpr std::uint64_t kSweepBytes = 32u << 20;
  parts_.emplace(parts);
  sweeper_ = std::make_shared<journal_format::Sweeper>(parts.files, kSweepBytes);
  memory_ = tail.incarnation;
  survey_catalog(parts, tail,
                 while_open([this, snapshot, done = std::move(done)](Surveyed found) mutable {
                   catalog_ = std::move(found.catalog);
                   for (const std::string& name : found.useless) remove(name);
                   // Also if there is a copy: a crash may have torn it.
                   snapshot.has_value() ? on_saved(*snapshot, std::move(done)) : done();
                 }));
}

void KeptFiles::close() {
  parts_.reset();
  sweeper_.reset();
}

void KeptFiles::on_durable(const journal_format::Tail& tail, std::optional<RoundNum> checkpoint) {
  memory_ = tail.incarnation;
  catalog_.last_batch = tail.batch;
  if (!catalog_.segments.contains(tail.segment)) {
    catalog_.segments[tail.segment] = {
        journal_format::segment_name(tail.segment), tail.batch,
        tail.batch == 1 ? checkpoint.value_or(RoundNum(0)) : checkpoint};
  }
  if (listener_) listener_();
}

// --- Heads ---------------------------------------------------------------------------------------

void KeptFiles::on_saved(const SavedSnapshot& snapshot, Done done) {
  is_copying_ = true;
  read_head(snapshot, SnapshotSections(snapshot.size), 0, std::move(done));
}

void KeptFiles::read_head(const SavedSnapshot& snapshot, SnapshotSections sections,
                          std::uint64_t offset, Done done) {
  constexpr std::uint64_t kReadBytes = 256u << 10;
  const SnapshotRange range{snapshot.round, offset, std::min(kReadBytes, snapshot.size - offset)};
  auto on_read = [this, snapshot, sections = std::move(sections), end = offset + range.size,
                  done = std::move(done)](const absl::StatusOr<Payload>& read) mutable {
    if (!read.ok()) return end_copy(snapshot.round, 0, std::move(done));
    std::span<const std::byte> bytes = read->bytes();
    if (const std::optional<Bytes> section = sections.next(bytes)) {
      return write_head(snapshot.round, *section, std::move(done));
    }
    if (sections.is_malformed() || end == snapshot.size) {
      return end_copy(snapshot.round, 0, std::move(done));
    }
    read_head(snapshot, std::move(sections), end, std::move(done));
  };
  parts_->snapshots->read(range, while_open(std::move(on_read)));
}

void KeptFiles::write_head(RoundNum round, const Bytes& section, Done done) {
  const std::optional<protocol::SnapshotHead> head = protocol::decode_head(round, section);
  if (!head.has_value()) return end_copy(round, 0, std::move(done));
  catalog_.digests[round] = head->digest;
  const Payload file =
      Payload::of(head_file({parts_->owner, round, 0, 0, memory_}, head->digest, section));
  const std::string name = head_name(round);
  remove(name);
  files().create(name, 0, [](const absl::Status& /*the write fails too*/) {});
  files().write(
      name, 0, file.bytes(), true,
      while_open([this, round, file, done = std::move(done)](const absl::Status& status) mutable {
        end_copy(round, status.ok() ? file.size() : 0, std::move(done));
      }));
}

// Without a file (`bytes` is 0), a later start would not know that readers from below may cross a
// snapshot here. So no such reader may be left.
void KeptFiles::end_copy(RoundNum round, std::uint64_t bytes, Done done) {
  is_copying_ = false;
  catalog_.digests.try_emplace(round, 0);
  if (bytes > 0) {
    catalog_.head_bytes[round] = bytes;
  } else {
    catalog_.head_bytes.erase(round);
    while (has_kept_segment()) drop_to_next_start();
    drop_heads_below(round);
  }
  prune();
  if (listener_) listener_();
  done();
}

void KeptFiles::drop_heads_below(RoundNum round) {
  while (!catalog_.digests.empty() && catalog_.digests.begin()->first < round) {
    const RoundNum oldest = catalog_.digests.begin()->first;
    remove(head_name(oldest));
    catalog_.head_bytes.erase(oldest);
    catalog_.digests.erase(oldest);
  }
}

// --- Segments ------------------------------------------------------------------------------------

// If the new name fails, the next start finds the segment under its old one.
bool KeptFiles::take(const std::string& name, std::uint64_t bytes) {
  const auto sequence = journal_format::segment_sequence(name);
  const auto found = catalog_.segments.find(sequence.value_or(0));
  if (found == catalog_.segments.end()) return false;
  found->second.name = name_of({*sequence, bytes});
  found->second.kept_bytes = bytes;
  files().rename(name, found->second.name,
                 while_open([this, name, sequence = *sequence](const absl::Status& status) {
                   const auto kept = catalog_.segments.find(sequence);
                   if (!status.ok() && kept != catalog_.segments.end()) kept->second.name = name;
                 }));
  prune();
  return true;
}

void KeptFiles::release(RoundNum through) {
  released_ = std::max(released_, through);
  prune();
}

void KeptFiles::make_room() {
  if (parts_.has_value() && has_kept_segment()) drop_to_next_start();
}

std::uint64_t KeptFiles::bytes() const {
  return catalog_.bytes() + (sweeper_ != nullptr ? sweeper_->bytes() : 0);
}

void KeptFiles::prune() {
  if (!is_ready()) return;
  const std::uint64_t needed = catalog_.start_for(released_).value_or(ReplayStart()).segment;
  while (has_kept_segment()) {
    const auto& [sequence, first] = *catalog_.segments.begin();
    const bool is_useful = first.begins_after.has_value() && sequence >= needed;
    if (is_useful && catalog_.bytes() <= bytes_max_) break;
    drop_to_next_start();
  }
}

bool KeptFiles::has_kept_segment() const {
  return !catalog_.segments.empty() && catalog_.segments.begin()->second.kept_bytes > 0;
}

// A reader can begin only at a checkpoint, and with a head that is not older.
void KeptFiles::drop_to_next_start() {
  do {
    const CatalogSegment& first = catalog_.segments.begin()->second;
    sweeper_->remove(first.name, first.kept_bytes);
    catalog_.segments.erase(catalog_.segments.begin());
  } while (has_kept_segment() && !catalog_.segments.begin()->second.begins_after.has_value());
  RoundNum lowest = catalog_.digests.empty() ? RoundNum(0) : catalog_.digests.rbegin()->first;
  for (const auto& [sequence, segment] : catalog_.segments) {
    lowest = std::min(lowest, segment.begins_after.value_or(lowest));
  }
  drop_heads_below(lowest);
}

void KeptFiles::remove(const std::string& name) {
  files().remove(name, [](const absl::Status& /*the next start tries again*/) {});
}

}  // namespace synod::follow

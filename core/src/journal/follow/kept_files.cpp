#include "journal/follow/kept_files.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "journal/follow/catalog_survey.hpp"
#include "journal/follow/kept_format.hpp"
#include "journal/steps.hpp"
#include "node/shared/descriptors.hpp"

namespace synod::follow {

void KeptFiles::open(const journal_format::JournalParts& parts, const journal_format::Tail& tail,
                     std::optional<SavedSnapshot> snapshot, Done done) {
  constexpr std::uint64_t kSweepBytes = 32u << 20;
  parts_.emplace(parts);
  sweeper_ =
      std::make_shared<journal_format::Sweeper>(parts.files, kSweepBytes, parts.segments->spares());
  memory_ = tail.incarnation;
  survey_catalog(parts, tail,
                 while_open([this, snapshot, done = std::move(done)](Surveyed found) mutable {
                   catalog_ = std::move(found.catalog);
                   for (const std::string& name : found.useless) remove(name);
                   if (!snapshot.has_value()) keep_beginning();
                   snapshot.has_value() ? on_saved(*snapshot, std::move(done)) : done();
                 }));
}

void KeptFiles::close() {
  parts_.reset();
  sweeper_.reset();
  after_copy_ = nullptr;
}

void KeptFiles::on_durable(const journal_format::Tail& tail, std::optional<RoundNum> checkpoint) {
  memory_ = tail.incarnation;
  catalog_.last_batch = tail.batch;
  if (!catalog_.segments.contains(tail.segment)) {
    catalog_.segments[tail.segment] = {
        journal_format::segment_name(tail.segment), tail.batch,
        tail.batch == 1 ? checkpoint.value_or(RoundNum(0)) : checkpoint};
  }
  tell_listeners();
}

void KeptFiles::tell_listeners() const {
  if (listener_) listener_();
  if (peers_listener_) peers_listener_();
}

// --- Heads ---------------------------------------------------------------------------------------

// Not if the journal has had a snapshot, and lost it. Without the file, a later start only refuses
// readers from round 0.
void KeptFiles::keep_beginning() {
  const auto has_checkpoint = [](const auto& each) {
    return each.second.begins_after > RoundNum(0);
  };
  if (!catalog_.digests.empty() || std::ranges::any_of(catalog_.segments, has_checkpoint)) return;
  if (std::exchange(catalog_.has_beginning, true)) return;
  files().create(std::string(kBeginningName), 0, [](const absl::Status& /*status*/) {});
}

void KeptFiles::on_replacing(Done done) {
  if (!uncopied_.has_value()) return done();
  after_copy_ = [this, done = std::move(done)]() mutable {
    if (const auto uncopied = std::exchange(uncopied_, {})) give_up_below(uncopied->round);
    done();
  };
  if (!is_copying_) on_saved(SavedSnapshot(*uncopied_), [] {});
}

void KeptFiles::on_saved(const SavedSnapshot& snapshot, Done done) {
  is_copying_ = true;
  uncopied_ = snapshot;
  if (catalog_.head_bytes.contains(snapshot.round)) return check_head(snapshot, std::move(done));
  read_head(snapshot, SnapshotSections(snapshot.size), 0, std::move(done));
}

// A crash may have torn the file.
void KeptFiles::check_head(const SavedSnapshot& snapshot, Done done) {
  auto on_read = [this, snapshot,
                  done = std::move(done)](const absl::StatusOr<Bytes>& file) mutable {
    if (file.ok() && head_in(*file, snapshot.round).has_value()) {
      return sync_head(snapshot, std::move(done));
    }
    read_head(snapshot, SnapshotSections(snapshot.size), 0, std::move(done));
  };
  files().read(head_name(snapshot.round), while_open(std::move(on_read)));
}

// After a kill, the file may be only in the page cache.
void KeptFiles::sync_head(const SavedSnapshot& snapshot, Done done) {
  auto on_synced = [this, snapshot, done = std::move(done)](const absl::Status& status) mutable {
    if (status.ok()) return end_copy(snapshot.round, std::move(done));
    read_head(snapshot, SnapshotSections(snapshot.size), 0, std::move(done));
  };
  files().write(head_name(snapshot.round), 0, {}, true, while_open(std::move(on_synced)));
}

void KeptFiles::read_head(const SavedSnapshot& snapshot, SnapshotSections sections,
                          std::uint64_t offset, Done done) {
  constexpr std::uint64_t kReadBytes = 256u << 10;
  const SnapshotRange range{snapshot.round, offset, std::min(kReadBytes, snapshot.size - offset)};
  auto on_read = [this, snapshot, sections = std::move(sections), end = offset + range.size,
                  done = std::move(done)](const absl::StatusOr<Payload>& read) mutable {
    if (!read.ok()) return end_copy(snapshot.round, std::move(done));
    std::span<const std::byte> bytes = read->bytes();
    if (const std::optional<Bytes> section = sections.next(bytes)) {
      return copy_head(snapshot.round, *section, std::move(done));
    }
    if (sections.is_malformed() || end == snapshot.size) {
      return end_copy(snapshot.round, std::move(done));
    }
    read_head(snapshot, std::move(sections), end, std::move(done));
  };
  parts_->snapshots->read(range, while_open(std::move(on_read)));
}

void KeptFiles::copy_head(RoundNum round, const Bytes& section, Done done) {
  const std::optional<protocol::SnapshotHead> head = protocol::decode_head(round, section);
  if (!head.has_value()) return end_copy(round, std::move(done));
  catalog_.digests[round] = head->digest;
  catalog_.head_bytes.erase(round);
  const Bytes file = head_file({parts_->owner, round, 0, 0, memory_}, head->digest, section);
  write_head(round, Payload::copy_of(file), std::move(done));
}

void KeptFiles::write_head(RoundNum round, const Payload& file, Done done) {
  const std::string name = head_name(round);
  remove(name);
  const auto created = std::make_shared<absl::Status>();
  files().create(name, 0, [created](const absl::Status& status) { *created = status; });
  auto on_written = [this, round, file, created, was_sweeping = sweeper_->bytes() > 0,
                     done = std::move(done)](const absl::Status& written) mutable {
    const absl::Status& status = created->ok() ? written : *created;
    if (makes_room_after(status, was_sweeping)) return write_head(round, file, std::move(done));
    if (status.ok()) catalog_.head_bytes[round] = file.size();
    end_copy(round, std::move(done));
  };
  files().write(name, 0, file.bytes(), true, while_open(std::move(on_written)));
}

// Whether another attempt will find more space.
bool KeptFiles::makes_room_after(const absl::Status& status, bool was_sweeping) {
  if (!absl::IsResourceExhausted(status) || lacks_descriptors(status)) return false;
  if (parts_->segments->spares()->release() || was_sweeping) return true;
  if (!has_kept_segment()) return false;
  drop_to_next_start();
  return true;
}

void KeptFiles::end_copy(RoundNum round, Done done) {
  is_copying_ = false;
  catalog_.digests.try_emplace(round, 0);
  if (catalog_.head_bytes.contains(round)) uncopied_.reset();
  prune();
  if (after_copy_) std::exchange(after_copy_, nullptr)();
  tell_listeners();
  done();
}

// 1. The node accepts an entry that is not chosen, and installs a snapshot above it. 2. The head
// gets no file. 3. After the next snapshot, a start does not know of the first. 4. A reader from
// below takes the acceptance for the chosen entry. Its segment may be one that the journal needs.
void KeptFiles::give_up_below(RoundNum round) {
  remove_heads_below(round);
  while (has_kept_segment()) drop_to_next_start();
}

void KeptFiles::drop_heads_below(RoundNum round) {
  remove_heads_below(round);
  catalog_.digests.erase(catalog_.digests.begin(), catalog_.digests.lower_bound(round));
}

// The oldest first, so that a crash leaves no head without the later ones.
void KeptFiles::remove_heads_below(RoundNum round) {
  if (round > RoundNum(0) && std::exchange(catalog_.has_beginning, false)) {
    remove(std::string(kBeginningName));
  }
  for (const auto& [older, digest] : catalog_.digests) {
    if (older >= round) break;
    remove(head_name(older));
    catalog_.head_bytes.erase(older);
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

void KeptFiles::keep_for_peers(const PastSize& size) {
  for_peers_ = size;
  prune();
}

void KeptFiles::give_up_through(std::uint64_t segment) {
  if (feed_bytes_max_.has_value() || !is_ready()) return;
  while (has_kept_segment() && catalog_.segments.begin()->first <= segment) drop_to_next_start();
}

void KeptFiles::make_room() {
  if (parts_.has_value() && has_kept_segment()) drop_to_next_start();
}

void KeptFiles::on_space_measured(bool is_low) {
  if (!is_ready()) return;
  const bool gives_way = is_low && is_space_settled_ && sweeper_->bytes() == 0;
  is_space_settled_ = !gives_way && sweeper_->bytes() == 0;
  if (gives_way) make_room();
  if (uncopied_.has_value()) on_saved(SavedSnapshot(*uncopied_), [] {});
}

std::uint64_t KeptFiles::bytes() const {
  return catalog_.bytes() + (sweeper_ != nullptr ? sweeper_->bytes() : 0);
}

void KeptFiles::prune() {
  if (!is_ready()) return;
  const std::uint64_t needed = catalog_.start_for(released_).value_or(ReplayStart()).segment;
  while (has_kept_segment()) {
    const auto& [sequence, first] = *catalog_.segments.begin();
    const std::uint64_t bytes = catalog_.bytes();
    const bool is_wanted = (feed_bytes_max_.has_value() && sequence >= needed) ||
                           (is_for_peers(sequence) && bytes <= for_peers_.bytes_max);
    const bool is_useful = first.begins_after.has_value() && is_wanted;
    if (is_useful && bytes <= feed_bytes_max_.value_or(bytes)) break;
    drop_to_next_start();
  }
}

bool KeptFiles::has_kept_segment() const {
  return !catalog_.segments.empty() && catalog_.segments.begin()->second.kept_bytes > 0;
}

// A reader can begin only at a checkpoint, and with a head that is not older.
void KeptFiles::drop_to_next_start() {
  do {
    const auto& [sequence, first] = *catalog_.segments.begin();
    sweeper_->remove(first.name, first.kept_bytes, sequence);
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

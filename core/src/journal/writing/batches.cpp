// The way of a batch: into a segment, to the disk, and back to the node.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "journal/writing/implementation.hpp"

namespace synod {

using journal_format::BatchBuffer;
using journal_format::FreshSegment;

void Journal::Implementation::check_batch(const WriteBatch& batch) {
  SYNOD_CHECK(loaded_, "load() comes first");
  SYNOD_CHECK(batch_ == nullptr, "one write at a time");
  if (tail_.batch > 0 && !batch.checkpoint) return;
  const auto* identity =
      batch.records.empty() ? nullptr : std::get_if<IdentityRecord>(&batch.records.front());
  SYNOD_CHECK(identity != nullptr, "a memory and a checkpoint begin with the identity");
  if (tail_.batch == 0) tail_.incarnation = identity->incarnation;
  SYNOD_CHECK(identity->incarnation == tail_.incarnation, "a memory keeps its incarnation");
}

void Journal::Implementation::write(const WriteBatch& batch, WriteDone done) {
  if (!failure_.ok()) return later(std::move(done), failure_);
  check_batch(batch);
  batch_ = &batch;
  done_ = std::move(done);
  if (custody_ != nullptr) custody_->on_write_begun();
  if (write_.use_count() != 1) {
    write_ = std::make_shared<Write>(files_);
    write_->journal = weak_from_this();
  }
  if (const absl::Status encoded = write_->buffer.encode(batch.records); !encoded.ok()) {
    fail(encoded);
    batch_ = nullptr;
    return later(std::move(done_), encoded);
  }
  const std::uint64_t end = write_->buffer.end_behind(tail_);
  const bool room = tail_.segment != 0 && !began_next_ && end <= tail_.segment_bytes;
  const bool fits = room && !SYNOD_BUGGIFY("journal.segment-rolls-early");
  if (batch.checkpoint || !fits || begins_padding()) return begin_segment();
  start_write(write_->buffer.seal(tail_, write_ahead(end)));
}

void Journal::Implementation::begin_segment() {
  segments_->reserve(
      tail_.segment, write_->buffer.end_as_first(sector_bytes_),
      guarded([this, sector_bytes = sector_bytes_](const absl::StatusOr<FreshSegment>& fresh) {
        if (!fresh.ok()) return on_no_segment(fresh.status());
        start_write(
            write_->buffer.seal_first(owner_, tail_, kind_of(*batch_), *fresh, sector_bytes),
            *fresh);
      }));
}

void Journal::Implementation::on_no_segment(const absl::Status& status) {
  // A checkpoint needs a new segment. On a full disk, free the unused end of the current one.
  if (absl::IsResourceExhausted(status) && batch_->checkpoint && segment_has_rest()) {
    return free_rest_of_segment(guarded([this](const absl::Status&) { begin_segment(); }));
  }
  if (!absl::IsResourceExhausted(status)) fail(status);
  end_write(status);
}

void Journal::Implementation::free_rest_of_segment(FileSystem::Done done) {
  const std::string name = journal_format::segment_name(tail_.segment);
  tail_.segment_bytes = tail_.offset + journal_format::kHeaderBytes;
  segments_->add_file(name, tail_.segment_bytes);
  files_.shrink(name, tail_.segment_bytes, std::move(done));
}

// A sync takes up to twice as long if the write has used a reserved block for the first time: the
// file system must record that too. So a small batch also writes the zeros of the next blocks.
// Returns how many zeros follow the batch that ends at `end`. A reused segment needs none.
std::uint64_t Journal::Implementation::write_ahead(std::uint64_t end) {
  // The zeros delay their batch. More of them would raise the rate a little, and the tail a lot.
  const std::uint64_t stretch = std::min<std::uint64_t>(tail_.segment_bytes / 4, 128u << 10);
  if (end <= touched_to_) return 0;
  // For a larger batch, writing each block twice would cost more than it saves.
  std::uint64_t to = end - tail_.offset > stretch / 4 ? end : end + stretch;
  // If a direct write ends within an unused block, the file system zeroes the rest in a request of
  // its own.
  constexpr std::uint64_t kBlock = FileSystem::kSectorAlignment;
  if (tail_.sector_bytes > 0) to = (to + kBlock - 1) / kBlock * kBlock;
  touched_to_ = std::min(to, tail_.segment_bytes);
  if (tail_.sector_bytes > 0) touched_to_ -= touched_to_ % tail_.sector_bytes;
  return touched_to_ - end;
}

void Journal::Implementation::start_write(BatchBuffer::Sealed sealed, const FreshSegment& fresh) {
  write_->sealed = sealed;
  write_->fresh = fresh;
  auto written = [write = write_](const absl::Status& status) mutable {
    const std::shared_ptr<Implementation> self = write->journal.lock();
    write.reset();  // Free for the next batch, which on_written() may start.
    if (self != nullptr) self->on_written(self->write_->sealed, self->write_->fresh, status);
  };
  if (named_segment_.first != sealed.after.segment)
    named_segment_ = {sealed.after.segment, journal_format::segment_name(sealed.after.segment)};
  const std::string& name = named_segment_.second;
  const bool is_padded = sealed.after.sector_bytes > 0;
  if (is_padded) return files_.write_sectors(name, sealed.offset, sealed.bytes, std::move(written));
  files_.write(name, sealed.offset, sealed.bytes, /*sync=*/true, std::move(written));
}

void Journal::Implementation::on_written(BatchBuffer::Sealed sealed, FreshSegment fresh,
                                         const absl::Status& status) {
  if (status.ok() && fresh.sequence != 0) touched_to_ = fresh.touched_bytes;
  if (status.ok()) return on_durable(sealed.after);
  if (absl::IsResourceExhausted(status)) return on_no_space(sealed, fresh, status);
  fail(status);
  end_write(status);
}

void Journal::Implementation::on_no_space(const BatchBuffer::Sealed& sealed,
                                          const FreshSegment& fresh, const absl::Status& status) {
  const std::uint64_t without_zeros = sealed.after.offset - sealed.offset;
  if (without_zeros < sealed.bytes.size()) {
    // The batch alone may fit.
    return start_write({sealed.bytes.first(without_zeros), sealed.offset, sealed.after});
  }
  // Some file systems need free space even to overwrite. A start could find the partial write,
  // so the next batch must replace it. Only then does a sync prove anything (H11).
  SYNOD_MARK("journal.no-space-to-write-over-a-segment");
  erase_refused(sealed);
  if (fresh.sequence != 0) {
    segments_->give_back(fresh);
    began_next_ = true;
  }
  end_write(status);
}

// A start would take the part that was written for a damaged batch. If this fails too, it does.
void Journal::Implementation::erase_refused(const BatchBuffer::Sealed& sealed) {
  const std::string name = journal_format::segment_name(sealed.after.segment);
  if (sealed.after.sector_bytes > 0) {
    // The next batch would not sync these zeros.
    return journal_format::erase_sectors(files_, name, sealed.offset, sealed.bytes.size(),
                                         [](const absl::Status& /*status*/) {});
  }
  const auto zeros = std::make_shared<Bytes>(sealed.bytes.size());
  files_.write(name, sealed.offset, *zeros, false, [zeros](const absl::Status& /*status*/) {});
}

// A segment that has lost its unused end cannot be reused.
bool Journal::Implementation::keeps_rest_of_segment() const {
  // If snapshots fail, each attempt would take another segment.
  const bool goes_soon = checkpoints_.empty();
  const std::uint64_t stretch = (tail_.segment - checkpoint_segment_ + 1) * tail_.segment_bytes;
  // The rest counts towards a feed's bound.
  const bool wastes_little =
      custody_ == nullptr || tail_.segment_bytes - tail_.offset <= stretch / 4;
  return spares_->is_enlisted(tail_.segment) && spares_->has_room() && goes_soon && wastes_little;
}

// The closed segment stays until a snapshot is saved, and the snapshot may need its space.
void Journal::Implementation::leave_segment(const journal_format::Tail& after) {
  began_next_ = false;
  const bool ends_early = batch_->checkpoint || after.sector_bytes != tail_.sector_bytes;
  if (ends_early && segment_has_rest() && !keeps_rest_of_segment()) {
    free_rest_of_segment([](const absl::Status& /*status*/) {});
  }
  if (batch_->checkpoint || checkpoint_segment_ == 0) checkpoint_segment_ = after.segment;
}

void Journal::Implementation::on_durable(const journal_format::Tail& after) {
  const bool new_segment = after.segment != tail_.segment;
  if (new_segment) leave_segment(after);
  const bool may_be_reused =
      new_segment ? after.sector_bytes > 0 && journal_format::sector_bytes_of(files_) > 0
                  : spares_->is_enlisted(after.segment);
  if (may_be_reused) spares_->enlist({after.segment, std::max(touched_to_, after.offset)});
  if (batch_->checkpoint) {
    checkpoints_.push_back({batch_->checkpoint_round, after.segment, after.batch});
  }
  const auto round = batch_->checkpoint ? std::optional(batch_->checkpoint_round) : std::nullopt;
  summary_.add(after.batch, round, batch_->records);
  tail_ = after;
  mark_outside();
  if (custody_ != nullptr) custody_->on_durable(after, round, new_segment && is_nearly_full());
  may_say_closed_ = true;
  if (std::exchange(has_doubt_file_, false)) {
    files_.remove(std::string(journal_format::kDoubtName), [](const absl::Status& /*status*/) {});
  }
  // A start that finds later batches without a mark doubts the journal.
  if (after.batch == 1) return write_mark([this] { end_write(absl::OkStatus()); });
  end_write(absl::OkStatus());
  // After the answer, so that a write which it starts goes first.
  if (!failure_.ok()) return;
  if (new_segment || mark_again_ || SYNOD_BUGGIFY("journal.mark-early")) write_mark();
  prepare_if_due();
}

// Ahead of time, so that no batch waits for space to be reserved.
void Journal::Implementation::prepare_if_due() {
  const bool half_full = tail_.offset > tail_.segment_bytes / 2;
  // On a disk that is nearly full, the padding waits for the end of the segment.
  const bool wants_padding = tail_.sector_bytes != sector_bytes_ && spares_->has_room();
  if ((half_full || wants_padding) && !segments_->prepared() &&
      !SYNOD_BUGGIFY("journal.segment-not-prepared")) {
    segments_->prepare(tail_.segment);
  }
}

void Journal::Implementation::begin_padding() {
  if (sector_bytes_ > 0 || !loaded_ || !failure_.ok()) return;
  sector_bytes_ = journal_format::sector_bytes_of(files_);
  if (tail_.segment != 0) prepare_if_due();
}

// It describes the next write.
WriteStatus Journal::Implementation::write_status() const {
  WriteStatus status = files_.write_status();
  status.sector_bytes = segments_->prepared() ? sector_bytes_ : tail_.sector_bytes;
  if (status.sector_bytes == 0) status.path = std::min(status.path, WritePath::kBuffered);
  return status;
}

void Journal::Implementation::end_write(const absl::Status& status) {
  if (absl::IsResourceExhausted(status)) spares_->release();
  batch_ = nullptr;
  WriteDone done = std::move(done_);
  custody_ != nullptr ? custody_->end_write(status, std::move(done)) : done(status);
}

journal_format::BatchKind Journal::Implementation::kind_of(const WriteBatch& batch) const {
  using journal_format::Checkpoint;
  if (!batch.checkpoint) return {};
  const RoundNum round = batch.checkpoint_round;
  const bool complete = round <= snapshots_->newest();
  return {complete ? Checkpoint::kComplete : Checkpoint::kAhead, round};
}

}  // namespace synod

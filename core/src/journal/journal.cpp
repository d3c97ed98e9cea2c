#include <synod/journal.hpp>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include <algorithm>
#include <typeinfo>
#include <utility>
#include <vector>

#include "journal/custody/custody.hpp"
#include "journal/loader.hpp"
#include "journal/mark_file.hpp"
#include "journal/scrub/scrub.hpp"
#include "journal/segments.hpp"
#include "journal/snapshot_files.hpp"
#include "journal/sweeper.hpp"

namespace synod {

using journal_format::BatchBuffer;
using journal_format::FreshSegment;
using journal_format::Opened;
using journal_format::WrittenCheckpoint;

// The file system's callbacks hold this weakly, so they do nothing once the Journal is gone.
class Journal::Implementation : public std::enable_shared_from_this<Implementation> {
 public:
  Implementation(FileSystem& files, const JournalOptions& options)
      : files_(files),
        owner_{options.cluster, options.node},
        copies_(options.copies),
        segments_(std::make_shared<journal_format::Segments>(files, options.segment_bytes)),
        mark_(std::make_shared<journal_format::MarkFile>(files)),
        snapshots_(std::make_shared<journal_format::SnapshotFiles>(files, owner_)),
        sweeper_(std::make_shared<journal_format::Sweeper>(files, 2 * options.segment_bytes)) {
    SYNOD_CHECK(options.segment_bytes >= 4096, "segment_bytes is at least 4096");
  }

  void load(journal_format::Loading loading, LoadDone done);
  void read_records(RecordPartDone done);
  void write(const WriteBatch& batch, WriteDone done);
  void save(const SnapshotPart& part, WriteDone done);
  void read(const SnapshotRange& range, SnapshotReadDone done);
  void hold(const std::set<RoundNum>& rounds);
  [[nodiscard]] std::optional<std::uint64_t> space_left() { return files_.space_left(); }
  [[nodiscard]] std::uint64_t size() const {
    return segments_->size() + snapshots_->unfinished_bytes() + sweeper_->bytes() +
           (custody_ != nullptr ? custody_->bytes() : 0);
  }
  void entrust(std::shared_ptr<journal_format::Custodian> custodian) {
    custody_ = std::make_shared<journal_format::Custody>(std::move(custodian));
  }
  void keep_free(std::uint64_t bytes) { segments_->keep_free(bytes); }
  [[nodiscard]] bool is_nearly_full() const { return segments_->lack_space(); }
  void mark_durable() {
    if (failure_.ok() && (marked_ < tail_.batch || mark_again_)) write_mark();
  }
  void keep_violation(const std::string& text);
  void scrub(std::uint64_t bytes_max, ScrubDone done);
  void close();

 private:
  [[nodiscard]] journal_format::JournalParts parts() const {
    return {files_, owner_, segments_, mark_, snapshots_, custody_ != nullptr};
  }
  void open_custody(Opened opened, LoadDone done);
  void check_batch(const WriteBatch& batch);
  void begin_segment();
  [[nodiscard]] bool segment_has_rest() const {
    return tail_.offset + journal_format::kHeaderBytes < tail_.segment_bytes;
  }
  void free_rest_of_segment(FileSystem::Done done);
  // If `fresh` names a segment, this is that segment's first batch.
  void start_write(const std::string& name, BatchBuffer::Sealed sealed,
                   const FreshSegment& fresh = {});
  std::uint64_t write_ahead(BatchBuffer::Sealed& sealed);
  void erase_refused(const std::string& name, const BatchBuffer::Sealed& sealed);
  void on_durable(const journal_format::Tail& after);
  void end_write(const absl::Status& status);
  void write_mark(absl::AnyInvocable<void()> then = nullptr);
  void on_marked(std::uint64_t batch, const absl::Status& status);
  void repair_mark(bool needs_file);
  void on_mark_written(std::uint64_t batch, bool is_durable);
  [[nodiscard]] journal_format::BatchKind kind_of(const WriteBatch& batch) const;
  void remove_what_is_replaced();
  void remove_before(const WrittenCheckpoint& checkpoint);
  void remove_old_snapshots();
  void remove(const std::string& name);
  void later(WriteDone done, absl::Status status);
  void fail(const absl::Status& status);

  // A callback that does nothing once the Journal is gone.
  template <class Work>
  auto guarded(Work work) {
    return [weak = weak_from_this(), work = std::move(work)](auto&& result) mutable {
      if (const auto self = weak.lock()) work(std::forward<decltype(result)>(result));
    };
  }

  FileSystem& files_;
  const journal_format::Owner owner_;
  const Copies copies_;
  std::shared_ptr<journal_format::Segments> segments_;
  std::shared_ptr<journal_format::MarkFile> mark_;
  std::shared_ptr<journal_format::SnapshotFiles> snapshots_;
  std::shared_ptr<journal_format::Sweeper> sweeper_;
  std::shared_ptr<journal_format::Custody> custody_;  // Null without a feed.
  bool loaded_ = false;
  absl::Status failure_;  // The first failure, which is permanent.
  journal_format::Tail tail_;
  journal_format::Summary summary_;                       // Of the batches up to the tail.
  std::shared_ptr<journal_format::RecordReader> reader_;  // Until the last part is read.
  std::vector<RoundNum> unusable_snapshots_;
  // The write under way.
  const WriteBatch* batch_ = nullptr;
  WriteDone done_;
  // Shared with the file system, which may need it longer than the Journal lives.
  std::shared_ptr<BatchBuffer> buffer_ = std::make_shared<BatchBuffer>();
  std::uint64_t touched_to_ = 0;  // In the segment: where the zeros of write_ahead() end.
  bool began_next_ = false;       // The next segment may hold a batch that found no space.
  bool has_doubt_file_ = false;
  // If the start found the journal open, the node must have had its chance to record that.
  bool may_say_closed_ = false;
  bool marking_ = false;
  bool mark_again_ = false;                     // A newer mark is due.
  std::uint64_t marked_ = 0;                    // The last batch that a durable mark names.
  std::vector<WrittenCheckpoint> checkpoints_;  // In the order of the chain.
  int damaged_slots_ = 0;                       // Of the mark: the writes that its repair lacks.
  std::shared_ptr<journal_format::Scrub> scrub_ =
      std::make_shared<journal_format::Scrub>(files_, owner_, tail_, *segments_, *snapshots_,
                                              [this](bool needs_file) { repair_mark(needs_file); });
};

void Journal::Implementation::load(journal_format::Loading loading, LoadDone done) {
  journal_format::open_journal(
      parts(), copies_, loading,
      guarded([this, done = std::move(done)](absl::StatusOr<Opened> opened) mutable {
        if (!opened.ok()) {
          failure_ = opened.status();
          return done(opened.status());
        }
        loaded_ = true;
        tail_ = opened->tail;
        marked_ = tail_.batch;
        has_doubt_file_ = opened->has_doubt_file;
        may_say_closed_ = opened->loaded.was_closed;
        scrub_->marked(marked_);
        checkpoints_ = std::move(opened->checkpoints);
        summary_ = std::move(opened->summary);
        reader_ = std::move(opened->reader);
        unusable_snapshots_ = std::move(opened->unusable_snapshots);
        if (custody_ != nullptr) return open_custody(*std::move(opened), std::move(done));
        done(std::move(opened->loaded));
      }));
}

void Journal::Implementation::open_custody(Opened opened, LoadDone done) {
  const std::optional<SavedSnapshot> snapshot = opened.loaded.snapshot;
  custody_->open(parts(), tail_, snapshot,
                 [this, opened = std::move(opened), done = std::move(done)]() mutable {
                   for (const std::string& name : opened.old_segments) remove(name);
                   done(std::move(opened.loaded));
                 });
}

void Journal::Implementation::read_records(RecordPartDone done) {
  SYNOD_CHECK(reader_ != nullptr, "a load has announced more records");
  reader_->read(guarded([this, done = std::move(done)](absl::StatusOr<RecordPart> part) mutable {
    if (!part.ok()) fail(part.status());
    if (!part.ok() || part->is_last) reader_.reset();
    done(std::move(part));
  }));
}

// --- Writing -------------------------------------------------------------------------------------

void Journal::Implementation::check_batch(const WriteBatch& batch) {
  SYNOD_CHECK(loaded_ || !failure_.ok(), "load() comes first");
  SYNOD_CHECK(batch_ == nullptr, "one write at a time");
  if (tail_.batch > 0 && !batch.checkpoint) return;
  const auto* identity =
      batch.records.empty() ? nullptr : std::get_if<IdentityRecord>(&batch.records.front());
  SYNOD_CHECK(identity != nullptr, "a memory and a checkpoint begin with the identity");
  SYNOD_CHECK(tail_.batch == 0 || identity->incarnation == tail_.incarnation,
              "a memory keeps its incarnation");
  if (failure_.ok()) tail_.incarnation = identity->incarnation;
}

void Journal::Implementation::write(const WriteBatch& batch, WriteDone done) {
  if (!failure_.ok()) return later(std::move(done), failure_);
  check_batch(batch);
  batch_ = &batch;
  done_ = std::move(done);
  if (custody_ != nullptr) custody_->on_write_begun();
  if (buffer_.use_count() > 1) buffer_ = std::make_shared<BatchBuffer>();
  if (const absl::Status encoded = buffer_->encode(batch.records); !encoded.ok()) {
    fail(encoded);
    batch_ = nullptr;
    return later(std::move(done_), encoded);
  }
  const bool room =
      tail_.segment != 0 && !began_next_ && tail_.offset + buffer_->size() <= tail_.segment_bytes;
  const bool fits = room && !SYNOD_BUGGIFY("journal.segment-rolls-early");
  if (batch.checkpoint || !fits) return begin_segment();
  start_write(journal_format::segment_name(tail_.segment), buffer_->seal(tail_, {}));
}

void Journal::Implementation::begin_segment() {
  segments_->reserve(
      tail_.segment, journal_format::kSegmentHeaderBytes + buffer_->size(),
      guarded([this](const absl::StatusOr<FreshSegment>& fresh) {
        // A checkpoint needs a new segment. On a full disk, free the unused end of the current one.
        if (absl::IsResourceExhausted(fresh.status()) && batch_->checkpoint && segment_has_rest()) {
          return free_rest_of_segment(guarded([this](const absl::Status&) { begin_segment(); }));
        }
        if (!fresh.ok()) {
          if (!absl::IsResourceExhausted(fresh.status())) fail(fresh.status());
          return end_write(fresh.status());
        }
        start_write(journal_format::segment_name(fresh->sequence),
                    buffer_->seal_first(owner_, tail_, kind_of(*batch_), *fresh), *fresh);
      }));
}

void Journal::Implementation::free_rest_of_segment(FileSystem::Done done) {
  const std::string name = journal_format::segment_name(tail_.segment);
  tail_.segment_bytes = tail_.offset + journal_format::kHeaderBytes;
  segments_->add_file(name, tail_.segment_bytes);
  files_.shrink(name, tail_.segment_bytes, std::move(done));
}

// A sync takes up to twice as long if the write has used a reserved block for the first time: the
// file system must record that too. So a small batch also writes the zeros of the next blocks.
// Returns how many it added.
std::uint64_t Journal::Implementation::write_ahead(BatchBuffer::Sealed& sealed) {
  const journal_format::Tail& after = sealed.after;
  // The zeros delay their batch. More of them would raise the rate a little, and the tail a lot.
  const std::uint64_t stretch = std::min<std::uint64_t>(after.segment_bytes / 4, 128u << 10);
  // For a larger batch, writing each block twice would cost more than it saves.
  if (after.offset <= touched_to_ || sealed.bytes.size() > stretch / 4) return 0;
  touched_to_ = std::min(after.offset + stretch, after.segment_bytes);
  buffer_->pad(sealed, touched_to_ - after.offset);
  return touched_to_ - after.offset;
}

void Journal::Implementation::start_write(const std::string& name, BatchBuffer::Sealed sealed,
                                          const FreshSegment& fresh) {
  const std::uint64_t zeros = fresh.sequence == 0 ? write_ahead(sealed) : 0;
  auto done = guarded([this, sealed, zeros, fresh](const absl::Status& status) {
    if (status.ok()) return on_durable(sealed.after);
    if (absl::IsResourceExhausted(status) && zeros > 0) {
      // The batch alone may fit.
      return start_write(
          journal_format::segment_name(sealed.after.segment),
          {sealed.bytes.first(sealed.bytes.size() - zeros), sealed.offset, sealed.after});
    }
    if (absl::IsResourceExhausted(status)) {
      // Some file systems need free space even to overwrite. A start could find the partial write,
      // so the next batch must replace it. Only then does a sync prove anything (H11).
      SYNOD_MARK("journal.no-space-to-write-over-a-segment");
      erase_refused(journal_format::segment_name(sealed.after.segment), sealed);
      if (fresh.sequence != 0) {
        segments_->give_back(fresh);
        began_next_ = true;
      }
    } else {
      fail(status);
    }
    end_write(status);
  });
  files_.write(name, sealed.offset, sealed.bytes, /*sync=*/true,
               [buffer = buffer_, done = std::move(done)](const absl::Status& status) mutable {
                 buffer.reset();  // Free for the next batch, which `done` may start.
                 done(status);
               });
}

// A start would take the part that was written for a damaged batch. If this fails too, it does.
void Journal::Implementation::erase_refused(const std::string& name,
                                            const BatchBuffer::Sealed& sealed) {
  const auto zeros = std::make_shared<Bytes>(sealed.bytes.size());
  files_.write(name, sealed.offset, *zeros, false, [zeros](const absl::Status& /*status*/) {});
}

void Journal::Implementation::on_durable(const journal_format::Tail& after) {
  const bool new_segment = after.segment != tail_.segment;
  if (new_segment) {
    began_next_ = false;
    touched_to_ = 0;
  }
  if (batch_->checkpoint) {
    checkpoints_.push_back({batch_->checkpoint_round, after.segment, after.batch});
    // The closed segment stays until the snapshot is saved, and the snapshot may need its space.
    if (segment_has_rest()) free_rest_of_segment([](const absl::Status& /*status*/) {});
  }
  const auto round = batch_->checkpoint ? std::optional(batch_->checkpoint_round) : std::nullopt;
  summary_.add(after.batch, round, batch_->records);
  tail_ = after;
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
  // Ahead of time, so that no batch waits for space to be reserved.
  const bool half_full = after.offset > after.segment_bytes / 2;
  if (half_full && !segments_->prepared() && !SYNOD_BUGGIFY("journal.segment-not-prepared")) {
    segments_->prepare(after.segment);
  }
}

void Journal::Implementation::end_write(const absl::Status& status) {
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

// The mark names the last durable batch. Older files may go only after it is durable.
void Journal::Implementation::write_mark(absl::AnyInvocable<void()> then) {
  if (marking_) {
    SYNOD_MARK("journal.mark-waits-for-a-mark");
    mark_again_ = true;
    return;
  }
  marking_ = true;
  mark_again_ = false;
  scrub_->begin_change(std::string(journal_format::kMarkName));
  mark_->write(mark_of(owner_, tail_, summary_),
               guarded([this, batch = tail_.batch,
                        then = std::move(then)](const absl::Status& status) mutable {
                 on_marked(batch, status);
                 if (then) then();
               }));
}

void Journal::Implementation::on_marked(std::uint64_t batch, const absl::Status& status) {
  marking_ = false;
  // Without space, the previous mark stays valid, and the next batch tries again.
  // Remove the replaced files anyway: they may hold all the space.
  const bool lacks_space = absl::IsResourceExhausted(status);
  if (lacks_space) SYNOD_MARK("journal.no-space-to-write-a-mark");
  if (!status.ok() && !lacks_space) return fail(status);
  if (mark_->exists()) {
    segments_->add_file(std::string(journal_format::kMarkName), journal_format::kMarkFileBytes);
  }
  on_mark_written(batch, status.ok() && mark_->exists());
  marked_ = batch;
  remove_what_is_replaced();
  if (mark_again_) write_mark();
  mark_again_ = mark_again_ || lacks_space;
}

void Journal::Implementation::on_mark_written(std::uint64_t batch, bool is_durable) {
  // A write that found no space may have left half a slot, so the change goes on.
  if (!is_durable) return;
  if (damaged_slots_ > 0 && --damaged_slots_ > 0) mark_again_ = true;
  scrub_->marked(batch);
  scrub_->end_change(std::string(journal_format::kMarkName), damaged_slots_ == 0);
}

// In place if possible, so that a crash leaves a mark.
void Journal::Implementation::repair_mark(bool needs_file) {
  if (!failure_.ok()) return;
  damaged_slots_ = 2;
  if (needs_file) {
    const std::string name(journal_format::kMarkName);
    files_.remove(name, [](const absl::Status& /*status*/) {});
    segments_->remove_file(name);
    mark_->forget();
  }
  write_mark();
}

// Removes the segments before the last marked checkpoint whose snapshot, or a newer one, is saved.
void Journal::Implementation::remove_what_is_replaced() {
  const RoundNum saved = snapshots_->newest();
  const auto replaces = [&](const WrittenCheckpoint& checkpoint) {
    return checkpoint.batch <= marked_ && checkpoint.round <= saved;
  };
  const auto last = std::find_if(checkpoints_.rbegin(), checkpoints_.rend(), replaces);
  if (last == checkpoints_.rend()) return;
  const WrittenCheckpoint checkpoint = *last;
  checkpoints_.erase(checkpoints_.begin(), last.base());
  remove_before(checkpoint);
}

void Journal::Implementation::remove_before(const WrittenCheckpoint& checkpoint) {
  std::vector<std::string> names;
  for (const auto& [name, bytes] : segments_->files()) {
    const auto sequence = journal_format::segment_sequence(name);
    if (sequence.has_value() && *sequence < checkpoint.segment) names.push_back(name);
  }
  for (const std::string& name : names) remove(name);
}

// A start can use any snapshot that is at least as new as the checkpoint.
void Journal::Implementation::remove_old_snapshots() {
  for (const RoundNum round : snapshots_->forget_before(snapshots_->newest())) {
    remove(journal_format::snapshot_name(round));
  }
}

void Journal::Implementation::remove(const std::string& name) {
  SYNOD_MARK("journal.removes-what-a-checkpoint-replaced");
  const std::uint64_t bytes = segments_->files().at(name);
  if (custody_ == nullptr || !custody_->take(name, bytes)) sweeper_->remove(name, bytes);
  segments_->remove_file(name);
}

// --- The rest ------------------------------------------------------------------------------------

void Journal::Implementation::save(const SnapshotPart& part, WriteDone done) {
  if (!failure_.ok()) return later(std::move(done), failure_);
  SYNOD_CHECK(loaded_, "load() comes first");
  SYNOD_CHECK(tail_.incarnation != Incarnation(), "the identity is written before any snapshot");
  auto saved = [this, part, done = std::move(done)](const absl::Status& status) mutable {
    if (!status.ok() && !absl::IsResourceExhausted(status)) fail(status);
    if (part.is_last) scrub_->end_change(journal_format::snapshot_name(part.round), status.ok());
    if (status.ok() && part.is_last) {
      segments_->add_file(journal_format::snapshot_name(part.round),
                          journal_format::kHeaderBytes + part.offset + part.bytes.size());
      for (const RoundNum round : std::exchange(unusable_snapshots_, {})) {
        if (round != part.round) sweeper_->remove(journal_format::snapshot_name(round), 0);
      }
      // Remove them now: the checkpoint may be queued behind records that need their space.
      remove_old_snapshots();
      remove_what_is_replaced();
    }
    (void)files_.space_left();  // Measures anew: the next segment must not count on this space.
    done(status);
  };
  if (part.is_last) scrub_->begin_change(journal_format::snapshot_name(part.round));
  if (custody_ != nullptr) {
    return custody_->save(*snapshots_, part, tail_.incarnation, guarded(std::move(saved)));
  }
  snapshots_->save(part, tail_.incarnation, nullptr, guarded(std::move(saved)));
}

void Journal::Implementation::read(const SnapshotRange& range, SnapshotReadDone done) {
  snapshots_->read(range, guarded(std::move(done)));
}

void Journal::Implementation::hold(const std::set<RoundNum>& rounds) {
  snapshots_->hold(rounds);
  remove_old_snapshots();
}

void Journal::Implementation::scrub(std::uint64_t bytes_max, ScrubDone done) {
  SYNOD_CHECK(loaded_, "load() comes first");
  // An idle node writes no mark by itself, and the last attempt may have found no space.
  if (damaged_slots_ > 0 && !marking_ && failure_.ok()) write_mark();
  scrub_->step(std::max<std::uint64_t>(bytes_max, journal_format::kMarkFileBytes),
               guarded(std::move(done)));
}

// Answers on a later turn, with the help of an operation that changes nothing.
void Journal::Implementation::later(WriteDone done, absl::Status status) {
  files_.list(guarded(
      [done = std::move(done), status = std::move(status)](
          const absl::StatusOr<std::vector<std::string>>& /*names*/) mutable { done(status); }));
}

void Journal::Implementation::fail(const absl::Status& status) {
  if (failure_.ok()) failure_ = status;
}

// Queues both operations at once, so that they outlive the journal. On a full disk, the empty file
// is enough.
void Journal::Implementation::keep_violation(const std::string& text) {
  const std::string name(journal_format::kViolationName);
  const auto line = std::make_shared<std::string>(text + '\n');
  files_.create(name, 0, [](const absl::Status& /*status*/) {});
  files_.write(name, 0, std::as_bytes(std::span(*line)), true,
               [line](const absl::Status& /*status*/) {});
}

void Journal::Implementation::close() {
  if (custody_ != nullptr) custody_->close();
  // A mark that is under way may name an earlier batch. This one then follows it into the same
  // slot.
  const bool may_mark = !marking_ || mark_->is_ready();
  const bool idle = batch_ == nullptr && may_mark && failure_.ok() && loaded_;
  if (!idle || tail_.batch == 0) return;
  journal_format::Mark mark = mark_of(owner_, tail_, summary_);
  mark.ending->is_closed = may_say_closed_;
  mark_->write(mark, [](const absl::Status& /*status*/) {});
}

Journal::Journal(FileSystem& files, JournalOptions options)
    : implementation_(std::make_shared<Implementation>(files, options)) {}

Journal::~Journal() { implementation_->close(); }

void Journal::load(LoadDone done) {
  implementation_->load(journal_format::Loading::kWhole,
                        [this, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
                          if (loaded.ok()) loaded->snapshot.holder = this;
                          done(std::move(loaded));
                        });
}

void Journal::load_in_parts(LoadDone done) {
  typeid(*this) == typeid(Journal) ? open_for_parts(std::move(done)) : load(std::move(done));
}

void Journal::open_for_parts(LoadDone done) {
  implementation_->load(journal_format::Loading::kInParts, std::move(done));
}

void Journal::read_records(RecordPartDone done) { implementation_->read_records(std::move(done)); }

void Journal::entrust(std::shared_ptr<journal_format::Custodian> custodian) {
  implementation_->entrust(std::move(custodian));
}

WriteStart Journal::write(const WriteBatch& batch, WriteDone done) {
  implementation_->write(batch, std::move(done));
  return WriteStart::kPending;
}

void Journal::save(const SnapshotPart& part, WriteDone done) {
  implementation_->save(part, std::move(done));
}

void Journal::read(const SnapshotRange& range, SnapshotReadDone done) {
  implementation_->read(range, std::move(done));
}

void Journal::hold(const std::set<RoundNum>& rounds) { implementation_->hold(rounds); }

std::optional<std::uint64_t> Journal::space_left() { return implementation_->space_left(); }

std::uint64_t Journal::size() const { return implementation_->size(); }

void Journal::keep_free(std::uint64_t bytes) { implementation_->keep_free(bytes); }
bool Journal::is_nearly_full() const { return implementation_->is_nearly_full(); }
void Journal::mark_durable() { implementation_->mark_durable(); }
void Journal::keep_violation(const std::string& text) { implementation_->keep_violation(text); }

bool Journal::scrub(std::uint64_t bytes_max, ScrubDone done) {
  implementation_->scrub(bytes_max, std::move(done));
  return true;
}

}  // namespace synod

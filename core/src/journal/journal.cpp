#include <synod/journal.hpp>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include <algorithm>
#include <typeinfo>
#include <utility>
#include <vector>

#include "journal/writing/implementation.hpp"

namespace synod {

using journal_format::Opened;
using journal_format::WrittenCheckpoint;

namespace {

// The checksum tells apart the batches that get one number before and after a rollback.
std::uint64_t word_of(journal_format::ChainLink link) { return link.batch << 32 | link.checksum; }

}  // namespace

void Journal::Implementation::load(journal_format::Loading loading, LoadDone done,
                                   std::shared_ptr<journal_format::LossFinder> finder) {
  is_read_in_parts_ = loading == journal_format::Loading::kInParts;
  journal_format::JournalParts with_finder = parts();
  with_finder.loss_finder = std::move(finder);
  journal_format::open_journal(
      std::move(with_finder), copies_, loading,
      guarded([this, done = std::move(done)](absl::StatusOr<Opened> opened) mutable {
        if (!opened.ok()) {
          failure_ = opened.status();
          return done(opened.status());
        }
        loaded_ = true;
        tail_ = opened->tail;
        sector_bytes_ = opened->sector_bytes;
        marked_ = tail_.batch;
        has_doubt_file_ = opened->has_doubt_file;
        may_say_closed_ = opened->loaded.was_closed;
        scrub_->marked(marked_);
        checkpoints_ = std::move(opened->checkpoints);
        summary_ = std::move(opened->summary);
        reader_ = std::move(opened->reader);
        unusable_snapshots_ = std::move(opened->unusable_snapshots);
        check_freshness(*std::move(opened), std::move(done));
      }));
}

// The last process may have died between a sync and mark_outside(). It has not answered for that
// batch, so the mark may name the one before. A journal that fails the check gets no mark until it
// writes, because only that write records the node's doubt.
void Journal::Implementation::check_freshness(Opened opened, LoadDone done) {
  auto check = [this, opened = std::move(opened),
                done = std::move(done)](absl::StatusOr<FileSystem::OutsideMark> mark) mutable {
    if (!mark.ok()) {
      fail(mark.status());
      return done(mark.status());
    }
    outside_mark_ = *std::move(mark);
    const std::uint64_t marked = outside_mark_ != nullptr ? outside_mark_->load() : 0;
    const journal_format::BatchHeader& end = opened.found_end;
    opened.loaded.is_fresh = marked != 0 && (marked == word_of({end.number, end.checksum}) ||
                                             marked == word_of({end.number - 1, end.chain}));
    if (opened.loaded.is_fresh) mark_outside();
    if (!opened.loaded.is_fresh && marked != 0) outside_mark_->store(0);
    if (custody_ != nullptr) return open_custody(std::move(opened), std::move(done));
    done(std::move(opened.loaded));
  };
  files_.find_outside_mark(guarded(std::move(check)));
}

void Journal::Implementation::mark_outside() {
  if (outside_mark_ != nullptr)
    outside_mark_->store(word_of(last_link()), std::memory_order_release);
}

void Journal::Implementation::open_custody(Opened opened, LoadDone done) {
  const std::optional<SavedSnapshot> snapshot = opened.loaded.snapshot;
  custody_->open(parts(), tail_, snapshot,
                 [this, opened = std::move(opened), done = std::move(done)]() mutable {
                   for (const std::string& name : opened.old_segments) remove(name);
                   done(std::move(opened.loaded));
                 });
}

// A derived class that overrides load() may change the records on their way.
bool Journal::Implementation::rewind_records() {
  if (!is_read_in_parts_) return false;
  second_reading_ =
      std::make_shared<journal_format::SecondReading>(files_, owner_, snapshots_->newest());
  return true;
}

void Journal::Implementation::read_records(RecordPartDone done) {
  if (second_reading_ != nullptr) return second_reading_->read(guarded(std::move(done)));
  SYNOD_CHECK(reader_ != nullptr, "a load has announced more records");
  reader_->read(guarded([this, done = std::move(done)](absl::StatusOr<RecordPart> part) mutable {
    if (!part.ok()) fail(part.status());
    if (!part.ok() || part->is_last) reader_.reset();
    done(std::move(part));
  }));
}

// --- The mark, and what it replaces
// -----------------------------------------------------------------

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
  if (needs_file) mark_->replace();
  write_mark();
}

// Removes the segments before the last marked checkpoint whose snapshot, or a newer one, is saved.
void Journal::Implementation::remove_what_is_replaced() {
  if (custody_ != nullptr && custody_->is_opening()) return;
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
  if (custody_ == nullptr || !custody_->take(name, bytes)) {
    sweeper_->remove(name, bytes, journal_format::segment_sequence(name).value_or(0));
  }
  segments_->remove_file(name);
}

// --- The rest ------------------------------------------------------------------------------------

void Journal::Implementation::save(const SnapshotPart& part, WriteDone done) {
  if (!failure_.ok()) return later(std::move(done), failure_);
  SYNOD_CHECK(loaded_, "load() comes first");
  SYNOD_CHECK(tail_.incarnation != Incarnation(), "the identity is written before any snapshot");
  auto saved = [this, part, done = std::move(done)](const absl::Status& status) mutable {
    is_saving_ = false;
    if (absl::IsResourceExhausted(status)) spares_->release();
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
  is_saving_ = true;
  if (part.is_last) scrub_->begin_change(journal_format::snapshot_name(part.round));
  if (custody_ != nullptr) {
    return custody_->save(*snapshots_, part, tail_.incarnation, guarded(std::move(saved)));
  }
  snapshots_->save(part, tail_.incarnation, nullptr, guarded(std::move(saved)));
}

void Journal::Implementation::read(const SnapshotRange& range, SnapshotReadDone done) {
  snapshots_->read(range, guarded(std::move(done)));
}

// A database on the same disk may need the space, and cannot ask the custodian for it.
std::optional<std::uint64_t> Journal::Implementation::space_left() {
  const std::optional<std::uint64_t> left = files_.space_left();
  const bool is_low = left.value_or(low_space_) + spares_->bytes() < low_space_;
  spares_->on_space_measured(left);
  if (custody_ != nullptr) custody_->on_space_measured(is_low);
  return left;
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
               guarded([this, done = std::move(done)](Scrubbed result) mutable {
                 if (!result.damage.empty()) spares_->distrust_segments();
                 done(std::move(result));
               }));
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
  implementation_->load(journal_format::Loading::kWhole, std::move(done));
}

void Journal::load_in_parts(LoadDone done) {
  typeid(*this) == typeid(Journal) ? open_for_parts(std::move(done)) : load(std::move(done));
}

void Journal::open_for_parts(LoadDone done) {
  implementation_->load(journal_format::Loading::kInParts, std::move(done));
}

void Journal::load_with(std::shared_ptr<journal_format::LossFinder> finder, LoadDone done) {
  implementation_->load(journal_format::Loading::kWhole, std::move(done), std::move(finder));
}

journal_format::ChainLink Journal::last_link() const { return implementation_->last_link(); }

void Journal::read_records(RecordPartDone done) { implementation_->read_records(std::move(done)); }

bool Journal::rewind_records() { return implementation_->rewind_records(); }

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

void Journal::allow_format(std::uint8_t /*format*/) { implementation_->begin_padding(); }
WriteStatus Journal::write_status() const { return implementation_->write_status(); }

bool Journal::scrub(std::uint64_t bytes_max, ScrubDone done) {
  implementation_->scrub(bytes_max, std::move(done));
  return true;
}

}  // namespace synod

#include "journal/loader.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "journal/set_aside.hpp"

namespace synod::journal_format {
namespace {

// The plan_*() functions add steps, and tell the parts the result. No file changes while they plan.
class Loader {
 public:
  Loader(JournalParts parts, Copies copies, bool is_in_parts)
      : parts_(std::move(parts)),
        is_in_parts_(is_in_parts),
        survey_(parts_, copies,
                {.keeps_records = !is_in_parts,
                 .allows_holes = is_in_parts || parts_.loss_finder != nullptr}) {}

  // `done` must keep the loader alive.
  void run(FileSystem::Done done) {
    survey_.run([this, done = std::move(done)](absl::Status status) mutable {
      if (status.ok()) status = plan();
      status.ok() ? run_in_turn(std::move(steps_), std::move(done)) : done(status);
    });
  }
  Opened take_result() {
    add_detail(survey_.careful->explain());
    return std::move(opened_);
  }

 private:
  absl::Status plan() {
    opened_.has_doubt_file = std::ranges::binary_search(names_, kDoubtName);
    if (survey_.defect.has_value()) return plan_setting_aside(*survey_.defect);
    return scan_.empty() ? plan_new_journal() : plan_continuation();
  }
  absl::Status plan_setting_aside(const Survey::Defect& defect);
  absl::Status plan_new_journal();
  absl::Status plan_continuation();
  void plan_freeing_space(bool keeps_last_segment);
  void plan_freeing_segment(std::uint64_t segment, bool keeps_last_segment);
  absl::Status plan_new_segment();
  void plan_removing_old_files();
  void plan_removing_temporary_files();
  void plan_removal(const std::string& name);

  void write_segment(BatchKind kind, FileSystem::Done done);
  void write_mark(FileSystem::Done done);
  void add_detail(const std::string& sentence);
  void report_intact();
  void offer_parts();
  void report_lost(std::string why);
  [[nodiscard]] std::string explain_doubt() const;
  [[nodiscard]] const ScannedBatch& last() const { return scan_.last_batch(); }
  [[nodiscard]] bool is_kept_for_recovery(std::uint64_t segment) const;
  [[nodiscard]] std::uint64_t size_to_keep(std::uint64_t segment) const;

  const JournalParts parts_;
  const bool is_in_parts_;
  Survey survey_;
  Scan& scan_ = survey_.scan;
  const std::vector<std::string>& names_ = survey_.names;
  std::vector<Problem> doubts_;
  std::vector<Step> steps_;
  BatchBuffer buffer_;
  Opened opened_;
};

absl::Status Loader::plan_setting_aside(const Survey::Defect& defect) {
  if (!incomplete_set(names_)) steps_.push_back(mark_incomplete(parts_.files, defect.set));
  for (const std::string& name : names_) {
    if (!is_of_a_journal(name)) continue;
    const std::string aside = set_aside_name(defect.set, name);
    if (std::ranges::binary_search(names_, aside)) {
      return absl::FailedPreconditionError(
          "the directory contains " + name + " and " + aside +
          ", so files were put into it while a start was setting a journal aside: move all files "
          "to other directories, one for each journal, or start with an empty directory");
    }
    parts_.segments->remove_file(name);
    steps_.push_back(std::bind_front(&FileSystem::rename, &parts_.files, name, aside));
  }
  plan_removing_temporary_files();
  steps_.push_back(mark_complete(parts_.files, defect.set));
  parts_.mark->forget();
  (void)parts_.snapshots->forget_before(RoundNum::max());  // The survey may have verified one.
  report_lost(defect.why + "; the files were renamed to " + defect.set + "-*");
  return absl::OkStatus();
}

// The segments hold nothing that the node acknowledged. A journal that was set aside earlier still
// counts as lost, until the node writes a new identity.
absl::Status Loader::plan_new_journal() {
  for (const std::string& name : names_) {
    if (segment_sequence(name).has_value()) plan_removal(name);
    if (!set_aside_as(name).has_value()) continue;
    report_lost("an earlier start set this journal aside, and the node wrote nothing since");
  }
  plan_removing_temporary_files();
  return absl::OkStatus();
}

absl::Status Loader::plan_continuation() {
  const BatchHeader& header = last().header;
  opened_.found_end = header;
  Tail& tail = opened_.tail;
  tail.incarnation = scan_.incarnation();
  tail.batch = header.number;
  tail.checksum = header.checksum;
  tail.segment = header.segment;
  tail.offset = last().end;
  tail.sector_bytes = header.sector_bytes;
  // A journal that was padded once stays so, even on a disk that does not tell its sector size.
  const std::uint16_t of_disk = sector_bytes_of(parts_.files);
  opened_.sector_bytes = scan_.sector_bytes() > 0 && of_disk > 0 ? of_disk : scan_.sector_bytes();
  // The checksum matters too: the mark may name an earlier copy of the same batch.
  const bool is_marked =
      scan_.mark().number == tail.batch && scan_.mark().checksum == tail.checksum;
  doubts_ = scan_.doubts();
  const bool is_readable = !survey_.careful->has_met_unreadable(segment_name(header.segment));
  const bool is_clean = scan_.clean_end() && is_readable && doubts_.empty() &&
                        !SYNOD_BUGGIFY("journal.start-rewrites-anyway");
  const bool keeps_last_segment =
      is_clean && is_marked && tail.sector_bytes == opened_.sector_bytes;

  plan_freeing_space(keeps_last_segment);
  if (keeps_last_segment) {
    SYNOD_MARK("journal.goes-on-in-its-last-segment");
    tail.segment_bytes = parts_.segments->files().at(segment_name(header.segment));
  } else if (const absl::Status planned = plan_new_segment(); !planned.ok()) {
    return planned;
  }
  // Even a mark that looks right may exist only in the page cache (H11b). Old files may go only
  // after it is durable (H19).
  steps_.push_back(std::bind_front(&Loader::write_mark, this));
  // The other slot must not call the journal closed either, when the node writes again.
  if (scan_.has_closed_slot()) steps_.push_back(std::bind_front(&Loader::write_mark, this));
  plan_removing_old_files();
  report_intact();
  return absl::OkStatus();
}

// This comes first, because the disk may be full. The signs of a lost end may go only after the
// file `doubt` has taken their place: the node has not heard of them yet.
void Loader::plan_freeing_space(bool keeps_last_segment) {
  plan_removing_temporary_files();
  std::vector<std::uint64_t> doubtful;
  for (const std::string& name : names_) {
    const auto segment = segment_sequence(name);
    if (!segment.has_value()) continue;
    if (std::ranges::contains(doubts_, name, &Problem::file)) {
      doubtful.push_back(*segment);
    } else {
      plan_freeing_segment(*segment, keeps_last_segment);
    }
  }
  if (!doubts_.empty() && !std::exchange(opened_.has_doubt_file, true)) {
    steps_.push_back(
        std::bind_front(&FileSystem::create, &parts_.files, std::string(kDoubtName), 0));
  }
  for (const std::uint64_t segment : doubtful) plan_freeing_segment(segment, keeps_last_segment);
}

void Loader::plan_freeing_segment(std::uint64_t segment, bool keeps_last_segment) {
  const std::string name = segment_name(segment);
  if (segment > last().header.segment) {
    SYNOD_MARK("journal.removes-a-segment-behind-the-chain");
    return plan_removal(name);
  }
  if (keeps_last_segment && segment == last().header.segment) return;
  if (!std::ranges::contains(scan_.segments(), segment) || is_kept_for_recovery(segment)) return;
  const std::uint64_t used = size_to_keep(segment);
  if (parts_.segments->files().at(name) <= used) return;
  parts_.segments->add_file(name, used);
  // A file system may read more than the sector in which it cuts, and must not end each start so.
  const bool may_fail = survey_.careful->has_met_unreadable(name);
  steps_.emplace_back([this, name, used, may_fail](FileSystem::Done next) {
    parts_.files.shrink(name, used,
                        [may_fail, next = std::move(next)](const absl::Status& status) mutable {
                          next(may_fail ? absl::OkStatus() : status);
                        });
  });
}

// To cut a file within a sector, the file system must read that sector.
std::uint64_t Loader::size_to_keep(std::uint64_t segment) const {
  const std::uint64_t used = scan_.used_bytes(segment);
  for (const Problem& unreadable : survey_.careful->problems()) {
    const bool follows_batches = unreadable.offset + kHeaderBytes >= used;
    if (unreadable.file == segment_name(segment) && follows_batches) {
      return std::min(used, unreadable.offset);
    }
  }
  return used;
}

// If no other node has the lost entries, a person needs whatever is left of them.
bool Loader::is_kept_for_recovery(std::uint64_t segment) const {
  const bool lacks_snapshot = survey_.loss.has_value() && survey_.loss->snapshot > RoundNum(0);
  if (lacks_snapshot && segment < scan_.chain().stretches().front().segment) return true;
  return !scan_.chain().holes().empty() && segment >= scan_.chain().stretches().front().segment &&
         std::ranges::contains(scan_.problems(), segment_name(segment), &Problem::file);
}

// If the last batch may exist only in the page cache (H11b), the new segment repeats it. Otherwise
// the segment begins with an empty batch, which cuts off a torn write.
absl::Status Loader::plan_new_segment() {
  if (!scan_.clean_end()) SYNOD_MARK("journal.cuts-a-torn-tail");
  std::span<const Record> records;
  BatchKind kind;
  if (!scan_.last_is_proven()) {
    SYNOD_MARK("journal.writes-the-last-batch-again");
    records = scan_.last_records();
    kind = {last().header.checkpoint, last().header.checkpoint_round};
    opened_.tail.batch = last().header.number - 1;
    opened_.tail.checksum = last().header.chain;
  }
  steps_.push_back(std::bind_front(&Loader::write_segment, this, kind));
  return buffer_.encode(records);
}

void Loader::plan_removing_old_files() {
  const std::optional<SavedSnapshot>& snapshot = survey_.snapshot;
  const std::string kept = snapshot.has_value() ? snapshot_name(snapshot->round) : "";
  if (snapshot.has_value()) {
    parts_.segments->add_file(kept, kHeaderBytes + snapshot->size);
    // The content was synced before the file got its name, but the name may not be durable yet.
    steps_.push_back(std::bind_front(&FileSystem::rename, &parts_.files, kept, kept));
  }
  const auto& chain = scan_.segments();
  for (const std::string& name : names_) {
    const auto sequence = segment_sequence(name);
    const bool is_old_segment = sequence.has_value() && *sequence <= last().header.segment &&
                                !std::ranges::contains(chain, *sequence);
    if (is_old_segment && !is_kept_for_recovery(*sequence)) {
      parts_.has_custodian ? opened_.old_segments.push_back(name) : plan_removal(name);
    }
    const std::optional<RoundNum> round = snapshot_round(name);
    if (!round.has_value() || name == kept) continue;
    const bool lacks_snapshot = survey_.loss.has_value() && !snapshot.has_value();
    lacks_snapshot ? opened_.unusable_snapshots.push_back(*round) : plan_removal(name);
  }
}

void Loader::plan_removing_temporary_files() {
  for (const std::string& name : names_) {
    if (is_temporary(name)) plan_removal(name);
  }
}

void Loader::plan_removal(const std::string& name) {
  parts_.segments->remove_file(name);
  steps_.push_back(std::bind_front(&FileSystem::remove, &parts_.files, name));
}

void Loader::write_segment(BatchKind kind, FileSystem::Done done) {
  auto write = [this, kind, done = std::move(done)](absl::StatusOr<FreshSegment> fresh) mutable {
    if (!fresh.ok()) return done(fresh.status());
    const BatchBuffer::Sealed sealed =
        buffer_.seal_first(parts_.owner, opened_.tail, kind, *fresh, opened_.sector_bytes);
    opened_.tail = sealed.after;
    parts_.files.write(segment_name(fresh->sequence), 0, sealed.bytes, true, std::move(done));
  };
  parts_.segments->reserve(opened_.tail.segment, buffer_.end_as_first(opened_.sector_bytes),
                           std::move(write));
}

void Loader::write_mark(FileSystem::Done done) {
  parts_.mark->write(mark_of(parts_.owner, opened_.tail, scan_.summary()),
                     [this, done = std::move(done)](const absl::Status& status) mutable {
                       if (parts_.mark->exists())
                         parts_.segments->add_file(std::string(kMarkName), kMarkFileBytes);
                       done(status);
                     });
}

void Loader::add_detail(const std::string& sentence) {
  std::string& detail = opened_.loaded.detail;
  if (!sentence.empty()) detail += (detail.empty() ? "" : ". Besides, ") + sentence;
}

void Loader::report_intact() {
  Loaded& loaded = opened_.loaded;
  loaded.memory = MemoryKind::kIntact;
  loaded.snapshot = survey_.snapshot;
  loaded.is_doubtful = opened_.has_doubt_file;
  loaded.was_closed = scan_.was_closed();
  loaded.loss = survey_.loss;
  if (loaded.loss.has_value()) loaded.detail = survey_.explain_loss();
  if (loaded.is_doubtful) add_detail(explain_doubt());
  loaded.records = std::move(scan_.records());
  if (is_in_parts_) offer_parts();
  opened_.summary = scan_.summary();
  SYNOD_CHECK(!loaded.records.empty(), "an intact journal begins with an identity");
  // Each start after a crash may begin a segment, even if no entries ever make a snapshot due.
  const auto is_tiny = [this](std::uint64_t segment) {
    return scan_.used_bytes(segment) < 4096u + opened_.sector_bytes;
  };
  loaded.wants_checkpoint = std::ranges::count_if(scan_.segments(), is_tiny) >= 16;
  for (const BatchHeader& header : scan_.chain().beginnings()) {
    if (header.checkpoint == Checkpoint::kNone) continue;
    opened_.checkpoints.push_back({header.checkpoint_round, header.segment, header.number});
  }
}

void Loader::offer_parts() {
  Loaded& loaded = opened_.loaded;
  loaded.has_more_records = true;
  loaded.records = {IdentityRecord{scan_.incarnation()}};
  if (scan_.genesis().has_value()) loaded.records.emplace_back(*scan_.genesis());
  std::vector<Record> closing;
  if (!scan_.chain().holes().empty()) closing = scan_.summary().records();
  opened_.reader = std::make_shared<RecordReader>(parts_.files, scan_.chain(), std::move(closing),
                                                  survey_.careful);
}

std::string Loader::explain_doubt() const {
  const std::string last_batch = "batch " + std::to_string(scan_.last());
  if (doubts_.empty()) {
    return "an earlier start found that the journal may have lost its end, and the node wrote "
           "nothing since. It continues after " +
           last_batch;
  }
  if (scan_.mark().number == 0 || scan_.mark_lacks_a_slot()) {
    return "the journal's file `mark` is missing or damaged, so the node cannot tell whether the "
           "journal has lost its end. It continues after " +
           last_batch + ": check the disk";
  }
  std::string found;
  for (const Problem& problem : doubts_) found += "; " + describe(problem);
  return "the journal's last write is incomplete or damaged (" + found.substr(2) +
         "), so the node continues after " + last_batch + ", and may have forgotten votes. " +
         "A power failure can tear a write that nobody relied on, but a damaged one looks the " +
         "same: check the disk unless the power failed";
}

// The node keeps the genesis map, so it still knows which cluster is its own.
void Loader::report_lost(std::string why) {
  opened_.loaded.memory = MemoryKind::kDamaged;
  opened_.loaded.detail = std::move(why);
  if (scan_.genesis().has_value()) opened_.loaded.records = {*scan_.genesis()};
}

}  // namespace

void open_journal(JournalParts parts, Copies copies, Loading loading, OpenDone done) {
  const auto loader =
      std::make_shared<Loader>(std::move(parts), copies, loading == Loading::kInParts);
  loader->run([loader, done = std::move(done)](const absl::Status& status) mutable {
    status.ok() ? done(loader->take_result()) : done(status);
  });
}

}  // namespace synod::journal_format

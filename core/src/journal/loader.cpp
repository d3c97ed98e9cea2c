#include "journal/loader.hpp"

#include <synod/check.hpp>
#include <synod/probe.hpp>
#include "base/mutants.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "journal/set_aside.hpp"

namespace synod::journal_format {

Loader::Loader(FileSystem& files, Owner owner, Copies copies, std::shared_ptr<Segments> segments,
               std::shared_ptr<MarkFile> mark, std::shared_ptr<SnapshotFiles> snapshots, Done done)
    : files_(&files),
      owner_(owner),
      copies_(copies),
      segments_(std::move(segments)),
      mark_(std::move(mark)),
      snapshots_(std::move(snapshots)),
      done_(std::move(done)),
      scan_(owner) {}

// --- Reading -------------------------------------------------------------------------------------

void Loader::start() {
  files_->lock([self = shared_from_this()](absl::Status status) {
    if (!status.ok()) return self->fail(std::move(status));
    self->files_->list([self](absl::StatusOr<std::vector<std::string>> names) {
      self->on_listed(std::move(names));
    });
  });
}

void Loader::on_listed(absl::StatusOr<std::vector<std::string>> names) {
  if (!names.ok()) return fail(names.status());
  names_ = *std::move(names);
  // Names hold fixed-width numbers, so their order is that of the numbers.
  std::ranges::sort(names_);
  std::vector<Step> steps;
  if (std::ranges::binary_search(names_, kMarkName)) {
    steps.push_back(read_step(std::string(kMarkName)));
  }
  for (const std::string& name : names_) {
    if (segment_sequence(name).has_value()) steps.push_back(read_step(name));
    if (const auto round = snapshot_round(name)) snapshot_rounds_.push_back(*round);
  }
  std::ranges::reverse(snapshot_rounds_);
  run_in_turn(std::move(steps), [self = shared_from_this()](const absl::Status& status) {
    self->on_segments_read(status);
  });
}

Step Loader::read_step(std::string name) {
  return [self = shared_from_this(), name = std::move(name)](FileSystem::Done next) {
    self->files_->read(name,
                       [self, name, next = std::move(next)](absl::StatusOr<Bytes> content) mutable {
                         if (!content.ok()) return next(content.status());
                         self->on_read(name, *std::move(content));
                         next(self->scan_.status());
                       });
  };
}

void Loader::on_read(const std::string& name, Bytes content) {
  segments_->add_file(name, content.size());
  if (const auto sequence = segment_sequence(name)) {
    scan_.add_segment(*sequence, content);
  } else {
    scan_.add_mark(content);
    mark_->found(scan_.mark_slot());
  }
}

void Loader::on_segments_read(const absl::Status& status) {
  if (!status.ok()) return fail(status);
  if (const auto set = incomplete_set(names_)) {
    return set_aside(*set, "an earlier start, or `synod-journal adopt`, was interrupted");
  }
  if (scan_.damaged()) return set_damage_aside(explanation());
  if (scan_.empty()) return begin_anew();
  if (copies_ == Copies::kTrusted) return read_snapshot_from(0);
  find_copies(*files_, scan_.files(),
              [self = shared_from_this()](absl::StatusOr<std::vector<CopiedFile>> copied) {
                self->on_copies_found(std::move(copied));
              });
}

void Loader::on_copies_found(absl::StatusOr<std::vector<CopiedFile>> copied) {
  if (!copied.ok()) return fail(copied.status());
  if (copied->empty() || SYNOD_MUTANT("copy-is-the-original")) return read_snapshot_from(0);
  SYNOD_MARK("journal.sets-a-copy-aside");
  set_aside(next_set(kCopied, names_), explain_copy(owner_, *copied));
}

// The newest sound one that is not older than what the records need.
void Loader::read_snapshot_from(std::size_t next) {
  if (next == snapshot_rounds_.size() || snapshot_rounds_[next] < scan_.checkpoint_round()) {
    return on_snapshots_read();
  }
  const RoundNum round = snapshot_rounds_[next];
  snapshots_->verify(round, scan_.incarnation(),
                     [self = shared_from_this(), round, next](
                         const absl::Status& read, absl::StatusOr<SavedSnapshot> snapshot) {
                       if (!read.ok()) return self->fail(read);
                       // A person put it there, unless this journal had one of that round: then a
                       // write went to the wrong place.
                       const bool is_damage = self->scan_.has_checkpoint(round);
                       if (absl::IsFailedPrecondition(snapshot.status()) && !is_damage) {
                         return self->fail(snapshot.status());
                       }
                       if (!snapshot.ok()) {
                         SYNOD_MARK("journal.takes-an-older-snapshot");
                         return self->read_snapshot_from(next + 1);
                       }
                       self->opened_.loaded.snapshot = *std::move(snapshot);
                       self->on_snapshots_read();
                     });
}

void Loader::on_snapshots_read() {
  const RoundNum needed = scan_.checkpoint_round();
  if (needed > RoundNum(0) && !opened_.loaded.snapshot.has_value()) {
    return set_damage_aside(snapshot_name(needed) +
                            ", which the records need, is missing or damaged");
  }
  opened_.loaded.memory = MemoryKind::kIntact;
  if (opened_.loaded.snapshot.has_value()) scan_.begin_after(opened_.loaded.snapshot->round);
  cut_and_go_on();
}

std::string Loader::explanation() const {
  std::string text =
      "the journal is damaged, and entries or votes are missing (it was durable up to batch " +
      std::to_string(scan_.synced()) + ", and is sound up to batch " +
      std::to_string(scan_.last()) + ")";
  for (const Problem& problem : scan_.problems()) {
    text +=
        "; " + problem.file + ", offset " + std::to_string(problem.offset) + ": " + problem.what;
  }
  return text;
}

// --- Damaged or absent ---------------------------------------------------------------------------

void Loader::set_damage_aside(std::string why) {
  SYNOD_MARK("journal.sets-damage-aside");
  set_aside(next_set(kDamaged, names_), std::move(why));
}

void Loader::set_aside(const std::string& set, std::string why) {
  std::vector<Step> steps;
  if (!incomplete_set(names_).has_value()) steps.push_back(mark_incomplete(*files_, set));
  for (const std::string& name : names_) {
    if (!is_of_a_journal(name)) continue;
    std::string aside = set_aside_name(set, name);
    if (std::ranges::binary_search(names_, aside)) {
      return fail(absl::FailedPreconditionError(
          "the directory contains " + name + " and " + aside +
          ", so files were put into it while a start was setting a journal aside: move all files "
          "to other directories, one for each journal, or start with an empty directory"));
    }
    steps.push_back([self = shared_from_this(), name, aside](FileSystem::Done next) {
      self->segments_->remove_file(name);
      self->files_->rename(name, aside, std::move(next));
    });
  }
  remove_temporary_files(steps);
  steps.push_back(mark_complete(*files_, set));
  mark_->forget();
  lose(std::move(why) + "; the files were renamed to " + set + "-*");
  run_in_turn(std::move(steps),
              [self = shared_from_this()](const absl::Status& status) { self->finish(status); });
}

void Loader::lose(std::string why) {
  opened_.loaded = Loaded{};
  opened_.loaded.memory = MemoryKind::kDamaged;
  opened_.loaded.detail = std::move(why);
  for (Record& record : scan_.records()) {
    if (std::holds_alternative<GenesisRecord>(record)) {
      opened_.loaded.records = {std::move(record)};
    }
  }
}

// Nothing was ever acknowledged under these names. What was set aside before still counts as lost
// until a new memory is begun.
void Loader::begin_anew() {
  if (!snapshot_rounds_.empty()) {
    return set_damage_aside("the journal has a snapshot, but no segments");
  }
  if (std::ranges::any_of(names_,
                          [](const auto& name) { return set_aside_as(name).has_value(); })) {
    lose("an earlier start set this journal aside, and the node wrote nothing since");
  }
  std::vector<Step> steps;
  for (const std::string& name : names_) {
    if (segment_sequence(name).has_value()) steps.push_back(remove_step(name));
  }
  remove_temporary_files(steps);
  run_in_turn(std::move(steps),
              [self = shared_from_this()](const absl::Status& status) { self->finish(status); });
}

// What a crash left of files that were being written or removed.
void Loader::remove_temporary_files(std::vector<Step>& steps) {
  for (const std::string& name : names_) {
    if (name.ends_with(kTemporarySuffix)) steps.push_back(remove_step(name));
  }
}

// --- Intact --------------------------------------------------------------------------------------

Step Loader::remove_step(std::string name) {
  return [self = shared_from_this(), name = std::move(name)](FileSystem::Done next) {
    self->segments_->remove_file(name);
    self->files_->remove(name, std::move(next));
  };
}

// As it is written now: what was marked before it was written again may be removed.
bool Loader::last_is_marked() const {
  return scan_.mark().number == scan_.last() &&
         scan_.mark().checksum == scan_.batches().back().header.checksum;
}

Tail Loader::last_tail() const {
  const ScannedBatch& last = scan_.batches().back();
  Tail tail;
  tail.incarnation = scan_.incarnation();
  tail.batch = last.header.number;
  tail.checksum = last.header.checksum;
  tail.segment = last.header.segment;
  tail.segment_bytes = segments_->files().at(segment_name(last.header.segment));
  tail.offset = last.end;
  return tail;
}

void Loader::cut_and_go_on() {
  opened_.tail = last_tail();
  const bool marked = last_is_marked() || SYNOD_MUTANT("no-rewrite-at-start");
  const bool clean = scan_.clean_end() && !SYNOD_BUGGIFY("journal.start-rewrites-anyway");
  const bool goes_on = marked && clean;
  run_in_turn(free_space(goes_on),
              [self = shared_from_this(), goes_on](const absl::Status& status) {
                if (!status.ok()) return self->fail(status);
                if (!goes_on) return self->begin_segment();
                SYNOD_MARK("journal.goes-on-in-its-last-segment");
                // The mark may have been read from the cache of a process that was killed: before
                // anything is removed that an earlier mark names, it is written again (H11b).
                self->write_mark(status);
              });
}

// What a start needs least: the segments behind the chain, and what was reserved in those of the
// chain and will not be used.
std::vector<Step> Loader::free_space(bool goes_on) {
  std::vector<Step> steps;
  remove_temporary_files(steps);
  for (const std::string& name : names_) {
    const auto sequence = segment_sequence(name);
    if (!sequence.has_value() || *sequence <= opened_.tail.segment) continue;
    SYNOD_MARK("journal.removes-a-segment-behind-the-chain");
    steps.push_back(remove_step(name));
  }
  for (const std::uint64_t segment : scan_.segments()) {
    if (goes_on && segment == opened_.tail.segment) continue;
    const std::string name = segment_name(segment);
    const std::uint64_t used = scan_.used_bytes(segment);
    if (segments_->files().at(name) <= used || SYNOD_MUTANT("start-keeps-reserved-space")) continue;
    steps.push_back([self = shared_from_this(), name, used](FileSystem::Done next) {
      self->segments_->add_file(name, used);
      self->files_->shrink(name, used, std::move(next));
    });
  }
  return steps;
}

void Loader::begin_segment() {
  if (!scan_.clean_end()) SYNOD_MARK("journal.cuts-a-torn-tail");
  Tail& tail = opened_.tail;
  const ScannedBatch& last = scan_.batches().back();
  std::span<const Record> records;
  if (!scan_.last_is_proven()) {
    SYNOD_MARK("journal.writes-the-last-batch-again");
    records = std::span<const Record>(scan_.records())
                  .subspan(last.records_begin, last.records_end - last.records_begin);
    tail.batch = last.header.number - 1;
    tail.checksum = last.header.chain;
  }
  if (absl::Status encoded = buffer_.encode(records); !encoded.ok())
    return fail(std::move(encoded));
  segments_->reserve(tail.segment, kSegmentHeaderBytes + buffer_.size(),
                     [self = shared_from_this()](absl::StatusOr<FreshSegment> fresh) {
                       self->restart(std::move(fresh));
                     });
}

void Loader::restart(absl::StatusOr<FreshSegment> fresh) {
  if (!fresh.ok()) return fail(fresh.status());
  const BatchHeader& last = scan_.batches().back().header;
  const bool again = opened_.tail.batch < last.number;
  const BatchKind kind = again ? BatchKind{last.checkpoint, last.checkpoint_round} : BatchKind{};
  const BatchBuffer::Sealed sealed = buffer_.seal_first(owner_, opened_.tail, kind, *fresh);
  opened_.tail = sealed.after;
  files_->write(
      segment_name(fresh->sequence), 0, sealed.bytes, true,
      [self = shared_from_this()](const absl::Status& status) { self->write_mark(status); });
}

void Loader::write_mark(const absl::Status& status) {
  if (!status.ok()) return fail(status);
  const Tail& tail = opened_.tail;
  mark_->write(Mark{owner_, tail.incarnation, tail.batch, tail.segment, tail.checksum},
               [self = shared_from_this()](const absl::Status& result) { self->clear_up(result); });
}

// Removes what the chain does not need, once the chain is durable.
void Loader::clear_up(const absl::Status& status) {
  if (!status.ok()) return fail(status);
  if (mark_->exists()) segments_->add_file(std::string(kMarkName), kMarkFileBytes);
  std::set<std::string> needed;
  for (const std::uint64_t segment : scan_.segments()) needed.insert(segment_name(segment));
  const std::optional<SavedSnapshot>& snapshot = opened_.loaded.snapshot;
  std::vector<Step> steps;
  if (snapshot.has_value()) {
    const std::string name = snapshot_name(snapshot->round);
    needed.insert(name);
    segments_->add_file(name, kHeaderBytes + snapshot->size);
    // Its content was synced before it got its name; the name itself may not be durable yet.
    steps.push_back([self = shared_from_this(), name](FileSystem::Done next) {
      self->files_->rename(name, name, std::move(next));
    });
  }
  for (const std::string& name : names_) {
    const auto sequence = segment_sequence(name);
    const bool old = sequence.has_value() && *sequence <= scan_.batches().back().header.segment;
    const bool ours = old || snapshot_round(name).has_value();
    if (ours && !needed.contains(name)) steps.push_back(remove_step(name));
  }
  run_in_turn(std::move(steps),
              [self = shared_from_this()](const absl::Status& result) { self->finish(result); });
}

void Loader::fail(absl::Status status) { done_(std::move(status)); }

void Loader::finish(const absl::Status& status) {
  if (!status.ok()) return fail(status);
  if (opened_.loaded.memory == MemoryKind::kIntact) {
    opened_.loaded.records = std::move(scan_.records());
    // Each start after a crash may begin a segment, even if no entries ever make a snapshot due.
    const auto is_tiny = [this](std::uint64_t segment) { return scan_.used_bytes(segment) < 4096; };
    opened_.loaded.wants_checkpoint = std::ranges::count_if(scan_.segments(), is_tiny) >= 16;
    for (const ScannedBatch& batch : scan_.batches()) {
      const BatchHeader& header = batch.header;
      if (header.checkpoint == Checkpoint::kNone) continue;
      opened_.checkpoints.push_back({header.checkpoint_round, header.segment, header.number});
    }
    SYNOD_CHECK(!opened_.loaded.records.empty(), "an intact journal begins with an identity");
  }
  done_(std::move(opened_));
}

}  // namespace synod::journal_format

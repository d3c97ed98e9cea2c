// The state of a journal. batches.cpp writes its batches, past.cpp serves nodes that lag, and
// journal.cpp does the rest.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>
#include <synod/journal.hpp>

#include "journal/custody/custody.hpp"
#include "journal/follow/past_log.hpp"
#include "journal/loader.hpp"
#include "journal/mark_file.hpp"
#include "journal/reading/second_reading.hpp"
#include "journal/reuse/spares.hpp"
#include "journal/scrub/scrub.hpp"
#include "journal/segments.hpp"
#include "journal/snapshot_files.hpp"
#include "journal/sweeper.hpp"

namespace synod {

// The file system's callbacks hold this weakly, so they do nothing once the Journal is gone.
class Journal::Implementation : public std::enable_shared_from_this<Implementation> {
 public:
  Implementation(FileSystem& files, const JournalOptions& options)
      : files_(files),
        owner_{options.cluster, options.node},
        copies_(options.copies),
        low_space_(kLowSpaceSegments * options.segment_bytes),
        spares_(std::make_shared<journal_format::Spares>(files, options, low_space_)),
        segments_(
            std::make_shared<journal_format::Segments>(files, options.segment_bytes, spares_)),
        mark_(std::make_shared<journal_format::MarkFile>(files)),
        snapshots_(std::make_shared<journal_format::SnapshotFiles>(files, owner_)),
        sweeper_(
            std::make_shared<journal_format::Sweeper>(files, 2 * options.segment_bytes, spares_)) {
    SYNOD_CHECK(options.segment_bytes >= 4096, "segment_bytes is at least 4096");
  }

  void load(journal_format::Loading loading, LoadDone done,
            std::shared_ptr<journal_format::LossFinder> finder = nullptr);
  [[nodiscard]] journal_format::ChainLink last_link() const {
    return {tail_.batch, tail_.checksum};
  }
  void read_records(RecordPartDone done);
  [[nodiscard]] bool rewind_records();
  void write(const WriteBatch& batch, WriteDone done);
  void save(const SnapshotPart& part, WriteDone done);
  void read(const SnapshotRange& range, SnapshotReadDone done);
  void hold(const std::set<RoundNum>& rounds);
  [[nodiscard]] std::optional<std::uint64_t> space_left();
  [[nodiscard]] std::uint64_t size() const {
    return segments_->size() + snapshots_->unfinished_bytes() + sweeper_->bytes() +
           spares_->bytes() + (custody_ != nullptr ? custody_->bytes() : 0);
  }
  void entrust(std::shared_ptr<journal_format::Custodian> custodian) {
    kept_ = std::dynamic_pointer_cast<follow::KeptFiles>(custodian);
    custody_ = std::make_shared<journal_format::Custody>(std::move(custodian));
  }
  void keep_past(PastSize size);
  [[nodiscard]] absl::StatusOr<std::vector<PlacedEntry>> read_past(
      RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress);
  void keep_free(std::uint64_t bytes) {
    kept_free_ = bytes;
    segments_->keep_free(bytes);
    spares_->keep_free(bytes);
  }
  [[nodiscard]] bool is_nearly_full() const { return segments_->lack_space(); }
  void mark_durable() {
    if (failure_.ok() && (marked_ < tail_.batch || mark_again_)) write_mark();
  }
  void keep_violation(const std::string& text);
  void scrub(std::uint64_t bytes_max, ScrubDone done);
  void begin_padding();
  [[nodiscard]] WriteStatus write_status() const;
  void close();

 private:
  // All that the completion of a write needs. With one pointer to it, that allocates nothing.
  struct Write {
    explicit Write(FileSystem& files) : buffer(&files) {}

    std::weak_ptr<Implementation> journal;
    journal_format::BatchBuffer buffer;
    journal_format::BatchBuffer::Sealed sealed;
    journal_format::FreshSegment fresh;
  };

  static constexpr std::uint64_t kLowSpaceSegments = 8;

  [[nodiscard]] journal_format::JournalParts parts() const {
    return {files_, owner_, segments_, mark_, snapshots_, custody_ != nullptr};
  }
  void check_freshness(journal_format::Opened opened, LoadDone done);
  void mark_outside();
  void open_custody(journal_format::Opened opened, LoadDone done);
  void begin_custody();
  void check_batch(const WriteBatch& batch);
  void begin_segment();
  void on_no_segment(const absl::Status& status);
  [[nodiscard]] bool segment_has_rest() const {
    return tail_.offset + journal_format::kHeaderBytes < tail_.segment_bytes;
  }
  void free_rest_of_segment(FileSystem::Done done);
  // If `fresh` names a segment, this is that segment's first batch.
  void start_write(journal_format::BatchBuffer::Sealed sealed,
                   const journal_format::FreshSegment& fresh = {});
  [[nodiscard]] std::uint64_t write_ahead(std::uint64_t end);
  // The next batch begins the first padded segment, which is ready.
  [[nodiscard]] bool begins_padding() const {
    return tail_.sector_bytes != sector_bytes_ && segments_->has_next();
  }
  // The arguments are copies, because the next write may begin inside the call.
  void on_written(journal_format::BatchBuffer::Sealed sealed, journal_format::FreshSegment fresh,
                  const absl::Status& status);
  void on_no_space(const journal_format::BatchBuffer::Sealed& sealed,
                   const journal_format::FreshSegment& fresh, const absl::Status& status);
  void erase_refused(const journal_format::BatchBuffer::Sealed& sealed);
  void on_durable(const journal_format::Tail& after);
  [[nodiscard]] bool keeps_rest_of_segment() const;
  void leave_segment(const journal_format::Tail& after);
  void prepare_if_due();
  void end_write(const absl::Status& status);
  void write_mark(absl::AnyInvocable<void()> then = nullptr);
  void on_marked(std::uint64_t batch, const absl::Status& status);
  void repair_mark(bool needs_file);
  void on_mark_written(std::uint64_t batch, bool is_durable);
  [[nodiscard]] journal_format::BatchKind kind_of(const WriteBatch& batch) const;
  void remove_what_is_replaced();
  void remove_before(const journal_format::WrittenCheckpoint& checkpoint);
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
  const std::uint64_t low_space_;  // With fewer free bytes, the custodian gives some up.
  std::shared_ptr<journal_format::Spares> spares_;
  std::shared_ptr<journal_format::Segments> segments_;
  std::shared_ptr<journal_format::MarkFile> mark_;
  std::shared_ptr<journal_format::SnapshotFiles> snapshots_;
  std::shared_ptr<journal_format::Sweeper> sweeper_;
  std::shared_ptr<journal_format::Custody> custody_;  // Null while nobody wants replaced segments.
  std::shared_ptr<follow::KeptFiles> kept_;           // Its custodian.
  std::unique_ptr<follow::PastLog> past_;             // Null until the node wants them.
  std::uint64_t kept_free_ = 0;
  bool is_saving_ = false;
  bool loaded_ = false;
  bool is_read_in_parts_ = false;
  absl::Status failure_;  // The first failure, which is permanent.
  journal_format::Tail tail_;
  std::uint16_t sector_bytes_ = 0;   // For new segments; 0 until they may be padded.
  journal_format::Summary summary_;  // Of the batches up to the tail.
  std::shared_ptr<journal_format::RecordReader> reader_;  // Until the last part is read.
  std::shared_ptr<journal_format::SecondReading> second_reading_;
  std::vector<RoundNum> unusable_snapshots_;
  // The write under way.
  const WriteBatch* batch_ = nullptr;
  WriteDone done_;
  std::pair<std::uint64_t, std::string> named_segment_;  // Saves each batch an allocation.
  // Shared with the file system, which may need it longer than the Journal lives.
  std::shared_ptr<Write> write_;
  std::uint64_t touched_to_ = 0;  // In the segment: up to here, its blocks have been written.
  bool began_next_ = false;       // The next segment may hold a batch that found no space.
  std::uint64_t checkpoint_segment_ = 0;  // Of the last one, or the first that a batch has begun.
  FileSystem::OutsideMark outside_mark_;  // May be null.
  bool has_doubt_file_ = false;
  // If the start found the journal open, the node must have had its chance to record that.
  bool may_say_closed_ = false;
  bool marking_ = false;
  bool mark_again_ = false;   // A newer mark is due.
  std::uint64_t marked_ = 0;  // The last batch that a durable mark names.
  std::vector<journal_format::WrittenCheckpoint> checkpoints_;  // In the order of the chain.
  int damaged_slots_ = 0;  // Of the mark: the writes that its repair lacks.
  std::shared_ptr<journal_format::Scrub> scrub_ =
      std::make_shared<journal_format::Scrub>(files_, owner_, tail_, *segments_, *snapshots_,
                                              [this](bool needs_file) { repair_mark(needs_file); });
};

}  // namespace synod

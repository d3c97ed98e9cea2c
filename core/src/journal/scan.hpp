// Finds the chain of batches in a journal's files, and detects whether durable batches are missing.
// The loader and `synod-journal verify` share it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/record.hpp>
#include <synod/snapshot.hpp>

#include "journal/format.hpp"
#include "journal/reading/chain.hpp"
#include "journal/reading/segment_window.hpp"
#include "journal/reading/summary.hpp"

namespace synod::journal_format {

// A part of a file that is damaged, or does not belong to this chain.
struct Problem {
  std::string file;
  std::uint64_t offset = 0;
  std::string what;
};

[[nodiscard]] std::string describe(const Problem& problem);

// One batch of the chain, and where it lies.
struct ScannedBatch {
  BatchHeader header;
  std::uint64_t end = 0;          // In its segment; where the next would start.
  std::size_t records_begin = 0;  // In records(), as is the next.
  std::size_t records_end = 0;
};

struct ScanOptions {
  bool keeps_records = true;  // For batches() and records().
  bool allows_holes = false;
};

// The caller adds the mark, then the segments by ascending sequence, and calls finish(). These
// rules define the chain:
// - A segment whose first batch is a sound checkpoint can begin the chain. It does so if its
//   snapshot was saved before it, or if the batches before it are gone or bad.
// - Any other segment continues after the batch that its header names. The start that made the
//   segment cut off or rewrote any batches after that one (H11b).
// - Every sound header of a batch or segment proves that the previous batch was synced, and gives
//   its checksum. If the chain lacks such a batch, acknowledged records may be lost. Otherwise the
//   scan treats damage after the chain as a torn write that the node never acknowledged.
// - With holes, the chain goes on behind damage that the mark's summary covers (ADR 49).
//
// At a hole the replay forgets every acceptance that is not committed yet, because the hole may
// have held a later one.
class Scan {
 public:
  explicit Scan(Owner owner, ScanOptions options = {}) : owner_(owner), options_(options) {}

  void add_mark(std::span<const std::byte> content);
  void add_segment(std::uint64_t sequence, std::span<const std::byte> content);
  // The same in pieces. Takes what it can of `window`, and returns the size that the next window
  // needs, which begins where this one now does. 0: the segment has ended.
  std::uint64_t add_window(SegmentWindow& window);
  // Only a scan that allows holes needs this call.
  void finish();

  // FailedPrecondition: the directory has another owner or format version.
  [[nodiscard]] const absl::Status& status() const { return status_; }
  [[nodiscard]] bool empty() const { return chain_.empty(); }
  [[nodiscard]] bool damaged() const;
  [[nodiscard]] std::uint64_t last() const { return chain_.last(); }
  // If a hole ends the chain, only the number, the segment and the checksum are known.
  [[nodiscard]] const ScannedBatch& last_batch() const { return last_; }
  [[nodiscard]] const std::vector<Record>& last_records() const { return last_records_; }
  [[nodiscard]] const Chain& chain() const { return chain_; }
  [[nodiscard]] const std::optional<GenesisRecord>& genesis() const { return genesis_; }
  [[nodiscard]] const Summary& summary() const { return summary_; }
  // Whether the node can keep this memory although it has holes, or lacks its snapshot.
  [[nodiscard]] bool knows_its_loss() const;
  // The highest batch that is proven to have been durable.
  [[nodiscard]] std::uint64_t synced() const { return synced_; }
  // Whether the chain's copy of the last batch is proven durable. A proof for an earlier copy shows
  // that nothing is lost, but this copy may be only in the cache. Requires: !empty().
  [[nodiscard]] bool last_is_proven() const;
  [[nodiscard]] const Mark& mark() const { return mark_; }
  [[nodiscard]] std::size_t mark_slot() const { return mark_slot_; }
  // The file ends before the headers of its second slot, which may have had the newer mark.
  [[nodiscard]] bool mark_lacks_a_slot() const { return mark_lacks_a_slot_; }
  // A slot of the mark says that the journal was closed, at any batch.
  [[nodiscard]] bool has_closed_slot() const;
  // The journal was closed after the chain's last batch. Requires, as does the next: !empty().
  [[nodiscard]] bool was_closed() const;
  // What suggests that batches after the chain are lost, and no earlier start has cleaned up.
  [[nodiscard]] std::vector<Problem> doubts() const;
  [[nodiscard]] Incarnation incarnation() const { return incarnation_; }
  // Of the last segment with a sound header; 0 if that is not padded.
  [[nodiscard]] std::uint16_t sector_bytes() const { return sector_bytes_; }
  // The oldest snapshot with which the chain is usable; 0 if it needs none.
  [[nodiscard]] RoundNum checkpoint_round() const;
  // Whether this journal itself took, or was about to take, a snapshot of `round`.
  [[nodiscard]] bool has_checkpoint(RoundNum round) const;
  // Drops the batches before the last checkpoint that a snapshot of `round` completes.
  void begin_after(RoundNum round);
  // The chain, in order.
  [[nodiscard]] const std::vector<ScannedBatch>& batches() const { return batches_; }
  [[nodiscard]] std::vector<Record>& records() { return records_; }
  [[nodiscard]] const std::vector<Record>& records() const { return records_; }
  [[nodiscard]] const std::vector<Problem>& problems() const { return problems_; }
  // The last segment of the chain holds only zeros and stale sectors behind its last batch.
  [[nodiscard]] bool clean_end() const { return clean_end_; }
  // How much of a segment to keep: its batches, and one more header, which may prove that the last
  // one was synced.
  [[nodiscard]] std::uint64_t used_bytes(std::uint64_t sequence) const {
    return found_.at(sequence).sound_end + kHeaderBytes;
  }
  // The sequences of the chain's segments, in order.
  [[nodiscard]] std::vector<std::uint64_t> segments() const;
  // The segments of the chain and the mark, by name, and the files that they were written to.
  [[nodiscard]] std::map<std::string, FileIdentity> files() const;

 private:
  // A later header, or the mark, shows that this batch was durable.
  struct Proof {
    std::uint64_t number = 0;
    std::uint32_t checksum = 0;
    friend bool operator==(const Proof&, const Proof&) = default;
  };

  // The segment that is being added.
  struct Cursor {
    std::uint64_t sequence = 0;
    std::optional<SegmentHeader> header = std::nullopt;  // If it is sound.
    std::uint64_t expected = 0;                          // The offset at which the chain can go on.
    bool is_broken = false;                              // A problem was reported there.
  };

  void begin_segment(SegmentWindow& window);
  void end_segment(std::uint64_t file_bytes);
  void on_batch(const Sighting& found);
  void on_flaw(std::uint64_t offset, std::string what);
  // Both place a sound batch in the chain. They return why it has no place there, or nothing.
  std::string begin(const BatchHeader& first);
  std::string follow(const BatchHeader& header);
  [[nodiscard]] bool may_skip_to(std::uint64_t number) const;
  // Takes the records from decoded_.
  void take(const BatchHeader& header);
  // Forgets the records of the batches that the chain no longer has.
  void drop_what_is_cut();
  // A segment begins with `again`. Notes whether this repeats a batch of the chain.
  void compare_writings(const BatchHeader& again);
  void prove_predecessor(const BatchHeader& header);
  [[nodiscard]] bool is_closed_at(const Proof& batch) const;
  void prove(std::uint64_t number, std::uint32_t checksum);
  [[nodiscard]] bool holds(const Proof& proof) const;
  void problem(std::uint64_t sequence, std::uint64_t offset, std::string what);

  Owner owner_;
  ScanOptions options_;
  Cursor cursor_;
  absl::Status status_;
  Incarnation incarnation_;
  // It also holds for a later segment without a header: that may be a reused one.
  std::uint16_t sector_bytes_ = 0;
  std::uint64_t synced_ = 0;
  std::vector<Proof> proofs_;
  std::vector<Proof> written_again_;  // Earlier copies of batches that a start rewrote.
  std::vector<Mark> slots_;           // The sound ones.
  Mark mark_;
  // Without a sound slot, the next mark goes into the first one, which a crash may have torn.
  std::size_t mark_slot_ = 1;
  bool mark_lacks_a_slot_ = false;
  bool clean_end_ = false;
  struct Found {
    FileIdentity file;
    std::uint64_t sound_end = 0;
    std::uint64_t file_bytes = 0;
  };
  std::map<std::uint64_t, Found> found_;  // By sequence; also of segments not in the chain.
  Chain chain_;
  ScannedBatch last_;
  std::vector<Record> last_records_;
  std::vector<Record> decoded_;  // Of the batch that is being placed.
  std::optional<GenesisRecord> genesis_;
  std::uint64_t genesis_batch_ = 0;  // The first that holds it.
  Summary summary_;
  std::uint64_t summed_up_ = 0;  // The last batch that the mark's summary covers; 0 without one.
  std::vector<ScannedBatch> batches_;
  std::vector<Record> records_;
  std::vector<Problem> problems_;
};

// It returns whether it wants another batch.
using TakeBatch = absl::FunctionRef<bool(const BatchHeader&, const std::vector<Record>&)>;
// Hands over every sound batch in a segment, whether the chain reaches it or not. Any records
// between them may be missing. The result is that of Scan::add_window(). The window's
// `sector_bytes` must be those with which the window before it has ended, and 0 at first.
std::uint64_t read_sound_batches(SegmentWindow& window, TakeBatch take);

// Compares the header at the start of `content` with `expected`. DataLoss if it does not verify;
// FailedPrecondition if it has another owner, incarnation or format version.
absl::Status check_snapshot(std::span<const std::byte> content, const SnapshotHeader& expected);
// The snapshot in a whole file, with the same errors.
absl::StatusOr<SnapshotPtr> read_snapshot(const Owner& owner, Incarnation memory, RoundNum round,
                                          Bytes content);

}  // namespace synod::journal_format

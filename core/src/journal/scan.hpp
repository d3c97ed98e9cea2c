// Finds the chain of batches in a journal's files, and detects whether durable batches are missing.
// The loader and `synod-journal verify` share it.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/record.hpp>
#include <synod/snapshot.hpp>

#include "journal/format.hpp"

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

// The caller adds the mark, then the segments by ascending sequence. These rules define the chain:
// - A segment whose first batch is a sound checkpoint can begin the chain. It does so if its
//   snapshot was saved before it, or if the batches before it are gone or bad.
// - Any other segment continues after the batch that its header names. The start that made the
//   segment cut off or rewrote any batches after that one (H11b).
// - Every sound header of a batch or segment proves that the previous batch was synced, and gives
//   its checksum. If the chain lacks such a batch, acknowledged records may be lost. Otherwise the
//   scan treats damage after the chain as a torn write that the node never acknowledged.
class Scan {
 public:
  explicit Scan(Owner owner) : owner_(owner) {}

  void add_mark(std::span<const std::byte> content);
  void add_segment(std::uint64_t sequence, std::span<const std::byte> content);

  // FailedPrecondition: the directory has another owner or format version.
  [[nodiscard]] const absl::Status& status() const { return status_; }
  [[nodiscard]] bool empty() const { return batches_.empty(); }
  [[nodiscard]] bool damaged() const;
  [[nodiscard]] std::uint64_t last() const { return empty() ? 0 : batches_.back().header.number; }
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
  // The oldest snapshot with which the chain is usable; 0 if it needs none.
  [[nodiscard]] RoundNum checkpoint_round() const;
  // Whether this journal itself took, or was about to take, a snapshot of `round`.
  [[nodiscard]] bool has_checkpoint(RoundNum round) const;
  // Drops the batches before the last checkpoint that a snapshot of `round` completes.
  void begin_after(RoundNum round);
  // The chain, in order. Empty exactly if nothing usable was found.
  [[nodiscard]] const std::vector<ScannedBatch>& batches() const { return batches_; }
  [[nodiscard]] std::vector<Record>& records() { return records_; }
  [[nodiscard]] const std::vector<Record>& records() const { return records_; }
  [[nodiscard]] const std::vector<Problem>& problems() const { return problems_; }
  // The last segment of the chain holds nothing but zeros behind its last batch.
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

  std::string read_batch(std::span<const std::byte> content, std::uint64_t offset,
                         const SegmentHeader& segment, BatchHeader& header,
                         std::vector<Record>& records);
  // How many batches of the chain come before `first`, if it follows from them; otherwise 0.
  [[nodiscard]] std::size_t batches_before(const BatchHeader& first) const;
  std::string begin(const SegmentHeader& segment, const BatchHeader& first,
                    const std::vector<Record>& records);
  // Moves the records away.
  void take(const BatchHeader& header, std::span<Record> records);
  // A segment begins with `again`. Notes whether this repeats a batch of the chain.
  void compare_writings(const BatchHeader& again);
  std::uint64_t take_following(const SegmentHeader& segment, std::span<const std::byte> content);
  void search(std::uint64_t sequence, std::span<const std::byte> content, std::uint64_t from);
  void prove(std::uint64_t number, std::uint32_t checksum);
  [[nodiscard]] bool holds(const Proof& proof) const;
  void problem(std::uint64_t sequence, std::uint64_t offset, std::string what);

  Owner owner_;
  absl::Status status_;
  Incarnation incarnation_;
  std::uint64_t synced_ = 0;
  std::vector<Proof> proofs_;
  std::vector<Proof> written_again_;  // Earlier copies of batches that a start rewrote.
  std::vector<Mark> slots_;           // The sound ones.
  Mark mark_;
  std::size_t mark_slot_ = 0;
  bool mark_lacks_a_slot_ = false;
  bool clean_end_ = false;
  struct Found {
    FileIdentity file;
    std::uint64_t sound_end = 0;
    std::uint64_t file_bytes = 0;
  };
  std::map<std::uint64_t, Found> found_;  // By sequence; also of segments not in the chain.
  std::vector<ScannedBatch> batches_;
  std::vector<Record> records_;
  std::vector<Problem> problems_;
};

// Appends the records of every sound batch in a segment, whether the chain reaches it or not. Any
// records between them may be missing.
void read_sound_batches(std::uint64_t sequence, std::span<const std::byte> content,
                        std::vector<Record>& records);

// Compares the header at the start of `content` with `expected`. DataLoss if it does not verify;
// FailedPrecondition if it has another owner, incarnation or format version.
absl::Status check_snapshot(std::span<const std::byte> content, const SnapshotHeader& expected);
// The snapshot in a whole file, with the same errors.
absl::StatusOr<SnapshotPtr> read_snapshot(const Owner& owner, Incarnation memory, RoundNum round,
                                          Bytes content);

}  // namespace synod::journal_format

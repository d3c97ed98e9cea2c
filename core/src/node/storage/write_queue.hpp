// File: write_queue.hpp
//
// Orders the writes, and holds messages until their records are durable (I6).
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <synod/replica.hpp>
#include <synod/storage.hpp>

#include "base/fifo.hpp"

namespace synod {

struct QueuedBatch {
  WriteBatch batch;
  std::uint64_t ordinal = 0;   // Counts batches.
  std::uint64_t sequence = 0;  // Written reports this once the batch is durable.
  std::uint64_t bytes = 0;
  std::uint64_t entry_bytes = 0;  // Of acceptances and learned entries.
  bool wanted = false;            // A caller or a message waits for it.
  Timestamp write_by = Timestamp::max();
};

// Whether the record is an acceptance or a learned entry, which a snapshot can replace.
[[nodiscard]] bool holds_entry(const Record& record);

// Gathers the records of outputs into batches. The node writes one batch at a time. Records that
// arrive meanwhile form the next one, so that many turns share one sync. A checkpoint is a batch of
// its own.
//
// Invariant: a message of Output::after_records is let go only when every record that was handed
// out before it, or with it, is durable.
class WriteQueue {
 public:
  explicit WriteQueue(std::uint64_t lazy_bytes_max, bool frees_idle_buffers = false)
      : lazy_bytes_max_(lazy_bytes_max), frees_idle_buffers_(frees_idle_buffers) {}

  // Takes records and after_records out of `output`. Messages that need not wait go to `leaving`.
  void gather(protocol::Output& output, std::vector<Outgoing>& leaving) {
    const bool has_records = !output.records.empty() || !output.lazy_records.empty();
    if (has_records || output.checkpoint || !output.after_records.empty()) take(output, leaving);
  }
  // The batch to be written next, or null if nothing is due or a write is under way. It stays the
  // same, unchanged, until written() or prepare_retry().
  [[nodiscard]] std::shared_ptr<const QueuedBatch> begin(Timestamp now);
  // The batch under way is durable: messages that waited for it are added to `leaving`. Returns
  // the sequence number for Written, or 0 if a later batch must report it.
  std::uint64_t written(std::vector<Outgoing>& leaving);
  // The snapshot of `saved` is durable. Drops the learned entries that wait before a checkpoint
  // which it completes: on a full disk they would take the space that the checkpoint needs to free
  // any. Votes are never dropped.
  void drop_replaced(RoundNum saved);
  // The batch under way found no space. The next attempt omits records that `saved` replaces.
  void prepare_retry(RoundNum saved);
  // Makes every queued batch wanted.
  void want_all();

  [[nodiscard]] const std::shared_ptr<QueuedBatch>& in_flight() const { return in_flight_; }
  [[nodiscard]] bool idle() const { return in_flight_ == nullptr && pending_.empty(); }
  // Whether the next batch must not wait for its deadline.
  [[nodiscard]] bool is_wanted() const { return !pending_.empty() && pending_.front()->wanted; }
  // The approximate memory of the records that are not durable yet.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  // The same without the bodies of the batch under way and of checkpoints: what piles up.
  [[nodiscard]] std::uint64_t backlog_bytes() const;
  // When the next batch is due, even if nothing waits for it.
  [[nodiscard]] Timestamp deadline() const;

 private:
  struct Held {
    std::uint64_t ordinal;
    std::uint64_t sequence;  // Of its output.
    Outgoing outgoing;
  };

  void take(protocol::Output& output, std::vector<Outgoing>& leaving);
  QueuedBatch& open_batch();
  QueuedBatch& add_batch();
  bool drop_learned(QueuedBatch& queued);
  void add(QueuedBatch& batch, std::vector<Record>& records);

  std::uint64_t lazy_bytes_max_;
  bool frees_idle_buffers_;
  std::uint64_t bytes_ = 0;
  std::vector<std::shared_ptr<QueuedBatch>> pending_;  // Rarely more than two.
  std::shared_ptr<QueuedBatch> in_flight_;
  std::shared_ptr<QueuedBatch> spare_;  // Kept for its buffers.
  std::uint64_t last_ordinal_ = 0;
  std::uint64_t durable_sequence_ = 0;
  Fifo<Held> held_;  // By ascending ordinal.
};

}  // namespace synod

#include "node/storage/write_queue.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "node/shared/buffers.hpp"

namespace synod {
namespace {

constexpr std::uint64_t kBatchBytesMax = 4u << 20;
constexpr std::size_t kUsualRecords = 2;  // A commit mark and an acceptance.

// A small record or entry takes much more memory than space on the disk.
std::uint64_t overhead_of(const Record& record) {
  const auto* const accepted = std::get_if<AcceptedRecord>(&record);
  return 256 * (accepted != nullptr ? accepted->run.entries.size() : 1);
}

std::uint64_t memory_of(const QueuedBatch& batch) {
  std::uint64_t bytes = batch.bytes;
  for (const Record& record : batch.batch.records) bytes += overhead_of(record);
  return bytes;
}

bool is_learned(const Record& record) {
  return std::holds_alternative<CommittedRecord>(record) ||
         std::holds_alternative<CommitMarkRecord>(record);
}

}  // namespace

bool holds_entry(const Record& record) {
  return std::holds_alternative<AcceptedRecord>(record) ||
         std::holds_alternative<CommittedRecord>(record);
}

QueuedBatch& WriteQueue::add_batch() {
  std::shared_ptr<QueuedBatch> batch = std::move(spare_);
  spare_ = nullptr;
  // A storage may still hold the completion, and with it the batch: then it is not reused.
  if (batch == nullptr || batch.use_count() > 1) {
    batch = std::make_shared<QueuedBatch>();
  }
  std::vector<Record> buffer = std::move(batch->batch.records);
  buffer.clear();
  *batch = QueuedBatch{};
  batch->batch.records = std::move(buffer);
  batch->ordinal = ++last_ordinal_;
  pending_.push_back(std::move(batch));
  return *pending_.back();
}

QueuedBatch& WriteQueue::open_batch() {
  return pending_.empty() || pending_.back()->batch.checkpoint ? add_batch() : *pending_.back();
}

void WriteQueue::add(QueuedBatch& batch, std::vector<Record>& records) {
  if (batch.batch.records.capacity() == 0) {
    batch.batch.records = take_buffer<Record>();
    batch.batch.records.reserve(std::max(records.size(), kUsualRecords));
  }
  for (Record& record : records) {
    const std::size_t size = size_of(record);
    batch.bytes += size;
    bytes_ += size + overhead_of(record);
    if (holds_entry(record)) batch.entry_bytes += size;
    batch.batch.records.push_back(std::move(record));
  }
  records.clear();
}

void WriteQueue::take(protocol::Output& output, std::vector<Outgoing>& leaving) {
  // An output's records and lazy records share its sequence number, so keep them together.
  const bool records = !output.records.empty() || !output.lazy_records.empty();
  const bool joins = output.checkpoint || pending_.empty() || !records;
  // A batch must fit in one segment, and a disk that was full may lack space for the whole backlog.
  const bool is_full = !joins && pending_.back()->bytes >= kBatchBytesMax;
  if (is_full || (!joins && SYNOD_BUGGIFY("write-queue.batch-not-joined"))) add_batch();
  if (!output.lazy_records.empty()) {
    QueuedBatch& batch = open_batch();
    add(batch, output.lazy_records);
    // Batches are written in order, so one without a deadline must not hold up this one.
    for (const std::shared_ptr<QueuedBatch>& queued : pending_) {
      queued->write_by = std::min(queued->write_by, output.write_lazy_by);
    }
    // If the output has a checkpoint, that later batch reports the sequence number.
    batch.sequence = output.checkpoint ? batch.sequence : output.sequence;
    const bool enough = batch.bytes >= lazy_bytes_max_;
    if (enough) SYNOD_MARK("write-queue.lazy-bytes-reach-their-bound");
    batch.wanted = batch.wanted || enough;
  }
  if (!output.records.empty() || output.checkpoint) {
    if (output.checkpoint && !idle()) SYNOD_MARK("write-queue.checkpoint-behind-a-write");
    QueuedBatch& batch = output.checkpoint ? add_batch() : open_batch();
    add(batch, output.records);
    batch.sequence = output.sequence;
    batch.batch.checkpoint = output.checkpoint;
    batch.batch.checkpoint_round = output.checkpoint_round;
    want_all();
  }
  if (output.after_records.empty()) {
    return;
  }
  const bool durable = idle();
  SYNOD_CHECK(!durable || output.sequence <= durable_sequence_,
              "A vote leaves only after the records before it are durable.");
  for (Outgoing& outgoing : output.after_records) {
    if (durable) {
      leaving.push_back(std::move(outgoing));
    } else {
      held_.push_back({last_ordinal_, output.sequence, std::move(outgoing)});
    }
  }
  output.after_records.clear();
  want_all();
}

std::shared_ptr<const QueuedBatch> WriteQueue::begin(Timestamp now) {
  if (in_flight_ != nullptr || pending_.empty()) {
    return nullptr;
  }
  const QueuedBatch& next = *pending_.front();
  if (!next.wanted && next.write_by > now) {
    return nullptr;
  }
  in_flight_ = std::move(pending_.front());
  pending_.erase(pending_.begin());
  return in_flight_;
}

std::uint64_t WriteQueue::written(std::vector<Outgoing>& leaving) {
  SYNOD_CHECK(in_flight_ != nullptr, "Only a write that was begun can end.");
  const std::uint64_t sequence = in_flight_->sequence;
  for (const std::shared_ptr<QueuedBatch>& waiting : pending_) {
    SYNOD_CHECK(waiting->sequence == 0 || waiting->sequence >= sequence,
                "A node counts its own vote only after the records before it are durable.");
  }
  durable_sequence_ = std::max(durable_sequence_, sequence);
  while (!held_.empty() && held_.front().ordinal <= in_flight_->ordinal) {
    // A batch loses its number when learned entries are dropped, but it keeps its votes.
    SYNOD_CHECK(sequence == 0 || held_.front().sequence <= sequence,
                "A vote leaves only after the records before it are durable.");
    if (leaving.capacity() == 0) leaving = take_buffer<Outgoing>();
    leaving.push_back(std::move(held_.front().outgoing));
    held_.pop_front();
  }
  bytes_ -= memory_of(*in_flight_);
  // An idle node would otherwise keep the buffer of its largest batch, and the entries of its last.
  if (in_flight_.use_count() == 1) {
    std::vector<Record>& records = in_flight_->batch.records;
    frees_idle_buffers_ ? release_unless_busy(records) : release_if_oversized(records);
    records.clear();
  }
  spare_ = std::exchange(in_flight_, nullptr);
  return sequence;
}

void WriteQueue::drop_replaced(RoundNum saved) {
  const auto replaces = [saved](const std::shared_ptr<QueuedBatch>& queued) {
    return queued->batch.checkpoint && queued->batch.checkpoint_round <= saved;
  };
  const auto last = std::find_if(pending_.rbegin(), pending_.rend(), replaces);
  bool has_dropped = false;
  for (auto queued = pending_.begin(); queued != last.base(); ++queued) {
    if ((*queued)->batch.checkpoint) continue;
    has_dropped |= drop_learned(**queued);
    // Only the checkpoint makes the dropped rounds durable, so it must report the sequence.
    if (has_dropped) (*queued)->sequence = 0;
  }
  std::erase_if(pending_, [](const std::shared_ptr<QueuedBatch>& queued) {
    return !queued->batch.checkpoint && queued->batch.records.empty();
  });
}

// The marks go too: without its CommittedRecord, a mark would commit an older acceptance.
bool WriteQueue::drop_learned(QueuedBatch& queued) {
  bytes_ -= memory_of(queued);
  std::vector<Record> records = std::exchange(queued.batch.records, {});
  queued.bytes = queued.entry_bytes = 0;
  const bool has_dropped = std::erase_if(records, is_learned) > 0;
  add(queued, records);
  return has_dropped;
}

void WriteQueue::prepare_retry(RoundNum saved) {
  pending_.insert(pending_.begin(), std::move(in_flight_));
  drop_replaced(saved);
  in_flight_ = std::move(pending_.front());
  pending_.erase(pending_.begin());
}

void WriteQueue::want_all() {
  for (const std::shared_ptr<QueuedBatch>& batch : pending_) {
    batch->wanted = true;
  }
}

std::uint64_t WriteQueue::backlog_bytes() const {
  std::uint64_t bytes = bytes_ - (in_flight_ != nullptr ? in_flight_->bytes : 0);
  for (const std::shared_ptr<QueuedBatch>& batch : pending_) {
    if (batch->batch.checkpoint) bytes -= batch->bytes;
  }
  return bytes;
}

Timestamp WriteQueue::deadline() const {
  return in_flight_ != nullptr || pending_.empty() ? Timestamp::max() : pending_.front()->write_by;
}

}  // namespace synod

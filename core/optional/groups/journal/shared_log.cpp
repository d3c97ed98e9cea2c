#include "groups/journal/shared_log.hpp"

#include <algorithm>
#include <iterator>

#include <synod/detail/check.hpp>

namespace synod::groups::shared_format {
namespace {

// A batch ends with the item that reaches this size.
constexpr std::uint64_t kRequestBytesMax = 4u << 20;
// A compaction delays a batch by this many bytes, or by as many as the batch has itself.
constexpr std::uint64_t kCopyStepBytes = 256u << 10;

Record record_of(std::vector<Payload> items) {
  std::vector<Entry> entries(items.size());
  for (std::size_t place = 0; place < items.size(); ++place) {
    entries[place].kind = EntryKind::kState;
    entries[place].payload = std::move(items[place]);
  }
  return AcceptedRecord{{RoundNum(1), CoordNum{}, std::move(entries)}};
}

}  // namespace

// --- Batches -------------------------------------------------------------------------------------

void SharedLog::submit(Request&& request) {
  queue_.push_back(std::move(request));
  is_stalled_ = false;
  schedule();
}

void SharedLog::note_saved(StoredGroup& group, const SavedSnapshot& large) {
  table_.apply(group, large);
  remove_old_files(group);
  schedule();
}

// Later, so that the writes of one turn share a batch.
void SharedLog::schedule() {
  if (batch_.has_value() || std::exchange(is_scheduled_, true)) return;
  post([this] {
    is_scheduled_ = false;
    proceed();
  });
}

void SharedLog::begin_batch() {
  if (is_scheduled_) proceed();
}

void SharedLog::proceed() {
  if (batch_.has_value()) return;
  if (!failure_.ok()) return refuse_requests();
  const bool has_copied = header_.copied == header_.epoch;
  // A compaction removes the holes, so it waits until the start has mended what they have cost.
  const bool may_compact = is_loaded_ && !is_stalled_;
  if (may_compact && is_compacting() && has_copied && !is_sealing_) seal();
  const bool copies = may_compact && (is_compacting() ? !has_copied : is_compaction_due());
  // On a full disk, the reserve is only for what frees space. A compaction goes first and alone:
  // checkpoints beside it could take the space that it needs to end.
  if (is_short_ && is_sealing_) return;
  const bool only_freeing = is_short_ && std::ranges::any_of(queue_, &Request::frees_space);
  Batch batch;
  batch.uses_reserve = copies || only_freeing;
  // The batch that begins an epoch stays small if space allows: damage to it costs all groups.
  if (!copies || (!is_short_ && is_compacting())) take_requests(batch, only_freeing);
  if (copies || !batch.requests.empty()) write(std::move(batch), copies);
}

void SharedLog::refuse_requests() {
  for (Request& request : std::exchange(queue_, {})) {
    post([this, done = std::move(request.done)]() mutable { done(failure_); });
  }
}

void SharedLog::take_requests(Batch& batch, bool only_freeing) {
  batch.requests.reserve(queue_.size());
  std::size_t kept = 0;
  for (Request& request : queue_) {
    if (batch.request_bytes < kRequestBytesMax && (!only_freeing || request.frees_space)) {
      batch.request_bytes += request.item.cost();
      batch.requests.push_back(std::move(request));
    } else if (Request& place = queue_[kept++]; &place != &request) {
      place = std::move(request);
    }
  }
  queue_.resize(kept);
}

void SharedLog::write(Batch batch, bool copies) {
  const bool begins_epoch = copies && !is_compacting();
  batch.header = header_;
  batch.header.epoch += begins_epoch ? 1 : 0;
  std::vector<Payload> items;
  items.reserve(batch.requests.size() + 1);
  if (copies) {
    const std::uint64_t step = std::min(kCopyStepBytes, options_.journal.segment_bytes / 4);
    const std::uint64_t bytes_min =
        begins_epoch && !is_short_ ? 0 : std::max(step, batch.request_bytes);
    const auto next =
        table_.collect(cursor_, batch.header.epoch, bytes_min, items, batch.copied_bytes);
    batch.cursor = next.value_or(CopyCursor{});
    if (!next.has_value()) batch.header.copied = batch.header.epoch;
  } else {
    batch.cursor = cursor_;
  }
  if (is_header_due_ || batch.header != header_) {
    items.insert(items.begin(), make_item(take_number(), batch.header).bytes);
  }
  for (const Request& request : batch.requests) items.push_back(request.item.bytes);

  std::vector<Record>& records = batch.records.records;
  if (begins_epoch || !has_identity_) records.emplace_back(IdentityRecord{incarnation_});
  if (!items.empty()) records.push_back(record_of(std::move(items)));
  batch.records.checkpoint = begins_epoch;
  if (begins_epoch) batch.records.checkpoint_round = RoundNum(batch.header.epoch);
  journal_.keep_free(batch.uses_reserve ? reserve_for_seal() : reserve());
  batch_ = std::move(batch);
  if (watcher_ != nullptr) watcher_->on_batch_begun();
  const WriteStart start = journal_.write(
      batch_->records, guarded([this](const absl::Status& status) { on_written(status); }));
  SYNOD_CHECK(start == WriteStart::kPending, "a journal is never done at once");
}

void SharedLog::on_written(const absl::Status& status) {
  if (status.ok()) {
    on_durable(*batch_);
  } else if (absl::IsResourceExhausted(status)) {
    on_no_space(*batch_);
  } else {
    fail(status);
  }
  if (watcher_ != nullptr) watcher_->on_batch_ended();
  // What the answers submit goes into the next batch.
  for (Request& request : batch_->requests) {
    request.done(status);
    if (weak_from_this().use_count() == 1) return;  // The answer has closed the journal.
  }
  batch_.reset();
  proceed();
}

void SharedLog::on_durable(Batch& batch) {
  ++counts_.batches;
  counts_.copied_bytes += batch.copied_bytes;
  if (batch.records.checkpoint) {
    epoch_bytes_ = 0;
    wants_compaction_ = false;
  }
  epoch_bytes_ += batch.request_bytes + batch.copied_bytes;
  // A compaction frees the header and the padding of a batch too, but not those of its own.
  if (!batch.requests.empty()) epoch_bytes_ += 64 + journal_.write_status().sector_bytes / 2;
  header_ = batch.header;
  cursor_ = batch.cursor;
  has_identity_ = true;
  is_header_due_ = false;
  is_stalled_ = false;
  is_short_ = is_short_ && batch.uses_reserve;
  bool needs_mark = false;
  for (Request& request : batch.requests) {
    needs_mark = needs_mark || request.item.kind == ItemKind::kRemoval || request.item.index == 1;
    apply(request);
  }
  link_ = journal_.last_link();
  // Without a mark, damage to this batch would look like a torn write. A removed group would be
  // back, and one that has its first write here would seem never to have had a memory.
  if (needs_mark) journal_.mark_durable();
}

void SharedLog::apply(Request& request) {
  request.item.epoch = header_.epoch;
  inventory_->note_change(request.item.group);
  if (request.group == nullptr) return table_.apply(std::move(request.item));
  table_.add_write(*request.group, std::move(request.item));
  if (request.group->facts.has_value()) request.group->facts->add(request.facts);
}

void SharedLog::on_no_space(Batch& batch) {
  measure_space_wanted();
  if (std::exchange(is_short_, true)) {
    is_stalled_ = is_stalled_ || batch.uses_reserve;
    return;
  }
  // What frees space gets a second chance, with the reserve.
  const auto freeing = std::ranges::stable_partition(
      batch.requests, [](const Request& request) { return !request.frees_space; });
  std::move(freeing.begin(), freeing.end(), std::back_inserter(queue_));
  batch.requests.erase(freeing.begin(), freeing.end());
}

void SharedLog::fail(const absl::Status& status) {
  if (!failure_.ok()) return;
  failure_ = status;
  if (watcher_ != nullptr) watcher_->on_failure(status);
}

void SharedLog::mark_durable() {
  marked_ = counts_.batches;
  update_inventory();
  journal_.mark_durable();
  if (std::exchange(is_stalled_, false)) schedule();
}

void SharedLog::mark_durable(std::uint64_t batch) {
  if (batch > marked_) mark_durable();
}

void SharedLog::update_inventory() {
  if (!is_loaded_ || !has_identity_ || !failure_.ok()) return;
  inventory_->update({incarnation_, link_, header_, last_number_}, table_);
}

// --- Compaction ----------------------------------------------------------------------------------

// Usually a compaction copies at most as many bytes as it frees, however the load is spread.
bool SharedLog::is_compaction_due() const {
  if (!has_identity_) return false;
  const std::uint64_t live = table_.bytes();
  const std::uint64_t dead = epoch_bytes_ - std::min(epoch_bytes_, live);
  const std::uint64_t segment = options_.journal.segment_bytes;
  if (wants_compaction_ || (is_short_ && dead > live / 8)) return true;
  return dead > (journal_.is_nearly_full() ? std::max(live / 4, segment / 8)
                                           : std::max(live, 2 * segment));
}

// The mark comes first: the copies are about to be the only ones, so damage to them must not pass
// for a torn write.
void SharedLog::seal() {
  is_sealing_ = true;
  mark_durable();
  const Payload text = Payload::copy_of("seal");
  journal_.save({RoundNum(header_.epoch), 0, text, text.size(), true},
                guarded([this](const absl::Status& status) {
                  is_sealing_ = false;
                  if (status.ok()) {
                    sealed_ = header_.epoch;
                    ++counts_.compactions;
                    measure_space_wanted();
                  } else if (absl::IsResourceExhausted(status)) {
                    is_stalled_ = true;
                  } else {
                    fail(status);
                  }
                  proceed();
                }));
}

void SharedLog::scrub(std::uint64_t bytes_max, ScrubDone done, std::function<bool()> may_compact) {
  if (inventory_->is_scrubbing()) {
    return inventory_->scrub(bytes_max,
                             guarded([this, done = std::move(done)](Scrubbed result) mutable {
                               if (!result.damage.empty()) update_inventory();
                               done(std::move(result));
                             }));
  }
  // The journal reports damage until a compaction has replaced it, so a report during one is old,
  // or comes again.
  auto scrubbed = [this, done = std::move(done),
                   may_compact = std::move(may_compact)](Scrubbed result) mutable {
    if (!result.damage.empty()) {
      if (!wants_compaction_ && !is_compacting())
        wants_compaction_ = may_compact == nullptr || may_compact();
      is_stalled_ = false;
      schedule();
    }
    result.is_last = result.is_last && !inventory_->begin_scrub();
    done(std::move(result));
  };
  (void)journal_.scrub(bytes_max, guarded(std::move(scrubbed)));
}

// --- Space ---------------------------------------------------------------------------------------

// A compaction needs space for the live items, and for as many bytes of requests beside them. The
// live items may grow by a segment before the journal looks at the free space again.
std::uint64_t SharedLog::reserve() const {
  return 2 * (table_.bytes() + options_.journal.segment_bytes) + space_wanted_ +
         inventory_->bytes_wanted();
}

std::uint64_t SharedLog::reserve_for_seal() const {
  return std::min<std::uint64_t>(options_.journal.segment_bytes / 16, 64u << 10);
}

// One snapshot after the other fits into the space of the largest.
void SharedLog::keep_free(StoredGroup& group, std::uint64_t bytes) {
  group.space_wanted = bytes > options_.small_snapshot_bytes_max ? bytes : 0;
  space_wanted_ = std::max(space_wanted_, group.space_wanted);
}

void SharedLog::measure_space_wanted() {
  space_wanted_ = 0;
  for (const auto& [id, group] : table_.groups()) {
    space_wanted_ = std::max(space_wanted_, group.space_wanted);
  }
}

// --- The groups ----------------------------------------------------------------------------------

void SharedLog::post(Work work) { post_(guarded(std::move(work))); }

void SharedLog::when_settled(StoredGroup& group, Work work) {
  group.under_way == 0 ? post(std::move(work)) : group.waiting.push_back(std::move(work));
}

void SharedLog::end_operation(StoredGroup& group) {
  group.last_batch = batches();
  if (--group.under_way > 0) return;
  for (Work& work : std::exchange(group.waiting, {})) post(std::move(work));
}

GroupFiles& SharedLog::files_of(StoredGroup& group) {
  if (group.files == nullptr) {
    const journal_format::Owner owner{options_.journal.cluster, options_.journal.node};
    group.files = std::make_shared<GroupFiles>(files_, owner, incarnation_, group.creation);
  }
  return *group.files;
}

// If no other node has the state, a person needs whatever is left of a lost snapshot.
void SharedLog::remove_old_files(StoredGroup& group) {
  if (group.files == nullptr || group.lost_round() > RoundNum(0)) return;
  group.files->remove_before(group.saved_round());
}

GroupTable& SharedLog::table() {
  SYNOD_CHECK(is_loaded_, "SharedJournal::load() comes first, and must succeed");
  return table_;
}

SharedJournalStatus SharedLog::status() const {
  SharedJournalStatus status = counts_;
  status.incarnation = incarnation_;
  status.has_lost_groups = header_.has_lost_groups;
  status.groups = table_.groups().size();
  status.live_bytes = table_.bytes();
  status.log_bytes = journal_.size();
  return status;
}

}  // namespace synod::groups::shared_format

#include "journal/scan.hpp"

#include <synod/checksum.hpp>
#include <synod/probe.hpp>
#include <synod/wire.hpp>

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace synod::journal_format {
namespace {

// Fails, with advice for the operator, if a sound header has another owner or format version.
absl::Status check_owner(std::string_view file, HeaderKind kind, const Owner& found,
                         const Owner& owner) {
  if (kind == HeaderKind::kOtherVersion) {
    return absl::FailedPreconditionError(
        std::string(file) + " has another format than this release reads (" +
        std::to_string(kVersion) +
        "): start the node with the release that wrote the file. Do not " +
        "delete the directory, which contains the cluster's data");
  }
  if (found == owner) return absl::OkStatus();
  if (found.node != owner.node) {
    return absl::FailedPreconditionError("the directory belongs to " + describe(found) +
                                         ", but this is " + describe(owner) +
                                         ": start each of them with its own directory");
  }
  return absl::FailedPreconditionError(
      "the directory belongs to a cluster with another name than this node was started with: "
      "start " +
      describe(owner) + " with the name with which the cluster was founded. Empty the directory " +
      "only if the node never took part in a cluster: otherwise it contains the cluster's data");
}

bool says_closed(const Mark& mark) { return mark.ending.has_value() && mark.ending->is_closed; }

bool decode(std::span<const std::byte> body, std::vector<Record>& records) {
  ByteReader reader(body);
  while (reader.left() > 0) {
    std::optional<Record> record = decode_record(reader);
    if (!record.has_value()) return false;
    records.push_back(std::move(*record));
  }
  return true;
}

}  // namespace

std::string describe(const Problem& problem) {
  return problem.file + ", offset " + std::to_string(problem.offset) + ": " + problem.what;
}

void Scan::problem(std::uint64_t sequence, std::uint64_t offset, std::string what) {
  problems_.push_back({segment_name(sequence), offset, std::move(what)});
}

void Scan::add_mark(std::span<const std::byte> content) {
  mark_lacks_a_slot_ = content.size() < kMarkSlotBytes + 2 * kHeaderBytes;
  for (std::size_t slot = 0; slot < 2; ++slot) {
    const std::size_t at = slot * kMarkSlotBytes;
    if (content.size() <= at) break;
    // In a file that was cut short, a slot counts if its headers are whole.
    const auto bytes = content.subspan(at, std::min(kMarkSlotBytes, content.size() - at));
    Mark mark;
    const HeaderKind kind = get(bytes, mark);
    if (kind == HeaderKind::kBad) {
      if (!all_zero(bytes)) {
        problems_.push_back({std::string(kMarkName), at, "a bad slot"});
      }
      continue;
    }
    status_.Update(check_owner(kMarkName, kind, mark.owner, owner_));
    if (!status_.ok()) continue;
    slots_.push_back(mark);
    // If two marks name one batch, the later mark is from the start that rewrote the batch.
    const bool is_newer =
        mark.number > mark_.number || (mark.number == mark_.number && mark.segment > mark_.segment);
    if (!is_newer) continue;
    mark_ = mark;
    mark_slot_ = slot;
  }
  // The file is made only once the first batch is synced.
  synced_ = std::max<std::uint64_t>(synced_, 1);
  prove(mark_.number, mark_.checksum);
}

void Scan::prove(std::uint64_t number, std::uint32_t checksum) {
  if (number == 0) return;
  synced_ = std::max(synced_, number);
  proofs_.push_back({number, checksum});
}

// The chain's checkpoint has replaced all batches before it.
bool Scan::holds(const Proof& proof) const {
  const std::uint64_t base = batches_.empty() ? 1 : batches_.front().header.number;
  if (proof.number < base) return true;
  if (proof.number > last()) return false;
  return batches_[proof.number - base].header.checksum == proof.checksum ||
         std::ranges::find(written_again_, proof) != written_again_.end();
}

// A start rewrites the last batch unless that is proven durable. Proofs for the first copy also
// hold for the second, if both have the same content.
void Scan::compare_writings(const BatchHeader& again) {
  if (batches_.empty() || again.number < batches_.front().header.number) return;
  if (again.number > last()) return;
  const BatchHeader& before = batches_[again.number - batches_.front().header.number].header;
  const bool same = before.checkpoint == again.checkpoint && before.chain == again.chain &&
                    before.body_bytes == again.body_bytes &&
                    before.body_checksum == again.body_checksum;
  const std::uint64_t gone_from = same ? again.number + 1 : again.number;
  std::erase_if(written_again_, [&](const Proof& proof) { return proof.number >= gone_from; });
  if (same) written_again_.push_back({before.number, before.checksum});
}

bool Scan::last_is_proven() const {
  const Proof wanted{last(), batches_.back().header.checksum};
  return std::ranges::find(proofs_, wanted) != proofs_.end();
}

bool Scan::damaged() const {
  if (last() < synced_) return true;
  if (mark_.number > 0 && mark_.incarnation != incarnation_) return true;
  return !std::ranges::all_of(proofs_, [this](const Proof& proof) { return holds(proof); });
}

bool Scan::has_closed_slot() const { return std::ranges::any_of(slots_, says_closed); }

// A start replaces every closed slot. One of release 0.2 does not, but writes a slot beside it.
bool Scan::was_closed() const {
  bool is_closed = false;
  for (const Mark& slot : slots_) {
    if (slot.number != last() || slot.checksum != batches_.back().header.checksum) continue;
    if (!slot.ending.has_value()) return false;
    is_closed = is_closed || slot.ending->is_closed;
  }
  return is_closed;
}

std::vector<Problem> Scan::doubts() const {
  if (was_closed()) return {};
  std::vector<Problem> doubts;
  const std::uint64_t segment = batches_.back().header.segment;
  for (const Problem& problem : problems_) {
    if (segment_sequence(problem.file).value_or(segment) >= segment) doubts.push_back(problem);
  }
  // The journal writes the first mark before it acknowledges batch 1.
  if (mark_.number == 0 ? last() > 1 : mark_lacks_a_slot_) {
    doubts.push_back({std::string(kMarkName), 0, "a missing slot"});
  }
  // When the journal itself cuts a segment, it leaves room for one more header.
  const std::uint64_t bytes = found_.at(segment).file_bytes;
  const bool knows_size = mark_.segment == segment && mark_.ending.has_value();
  if (knows_size && bytes < std::min(mark_.ending->segment_bytes, used_bytes(segment))) {
    doubts.push_back({segment_name(segment), bytes, "a file that is cut short"});
  }
  return doubts;
}

std::vector<std::uint64_t> Scan::segments() const {
  std::vector<std::uint64_t> segments;
  for (const ScannedBatch& batch : batches_) {
    const std::uint64_t segment = batch.header.segment;
    if (segments.empty() || segments.back() != segment) segments.push_back(segment);
  }
  return segments;
}

std::map<std::string, FileIdentity> Scan::files() const {
  std::map<std::string, FileIdentity> files;
  for (const std::uint64_t segment : segments())
    files[segment_name(segment)] = found_.at(segment).file;
  if (mark_.number > 0) files[std::string(kMarkName)] = mark_.file;
  return files;
}

// A later checkpoint has a lower round if the node restarted before it had saved a snapshot.
RoundNum Scan::checkpoint_round() const {
  if (batches_.empty()) return RoundNum(0);
  RoundNum lowest = batches_.front().header.checkpoint_round;
  for (const ScannedBatch& batch : batches_) {
    if (batch.header.checkpoint == Checkpoint::kNone) continue;
    lowest = std::min(lowest, batch.header.checkpoint_round);
  }
  return lowest;
}

bool Scan::has_checkpoint(RoundNum round) const {
  return std::ranges::any_of(batches_, [round](const ScannedBatch& batch) {
    return batch.header.checkpoint != Checkpoint::kNone && batch.header.checkpoint_round == round;
  });
}

void Scan::begin_after(RoundNum round) {
  const auto serves = [round](const ScannedBatch& batch) {
    return batch.header.checkpoint != Checkpoint::kNone && batch.header.checkpoint_round <= round;
  };
  const auto last = std::find_if(batches_.rbegin(), batches_.rend(), serves);
  if (last == batches_.rend()) return;
  const auto first = std::prev(last.base());
  if (first == batches_.begin()) return;
  SYNOD_MARK("journal.snapshot-was-saved-after-its-checkpoint");
  const std::size_t gone = first->records_begin;
  records_.erase(records_.begin(), records_.begin() + static_cast<std::ptrdiff_t>(gone));
  batches_.erase(batches_.begin(), first);
  for (ScannedBatch& batch : batches_) {
    batch.records_begin -= gone;
    batch.records_end -= gone;
  }
}

// Reads and verifies one batch of any chain. Returns the problem, or an empty string.
std::string Scan::read_batch(std::span<const std::byte> content, std::uint64_t offset,
                             const SegmentHeader& segment, BatchHeader& header,
                             std::vector<Record>& records) {
  if (!get(content.subspan(offset), header)) return "no sound batch header";
  if (header.segment != segment.sequence || header.offset != offset ||
      header.incarnation != segment.incarnation) {
    return "a batch that belongs elsewhere";
  }
  const std::span<const std::byte> rest = content.subspan(offset + kHeaderBytes);
  if (header.body_bytes > rest.size()) return "a batch longer than its segment";
  const std::span<const std::byte> body = rest.first(header.body_bytes);
  if (crc32c(body) != header.body_checksum) return "a batch body whose checksum does not hold";
  const std::size_t padding = aligned(body.size()) - body.size();
  if (!all_zero(rest.subspan(body.size(), std::min(padding, rest.size() - body.size())))) {
    return "something in the padding of a batch";
  }
  if (!decode(body, records)) {
    status_.Update(absl::FailedPreconditionError(
        segment_name(segment.sequence) + ", offset " + std::to_string(offset) +
        ": a sound batch holds a record that this version cannot read"));
    return "a record that this version cannot read";
  }
  return {};
}

std::size_t Scan::batches_before(const BatchHeader& first) const {
  if (batches_.empty()) return 0;
  const std::uint64_t base = batches_.front().header.number;
  if (first.number <= base || first.number > last() + 1) return 0;
  const std::size_t before = first.number - base;
  return batches_[before - 1].header.checksum == first.chain ? before : 0;
}

// Places a segment, whose first batch is sound, in the chain. Empty, or why it has no place there.
std::string Scan::begin(const SegmentHeader& segment, const BatchHeader& first,
                        const std::vector<Record>& records) {
  if (first.number != segment.first_batch || first.chain != segment.chain) {
    return "a first batch that its segment does not name";
  }
  if (!batches_.empty() && segment.incarnation != incarnation_)
    return "a segment of another memory";
  const bool founding = first.number == 1 && first.chain == 0;
  const std::size_t keep = batches_before(first);
  const bool begins = first.checkpoint == Checkpoint::kComplete ||
                      (first.checkpoint == Checkpoint::kAhead && keep == 0);
  if (begins || founding) {
    if (!batches_.empty()) SYNOD_MARK("journal.checkpoint-overrules-what-is-before");
    const auto* identity =
        records.empty() ? nullptr : std::get_if<IdentityRecord>(&records.front());
    if (identity == nullptr || identity->incarnation != segment.incarnation) {
      return "the first batch lacks the identity that its segment names";
    }
    compare_writings(first);
    batches_.clear();
    records_.clear();
    incarnation_ = segment.incarnation;
    return {};
  }
  if (batches_.empty()) return "a segment that goes on from nothing";
  if (keep == 0) return "a segment that does not follow from the one before";
  if (keep < batches_.size()) SYNOD_MARK("journal.start-overrules-a-batch");
  compare_writings(first);
  batches_.resize(keep);
  records_.resize(batches_.back().records_end);
  return {};
}

void Scan::take(const BatchHeader& header, std::span<Record> records) {
  ScannedBatch batch;
  batch.header = header;
  batch.end = header.offset + aligned(kHeaderBytes + header.body_bytes);
  batch.records_begin = records_.size();
  std::move(records.begin(), records.end(), std::back_inserter(records_));
  batch.records_end = records_.size();
  batches_.push_back(batch);
}

// Takes every batch that continues the chain, and returns the offset at which it stopped. Reports a
// problem there unless only zeros remain.
std::uint64_t Scan::take_following(const SegmentHeader& segment,
                                   std::span<const std::byte> content) {
  std::vector<Record> records;  // Reused for each batch.
  while (true) {
    const std::uint64_t offset = std::min<std::uint64_t>(batches_.back().end, content.size());
    clean_end_ = all_zero(content.subspan(offset));
    if (clean_end_) return content.size();
    BatchHeader header;
    records.clear();
    std::string wrong = read_batch(content, offset, segment, header, records);
    const BatchHeader& before = batches_.back().header;
    if (wrong.empty() && (header.number != before.number + 1 || header.chain != before.checksum)) {
      wrong = "a batch that does not follow the one before";
    }
    if (!wrong.empty()) {
      problem(segment.sequence, offset, std::move(wrong));
      return offset;
    }
    take(header, records);
  }
}

void Scan::add_segment(std::uint64_t sequence, std::span<const std::byte> content) {
  if (all_zero(content)) return;  // Prepared, and never used.
  SegmentHeader segment;
  const HeaderKind kind = get(content, segment);
  if (kind == HeaderKind::kBad || (kind == HeaderKind::kSound && segment.sequence != sequence)) {
    problem(sequence, 0,
            kind == HeaderKind::kBad ? "no sound segment header" : "a misnamed segment");
    return search(sequence, content, kSegmentHeaderBytes);
  }
  status_.Update(check_owner(segment_name(sequence), kind, segment.owner, owner_));
  if (!status_.ok()) return;
  if (segment.first_batch > 0) prove(segment.first_batch - 1, segment.chain);

  BatchHeader first;
  std::vector<Record> records;
  std::string wrong = read_batch(content, kSegmentHeaderBytes, segment, first, records);
  if (wrong.empty()) wrong = begin(segment, first, records);
  if (!wrong.empty()) {
    problem(sequence, kSegmentHeaderBytes, std::move(wrong));
    return search(sequence, content, kSegmentHeaderBytes);
  }
  take(first, records);
  const std::uint64_t end = take_following(segment, content);
  found_[sequence] = {segment.file, batches_.back().end, content.size()};
  search(sequence, content, end);
}

// Looks for headers of batches after damage: each proves that the one before was synced. A payload
// that holds a copy of journal bytes does not count, since it lies at another offset.
void Scan::search(std::uint64_t sequence, std::span<const std::byte> content, std::uint64_t from) {
  for (std::uint64_t at = aligned(from); at + kHeaderBytes <= content.size(); at += kAlignment) {
    const std::span<const std::byte> here = content.subspan(at);
    if (!may_be_batch(here)) continue;
    BatchHeader header;
    if (!get(here, header)) continue;
    if (header.segment != sequence || header.offset != at || header.number == 0) continue;
    if (!batches_.empty() && header.incarnation != incarnation_) continue;
    prove(header.number - 1, header.chain);
  }
}

void read_sound_batches(std::uint64_t sequence, std::span<const std::byte> content,
                        std::vector<Record>& records) {
  for (std::uint64_t offset = 0; offset < content.size(); offset += kAlignment) {
    const std::span<const std::byte> rest = content.subspan(offset);
    BatchHeader header;
    if (!may_be_batch(rest) || !get(rest, header)) continue;
    const bool is_in_place = header.segment == sequence && header.offset == offset;
    if (!is_in_place || header.body_bytes > rest.size() - kHeaderBytes) continue;
    const std::span<const std::byte> body = rest.subspan(kHeaderBytes, header.body_bytes);
    std::vector<Record> batch;
    if (crc32c(body) == header.body_checksum && decode(body, batch)) {
      records.insert(records.end(), batch.begin(), batch.end());
    }
    offset += aligned(body.size());
  }
}

absl::Status check_snapshot(std::span<const std::byte> content, const SnapshotHeader& expected) {
  const auto& [owner, round, body_bytes, body_checksum, memory] = expected;
  const std::string name = snapshot_name(round);
  SnapshotHeader header;
  const HeaderKind kind = get(content, header);
  if (kind == HeaderKind::kBad) return absl::DataLossError(name + ": no sound header");
  if (absl::Status status = check_owner(name, kind, header.owner, owner); !status.ok()) {
    return status;
  }
  if (header.round != round || body_bytes != header.body_bytes) {
    return absl::DataLossError(name + ": not what its header says");
  }
  if (body_checksum != header.body_checksum) {
    return absl::DataLossError(name + ": the checksum does not hold");
  }
  if (header.memory != memory) {
    return absl::FailedPreconditionError(
        name +
        " is not of this journal, but was written with another one, perhaps in another "
        "cluster: move it out of the directory");
  }
  return absl::OkStatus();
}

absl::StatusOr<SnapshotPtr> read_snapshot(const Owner& owner, Incarnation memory, RoundNum round,
                                          Bytes content) {
  const auto body = std::span(content).subspan(std::min(kHeaderBytes, content.size()));
  const absl::Status status =
      check_snapshot(content, {owner, round, body.size(), crc32c(body), memory});
  if (!status.ok()) return status;
  auto snapshot = std::make_shared<Snapshot>();
  snapshot->round = round;
  content.erase(content.begin(), content.begin() + static_cast<std::ptrdiff_t>(kHeaderBytes));
  snapshot->bytes = std::move(content);
  return snapshot;
}

}  // namespace synod::journal_format

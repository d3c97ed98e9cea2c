#include "journal/follow/journal_reader.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <absl/strings/cord.h>

#include "journal/follow/kept_format.hpp"

namespace synod::follow {
namespace {

constexpr char kDamagedFilePayload[] = "synod/damaged-file";

}  // namespace

std::optional<std::string> damaged_file(const absl::Status& failure) {
  const auto name = failure.GetPayload(kDamagedFilePayload);
  return name.has_value() ? std::optional(std::string(*name)) : std::nullopt;
}

JournalReader::JournalReader(const KeptFiles& kept, ReplayStart start, Selection selection)
    : kept_(kept),
      selection_(selection),
      has_head_(start.round == RoundNum(0)),
      next_{.segment = start.segment,
            .number = kept.catalog().segments.at(start.segment).first_batch} {
  protocol::SnapshotHead empty;
  empty.round = start.round;
  replay_.emplace(std::move(empty), kept.catalog().digests, kept.applied(), selection_);
}

JournalReader::JournalReader(const KeptFiles& kept, const Bookmark& from, const Stretches& known,
                             Selection selection)
    : kept_(kept),
      selection_(selection),
      replay_(std::in_place, from, known, kept.catalog().digests, selection),
      has_head_(true),
      next_(from.place) {}

bool JournalReader::may_read() const {
  return failure_.ok() && next_.number <= kept_.catalog().last_batch;
}

void JournalReader::read_head(Done done) {
  const RoundNum round = window().through();
  kept_.files().read(
      head_name(round), [this, weak = weak_from_this(), round,
                         done = std::move(done)](const absl::StatusOr<Bytes>& file) mutable {
        if (weak.expired()) return;
        auto head = file.ok() ? head_in(*file, round) : std::nullopt;
        has_head_ = head.has_value();
        if (has_head_) {
          replay_.emplace(*std::move(head), kept_.catalog().digests, kept_.applied(), selection_);
        } else {
          failure_ =
              file.ok() ? absl::DataLossError(head_name(round) + " is damaged") : file.status();
        }
        done();
      });
}

void JournalReader::find_segment() {
  const Catalog& catalog = kept_.catalog();
  while (catalog.end_of(next_.segment) <= next_.number) {
    next_.segment = catalog.segments.upper_bound(next_.segment)->first;
    next_.offset = journal_format::kSegmentHeaderBytes;
  }
}

void JournalReader::blame_segment() {
  failure_.SetPayload(kDamagedFilePayload,
                      absl::Cord(kept_.catalog().segments.at(next_.segment).name));
}

// The read bypasses the journal's queue and the page cache, so no write waits for it.
void JournalReader::read(Done done) {
  constexpr std::uint64_t kPieceBytes = 256u << 10;
  if (!has_head_) return read_head(std::move(done));
  find_segment();
  const Catalog& catalog = kept_.catalog();
  const auto segment = catalog.segments.find(next_.segment);
  const std::string name = segment != catalog.segments.end()
                               ? segment->second.name
                               : journal_format::segment_name(next_.segment);
  // The header after a large batch tells how much to read next.
  const std::uint64_t size = std::max(kPieceBytes, batch_bytes_ + journal_format::kHeaderBytes);
  const std::uint64_t last = std::min(catalog.last_batch, catalog.end_of(next_.segment) - 1);
  auto on_read = [this, weak = weak_from_this(), name, size, last,
                  done = std::move(done)](const absl::StatusOr<Bytes>& piece) mutable {
    if (weak.expired()) return;
    const auto now = kept_.catalog().segments.find(next_.segment);
    // The journal may have reused the file since, so the piece may be of another segment.
    if (now == kept_.catalog().segments.end()) {
      failure_ = absl::DataLossError("it has removed them, to stay within its space");
    } else if (piece.ok()) {
      take({next_.segment, next_.offset, *piece, piece->size() < size}, last);
    } else if (now->second.name == name) {  // Otherwise the next read takes the new name.
      failure_ = piece.status();
      if (!absl::IsResourceExhausted(failure_) && !absl::IsNotFound(failure_)) blame_segment();
    }
    done();
  };
  kept_.files().read_uncached(name, next_.offset, size, std::move(on_read));
}

void JournalReader::take(journal_format::SegmentWindow window, std::uint64_t last_batch) {
  using journal_format::Sighting;
  batch_bytes_ = 0;
  while (next_.number <= last_batch && failure_.ok()) {
    const Sighting found = window.is_exhausted() ? Sighting{Sighting::Kind::kZeros} : window.next();
    if (found.kind == Sighting::Kind::kIncomplete) {
      batch_bytes_ = found.size;
      return;
    }
    if (!take(found)) {
      failure_ = absl::DataLossError("batch " + std::to_string(next_.number) +
                                     " of its journal is missing or damaged");
      // Otherwise the batch may have been in a segment that is gone.
      const auto later = kept_.catalog().segments.upper_bound(next_.segment);
      if (later == kept_.catalog().segments.end() || later->first == next_.segment + 1)
        blame_segment();
    } else if (replay_->has_gap()) {
      failure_ = absl::DataLossError("it has skipped them with a snapshot");
    }
    next_.offset = window.offset;
  }
}

bool JournalReader::take(const journal_format::Sighting& found) {
  const journal_format::BatchHeader& header = found.header;
  std::vector<Record> records;
  const bool is_next = found.kind == journal_format::Sighting::Kind::kBatch &&
                       header.number == next_.number &&
                       next_.chain.value_or(header.chain) == header.chain;
  if (!is_next || !journal_format::decode_body(found.body, records)) return false;
  if (header.checkpoint != journal_format::Checkpoint::kNone) {
    replay_->add_checkpoint(header.checkpoint_round);
  }
  for (const Record& record : records) replay_->add(record, next_);
  ++next_.number;
  next_.chain = header.checksum;
  return true;
}

}  // namespace synod::follow

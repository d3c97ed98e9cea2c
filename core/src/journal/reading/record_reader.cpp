#include "journal/reading/record_reader.hpp"

#include <string>
#include <utility>

#include <synod/probe.hpp>

namespace synod::journal_format {

RecordReader::RecordReader(FileSystem& files, const Chain& chain, std::vector<Record> closing,
                           std::shared_ptr<CarefulReader> careful)
    : files_(files),
      careful_(careful != nullptr
                   ? std::move(careful)
                   : std::make_shared<CarefulReader>(files, CarefulReader::kBytesMaxOfStart)),
      stretches_(chain.stretches().begin(), chain.stretches().end()),
      holes_(chain.holes().begin(), chain.holes().end()),
      closing_(std::move(closing)) {}

void RecordReader::read(std::uint64_t size_min, RecordPartDone done) {
  if (stretches_.empty()) {
    // The chain ends in a hole. The answer must come later, as that of any operation.
    return files_.list([part = RecordPart{std::move(closing_), true, true}, done = std::move(done)](
                           const auto& /*names*/) mutable { done(std::move(part)); });
  }
  auto on_window = [self = shared_from_this(),
                    done = std::move(done)](const absl::StatusOr<SegmentWindow>& window) mutable {
    if (!window.ok()) return done(window.status());
    RecordPart part;
    const absl::StatusOr<std::uint64_t> needed = self->take(*window, part);
    if (!needed.ok()) return done(needed.status());
    if (*needed > 0) return self->read(*needed, std::move(done));
    part.is_last = self->stretches_.empty() && self->holes_.empty();
    if (part.is_last) {
      part.records.append_range(self->closing_);
    }
    done(std::move(part));
  };
  const Stretch& stretch = stretches_.front();
  read_window(*careful_, stretch.segment, stretch.offset, size_min, std::move(on_window));
}

absl::StatusOr<std::uint64_t> RecordReader::take(SegmentWindow window, RecordPart& part) {
  Stretch& stretch = stretches_.front();
  const std::uint64_t first = stretch.first;
  do {
    const Sighting found = window.is_exhausted() ? Sighting{Sighting::Kind::kZeros} : window.next();
    if (found.kind == Sighting::Kind::kIncomplete) {
      if (stretch.first == first) return found.size;
      break;
    }
    const BatchHeader& header = found.header;
    const bool is_expected = found.kind == Sighting::Kind::kBatch &&
                             header.number == stretch.first &&
                             checksum_.value_or(header.chain) == header.chain &&
                             (header.number < stretch.last || header.checksum == stretch.checksum);
    if (!is_expected || !decode_body(found.body, part.records)) {
      return absl::DataLossError(
          segment_name(stretch.segment) + ", offset " + std::to_string(stretch.offset) +
          ": the checksum does not hold, although it did a moment ago: check the disk");
    }
    checksum_ = header.checksum;
    stretch.offset = window.offset;
    ++stretch.first;
  } while (stretch.first <= stretch.last && !SYNOD_BUGGIFY("journal.part-ends-early"));
  for (; !holes_.empty() && holes_.front() <= first; holes_.pop_front()) part.follows_hole = true;
  if (stretch.first > stretch.last) {
    stretches_.pop_front();
    checksum_.reset();
  }
  return 0;
}

}  // namespace synod::journal_format

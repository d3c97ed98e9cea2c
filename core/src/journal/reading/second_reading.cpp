#include "journal/reading/second_reading.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace synod::journal_format {

void SecondReading::read(RecordPartDone done) {
  if (reader_ != nullptr) return reader_->read(std::move(done));
  files_.list([this, weak = weak_from_this(), done = std::move(done)](const auto& names) mutable {
    if (weak.expired()) return;
    if (!names.ok()) return done(names.status());
    for (const std::string& name : *names) {
      if (const auto sequence = segment_sequence(name)) segments_.push_back(*sequence);
    }
    std::ranges::sort(segments_, std::greater());
    scan_segments(std::move(done));
  });
}

void SecondReading::scan_segments(RecordPartDone done) {
  if (!scan_.status().ok()) return done(scan_.status());
  if (!segments_.empty()) return scan_window(0, 0, std::move(done));
  if (scan_.empty()) return done(absl::DataLossError("the journal has no sound batch"));
  scan_.begin_after(snapshot_);
  reader_ = std::make_shared<RecordReader>(files_, scan_.chain(), std::vector<Record>());
  reader_->read(std::move(done));
}

void SecondReading::scan_window(std::uint64_t offset, std::uint64_t size_min, RecordPartDone done) {
  auto on_window = [this, weak = weak_from_this(),
                    done = std::move(done)](absl::StatusOr<SegmentWindow> window) mutable {
    if (weak.expired()) return;
    // The journal may have removed a segment that a checkpoint had replaced.
    if (!window.ok() && !absl::IsNotFound(window.status())) return done(window.status());
    const std::uint64_t needed = window.ok() ? scan_.add_window(*window) : 0;
    if (needed > 0) return scan_window(window->offset, needed, std::move(done));
    segments_.pop_back();
    scan_segments(std::move(done));
  };
  read_window(files_, segments_.back(), offset, size_min, std::move(on_window));
}

}  // namespace synod::journal_format

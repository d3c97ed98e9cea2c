#include "journal/scrub/scrub.hpp"

#include <algorithm>
#include <utility>

namespace synod::journal_format {

void Scrub::begin_change(const std::string& name) {
  changing_.insert(name);
  if (visit_.has_value() && visit_->name == name) visit_->is_overtaken = true;
}

void Scrub::end_change(const std::string& name, bool is_whole) {
  changing_.erase(name);
  if (is_whole && damage_.has_value() && damage_->name == name) damage_.reset();
}

void Scrub::note_damage(const std::string& name, const std::string& text) {
  if (!damage_.has_value() && is_needed(name)) damage_ = {name, text};
}

// An older snapshot may stay while it is held.
bool Scrub::is_needed(const std::string& name) const {
  const RoundNum newest = snapshots_.newest();
  return segments_.files().contains(name) && snapshot_round(name).value_or(newest) == newest;
}

bool Scrub::may_check(const std::string& name) const {
  return is_needed(name) && !changing_.contains(name);
}

void Scrub::visit_mark() {
  const std::string name(kMarkName);
  if (!may_check(name)) return visit_segment(tail_.segment, {tail_.batch, tail_.checksum});
  visit_.emplace(Visit{name, MarkCheck(owner_, tail_.incarnation, marked_)});
}

void Scrub::visit_segment(std::uint64_t sequence_max, ChainLink last) {
  const auto behind = segments_.files().upper_bound(segment_name(sequence_max));
  const auto sequence = behind == segments_.files().begin()
                            ? std::nullopt
                            : segment_sequence(std::prev(behind)->first);
  if (!sequence.has_value()) return visit_snapshot();
  visit_.emplace(
      Visit{segment_name(*sequence), SegmentCheck(owner_, tail_.incarnation, *sequence, last)});
}

void Scrub::visit_snapshot() {
  const RoundNum round = snapshots_.newest();
  if (!may_check(snapshot_name(round))) return visit_.reset();
  visit_.emplace(Visit{snapshot_name(round), SnapshotCheck(owner_, tail_.incarnation, round)});
}

void Scrub::visit_next() {
  if (visit_->name == kMarkName) return visit_segment(tail_.segment, {tail_.batch, tail_.checksum});
  const auto* const segment = std::get_if<SegmentCheck>(&visit_->check);
  if (segment == nullptr) return visit_.reset();
  // A checkpoint that has replaced this segment has replaced the earlier ones too.
  if (!segment->is_done()) return visit_snapshot();
  visit_segment(*segment_sequence(visit_->name) - 1, segment->before_first());
}

void Scrub::step(std::uint64_t bytes_max, ScrubDone done) {
  if (damage_.has_value() && !is_needed(damage_->name)) damage_.reset();
  if (damage_.has_value()) visit_.reset();
  if (!damage_.has_value() && !visit_.has_value()) visit_mark();
  if (!visit_.has_value()) return answer_later(std::move(done));
  // Most of the last segment is reserved space.
  const bool is_last_segment = visit_->name == segment_name(tail_.segment);
  const std::uint64_t wanted =
      is_last_segment ? std::min(bytes_max, tail_.offset - visit_->offset) : bytes_max;
  files_.read_uncached(
      visit_->name, visit_->offset, wanted,
      [weak = weak_from_this(), wanted, done = std::move(done)](const auto& read) mutable {
        if (const auto self = weak.lock()) done(self->on_read(read, wanted));
      });
}

Scrubbed Scrub::on_read(const absl::StatusOr<Bytes>& read, std::uint64_t wanted) {
  const std::uint64_t bytes = read.ok() ? read->size() : 0;
  if (damage_.has_value()) return {.bytes = bytes, .damage = damage_->text};
  if (absl::IsResourceExhausted(read.status())) return {};  // No file descriptor, for now.
  if (!visit_->is_overtaken && may_check(visit_->name)) {
    FileCheck& check = std::visit([](auto& each) -> FileCheck& { return each; }, visit_->check);
    std::string wrong =
        read.ok() ? check.add(*read, bytes < wanted || bytes == 0)
                  : visit_->name + " cannot be read: " + std::string(read.status().message());
    visit_->offset += bytes;
    if (!wrong.empty()) {
      damage_ = {std::exchange(visit_, std::nullopt)->name, wrong};
      if (damage_->name == kMarkName) repair_mark_(bytes < kMarkFileBytes);
      return {.bytes = bytes, .damage = std::move(wrong)};
    }
    if (!check.is_done()) return {bytes};
  }
  visit_next();
  return {bytes, !visit_.has_value()};
}

// With the help of an operation that changes nothing.
void Scrub::answer_later(ScrubDone done) {
  const Scrubbed answer{0, !damage_.has_value(), damage_.has_value() ? damage_->text : ""};
  files_.list([weak = weak_from_this(), answer, done = std::move(done)](const auto&) mutable {
    if (!weak.expired()) done(answer);
  });
}

}  // namespace synod::journal_format

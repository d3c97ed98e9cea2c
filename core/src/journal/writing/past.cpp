// What a journal does for the nodes that lag (ADR 58).
#include <algorithm>
#include <typeinfo>

#include "journal/follow/kept_format.hpp"
#include "journal/writing/implementation.hpp"

namespace synod {

void Journal::Implementation::keep_past(PastSize size) {
  if (tail_.batch == 0 || !failure_.ok()) return;
  if (past_ == nullptr) {
    // A custodian must see each snapshot that it does not find.
    if (size.bytes == 0 || (custody_ == nullptr && is_saving_)) return;
    if (custody_ == nullptr) begin_custody();
    past_ = std::make_unique<follow::PastLog>(kept_);
  }
  if (const std::optional<std::uint64_t> left = files_.space_left()) {
    size.bytes_max = std::min(size.bytes_max, (*left - std::min(*left, kept_free_)) / 4);
  }
  kept_->keep_for_peers(size);
  past_->grow_older();
}

void Journal::Implementation::begin_custody() {
  entrust(std::make_shared<follow::KeptFiles>(std::nullopt));
  std::optional<SavedSnapshot> snapshot;
  const RoundNum round = snapshots_->newest();
  const auto file = segments_->files().find(journal_format::snapshot_name(round));
  if (file != segments_->files().end()) {
    snapshot = SavedSnapshot{round, file->second - journal_format::kHeaderBytes};
  }
  custody_->open_late(parts(), tail_, snapshot, [this] {
    remove_what_is_replaced();
    past_->tell_progress();
  });
}

absl::StatusOr<std::vector<PlacedEntry>> Journal::Implementation::read_past(
    RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress) {
  if (past_ == nullptr) return absl::NotFoundError("the journal keeps no old entries");
  if (custody_->is_opening()) return past_->wait(on_progress);
  absl::StatusOr<std::vector<PlacedEntry>> entries = past_->read(first, count_max, on_progress);
  if (entries.ok() || absl::IsResourceExhausted(entries.status())) return entries;
  const std::string why(entries.status().message());
  const std::optional<std::string> name = follow::damaged_file(entries.status());
  if (!name.has_value()) return absl::NotFoundError(why);
  const std::string text = *name + ": " + why;
  spares_->distrust_segments();
  scrub_->note_damage(*name, text);
  if (const auto kept = follow::kept_segment(*name)) kept_->give_up_through(kept->sequence);
  return absl::DataLossError(text);
}

void Journal::keep_past(const PastSize& size) {
  if (typeid(*this) == typeid(Journal)) keep_past_records(size);
}

void Journal::keep_past_records(const PastSize& size) { implementation_->keep_past(size); }

absl::StatusOr<std::vector<PlacedEntry>> Journal::read_past(
    RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress) {
  return implementation_->read_past(first, count_max, on_progress);
}

}  // namespace synod

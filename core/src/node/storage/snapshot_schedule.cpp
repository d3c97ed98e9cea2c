#include "node/storage/snapshot_schedule.hpp"

#include <algorithm>
#include <utility>

namespace synod {

bool SnapshotSchedule::begins(Timestamp now, bool early,
                              const std::optional<std::uint64_t>& space_left) {
  if (!is_owed_ && bytes_ <= due_after(early, space_left)) return false;
  if (every_bytes_ == 0 || is_under_way_ || now < retry_at_ || is_about_to_free()) return false;
  // Now and then the node tries anyway: the state may have shrunk.
  const bool is_hopeless = space_left.value_or(space_needed_) < space_needed_;
  if (is_hopeless && now.since(retry_at_) < std::chrono::minutes(5)) return false;
  is_under_way_ = true;
  return true;
}

std::uint64_t SnapshotSchedule::due_after(bool early,
                                          std::optional<std::uint64_t> space_left) const {
  // A large state would otherwise be saved all the time.
  const std::uint64_t usual = std::max(every_bytes_, next_size() / 2) / (early ? 32 : 1);
  if (!space_left.has_value()) return usual;
  // Only a snapshot frees the journal, so the journal must not take the space that it needs.
  const std::uint64_t spare = *space_left - std::min(*space_left, next_size());
  return std::min(usual, std::max(spare / 4, least_worth_saving()));
}

std::uint64_t SnapshotSchedule::least_worth_saving() const {
  return std::max<std::uint64_t>(next_size() / 16, 4096);
}

void SnapshotSchedule::ended(bool was_saved, Timestamp now) {
  is_under_way_ = false;
  is_owed_ = !was_saved;
  retry_at_ = was_saved ? now : now.after(retry_ * (1 << failures_));
  failures_ = was_saved ? 0 : std::min(failures_ + 1, 6);
}

void SnapshotSchedule::saved(const SavedSnapshot& snapshot) {
  last_size_ = snapshot.size;
  saved_round_ = snapshot.round;
  unsaved_bytes_ = std::min(unsaved_bytes_, bytes_while_saving_);
  part_end_ = 0;
  space_needed_ = 0;
  lacked_space_ = false;
}

bool SnapshotSchedule::found_no_space(std::uint64_t size_min, bool is_foreign) {
  part_end_ = 0;
  if (!is_foreign && !takes_stubs_) space_needed_ = size_min;
  return !std::exchange(lacked_space_, true);
}

void SnapshotSchedule::checkpoint_begun(RoundNum round) {
  bytes_ = 0;
  waiting_checkpoint_ = round;
}

void SnapshotSchedule::checkpoint_written(RoundNum round) {
  bytes_ = 0;
  if (waiting_checkpoint_ == round) waiting_checkpoint_.reset();
}

std::uint64_t SnapshotSchedule::space_wanted() const {
  // The records before the checkpoint must get through: only then can the storage free anything.
  if (is_about_to_free()) return 0;
  if (every_bytes_ == 0 || unsaved_bytes_ <= least_worth_saving()) return 0;
  constexpr std::uint64_t kStubBytes = 1u << 20;
  if (takes_stubs_) return std::min(kStubBytes, unsaved_bytes_);
  const std::uint64_t whole = last_size_ + unsaved_bytes_ + unsaved_bytes_ / 4;
  return whole - std::min(whole, part_end_);
}

bool SnapshotSchedule::puts_first(const SnapshotPart& part) const {
  // A database may be slow to give its pieces, or to sync, and votes must not wait for it.
  if (takes_stubs_) return false;
  return every_bytes_ > 0 && bytes_while_saving_ > every_bytes_ + part.offset / 2;
}

}  // namespace synod

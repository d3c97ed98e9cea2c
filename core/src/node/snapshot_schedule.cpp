#include "node/snapshot_schedule.hpp"

#include <algorithm>
#include <utility>

namespace synod {

bool SnapshotSchedule::begins(Timestamp now, bool early, std::optional<std::uint64_t> space_left) {
  if (every_bytes_ == 0 || is_under_way_ || now < retry_at_) return false;
  // Now and then the node tries anyway: the state may have shrunk.
  const bool is_hopeless = space_left.value_or(space_needed_) < space_needed_;
  if (is_hopeless && now.since(retry_at_) < std::chrono::minutes(5)) return false;
  is_under_way_ = is_owed_ || bytes_ > due_after(early, space_left);
  return is_under_way_;
}

std::uint64_t SnapshotSchedule::due_after(bool early,
                                          std::optional<std::uint64_t> space_left) const {
  // A large state would otherwise be saved all the time.
  const std::uint64_t usual = std::max(every_bytes_, last_size_ / 2) / (early ? 32 : 1);
  if (!space_left.has_value()) return usual;
  // Only a snapshot frees the journal, so the journal must not take the space that it needs.
  const std::uint64_t spare = *space_left - std::min(*space_left, last_size_);
  const std::uint64_t least = std::max<std::uint64_t>(last_size_ / 16, 4096);
  return std::min(usual, std::max(spare / 4, least));
}

void SnapshotSchedule::ended(bool was_saved, Timestamp now) {
  is_under_way_ = false;
  is_owed_ = !was_saved;
  retry_at_ = was_saved ? now : now.after(retry_ * (1 << failures_));
  failures_ = was_saved ? 0 : std::min(failures_ + 1, 6);
}

void SnapshotSchedule::saved(std::uint64_t size) {
  last_size_ = size;
  space_needed_ = 0;
}

bool SnapshotSchedule::found_no_space(std::uint64_t size_min) {
  return std::exchange(space_needed_, size_min) == 0;
}

bool SnapshotSchedule::puts_first(const SnapshotPart& part) const {
  return every_bytes_ > 0 && bytes_while_saving_ > every_bytes_ + part.offset / 2;
}

}  // namespace synod

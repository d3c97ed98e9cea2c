#include "node/storage/disk_watch.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace synod {
namespace {

// The advice of docs/how-to/disks.md.
constexpr std::uint64_t kPlannedSnapshots = 4;
constexpr std::uint64_t kPlannedBytes = 200u << 20;

}  // namespace

void DiskWatch::ended(Timestamp now, Kind kind) {
  if (began_[kind] == Timestamp::max()) return;
  last_ = now.since(std::exchange(began_[kind], Timestamp::max()));
  longest_ = std::max(longest_, last_);
}

Timestamp DiskWatch::deadline() const {
  return oldest() != Timestamp::max() && !has_warned_ ? oldest().after(kLateWrite)
                                                      : Timestamp::max();
}

std::optional<Warning> DiskWatch::look(Timestamp now) {
  const bool is_late = std::max(last_, status(now).current_write) >= kLateWrite;
  if (is_late == std::exchange(has_warned_, is_late)) return std::nullopt;
  if (!is_late) return Warning{"this node's storage completes writes in time again"};
  return Warning{"a write to this node's storage has taken more than " +
                 std::to_string(kLateWrite.count()) +
                 " seconds, and the node's votes wait for its writes: check the disk and the "
                 "machine's load"};
}

std::optional<Warning> DiskWatch::look_at_space(Storage& storage, std::uint64_t snapshot_size,
                                                Timestamp now) {
  if (now >= look_at_space_at_) {
    space_left_ = storage.space_left();
    look_at_space_at_ = now.after(std::chrono::milliseconds(500));
  }
  if (!is_tight(snapshot_size) && !storage.is_nearly_full()) return std::nullopt;
  const std::optional<Timestamp> before = std::exchange(lacked_space_at_, now);
  if (before.has_value() && now.since(*before) < std::chrono::minutes(5)) return std::nullopt;
  std::string text = "the storage is nearly full";
  // Otherwise the storage knows more than the last measurement, which may be half a second old.
  if (is_tight(snapshot_size)) text += " (" + std::to_string(*space_left_) + " bytes are free)";
  return Warning{text + ": free some space before this node has to stop voting. Plan for " +
                 std::to_string(kPlannedSnapshots * snapshot_size + kPlannedBytes) +
                 " bytes in all for this node"};
}

DiskStatus DiskWatch::status(Timestamp now) const {
  return {.current_write = now.since(std::min(oldest(), now)),
          .last_write = last_,
          .longest_write = longest_,
          .space_left = space_left_};
}

}  // namespace synod

#include "node/disk_watch.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace synod {
namespace {

constexpr std::chrono::seconds kLateWrite(2);

}  // namespace

void DiskWatch::ended(Timestamp now) {
  if (!began_.has_value()) return;
  last_ = now.since(*std::exchange(began_, std::nullopt));
  longest_ = std::max(longest_, last_);
}

Timestamp DiskWatch::deadline() const {
  return began_.has_value() && !has_warned_ ? began_->after(kLateWrite) : Timestamp::max();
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

DiskStatus DiskWatch::status(Timestamp now) const {
  return {.current_write = now.since(began_.value_or(now)),
          .last_write = last_,
          .longest_write = longest_};
}

}  // namespace synod

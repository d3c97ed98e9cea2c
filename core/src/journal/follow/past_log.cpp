#include "journal/follow/past_log.hpp"

#include <algorithm>
#include <cstddef>

namespace synod::follow {

absl::StatusOr<std::vector<PlacedEntry>> PastLog::read(RoundNum first, std::uint64_t count_max,
                                                       const std::function<void()>& on_progress) {
  constexpr std::size_t kReadersMax = 8;
  // A feed may keep so much more that a snapshot is the shorter way.
  const std::optional<ReplayStart> start = kept_->catalog().start_for(first.previous());
  if (start.has_value() && !kept_->is_for_peers(start->segment)) {
    return absl::NotFoundError("these entries are too old");
  }
  age_ = 0;
  if (!readers_.has_value()) {
    readers_.emplace(kept_, kReadersMax, [this] { tell_progress(); }, Selection::kAllRounds);
  }
  const absl::StatusOr<const EntryWindow*> found = readers_->look(first.previous());
  if (!found.ok()) return found.status();
  if (*found == nullptr) {
    if (readers_->is_busy()) return wait(on_progress);
    return absl::NotFoundError("no commit mark has passed these entries yet");
  }
  const auto& rounds = (*found)->rounds();
  const auto count = static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(rounds.size(), count_max));
  return std::vector<PlacedEntry>(rounds.begin(), rounds.begin() + count);
}

std::vector<PlacedEntry> PastLog::wait(const std::function<void()>& on_progress) {
  on_progress_ = on_progress;
  return {};
}

void PastLog::tell_progress() {
  if (on_progress_) std::exchange(on_progress_, nullptr)();
}

void PastLog::grow_older() {
  constexpr int kAgeMax = 10;
  if (readers_.has_value() && !on_progress_ && ++age_ > kAgeMax) readers_.reset();
}

}  // namespace synod::follow

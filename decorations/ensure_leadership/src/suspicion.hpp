// How long a finding has held.
#pragma once

#include <algorithm>
#include <utility>

#include <synod/types.hpp>

namespace synod::lead_choice {

// Time counts for the finding while it holds, and against it while it does not. So a fault that
// shows in most looks is confirmed in the end, and one that has passed is forgotten.
class Suspicion {
 public:
  explicit Suspicion(Duration needed) : needed_(needed) {}

  // The time since the last look counts for at most a second, so a pause confirms nothing.
  void look(bool holds, Timestamp now) {
    const Duration passed =
        std::min<Duration>(now.since(std::exchange(looked_at_, now)), std::chrono::seconds(1));
    held_ = std::clamp(held_ + (holds ? passed : -passed), Duration::zero(), needed_);
  }
  void forget() { held_ = Duration::zero(); }
  [[nodiscard]] bool is_confirmed() const { return held_ == needed_; }
  [[nodiscard]] bool is_forgotten() const { return held_ == Duration::zero(); }

 private:
  Duration needed_;
  Duration held_ = Duration::zero();
  Timestamp looked_at_;
};

}  // namespace synod::lead_choice

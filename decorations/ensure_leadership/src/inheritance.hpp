// Finds out whether a delay comes with the lead, and not with the machine that has it.
#pragma once

#include <cstdint>

#include <synod/types.hpp>

namespace synod::lead_choice {

// 1. Work that only a leader does delays its answers. 2. It hands over to a member that seems
// faster. 3. That member gets the work, and would hand over in its turn.
// So a new leader is excused the delay of its predecessor: until its own is measured, and for an
// hour if the move has not helped.
class Inheritance {
 public:
  void begin(Duration predecessors_delay, Timestamp now) {
    delay_ = predecessors_delay;
    stage_ = Stage::kOnTrial;
    until_ = now.after(std::chrono::seconds(10));
  }
  void review(Duration own_delay, Timestamp now) {
    if (now < until_) return;
    if (stage_ == Stage::kOnTrial && own_delay > delay_ / 2) {
      stage_ = Stage::kConfirmed;
      until_ = now.after(std::chrono::hours(1));
    } else {
      *this = {};
    }
  }
  [[nodiscard]] Duration delay() const { return delay_; }

 private:
  enum class Stage : std::uint8_t { kNone, kOnTrial, kConfirmed };

  Stage stage_ = Stage::kNone;
  Duration delay_ = Duration::zero();
  Timestamp until_ = Timestamp::max();
};

}  // namespace synod::lead_choice

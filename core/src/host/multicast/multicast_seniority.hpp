// A group cannot refuse a second process with the same id, as a TCP port does. The other nodes
// would admit the two memories in turns, until none counts. So the younger process keeps silent as
// long as it hears the older one. A process that was suspended counts as new, because the cluster
// may have replaced it meanwhile. But two processes that already hear each other keep their order:
// otherwise a pause of their machine could silence the one that votes.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "host/multicast/multicast_datagram.hpp"

namespace synod::multicast_detail {

// Does no I/O and reads no clock.
class Seniority {
 public:
  static constexpr Duration kPause = std::chrono::milliseconds(100);  // Between two presences.
  static constexpr Duration kSilence = std::chrono::milliseconds(1500);

  Seniority(Incarnation process, Timestamp now)
      : process_(process), started_at_(now), ran_at_(now), due_at_(now) {}

  // The datagram is from another process with this node's id.
  void heard(const Datagram& datagram, Timestamp now) {
    runs_at(now);
    rivalled_until_ = now.after(kSilence);
    const Presence* const presence = std::get_if<Presence>(&datagram.content);
    if (presence != nullptr && is_older(presence->age, datagram.process, now)) {
      silent_until_ = now.after(kSilence);
    }
    due_at_ = std::min(due_at_, said_at_.after(kPause));
  }

  [[nodiscard]] bool is_silent(Timestamp now) const { return now < silent_until_; }
  [[nodiscard]] Timestamp deadline() const {
    return std::min(due_at_, ran_at_.after(kSilence / 3));
  }
  // A presence is due at the start, after the other process has spoken, and during silence.
  [[nodiscard]] std::optional<Presence> take_presence(Timestamp now) {
    runs_at(now);
    if (now < due_at_) return std::nullopt;
    said_at_ = now;
    due_at_ = is_silent(now) ? now.after(kPause) : Timestamp::max();
    return Presence{now.since(started_at_)};
  }

 private:
  void runs_at(Timestamp now) {
    if (now.since(ran_at_) > kSilence) {
      if (ran_at_ < rivalled_until_) {
        rivalled_until_ = now.after(kSilence);
      } else {
        started_at_ = now;
      }
    }
    ran_at_ = now;
  }

  // Each process sees the other's age a little late. If they are about equal, chance decides.
  [[nodiscard]] bool is_older(Duration age, Incarnation process, Timestamp now) const {
    const Duration own = now.since(started_at_);
    return process > process_ ? age > own - kPause : age > own + kPause;
  }

  Incarnation process_;
  Timestamp started_at_;
  Timestamp ran_at_;
  Timestamp rivalled_until_;
  Timestamp due_at_;
  Timestamp said_at_;
  Timestamp silent_until_;
};

}  // namespace synod::multicast_detail

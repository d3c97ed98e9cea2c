// Finds out from the messages of group 0 whether another machine is there.
#pragma once

#include <optional>

#include <synod/communicator.hpp>

namespace synod::groups {

// A machine is heard while it echoes beats, because only that shows that messages pass both ways.
// It counts as heard at first. Each function returns what the groups must be told, if anything.
class MachineWatch {
 public:
  MachineWatch(Duration silence, Timestamp now)
      : silence_(silence), spoke_at_(now), echoed_at_(now) {}

  [[nodiscard]] std::optional<Presence> hear(const Received& received, Timestamp now);
  [[nodiscard]] std::optional<Presence> look(Timestamp now);
  // Its process seems to have ended.
  [[nodiscard]] std::optional<Presence> lose();

  // Nothing at all has come from it.
  [[nodiscard]] bool is_silent(Timestamp now) const { return now.since(spoke_at_) >= silence_; }

 private:
  Duration silence_;
  Timestamp spoke_at_;
  Timestamp echoed_at_;
  Incarnation incarnation_;  // Of its last echo.
  bool is_heard_ = true;
  bool has_ended_ = false;  // Since its last echo.
};

}  // namespace synod::groups

// Tells the prober of group 0 when the other groups of its machine work, and how much.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include <synod/machine_judge.hpp>

#include "survey.hpp"

namespace synod::lead_choice {

// It looks by itself, so that no group spends time on telling it.
class TrafficMeter {
 public:
  TrafficMeter(std::function<MachineJudge::Traffic()> traffic, Timestamp now)
      : traffic_(std::move(traffic)), due_(now) {}

  [[nodiscard]] Timestamp deadline() const { return due_; }
  // What has passed since the last call.
  [[nodiscard]] Load read(Timestamp now) {
    due_ = now.after(std::chrono::milliseconds(500));
    const MachineJudge::Traffic before = std::exchange(last_, traffic_());
    return {(last_.messages - before.messages) / kMessagesPerEntry, last_.bytes - before.bytes};
  }

 private:
  // About so many are sent or received at each machine.
  static constexpr std::uint64_t kMessagesPerEntry = 4;

  std::function<MachineJudge::Traffic()> traffic_;
  MachineJudge::Traffic last_;
  Timestamp due_;
};

}  // namespace synod::lead_choice

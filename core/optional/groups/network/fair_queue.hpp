// Frames of many groups that wait for one link, in one budget of memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <unordered_map>

#include <synod/groups/group_id.hpp>

#include "groups/network/lane.hpp"

namespace synod::groups {

// The frames of one group keep their order. The groups take turns by bytes (deficit round robin).
// Past the budget, the groups with the most bytes lose their oldest frames. A group without frames
// has no lane.
class FairQueue {
 public:
  // What a group may send in one turn. It saves up for a longer frame.
  static constexpr std::uint64_t kTurnBytes = 16u << 10;

  explicit FairQueue(std::uint64_t bytes_max) : bytes_max_(bytes_max) {}
  FairQueue(const FairQueue&) = delete;
  FairQueue& operator=(const FairQueue&) = delete;

  // Both return the number of dropped frames.
  std::size_t push(GroupId group, QueuedFrame frame);
  std::size_t clear();
  // Takes the frame whose turn it is. Requires: !empty().
  [[nodiscard]] QueuedFrame pop();

  [[nodiscard]] bool empty() const { return turns_.empty(); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  struct Turn {
    Lane lane;  // Never empty.
    std::uint64_t credit = kTurnBytes;
  };
  using Turns = std::list<Turn>;

  Turns::iterator remove_if_empty(Turns::iterator turn);

  std::uint64_t bytes_max_;
  std::uint64_t bytes_ = 0;
  Turns turns_;
  std::unordered_map<std::uint64_t, Turns::iterator> places_;  // By group.
};

}  // namespace synod::groups

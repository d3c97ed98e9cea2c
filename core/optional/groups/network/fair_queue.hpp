// Frames of many groups that wait in one budget of memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <unordered_map>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>

#include "base/fifo.hpp"
#include "base/thread_blocks.hpp"

namespace synod::groups {

struct QueuedFrame {
  GroupId group;
  NodeId machine;  // The other end of its link.
  Payload bytes;

  // With the memory that holds it.
  [[nodiscard]] std::uint64_t cost() const { return bytes.size() + 128; }
};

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
  std::size_t push(QueuedFrame frame);
  std::size_t clear();

  // The frame whose turn it is, which pop() then takes. Both require: !empty().
  [[nodiscard]] const QueuedFrame& next();
  [[nodiscard]] QueuedFrame pop();
  // Takes frames of `group`, out of turn, until it has `bytes_wanted`.
  [[nodiscard]] std::vector<QueuedFrame> take(GroupId group, std::uint64_t bytes_wanted);

  [[nodiscard]] bool empty() const { return lanes_.empty(); }
  [[nodiscard]] bool has(GroupId group) const { return places_.contains(group.value()); }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  struct Lane {
    GroupId group;
    Fifo<QueuedFrame> frames;  // Never empty.
    std::uint64_t bytes = 0;
    std::uint64_t credit = kTurnBytes;
    bool is_small = true;  // It has never had more than a few frames.
  };
  using Lanes = std::list<Lane>;

  [[nodiscard]] Lanes::iterator lane_in_turn();
  [[nodiscard]] Lane& lane_of(GroupId group);
  QueuedFrame take_oldest(Lanes::iterator lane);
  std::size_t shed();

  std::uint64_t bytes_max_;
  std::uint64_t bytes_ = 0;
  Lanes lanes_;   // In the order of their turns.
  Lanes spares_;  // Empty lanes, with their buffers.
  // Of lanes_, by group. Most frames add and remove a place, so these come from the thread's pool.
  std::unordered_map<std::uint64_t, Lanes::iterator, std::hash<std::uint64_t>, std::equal_to<>,
                     BlockAllocator<std::pair<const std::uint64_t, Lanes::iterator>>>
      places_;
};

}  // namespace synod::groups

// The frames of one group that wait at one place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include <absl/container/inlined_vector.h>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>

#include "base/fifo.hpp"

namespace synod::groups {

// What a frame counts against budgets and windows: its bytes, and the memory that holds them.
[[nodiscard]] constexpr std::uint64_t cost_of_frame(std::size_t bytes) { return bytes + 128; }

struct QueuedFrame {
  NodeId machine;  // The other end of its link.
  Payload bytes;

  [[nodiscard]] std::uint64_t cost() const { return cost_of_frame(bytes.size()); }
};

// It keeps their order, and needs no memory beside itself for the answers of two machines.
class Lane {
 public:
  explicit Lane(GroupId group) : group_(group) {}

  [[nodiscard]] GroupId group() const { return group_; }
  [[nodiscard]] bool empty() const { return frames_.empty(); }
  [[nodiscard]] std::size_t size() const { return frames_.size(); }
  // The cost of all frames.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

  void push(QueuedFrame frame) {
    bytes_ += frame.cost();
    frames_.push_back(std::move(frame));
  }
  // Both require: !empty().
  [[nodiscard]] const QueuedFrame& front() const { return frames_.front(); }
  QueuedFrame pop() {
    QueuedFrame frame = std::move(frames_.front());
    frames_.pop_front();
    bytes_ -= frame.cost();
    return frame;
  }

 private:
  GroupId group_;
  std::uint64_t bytes_ = 0;
  Fifo<QueuedFrame, absl::InlinedVector<QueuedFrame, 2>> frames_;
};

// For lanes that have exceeded their common budget. The longest ones lose their oldest frames,
// until a quarter of the budget is free, so that this look at all lanes is rare. `bytes` is their
// sum, before and afterwards. Returns the number of dropped frames.
[[nodiscard]] std::size_t shed(std::span<Lane* const> lanes, std::uint64_t bytes_max,
                               std::uint64_t& bytes);

}  // namespace synod::groups

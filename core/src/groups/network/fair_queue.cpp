#include "groups/network/fair_queue.hpp"

#include <queue>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod::groups {
namespace {

// Wraps around, unlike Number::next().
GroupId group_after(GroupId group) { return GroupId(group.value() + 1); }

}  // namespace

std::size_t FairQueue::push(QueuedFrame frame) {
  Lane& lane = lanes_[frame.group];
  lane.bytes += frame.cost();
  bytes_ += frame.cost();
  lane.frames.push_back(std::move(frame));
  return bytes_ > bytes_max_ ? shed() : 0;
}

std::size_t FairQueue::clear() {
  std::size_t dropped = 0;
  for (const auto& [group, lane] : std::exchange(lanes_, {})) dropped += lane.frames.size();
  bytes_ = 0;
  return dropped;
}

const QueuedFrame& FairQueue::next() { return lane_in_turn()->second.frames.front(); }

QueuedFrame FairQueue::pop() {
  const auto lane = lane_in_turn();
  lane->second.credit -= lane->second.frames.front().cost();
  // A group that returns gets new credit, so it must not keep its turn too.
  if (lane->second.frames.size() == 1) turn_ = group_after(lane->first);
  return take_oldest(lane);
}

std::vector<QueuedFrame> FairQueue::take(GroupId group, std::uint64_t bytes_wanted) {
  std::vector<QueuedFrame> taken;
  for (std::uint64_t bytes = 0; bytes < bytes_wanted; bytes += taken.back().cost()) {
    const auto lane = lanes_.find(group);
    if (lane == lanes_.end()) break;
    taken.push_back(take_oldest(lane));
  }
  return taken;
}

FairQueue::Lanes::iterator FairQueue::lane_in_turn() {
  SYNOD_CHECK(!empty(), "an empty queue has no next frame");
  for (auto lane = lanes_.lower_bound(turn_);; ++lane) {
    if (lane == lanes_.end()) lane = lanes_.begin();
    turn_ = lane->first;
    if (lane->second.credit >= lane->second.frames.front().cost()) return lane;
    lane->second.credit += kTurnBytes;
  }
}

QueuedFrame FairQueue::take_oldest(Lanes::iterator lane) {
  QueuedFrame frame = std::move(lane->second.frames.front());
  lane->second.frames.pop_front();
  lane->second.bytes -= frame.cost();
  bytes_ -= frame.cost();
  if (lane->second.frames.empty()) lanes_.erase(lane);
  return frame;
}

// Frees a quarter of the budget, so that the look at all groups is rare.
std::size_t FairQueue::shed() {
  std::priority_queue<std::pair<std::uint64_t, GroupId>> longest;
  for (const auto& [group, lane] : lanes_) longest.emplace(lane.bytes, group);
  std::size_t dropped = 0;
  for (; bytes_ > bytes_max_ - bytes_max_ / 4; ++dropped) {
    const auto [bytes, group] = longest.top();
    longest.pop();
    const std::uint64_t left = bytes - take_oldest(lanes_.find(group)).cost();
    if (left > 0) longest.emplace(left, group);
  }
  return dropped;
}

}  // namespace synod::groups

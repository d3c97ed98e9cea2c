#include "groups/network/fair_queue.hpp"

#include <algorithm>
#include <queue>
#include <utility>

#include <synod/detail/check.hpp>

#include "base/thread_buffers.hpp"

namespace synod::groups {
namespace {

constexpr std::size_t kSparesMax = 1024;
constexpr std::size_t kSmallLaneFrames = 8;

// Wraps around, unlike Number::next().
GroupId group_after(GroupId group) { return GroupId(group.value() + 1); }

}  // namespace

FairQueue::Lane& FairQueue::lane_of(GroupId group) {
  const auto place = lanes_.lower_bound(group);
  if (place != lanes_.end() && place->first == group) return place->second;
  if (spares_.empty()) return lanes_.try_emplace(place, group)->second;
  Lanes::node_type spare = std::move(spares_.back());
  spares_.pop_back();
  spare.key() = group;
  spare.mapped().credit = kTurnBytes;
  return lanes_.insert(place, std::move(spare))->second;
}

std::size_t FairQueue::push(QueuedFrame frame) {
  Lane& lane = lane_of(frame.group);
  lane.is_small = lane.is_small && lane.frames.size() < kSmallLaneFrames;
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
  std::vector<QueuedFrame> taken = take_buffer<QueuedFrame>();
  const auto lane = lanes_.find(group);
  std::size_t left = lane != lanes_.end() ? lane->second.frames.size() : 0;
  taken.reserve(std::min(left, kSmallLaneFrames));
  for (std::uint64_t bytes = 0; left > 0 && bytes < bytes_wanted; --left) {
    bytes += taken.emplace_back(take_oldest(lane)).cost();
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
  if (!lane->second.frames.empty()) return frame;
  Lanes::node_type spare = lanes_.extract(lane);
  if (spare.mapped().is_small && spares_.size() < kSparesMax) spares_.push_back(std::move(spare));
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

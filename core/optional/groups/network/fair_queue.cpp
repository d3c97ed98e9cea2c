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

}  // namespace

// A new lane has the last turn, so a group that always comes back cannot keep others waiting.
FairQueue::Lane& FairQueue::lane_of(GroupId group) {
  const auto [place, is_new] = places_.try_emplace(group.value());
  if (!is_new) return *place->second;
  if (spares_.empty()) spares_.emplace_front();
  place->second = spares_.begin();
  lanes_.splice(lanes_.end(), spares_, place->second);
  place->second->group = group;
  place->second->credit = kTurnBytes;
  return *place->second;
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
  for (const Lane& lane : std::exchange(lanes_, {})) dropped += lane.frames.size();
  places_.clear();
  bytes_ = 0;
  return dropped;
}

const QueuedFrame& FairQueue::next() { return lane_in_turn()->frames.front(); }

QueuedFrame FairQueue::pop() {
  const auto lane = lane_in_turn();
  lane->credit -= lane->frames.front().cost();
  return take_oldest(lane);
}

std::vector<QueuedFrame> FairQueue::take(GroupId group, std::uint64_t bytes_wanted) {
  std::vector<QueuedFrame> taken = take_buffer<QueuedFrame>();
  const auto place = places_.find(group.value());
  if (place == places_.end()) return taken;
  const Lanes::iterator lane = place->second;
  std::size_t left = lane->frames.size();
  taken.reserve(std::min(left, kSmallLaneFrames));
  for (std::uint64_t bytes = 0; left > 0 && bytes < bytes_wanted; --left) {
    bytes += taken.emplace_back(take_oldest(lane)).cost();
  }
  return taken;
}

FairQueue::Lanes::iterator FairQueue::lane_in_turn() {
  SYNOD_CHECK(!empty(), "an empty queue has no next frame");
  while (lanes_.front().credit < lanes_.front().frames.front().cost()) {
    lanes_.front().credit += kTurnBytes;
    lanes_.splice(lanes_.end(), lanes_, lanes_.begin());
  }
  return lanes_.begin();
}

QueuedFrame FairQueue::take_oldest(Lanes::iterator lane) {
  QueuedFrame frame = std::move(lane->frames.front());
  lane->frames.pop_front();
  lane->bytes -= frame.cost();
  bytes_ -= frame.cost();
  if (!lane->frames.empty()) return frame;
  places_.erase(lane->group.value());
  if (lane->is_small && spares_.size() < kSparesMax) {
    spares_.splice(spares_.begin(), lanes_, lane);
  } else {
    lanes_.erase(lane);
  }
  return frame;
}

// Frees a quarter of the budget, so that the look at all groups is rare.
std::size_t FairQueue::shed() {
  std::priority_queue<std::pair<std::uint64_t, GroupId>> longest;
  for (const Lane& lane : lanes_) longest.emplace(lane.bytes, lane.group);
  std::size_t dropped = 0;
  for (; bytes_ > bytes_max_ - bytes_max_ / 4; ++dropped) {
    const auto [bytes, group] = longest.top();
    longest.pop();
    const std::uint64_t left = bytes - take_oldest(places_.at(group.value())).cost();
    if (left > 0) longest.emplace(left, group);
  }
  return dropped;
}

}  // namespace synod::groups

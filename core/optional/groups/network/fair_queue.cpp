#include "groups/network/fair_queue.hpp"

#include <iterator>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>

namespace synod::groups {

// A new lane has the last turn, so a group that always comes back cannot keep others waiting.
std::size_t FairQueue::push(GroupId group, QueuedFrame frame) {
  const auto [place, is_new] = places_.try_emplace(group.value());
  if (is_new) place->second = turns_.insert(turns_.end(), {Lane(group)});
  bytes_ += frame.cost();
  place->second->lane.push(std::move(frame));
  if (bytes_ <= bytes_max_) return 0;
  std::vector<Lane*> lanes;
  lanes.reserve(turns_.size());
  for (Turn& turn : turns_) lanes.push_back(&turn.lane);
  const std::size_t dropped = shed(lanes, bytes_max_, bytes_);
  for (auto turn = turns_.begin(); turn != turns_.end();) turn = remove_if_empty(turn);
  return dropped;
}

std::size_t FairQueue::clear() {
  std::size_t dropped = 0;
  for (const Turn& turn : std::exchange(turns_, {})) dropped += turn.lane.size();
  places_.clear();
  bytes_ = 0;
  return dropped;
}

QueuedFrame FairQueue::pop() {
  SYNOD_CHECK(!empty(), "an empty queue has no next frame");
  while (turns_.front().credit < turns_.front().lane.front().cost()) {
    turns_.front().credit += kTurnBytes;
    turns_.splice(turns_.end(), turns_, turns_.begin());
  }
  Turn& turn = turns_.front();
  QueuedFrame frame = turn.lane.pop();
  turn.credit -= frame.cost();
  bytes_ -= frame.cost();
  remove_if_empty(turns_.begin());
  return frame;
}

// Returns the next turn.
FairQueue::Turns::iterator FairQueue::remove_if_empty(Turns::iterator turn) {
  if (!turn->lane.empty()) return std::next(turn);
  places_.erase(turn->lane.group().value());
  return turns_.erase(turn);
}

}  // namespace synod::groups

#include "groups/network/lane.hpp"

#include <queue>

namespace synod::groups {

std::size_t shed(std::span<Lane* const> lanes, std::uint64_t bytes_max, std::uint64_t& bytes) {
  const auto is_shorter = [](const Lane* one, const Lane* other) {
    return std::pair(one->bytes(), one->group()) < std::pair(other->bytes(), other->group());
  };
  std::priority_queue longest(lanes.begin(), lanes.end(), is_shorter);
  std::size_t dropped = 0;
  for (; bytes > bytes_max - bytes_max / 4; ++dropped) {
    Lane* const lane = longest.top();
    longest.pop();
    bytes -= lane->pop().cost();
    longest.push(lane);
  }
  return dropped;
}

}  // namespace synod::groups

// File: link_options.hpp
//
// How the groups of one machine share its links to the others, and what became of their messages.
#pragma once

#include <chrono>
#include <cstdint>

#include <synod/groups/group_id.hpp>
#include <synod/types.hpp>

namespace synod::groups {

// Machines may have different values.
struct LinkOptions {
  // The bytes on their way to one machine. A quiet group waits behind at most this much of the
  // others' traffic, and one more message. A link carries at most this much in each round trip.
  std::uint64_t window_bytes = 1u << 20;
  // The memory for messages that wait for the link to one machine. As much again serves all that
  // have arrived and wait for their groups. Past it, the groups with the longest queues lose their
  // oldest messages. At least twice Limits::frame_bytes_max.
  std::uint64_t queue_bytes_max = 32u << 20;
  // After this long without a sign of a machine, no message waits for it, and groups rest without
  // it.
  Duration silence = std::chrono::seconds(5);
};

// Counts messages since the start of the host.
struct LinkStatus {
  std::uint64_t dropped = 0;   // A queue was full, or their receiver was silent.
  std::uint64_t too_long = 0;  // For the sender's Limits::frame_bytes_max.
  std::uint64_t malformed =
      0;  // Or they named another sender than the machine that they came from.
  // Their group does not run on this machine. That is normal while a group starts or is removed.
  std::uint64_t for_unknown_groups = 0;
  GroupId last_unknown_group = {};  // The group of the last such message.
  std::uint64_t queued_bytes = 0;   // What waits now, in both directions.
  SYNOD_PRINTED(dropped, too_long, malformed, for_unknown_groups, last_unknown_group, queued_bytes);
};

using synod::operator<<;

}  // namespace synod::groups

// Raises a group's format to that of group 0 (ADR 45).
#pragma once

#include <cstdint>

#include <synod/decoration.hpp>

namespace synod::groups {

// A group may have to move to any machine, so the programs of its own members prove too little.
// But all machines are members of group 0, and support its format.
class FormatFollower {
 public:
  // Call it when the node has applied an entry. So no group wakes only for its format.
  void follow(DecorationContext& context, std::uint8_t format);

 private:
  std::uint8_t reached_ = 0;  // The group has at least this format.
  bool is_writing_ = false;
};

}  // namespace synod::groups

// The content of a note that carries the frames of groups. docs/formats/wire.md shows the bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>

namespace synod::groups {

// The name of the note. Another encoding needs another name.
inline constexpr std::string_view kBundleNote = "groups/1";
// A bundle of one frame, in its note and in the note's own frame, adds less than this to it.
inline constexpr std::size_t kBundleOverheadBytes = 128;

struct CarriedFrame {
  GroupId group;
  Payload frame;  // From encode_frame().

  static auto fields(auto& m) { return std::tie(m.group, m.frame); }
};

struct Bundle {
  // Not 0: the sender has sent this many bytes on the link, and asks for an echo of that number.
  std::uint64_t mark = 0;
  std::uint64_t echo = 0;  // The last mark that the sender got; 0: it owes no echo.
  std::vector<CarriedFrame> frames = {};

  static auto fields(auto& m) { return std::tie(m.mark, m.echo, m.frames); }
};

}  // namespace synod::groups

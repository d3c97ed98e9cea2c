// The content of a note that carries the frames of groups. docs/formats/wire.md shows the bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/wire.hpp>

#include "base/blank_payload.hpp"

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

// Empty if the note is malformed. Each frame has memory of its own, unless it is large and nearly
// the whole note. So neither a queue nor a log that keeps it holds much more than it counts.
[[nodiscard]] std::optional<Bundle> read_bundle(const Payload& note);

// A frame in a bundle of its own, without a mark or an echo. So every link can send these bytes.
struct BundledFrame {
  Payload bundle;
  std::size_t frame_bytes = 0;
};
[[nodiscard]] BundledFrame bundle_of(GroupId group, const Envelope& envelope,
                                     const Message& message);

// Writes the bytes of a Bundle whose frames come one at a time, and are known before its head.
class BundleWriter {
 public:
  [[nodiscard]] bool empty() const { return frames_ == 0; }
  // Adds the frame of a BundledFrame::bundle.
  void add(const Payload& lone);
  // Returns the bundle, and begins the next one.
  [[nodiscard]] Payload finish(std::uint64_t mark, std::uint64_t echo);

 private:
  void reserve(std::size_t bytes);

  // A head has three var-ints. It ends where the frames begin.
  static constexpr std::size_t kHeadBytesMax = 30;
  static constexpr std::size_t kExpectedBytesMax = 48u << 10;

  BlankPayload buffer_;
  std::size_t end_ = kHeadBytesMax;
  std::uint64_t frames_ = 0;
  std::size_t last_end_ = 0;  // The next bundle will probably be as long.
};

}  // namespace synod::groups

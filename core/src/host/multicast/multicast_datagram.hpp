// What one multicast datagram contains (docs/formats/multicast.md).
#pragma once

#include <cstdint>
#include <span>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/types.hpp>

namespace synod::multicast_detail {

struct Group {
  std::uint32_t address = 0;
  std::uint16_t port = 0;

  [[nodiscard]] bool is_multicast() const { return address >> 28 == 0xe && port != 0; }
  friend auto operator<=>(const Group&, const Group&) = default;
  static auto fields(auto& m) { return std::tie(m.address, m.port); }
};

// A frame (synod/wire.hpp), or a part of one.
struct Part {
  std::uint64_t frame = 0;  // Drawn for the sender's first frame, and counted from there.
  std::uint32_t index = 0;
  std::uint32_t count = 1;
  // The sender sends no further part until the receiver asks.
  bool ends_burst = true;
  Payload bytes = {};

  friend bool operator==(const Part&, const Part&) = default;
  static auto fields(auto& m) { return std::tie(m.frame, m.index, m.count, m.ends_burst, m.bytes); }
};

// Asks the sender of a frame for these parts.
struct Want {
  std::uint64_t frame = 0;
  std::vector<std::uint32_t> indexes = {};
  // The receiver has seen no part from this one on, so those that the sender has already sent to
  // its group may still be on their way.
  std::uint32_t unseen_from = 0;

  friend bool operator==(const Want&, const Want&) = default;
  static auto fields(auto& m) { return std::tie(m.frame, m.indexes, m.unseen_from); }
};

// The answer to a Want if the sender no longer has the frame.
struct Gone {
  std::uint64_t frame = 0;

  friend bool operator==(const Gone&, const Gone&) = default;
  static auto fields(auto& m) { return std::tie(m.frame); }
};

// To the sender's own group, for any other process with its id.
struct Presence {
  Duration age = Duration::zero();  // Since the sender started.

  friend bool operator==(const Presence&, const Presence&) = default;
  static auto fields(auto& m) { return std::tie(m.age); }
};

using Content = std::variant<Part, Want, Gone, Presence>;

struct Datagram {
  ClusterId name;  // Of the sender's cluster.
  NodeId from;
  Incarnation process;  // Drawn at each start.
  Group home;           // Where the sender listens.
  std::vector<NodeId> to;
  Content content;

  friend bool operator==(const Datagram&, const Datagram&) = default;
};

inline constexpr std::size_t kReceiversMax = 32;  // In one datagram.
// The maximum size of a datagram without its payload.
inline constexpr std::size_t kOverheadMax = 80 + 10 * kReceiversMax;

enum class Reading : std::uint8_t { kSound, kDamaged, kOtherVersion };

// Replaces what `out` holds.
void encode(const Datagram& datagram, Bytes& out);
// A decoded part refers to `bytes` and does not own them.
[[nodiscard]] Reading decode(std::span<const std::byte> bytes, Datagram& datagram);

}  // namespace synod::multicast_detail

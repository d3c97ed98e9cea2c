// The first thing that each side of a connection says. It has one size, so that a stranger costs no
// more than that.
#pragma once

#include <synod/types.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

namespace synod::tcp_detail {

inline constexpr std::size_t kHelloBytes = 44;

// What the side that accepted thinks of the one that dialled.
enum class Verdict : std::uint8_t {
  kWelcome,
  kStranger,  // It belongs to another cluster, or has this node's id.
  kTwin,      // Another process is connected under its id.
  kFull,      // Too many are connected that are no members.
};

struct Hello {
  std::uint16_t version = 0;
  ClusterId cluster;
  NodeId id;
  Incarnation incarnation;
  // Drawn at each start: tells a connection of a process that is gone from one of this process.
  std::uint64_t session = 0;
  Verdict verdict = Verdict::kWelcome;  // A hello that refuses has all other fields, too.
};

enum class HelloStatus : std::uint8_t {
  kSound,
  kNone,  // Something else, or damaged.
  kOtherVersion,
};

// Why two nodes do not talk, and what to do, for a person at `self`. `other` said hello at
// `address`, which is in the list of `self` as that of `expected` (0: it called), and belongs to
// the cluster `foreign` (0: to none, or to that of `self`).
[[nodiscard]] std::string describe_stranger(const Hello& self, const Hello& other,
                                            ClusterId foreign, const std::string& address,
                                            NodeId expected);

[[nodiscard]] std::array<std::byte, kHelloBytes> encode_hello(const Hello& hello);
[[nodiscard]] HelloStatus decode_hello(std::span<const std::byte, kHelloBytes> bytes, Hello& hello);

}  // namespace synod::tcp_detail

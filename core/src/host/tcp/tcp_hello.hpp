// The first message from each side of a connection. Its fixed size limits the memory that a
// stranger can take.
#pragma once

#include <synod/types.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

namespace synod::tcp_detail {

inline constexpr std::size_t kHelloBytes = 44;

// The accepting node's verdict on the dialling node.
enum class Verdict : std::uint8_t {
  kWelcome,
  kStranger,  // It belongs to another cluster, or has this node's id.
  kTwin,      // Another process is connected under its id.
  kFull,      // Too many non-members are connected.
  kReplaced,  // It belongs to the cluster that this node's cluster has replaced.
};

struct Hello {
  std::uint16_t version = 0;
  ClusterId cluster;
  NodeId id;
  Incarnation incarnation;
  // Drawn at each start, to distinguish this process from earlier ones.
  std::uint64_t session = 0;
  Verdict verdict = Verdict::kWelcome;  // A hello that refuses has all other fields, too.
};

enum class HelloStatus : std::uint8_t {
  kSound,
  kNone,  // Something else, or damaged.
  kOtherVersion,
};

// Tells the operator of `self` why two nodes refuse each other, and what to do. `other` said hello
// from `address`, which `self` lists for node `expected` (0 if `other` dialled). `foreign` is the
// cluster of `other` (0 if it has none, or the same as `self`).
[[nodiscard]] std::string describe_stranger(const Hello& self, const Hello& other,
                                            ClusterId foreign, const std::string& address,
                                            NodeId expected);

// Advice if `bytes` come from a client or begin a TLS handshake; otherwise empty.
[[nodiscard]] std::string describe_other_protocol(std::span<const std::byte, kHelloBytes> bytes);

[[nodiscard]] std::array<std::byte, kHelloBytes> encode_hello(const Hello& hello);
[[nodiscard]] HelloStatus decode_hello(std::span<const std::byte, kHelloBytes> bytes, Hello& hello);

}  // namespace synod::tcp_detail

// The bytes of verification. Each note is a datagram: it may be lost, and may come twice or late.
#pragma once

#include <cstdint>
#include <optional>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/types.hpp>

namespace synod::verification {

// The payload of a marker.
struct Marker {
  std::vector<NodeId> acceptors;

  static auto fields(auto& m) { return std::tie(m.acceptors); }
};

// The sender's state had this digest after the marker of `round`.
struct Report {
  RoundNum round;
  std::uint32_t version = 0;
  std::optional<std::uint64_t> digest;
  bool wants_answer = false;
  std::uint64_t copy = 0;  // As Verification::copy_.

  static auto fields(auto& m) {
    return std::tie(m.round, m.version, m.digest, m.wants_answer, m.copy);
  }
};

// Asks for a marker in a later round than `after`.
struct Wish {
  RoundNum after;

  static auto fields(auto& m) { return std::tie(m.after); }
};

// On the wire, a note is a u8 kind (0: Report, 1: Wish), followed by its fields in the notation of
// docs/formats/wire.md.
using Note = std::variant<Report, Wish>;

}  // namespace synod::verification

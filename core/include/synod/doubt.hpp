// File: doubt.hpp
//
// When a starting node assumes that its disk may have lost votes. docs/how-to/disks.md compares
// the settings, and ADR 48 explains the design.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include <synod/detail/printing.hpp>

namespace synod {

// A node in doubt is *unsure*: it keeps its data and votes, but a quorum that includes it needs a
// vote to spare, until the cluster has admitted the node again. Each setting includes the earlier.
enum class Doubt : std::uint8_t {
  kNever,  // The node trusts its disk. An unsure node lets its votes count in full.
  // Unless a mark in the machine's memory proves that the journal has every write. So the node
  // doubts after a reboot, in a new container, and after its volume was rolled back or moved.
  kUnlessFresh,
  kEveryStart,  // Always.
};
// For synod/fields.hpp, which checks the range.
constexpr Doubt last_of(Doubt /*any*/) { return Doubt::kEveryStart; }

// "never", "unless-fresh" or "every-start".
[[nodiscard]] std::string_view to_string(Doubt doubt);
// Empty if `name` is none of these.
[[nodiscard]] std::optional<Doubt> parse_doubt(std::string_view name);

SYNOD_PRINTS_AS(Doubt, to_string);

}  // namespace synod

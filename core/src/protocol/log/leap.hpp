// The leap of a recovered cluster to rounds that no earlier history has used (ADR 32).
//
// The outcomes of the recovered entries may depend on their rounds, so these entries cannot move.
// The recovery puts a no-op behind them, which names the round to leap to. The first node does not
// apply that no-op. It saves its state as a snapshot of the named round, and goes on from there.
// The other members then fetch that snapshot, as they do after a restore.
#pragma once

#include <optional>

#include <synod/entry.hpp>
#include <synod/fields.hpp>

namespace synod::protocol {

inline constexpr ComponentTag kLeapTag = 3;

struct Leap {
  RoundNum from;  // The last recovered round.
  RoundNum to;

  static auto fields(auto& m) { return std::tie(m.from, m.to); }
};

[[nodiscard]] inline Entry leap_entry(EntryId id, const Leap& leap) {
  return {.id = id, .kind = EntryKind::kNoop, .tag = kLeapTag, .payload = to_payload(leap)};
}

// Empty for any other entry.
[[nodiscard]] inline std::optional<Leap> leap_in(const Entry& entry) {
  Leap leap;
  const bool is_leap = entry.kind == EntryKind::kNoop && entry.tag == kLeapTag &&
                       from_bytes(entry.payload.bytes(), leap);
  return is_leap ? std::optional(leap) : std::nullopt;
}

}  // namespace synod::protocol

// File: label.hpp
//
// How the ids of release 0.1 appear in the log and in snapshots (docs/formats/snapshot.md). Not for
// applications.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include <synod/bytes.hpp>
#include <synod/types.hpp>

namespace synod::old_data {

// 128 bits that the application chose.
struct OldId {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  friend auto operator<=>(const OldId&, const OldId&) = default;
};

// The id as a state sees it in ApplyContext::id. Different ids stay different, and keep their
// order. States may have stored the order or the hashes of such ids, so the result must never
// change.
[[nodiscard]] constexpr EntryId entry_id_of(const OldId& id) {
  if (id.high >> 16 == 0) return {{RoundNum(), static_cast<std::uint32_t>(id.high)}, id.low};
  const auto key = static_cast<std::uint32_t>((id.high & 0xffff) << 16 | id.low >> 48);
  return {{RoundNum(id.high >> 16), key}, id.low & 0xffff'ffff'ffff};
}

// What follows the serialised entry in the payload of an entry that brings its own id.
struct Label {
  OldId id;
  RoundNum last_round = RoundNum::max();  // Later it has no effect. max(): no limit.
  std::uint64_t remembered_rounds = 0;    // The first label of a log fixes this for all.

  // Also true if the id would be forgotten before the entry expires.
  [[nodiscard]] bool has_expired(RoundNum round, std::uint64_t remembered) const {
    return last_round != RoundNum::max() &&
           (last_round < round || last_round.above(round) > remembered);
  }
};
inline constexpr std::size_t kLabelBytes = 36;

struct Labelled {
  std::span<const std::byte> payload;
  Label label;
};

[[nodiscard]] Payload with_label(std::span<const std::byte> payload, const Label& label);
// Empty if the bytes do not end like a label. An entry without one may end so too: try to decode
// the whole payload first.
[[nodiscard]] std::optional<Labelled> split_label(std::span<const std::byte> bytes);

struct RememberedId {
  RoundNum round;
  OldId id;
};

// The first byte of a state's section that begins with remembered ids.
inline constexpr std::uint8_t kFormatWithIds = 3;
inline constexpr std::uint8_t kFormatMigrated = 4;  // The rest is as release 0.1 wrote it.

// The last section of a snapshot, for a state that release 0.1 saved. Requires: the
// rounds of `ids` rise, and no id comes twice.
[[nodiscard]] Bytes migrated_state(std::uint64_t remembered_rounds,
                                   std::span<const RememberedId> ids,
                                   std::span<const std::byte> state);

}  // namespace synod::old_data

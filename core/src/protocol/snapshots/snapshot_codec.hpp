// What a transferable snapshot holds, and its bytes (docs/formats/snapshot.md).
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/snapshot.hpp>

#include "protocol/log/origins.hpp"
#include "protocol/shared/electorates.hpp"

namespace synod::protocol {

// A snapshot ends with its seal: the checksum of all bytes before it.
inline constexpr std::uint64_t kSealBytes = 8;

// A stub has a head and this section. No typed state begins with its first byte.
inline constexpr std::array kEndOfStub = {std::byte{0x80}, std::byte{'s'}, std::byte{'t'},
                                          std::byte{'u'}, std::byte{'b'}};
[[nodiscard]] constexpr std::uint64_t size_of_stub(std::uint64_t head_bytes) {
  return 1 + 2 * sizeof(std::uint64_t) + head_bytes + kEndOfStub.size() + kSealBytes;
}
[[nodiscard]] bool is_end_of_stub(std::span<const std::byte> section);
[[nodiscard]] bool is_stub(const Snapshot& snapshot);

// For a message: " (text)", or nothing if `text` is empty.
[[nodiscard]] inline std::string in_brackets(std::string_view text) {
  return text.empty() ? "" : " (" + std::string(text) + ")";
}

// Everything but the state.
struct SnapshotHead {
  RoundNum round;
  std::uint64_t digest = 0;
  MembershipContent membership;
  RoundNum time_step;
  Origins origins{0};    // Its keys come last, if there are any.
  Version version = {};  // Follows the fields, unless it is kUnnamedVersion.
  // The rounds up to `round` that were void, ascending. They follow the version, if there are any.
  std::vector<RoundNum> voided = {};
  std::uint64_t attempts = 0;  // Learner::attempts(). It follows `voided`, unless it is 0 and last.

  // Makes this the first snapshot of a recovered cluster, with the state as that of round `first`.
  void begin_cluster(const GenesisMap& genesis, RoundNum first) {
    round = first;
    membership = {genesis, {}, first, {}, 0};
  }
  static auto fields(auto& h) {
    return std::tie(h.round, h.digest, h.membership, h.time_step, h.origins);
  }
};

// Appends a section with the bytes that `fill` appends. If `fill` returns false, so does this
// function, and `out` is as it was.
[[nodiscard]] bool add_section(Bytes& out, const std::function<bool(Bytes&)>& fill);
void add_section(Bytes& out, std::span<const std::byte> section);
// The content of the first section.
[[nodiscard]] Bytes encode_head(const SnapshotHead& head);
// The first bytes of a snapshot: its version and its first section.
[[nodiscard]] Bytes begin_snapshot(const SnapshotHead& head);
// Empty unless `section` is the head of a snapshot of `round`.
[[nodiscard]] std::optional<SnapshotHead> decode_head(RoundNum round,
                                                      std::span<const std::byte> section);
[[nodiscard]] std::optional<SnapshotHead> head_of(const Snapshot& snapshot);
[[nodiscard]] std::uint64_t checksum_of(std::span<const std::byte> bytes);
[[nodiscard]] Bytes sealed(Bytes sections);
[[nodiscard]] bool is_sealed(std::span<const std::byte> snapshot);
// The same state behind another head. Requires: `snapshot` has a head.
[[nodiscard]] SnapshotPtr with_head(const Snapshot& snapshot, const SnapshotHead& head);

}  // namespace synod::protocol

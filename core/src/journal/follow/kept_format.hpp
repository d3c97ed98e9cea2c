// The files that a feed keeps in a journal's directory (docs/formats/journal.md).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "journal/format.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::follow {

// The name has the size, because a FileSystem cannot tell it.
struct KeptSegmentName {
  std::uint64_t sequence = 0;
  std::uint64_t bytes = 0;
};

[[nodiscard]] std::string name_of(const KeptSegmentName& segment);
[[nodiscard]] std::string head_name(RoundNum round);
// Both are empty for any other name.
[[nodiscard]] std::optional<KeptSegmentName> kept_segment(std::string_view name);
[[nodiscard]] std::optional<RoundNum> head_round(std::string_view name);
// Also true for a kept segment that is being removed.
[[nodiscard]] bool is_kept_file(std::string_view name);

// An empty file that stands for the head of round 0.
inline constexpr std::string_view kBeginningName = "kept-beginning";

// A head's file has a snapshot's header, the digest of the log, and the snapshot's first section.
inline constexpr std::size_t kHeadStartBytes = journal_format::kHeaderBytes + sizeof(std::uint64_t);
[[nodiscard]] Bytes head_file(journal_format::SnapshotHeader header, std::uint64_t digest,
                              std::span<const std::byte> section);
// Empty if the file is damaged.
[[nodiscard]] std::optional<protocol::SnapshotHead> head_in(std::span<const std::byte> file,
                                                            RoundNum round);

}  // namespace synod::follow

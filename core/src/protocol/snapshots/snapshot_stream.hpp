// A snapshot that travels from a view of a database, without being saved
// (docs/formats/snapshot.md).
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include <synod/hash.hpp>

#include "protocol/shared/shared.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::protocol {

// The size that the chunks of a stream claim. Their checksum is a random name.
inline constexpr std::uint64_t kStreamSize = UINT64_MAX;
// In the place of a section's length. The seal follows.
inline constexpr std::uint64_t kEndOfStream = UINT64_MAX;

// The sender's end. It holds the bytes from the receiver's last request on, two answers at most.
class SnapshotStream {
 public:
  // False if the state cannot be saved.
  [[nodiscard]] bool begin(const SnapshotHead& head, StateMachine& state, std::uint64_t name);
  // Takes pieces until it holds `bytes`. False if the state fails, or hangs.
  [[nodiscard]] bool fill(std::uint64_t bytes, const Shared& shared);
  void drop_before(std::uint64_t offset);
  // Requires: has(offset).
  [[nodiscard]] std::vector<Payload> chunks_from(std::uint64_t offset, std::uint64_t count_max,
                                                 std::uint64_t chunk_bytes,
                                                 std::uint64_t bytes_max) const;
  // Whether its view has made the database grow too much, which now keeps so many bytes for views.
  [[nodiscard]] bool is_a_burden(std::uint64_t kept_bytes) const {
    return pieces_ != nullptr && kept_bytes > kept_at_begin_ + end_ / 4;
  }

  [[nodiscard]] bool has_begun() const { return end_ > 0; }
  [[nodiscard]] bool has(std::uint64_t offset) const { return offset >= first_ && offset < end_; }
  [[nodiscard]] bool will_have(std::uint64_t offset) const {
    return has(offset) || (offset == end_ && pieces_ != nullptr);
  }
  [[nodiscard]] bool has_dropped(std::uint64_t offset) const { return offset < first_; }
  [[nodiscard]] RoundNum round() const { return round_; }
  [[nodiscard]] std::uint64_t name() const { return name_; }

 private:
  void add(Bytes bytes);

  RoundNum round_;
  std::uint64_t name_ = 0;
  std::unique_ptr<FrozenState> pieces_;  // Null after the last one.
  std::deque<Payload> parts_;
  std::uint64_t first_ = 0;  // The offsets of `parts_`.
  std::uint64_t end_ = 0;
  RunningFingerprint checksum_;
  std::uint64_t kept_at_begin_ = 0;
  std::optional<Timestamp> waits_since_;  // For a piece.

  SYNOD_RECORDED(round_, name_, pieces_, parts_, first_, end_, checksum_, kept_at_begin_,
                 waits_since_);
};

// The receiver's end: cuts the bytes of a stream into sections.
class StreamSections {
 public:
  enum class Verdict : std::uint8_t { kGoesOn, kSound, kDamaged };

  // Returns the sections that `bytes` complete.
  [[nodiscard]] std::vector<Payload> add(std::span<const std::byte> bytes);
  [[nodiscard]] Verdict verdict() const { return verdict_; }

 private:
  enum class Item : std::uint8_t { kLength, kSection, kSeal };

  void end_item(std::vector<Payload>& sections);

  Item item_ = Item::kLength;
  std::uint64_t size_ = sizeof(std::uint64_t);  // Of that item.
  Bytes buffer_;                                // Its beginning.
  RunningFingerprint checksum_;
  Verdict verdict_ = Verdict::kGoesOn;

  SYNOD_RECORDED(item_, size_, buffer_, checksum_, verdict_);
};

}  // namespace synod::protocol

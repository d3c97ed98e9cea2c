// The notes with which a recovery reads a group's copy. docs/formats/wire.md describes them.
#pragma once

#include <cstdint>
#include <tuple>
#include <variant>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/types.hpp>

namespace synod::groups {

// What a recovery wants of a copy.
enum class CopyPortion : std::uint8_t {
  kRecords,      // The durable ones, while the copy's node may run on.
  kLastRecords,  // The same, once the group's suspension has stopped the node.
  kSnapshot,     // A new one, with the whole state.
};
constexpr CopyPortion last_of(CopyPortion /*portion*/) { return CopyPortion::kSnapshot; }

enum class CopyState : std::uint8_t {
  kStored,    // The bytes are the portion.
  kMissing,   // The machine has no such portion.
  kViolated,  // The copy has contradicted another one.
  kStuck,     // Its node has not started or stopped in time.
};
constexpr CopyState last_of(CopyState /*state*/) { return CopyState::kStuck; }

struct CopyHead {
  CopyState state = CopyState::kMissing;
  RoundNum snapshot = {};  // The round of the snapshot, or of the one that the records follow.
  bool has_holes = false;  // As in StoredRecords.
  RoundNum applied = {};   // By its node; 0 if none runs.

  static auto fields(auto& m) { return std::tie(m.state, m.snapshot, m.has_holes, m.applied); }
};

// The borrower repeats it until it has the piece at `offset`.
struct CopyRequest {
  std::uint64_t nonce = 0;  // Random. All notes about one portion have the same.
  GroupId group = {};
  CopyPortion portion = CopyPortion::kRecords;
  std::uint64_t offset = 0;

  static auto fields(auto& m) { return std::tie(m.nonce, m.group, m.portion, m.offset); }
};

// The lender has the request, and still prepares the portion.
struct CopyDelay {
  std::uint64_t nonce = 0;

  static auto fields(auto& m) { return std::tie(m.nonce); }
};

struct CopyPiece {
  std::uint64_t nonce = 0;
  // Random. A lender that has restarted prepares the portion again, and the bytes may differ.
  std::uint64_t edition = 0;
  CopyHead head = {};
  std::uint64_t size = 0;  // Of the whole portion.
  std::uint64_t offset = 0;
  Payload bytes = {};

  static auto fields(auto& m) {
    return std::tie(m.nonce, m.edition, m.head, m.size, m.offset, m.bytes);
  }
};

// The borrower needs no further piece.
struct CopyRelease {
  std::uint64_t nonce = 0;

  static auto fields(auto& m) { return std::tie(m.nonce); }
};

using CopyNote = std::variant<CopyRequest, CopyDelay, CopyPiece, CopyRelease>;

}  // namespace synod::groups

// File: origin.hpp
//
// An origin appends entries: it is a process of a node, or a session of a client. Each origin has a
// row in a replicated table. The row records the fates of its entries, so a retry or a late copy
// has no second effect (H13).
//
// An origin opens its row through the log. The round of that entry and a part of the origin's nonce
// name the row, so no name is used twice, even if the cluster is restored from old copies. Each
// entry names its row and has the next number of its origin; every retry and every copy keeps both.
// Each entry also says which numbers are released, and the row drops those.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod {

// The fate of an entry according to the table.
enum class EntryFate : std::uint8_t {
  kOpen,      // It has not taken effect; a copy of it still may.
  kHappened,  // It took effect.
  kClosed,    // It never takes effect.
  // In these cases no copy takes effect any more, and the table has forgotten whether one did:
  kReleased,  // Its origin released it.
  kUnknown,   // Its row is gone.
};

// What the table knows of an entry by its content and its key, once its number has a fate.
struct Recollection {
  bool is_reused = false;       // Another entry took effect with its number or its key.
  bool is_out_of_date = false;  // Its key may be forgotten.
  std::optional<Payload> outcome = {};
  SYNOD_PRINTED(is_reused, is_out_of_date, outcome);
};

// --- What changes the table: the payload of a kOrigin entry --------------------------------------

// Opens a row for the origin that drew `nonce`, or renews the row that it has.
struct OpenOrigin {
  std::uint64_t nonce = 0;
  // For a session: it ends after this long without use. Until then its row also keeps the outcomes
  // of entries, for a client that retries. Zero: the origin is a process of a node.
  Duration timeout = Duration::zero();

  friend bool operator==(const OpenOrigin&, const OpenOrigin&) = default;
  static auto fields(auto& m) { return std::tie(m.nonce, m.timeout); }
  SYNOD_PRINTED(nonce, timeout);
};
// Closes entries: those that have not taken effect by now never will. So their fates are certain.
struct CloseEntries {
  std::vector<EntryId> ids;

  friend bool operator==(const CloseEntries&, const CloseEntries&) = default;
  static auto fields(auto& m) { return std::tie(m.ids); }
  SYNOD_PRINTED(ids);
};
// Ends a session: removes its row.
struct EndOrigin {
  OriginId origin;

  friend bool operator==(const EndOrigin&, const EndOrigin&) = default;
  static auto fields(auto& m) { return std::tie(m.origin); }
  SYNOD_PRINTED(origin);
};
// As OpenOrigin, but each entry of the row takes effect only after the one before it (ADR 59).
// EndOrigin also removes such a row of a process.
struct OpenOrdered : OpenOrigin {};
using OriginChange = std::variant<OpenOrigin, CloseEntries, EndOrigin, OpenOrdered>;

// The key in the name of a row. An ordered row has no other mark, so all rows have the same fields.
[[nodiscard]] constexpr std::uint32_t key_of_row(std::uint64_t nonce, bool is_ordered) {
  return static_cast<std::uint32_t>(is_ordered ? ~nonce : nonce);
}

// The limits of a session's time-out. The table replaces a value outside by the nearest limit.
inline constexpr Duration kSessionTimeoutMin = std::chrono::seconds(1);
inline constexpr Duration kSessionTimeoutMax = std::chrono::hours(24 * 365);

// The cluster keeps this many bytes of outcomes per session, for a client that retries. Each
// outcome counts as its size plus the overhead.
inline constexpr std::size_t kOutcomeBytesMax = 256u << 10;
inline constexpr std::size_t kOutcomeOverhead = 64;

// How many entries a node closes with one CloseEntries.
inline constexpr std::size_t kClosedAtOnceMax = 4096;

[[nodiscard]] Payload encode(const OriginChange& change);
[[nodiscard]] bool decode(const Payload& payload, OriginChange& change);
[[nodiscard]] Entry entry_of(const OriginChange& change);

// --- The origin's own side -----------------------------------------------------------------------

// Numbers the entries of one process or session, and knows which of them are released. It lives as
// long as that process or session, and is never restored from a storage.
class Origin {
 public:
  // `nonce` identifies the row. Each process and session must draw a new one: in the row of another
  // origin, the table would take new entries for retries.
  explicit Origin(std::uint64_t nonce = 0) : nonce_(nonce) {}

  [[nodiscard]] std::uint64_t nonce() const { return nonce_; }
  [[nodiscard]] const OriginId& row() const { return row_; }  // Nil: not opened yet.
  void found(const OriginId& row) { row_ = row; }

  // From the first entry that is not released to the last one that was named.
  [[nodiscard]] std::size_t unreleased() const { return static_cast<std::size_t>(next_ - low_); }
  // The id that name() gives next.
  [[nodiscard]] EntryId next_id() const { return {row_, next_}; }

  // Gives the entry the next number. Requires: the row is open.
  void name(Entry& entry) {
    entry.id = {row_, next_++};
    entry.released_below = low_;
  }
  // Call this when the outcome of the entry is known, or no longer needed.
  void release(const EntryId& id) { release_run(id, 1); }
  // The same for `count` consecutive numbers.
  void release_run(const EntryId& first, std::uint64_t count);

 private:
  std::uint64_t nonce_;
  OriginId row_;
  std::uint64_t low_ = 1;  // The lowest number that is not released.
  std::uint64_t next_ = 1;
  // The released numbers above it, as [first, end). No two of these ranges touch.
  std::map<std::uint64_t, std::uint64_t> released_;
};

SYNOD_PRINTS_NAMES(EntryFate);

}  // namespace synod

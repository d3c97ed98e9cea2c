// File: head_row.hpp
//
// Synod's own replicated data in the database of a state on disk: docs/formats/database.md.
#pragma once

#include <cstdint>

#include <synod/bytes.hpp>

namespace synod {

// The database keeps these rows in the same transactions as the state's data.
struct HeadRow {
  std::uint64_t key = 0;  // Below 2^63.
  Payload value;          // In a commit, an empty value erases the row.

  friend bool operator==(const HeadRow&, const HeadRow&) = default;
  SYNOD_PRINTED(key, value);
};

}  // namespace synod

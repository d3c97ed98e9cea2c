// The numbered databases. One more, which no client can select, holds each script under its SHA-1.
// So scripts count as memory, and enter snapshots, as keys do.
#pragma once

#include <array>
#include <functional>

#include "store/keys/keyspace.hpp"

namespace store {

inline constexpr std::size_t kDatabaseCount = 16;
inline constexpr std::size_t kScriptDatabase = kDatabaseCount;

using Databases = std::array<Keyspace, kDatabaseCount + 1>;

// Each call of the result gives the next piece of a snapshot.
[[nodiscard]] std::function<std::optional<Piece>()> freeze(Databases& all, std::size_t piece_bytes);
// `current` is the database in which the last piece ended; 0 at first.
void restore(Databases& all, std::size_t& current, const Piece& piece);

}  // namespace store

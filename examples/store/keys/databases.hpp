// The numbered databases. One more, which no client can select, holds each script under its SHA-1.
// So scripts count as memory, and enter snapshots, as keys do.
#pragma once

#include <array>

#include "store/keys/keyspace.hpp"

namespace store {

inline constexpr std::size_t kDatabaseCount = 16;
inline constexpr std::size_t kScriptDatabase = kDatabaseCount;

using Databases = std::array<Keyspace, kDatabaseCount + 1>;

}  // namespace store

// The replicated state: any SQL, and members that an operator can change.
#pragma once

#include <cstdint>
#include <tuple>

#include <synod/decorations/membership.hpp>
#include <synod/sql_state.hpp>

namespace sql {

inline constexpr const char* kClusterName = "sql";

struct Service : synod::SqlState {
  auto components() { return std::tie(members); }
  // For the decoration `verification`.
  [[nodiscard]] std::uint64_t digest(synod::Sqlite& db) const { return db.digest(); }

  synod::Membership members;
};

}  // namespace sql

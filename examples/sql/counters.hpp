// Carries last_insert_rowid(), changes() and total_changes() from one entry to the next.
#pragma once

#include <cstdint>

#include <synod/sql_state.hpp>

namespace sql {

// Each entry is like a new connection, but a session of sqlite3 has only one.
class Counters {
 public:
  // The first statement of an entry.
  [[nodiscard]] synod::SqlStatement pragma() const;
  // The last statement of an entry.
  [[nodiscard]] static synod::SqlStatement question();
  // If the entry has succeeded, this removes the answer to question() from the outcome.
  void take_from(synod::SqlOutcome& outcome);

 private:
  std::int64_t row_id_ = 0;
  std::int64_t changes_ = 0;
  std::int64_t total_ = 0;
};

}  // namespace sql

// Finds the rows of origins and keys that a commit of a database must write (ADR 102).
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include <synod/head_row.hpp>

#include "protocol/log/origins.hpp"

namespace synod::protocol {

// Its work is in proportion to what has changed: it encodes no row that no entry has named.
class TableChanges {
 public:
  // For a database without rows.
  TableChanges() = default;
  // For a database that has the rows of `stored`.
  explicit TableChanges(const Origins& stored);

  // The next commit may include `entry`. `after` is the table after its round.
  void note(const Entry& entry, const Origins& after);
  // Adds the rows that bring the database to `table`. `format` is the cluster's.
  void take(const Origins& table, std::uint8_t format, std::vector<HeadRow>& rows);

 private:
  std::set<RoundNum> stored_;   // The origins that have a row in the database.
  std::set<RoundNum> touched_;  // The origins that the entries have named.
  bool rows_may_come_or_go_ = true;
  bool has_time_passed_ = false;
  Keys::Stored stored_keys_;

  SYNOD_RECORDED(stored_, touched_, rows_may_come_or_go_, has_time_passed_, stored_keys_);
};

}  // namespace synod::protocol

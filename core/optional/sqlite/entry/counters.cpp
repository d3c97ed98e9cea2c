#include "sqlite/entry/counters.hpp"

#include <algorithm>
#include <vector>

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include "sqlite/connection.hpp"
#include "sqlite/tokens.hpp"

namespace synod::detail {
namespace {

// SQLite's count can be set only by changing rows. This count stands for all larger ones.
constexpr std::int64_t kChangesToSetMax = 10'007;
constexpr std::int64_t kTotalChangesMax = INT64_MAX / 2;

}  // namespace

void SqlCounters::begin(bool requires_insert) {
  lacks_row_id_ = requires_insert;
  earlier_changes_.reset();
  set_changes(0);
  sqlite3_set_last_insert_rowid(writer_.handle(), 0);
  total_before_ = sqlite3_total_changes64(writer_.handle());
}

void SqlCounters::continue_from(const std::string& value) {
  const std::vector<std::string> words = absl::StrSplit(value, ' ', absl::SkipEmpty());
  std::int64_t row_id = 0;
  std::int64_t changes = 0;
  std::int64_t total = 0;
  if (words.size() != 3 || !absl::SimpleAtoi(words[0], &row_id) ||
      !absl::SimpleAtoi(words[1], &changes) || !absl::SimpleAtoi(words[2], &total) || changes < 0 ||
      total < 0 || total > kTotalChangesMax) {
    throw SqlError(SQLITE_ERROR,
                   "synod_counters needs the last row id, the changes and their total: '7 1 20'");
  }
  set_changes(std::min(changes, kChangesToSetMax));
  earlier_changes_ = changes;
  sqlite3_set_last_insert_rowid(writer_.handle(), row_id);
  lacks_row_id_ = false;
  total_before_ = sqlite3_total_changes64(writer_.handle()) - total;
}

// Triggers save and restore SQLite's own count, so a number of the library could not replace it.
void SqlCounters::set_changes(std::int64_t changes) {
  if (sqlite3_changes64(writer_.handle()) == changes) return;
  if (changes == 0) return writer_.run_own("DELETE FROM synod_head WHERE 0");
  writer_.run_own(
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) "
      "REPLACE INTO synod_head SELECT -2, NULL FROM n",
      {SqlParameter(changes)});
}

void SqlCounters::after_write(std::string_view sql) {
  if (earlier_changes_ && may_change_rows(sql)) earlier_changes_.reset();
  if (lacks_row_id_) lacks_row_id_ = !is_among(take_word(sql), {"insert", "replace", "with"});
}

void SqlCounters::leave_out(absl::FunctionRef<void()> writes) {
  const std::int64_t before = total_changes();
  writes();
  total_before_ += total_changes() - before;
  set_changes(0);
}

std::optional<std::int64_t> SqlCounters::last_row_id() const {
  const std::int64_t row_id = sqlite3_last_insert_rowid(writer_.handle());
  return row_id == 0 && lacks_row_id_ ? std::nullopt : std::optional(row_id);
}

std::int64_t SqlCounters::changes() const {
  const std::int64_t changes = sqlite3_changes64(writer_.handle());
  return changes == kChangesToSetMax ? std::max(changes, earlier_changes_.value_or(0)) : changes;
}

std::int64_t SqlCounters::total_changes() const {
  return sqlite3_total_changes64(writer_.handle()) - total_before_;
}

}  // namespace synod::detail

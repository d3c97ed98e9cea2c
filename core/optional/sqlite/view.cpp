#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include <absl/cleanup/cleanup.h>

#include <synod/sqlite.hpp>

#include "sqlite/errors.hpp"
#include "sqlite/guard.hpp"
#include "sqlite/live_file.hpp"
#include "sqlite/pages.hpp"
#include "sqlite/tables.hpp"

namespace synod {
namespace {

constexpr int kStepsBetweenClockReads = 100;
constexpr int kInstructionsMax = 1'000'000;
constexpr std::size_t kExpandedTokensMax = 500'000;
// SQLite's own messages and statements must fit.
constexpr std::size_t kValueLimitMin = 4 << 10;
constexpr std::size_t kValueLimitMax = 1 << 30;

// Lowers SQLite's limits while it lives. They would also apply to the schema, but the view has read
// that when it began.
class LoweredLimits {
 public:
  LoweredLimits(sqlite3* handle, std::size_t value_bytes_max) : handle_(handle) {
    others_[0].second = int(std::clamp(value_bytes_max, kValueLimitMin, kValueLimitMax));
    exchange();
  }
  LoweredLimits(const LoweredLimits&) = delete;
  LoweredLimits& operator=(const LoweredLimits&) = delete;
  ~LoweredLimits() { exchange(); }

 private:
  void exchange() {
    for (auto& [kind, value] : others_) value = sqlite3_limit(handle_, kind, value);
  }

  sqlite3* handle_;
  // Those that are not in force.
  std::array<std::pair<int, int>, 2> others_ = {
      {{SQLITE_LIMIT_LENGTH, 0}, {SQLITE_LIMIT_VDBE_OP, kInstructionsMax}}};
};

struct QueryClock {
  static int is_over(void* self) {
    const auto& clock = *static_cast<QueryClock*>(self);
    const auto spent = std::chrono::steady_clock::now() - clock.start;
    return std::chrono::floor<std::chrono::milliseconds>(spent) >= clock.time_max ? 1 : 0;
  }

  std::chrono::milliseconds time_max;
  std::chrono::steady_clock::time_point start = std::chrono::steady_clock::now();
};

}  // namespace

Sqlite::View::View(std::shared_ptr<detail::SqliteLiveFile> file,
                   std::unique_ptr<detail::SqlConnection> reader)
    : file_(std::move(file)), reader_(std::move(reader)) {}

Sqlite::View::~View() {
  sender_.reset();
  file_->give_back(std::move(reader_));
}

detail::SqlConnection& Sqlite::View::connection() const { return *reader_; }

SqlTable Sqlite::View::table(std::string_view sql, const SqlLimits& limits,
                             std::span<const SqlValue> parameters) {
  if (detail::may_expand_beyond(sql, kExpandedTokensMax)) {
    throw SqlError(SQLITE_TOOBIG,
                   "the query uses its WITH tables too often: split it, or run it in an entry");
  }
  QueryClock clock{limits.time_max};
  const LoweredLimits lowered(handle(), limits.value_bytes_max);
  sqlite3_progress_handler(handle(), kStepsBetweenClockReads, QueryClock::is_over, &clock);
  const absl::Cleanup stop_clock = [&] { sqlite3_progress_handler(handle(), 0, nullptr, nullptr); };
  detail::SqlConnection::Statement statement(nullptr, sqlite3_finalize);
  try {
    statement = reader_->prepare_within_limits(sql);
    return collect_sql_table(*reader_, statement.get(), parameters, limits.bytes_max);
  } catch (const detail::SqlResultTooLarge& error) {
    throw SqlError(SQLITE_TOOBIG, std::string(error.what()) +
                                      " (SqlLimits::bytes_max): read it in parts, with LIMIT or "
                                      "substr()");
  } catch (const SqlError& error) {
    if (error.code() == SQLITE_TOOBIG && statement != nullptr) {
      throw SqlError(SQLITE_TOOBIG,
                     std::string(error.what()) + " for SqlLimits::value_bytes_max, which is " +
                         std::to_string(limits.value_bytes_max) +
                         ": use substr() in an entry instead, after PRAGMA synod_bytes_max = N");
    }
    if (error.code() != SQLITE_INTERRUPT) throw;
    throw SqlError(SQLITE_INTERRUPT,
                   "the query took more than " + std::to_string(limits.time_max.count()) + " ms");
  }
}

absl::StatusOr<Payload> Sqlite::View::row(std::uint64_t key) {
  return detail::catch_sql_errors(reader_->path(), [&]() -> absl::StatusOr<Payload> {
    return detail::read_sql_head_row(*reader_, std::int64_t(key));
  });
}

absl::StatusOr<bool> Sqlite::View::next_piece(Bytes& out) {
  const std::size_t size = out.size();
  absl::StatusOr<bool> result =
      detail::catch_sql_errors(reader_->path(), [&]() -> absl::StatusOr<bool> {
        if (sender_ == nullptr) sender_ = std::make_unique<detail::SqlitePageSender>(*reader_);
        return sender_->next_piece(out);
      });
  // Pages are lost, so later pieces would be useless.
  if (!result.ok()) out.resize(size);
  reader_->add_trouble(result.status());
  return result;
}

absl::StatusOr<std::uint64_t> Sqlite::View::digest() {
  return detail::catch_sql_errors(reader_->path(), [&]() -> absl::StatusOr<std::uint64_t> {
    return detail::digest_sql_tables(*reader_);
  });
}

absl::Status Sqlite::View::trouble() const { return reader_->trouble(); }

}  // namespace synod

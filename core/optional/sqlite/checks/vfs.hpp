// File: vfs.hpp
//
// The layer between SQLite and its default file system. It writes and checks the trailers of pages,
// in the database and in the write-ahead log, and finds a place for temporary files.
#pragma once

#include <sqlite3.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "database/damage.hpp"
#include "sqlite/checks/page_versions.hpp"

namespace synod::detail {

// The name for sqlite3_open_v2().
[[nodiscard]] const char* checking_vfs();

// These require a connection that was opened with it.
// From now on, reads note there what they find. `damage` must outlive the connection's reads.
void report_damage_to(sqlite3* handle, database::Damage* damage);
// From now on, reads compare pages with `versions`, and writes update it.
void check_versions_with(sqlite3* handle, std::shared_ptr<PageVersions> versions);
// Zero if the file's pages have no trailers.
[[nodiscard]] std::size_t checked_page_bytes(sqlite3* handle);
// When SQLite moves a page that its transaction has added, it reads the old place, which nothing
// has written. So a page beyond the `committed` ones is no damage. Returns whether there was such a
// read since the last call.
bool set_committed_pages(sqlite3* handle, std::uint32_t committed);
// The database's file, without the checks.
[[nodiscard]] sqlite3_file* unchecked_file(sqlite3* handle);

[[nodiscard]] std::string damaged_page(const std::string& path, std::uint32_t number);
// Notes an unreadable sector, if that is what a read's `code` means. Returns `code`.
int note_unreadable(int code, const std::string& path, database::Damage* damage);

// How often a write of any such connection has found the disk full.
[[nodiscard]] std::uint64_t writes_without_space();

// While it lives, this is the time of such connections on this thread.
class FixedSqlTime {
 public:
  explicit FixedSqlTime(std::int64_t unix_milliseconds);
  FixedSqlTime(const FixedSqlTime&) = delete;
  FixedSqlTime& operator=(const FixedSqlTime&) = delete;
  ~FixedSqlTime();
};

}  // namespace synod::detail

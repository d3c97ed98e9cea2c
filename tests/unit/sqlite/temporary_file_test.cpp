// The limit on the files of sorts, and of the tables and indexes of one statement.
#include "sqlite/checks/temporary_file.hpp"

#include "sqlite/checks/vfs.hpp"
#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

std::string rows_of_blobs(int count, int bytes) {
  return "WITH RECURSIVE n(i, b) AS (VALUES(1, NULL) UNION ALL SELECT i + 1, NULL FROM n WHERE i "
         "< " +
         std::to_string(count) + "), blobs AS (SELECT i, zeroblob(" + std::to_string(bytes) +
         " + i % 2) AS b FROM n) ";
}

// Whether the query ends within the limit, on a connection with a cache of this size.
bool fits_temporary_limit(const std::string& query, int cache_kibibytes, std::uint64_t bytes_max) {
  const DatabaseFolder folder;
  sqlite3* opened = nullptr;
  sqlite3_open_v2((folder.path() / "sorting.db").c_str(), &opened,
                  SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, detail::checking_vfs());
  const std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle(opened, sqlite3_close);
  const std::string sql = "PRAGMA cache_size = -" + std::to_string(cache_kibibytes) + ";" + query;
  const detail::TemporaryFileLimit limit(bytes_max);
  const int code = sqlite3_exec(opened, sql.c_str(), nullptr, nullptr, nullptr);
  EXPECT_EQ(code, limit.has_refused() ? SQLITE_INTERRUPT : SQLITE_OK) << sqlite3_errmsg(opened);
  return code == SQLITE_OK;
}

// With the smallest cache, the sort has so many runs that it needs a second file to merge them.
TEST(LongSqliteTemporaryFiles, TheLimitEndsAtTheSameByteWhateverTheCache) {
  constexpr std::uint64_t kBlobBytes = 20'000'000;
  for (const char* query : {"SELECT i, b FROM blobs ORDER BY -i",
                            "SELECT count(*) FROM (SELECT DISTINCT i, b FROM blobs)"}) {
    const std::string sql = rows_of_blobs(200, kBlobBytes / 200) + query;
    std::uint64_t most_refused = kBlobBytes - (1 << 21);
    ASSERT_FALSE(fits_temporary_limit(sql, 8000, most_refused)) << query;
    for (std::uint64_t step = 1 << 21; step > 0; step /= 2) {
      if (!fits_temporary_limit(sql, 8000, most_refused + step)) most_refused += step;
    }
    for (const int cache : {100, 3000, 15'000}) {
      EXPECT_FALSE(fits_temporary_limit(sql, cache, most_refused)) << query << cache;
      EXPECT_TRUE(fits_temporary_limit(sql, cache, most_refused + 1)) << query << cache;
    }
  }
}

TEST(LongSqliteTemporaryFiles, SortsAndTemporaryIndexesFailAlone) {
  EntryDriver own("CREATE TABLE t(a);" + rows_of_blobs(600, 0) + "INSERT INTO t SELECT i FROM n");
  const std::string blobs = rows_of_blobs(1'000'000, 1'000'000);
  int kept = 600;
  for (const std::string& sql : {blobs + "INSERT INTO t SELECT length(b) FROM blobs ORDER BY -i, b",
                                 blobs + "SELECT count(*) FROM (SELECT DISTINCT i, b FROM blobs)",
                                 std::string("CREATE INDEX wide ON t(zeroblob(1000000 + a))")}) {
    const std::string error = own.apply([sql](Sqlite& db) -> std::string {
      db.execute_script("PRAGMA synod_bytes_max = 1048576; INSERT INTO t VALUES(1)");
      return db.execute(sql), "";
    });
    EXPECT_THAT(error, ::testing::HasSubstr("more than 537919488 bytes for a sort")) << sql;
    EXPECT_EQ(own.value("SELECT count(*) FROM t"), std::to_string(++kept)) << sql;
    own.next_transaction();
  }
}

}  // namespace
}  // namespace synod::testing

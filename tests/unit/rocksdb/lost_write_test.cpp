// RocksDB only appends to its files, so a write that the disk has lost leaves zeros. One such loss
// does not show: that of the MANIFEST's last records, after their flush has removed a log.
#include <fstream>
#include <map>
#include <set>

#include <rocksdb/db.h>

#include "unit/rocksdb/rocksdb_under_test.hpp"

namespace synod::testing {
namespace {

constexpr std::size_t kDiskBlock = 4096;

// Twelve commits, of which two flushes have put the first eight into tables.
struct WrittenRocks {
  WrittenRocks() {
    for (int commit = 1; commit <= 12; ++commit) {
      std::string value(3000, ' ');
      for (std::size_t at = 0; at < value.size(); ++at) value[at] = char(mix(at * 100 + commit));
      own.write(std::to_string(commit), value, {own.head(1, std::to_string(commit))});
      digests[std::to_string(commit)] = own.digest();
      note_sizes();
      if (commit % 4 != 0 || commit == 12) continue;
      own.reopen();  // This flushes all, and begins another list of files.
      note_sizes();
    }
  }

  void note_sizes() {
    for (const std::string& name : own.folder().names("synod-1")) {
      std::error_code gone;  // RocksDB removes outdated files in the background.
      const std::size_t size =
          std::filesystem::file_size(own.folder().path() / "synod-1" / name, gone);
      if (!gone) sizes[name].insert(size);
    }
  }

  RocksDriver own = opened_rocks(
      {.configure = [](::rocksdb::Options& options) { options.disable_auto_compactions = true; }});
  std::map<std::string, std::uint64_t> digests;        // By the row of each commit.
  std::map<std::string, std::set<std::size_t>> sizes;  // That each file has had.
};

// Either the damage shows, or the database is a whole commit.
void expect_no_wrong_data(const WrittenRocks& written, const std::string& name, std::size_t from,
                          std::size_t to) {
  SCOPED_TRACE(name + " from " + std::to_string(from) + " to " + std::to_string(to));
  RocksDriver own({.simulated = true}, written.own.folder().copy());
  std::fstream(own.folder().path() / "synod-1" / name).seekp(std::streamoff(from))
      << std::string(to - from, '\0');
  const std::unique_ptr<Database> database = own.place().database();
  const absl::StatusOr<std::vector<HeadRow>> rows = database->open();
  if (!rows.ok() || rows->empty()) return;
  const absl::StatusOr<std::uint64_t> digest = own.value_of(database->view())->digest();
  if (absl::IsDataLoss(digest.status())) return;
  EXPECT_EQ(digest.value(), written.digests.at(std::string(rows->front().value.text())));
}

void lose_each_write(const WrittenRocks& written) {
  for (const std::string& name : written.own.folder().names("synod-1")) {
    const std::size_t size = *written.sizes.at(name).rbegin();
    for (std::size_t at = 0; at < size; at += kDiskBlock) {
      expect_no_wrong_data(written, name, at, std::min(size, at + kDiskBlock));
    }
    for (const std::size_t earlier : written.sizes.at(name)) {
      expect_no_wrong_data(written, name, earlier, size);
    }
  }
}

TEST(RocksLostWrite, ALostBlockShowsOrLeavesAnOlderCommit) { lose_each_write(WrittenRocks()); }

TEST(RocksLostWrite, ALostRecordOfAFlushIsHarmlessWhileTheLogRemains) {
  WrittenRocks written;
  // Only the values are flushed, as when their buffer is full.
  ASSERT_TRUE(written.own.rocks().handle().Flush({}).ok());
  written.own.write("13", "value", {written.own.head(1, "13")});
  written.digests["13"] = written.own.digest();
  written.note_sizes();
  lose_each_write(written);
}

}  // namespace
}  // namespace synod::testing

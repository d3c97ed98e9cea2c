// The checksums of pages, and files that are damaged, unreadable, missing or replaced.
#include <unistd.h>

#include <atomic>
#include <fstream>

#include <absl/strings/str_cat.h>

#include "unit/sqlite/damage_probes.hpp"
#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

// Between transactions, with a value of three pages under the key "key".
EntryDriver checked_sqlite(SqliteOptions options = {}) {
  EntryDriver own("", std::move(options));
  own.put("key", "the balance is 100" + std::string(10'000, '.'));
  own.commit();
  return own;
}

void flip_bit_at(const std::string& path, std::size_t offset) {
  const char byte = content_of(path).at(offset);
  std::fstream(path).seekp(std::streamoff(offset)).put(char(byte ^ 8));
}

// As a bad disk does it: the time of the last change stays.
void spoil(const std::string& path, std::size_t offset) {
  const auto time = std::filesystem::last_write_time(path);
  flip_bit_at(path, offset);
  std::filesystem::last_write_time(path, time);
}

// It has no rows, stays as it is, and takes a snapshot.
void expect_lost_at_open(SqliteDriver& own, const std::string& cause) {
  const std::string before = content_of(own.path());
  EXPECT_TRUE(own.open().empty());
  EXPECT_THAT(own->known_damage().ToString(), ::testing::HasSubstr(cause));
  own.expect(own->sync());
  EXPECT_TRUE(content_of(own.path()) == before);
  own.load(checked_sqlite().pieces());
  own.reopen();
  own.expect(own->known_damage());
  EXPECT_THAT(own.committed("key").value(), ::testing::StartsWith("the balance is 100"));
}

TEST(SqliteChecksums, OnlyANewFileOfFormat9HasThem) {
  EXPECT_THAT(checked_sqlite()->status_word(), ::testing::EndsWith("+checksums"));
  const std::string plain = std::string("sqlite-") + sqlite3_libversion() + "+unchecked";
  EXPECT_EQ(checked_sqlite({.page_checksums = false})->status_word(), plain);
  SqliteDriver early = opened_sqlite({});
  early->set_format(8);
  early.write("key", "value");
  early.load(early.pieces());
  early->set_format(9);
  early.write("key", "new");
  early.reopen();
  EXPECT_EQ(early->status_word(), plain);
  EXPECT_EQ(content_of(early.path()).at(20), 0);
}

TEST(SqliteChecksums, AFileWithoutThemSaysSoWhenItOpensAndWhenItArrives) {
  SqliteDriver early = opened_sqlite({});
  EXPECT_EQ(early->status_word(), std::string("sqlite-") + sqlite3_libversion());
  early.write("key", "value");
  early.reopen();
  EXPECT_THAT(early->take_warning(), ::testing::HasSubstr("has no checksums"));
  EntryDriver own = checked_sqlite();
  own.reopen();
  EXPECT_EQ(own->take_warning(), "");
  own->set_format(9);
  own.load(early.pieces());
  EXPECT_THAT(own->take_warning(), ::testing::HasSubstr("has no checksums"));
  EXPECT_THAT(own->status_word(), ::testing::EndsWith("+unchecked"));
}

TEST(SqliteChecksums, AnotherProgramRecoversAndCheckpointsTheLog) {
  // The small cache makes a transaction overwrite its own frames.
  EntryDriver own = checked_sqlite({.cache_bytes = 20 * kPage});
  own.begin();
  for (int i = 0; i < 600; ++i)
    own.put(std::to_string(mix(i)), std::string(900, char('a' + i % 26)));
  own.sql().execute("UPDATE pairs SET value = value || '!'");
  own.commit();
  SqliteDriver killed({}, own.folder().copy());
  EXPECT_EQ(Outsider(killed.path()).run("SELECT count(*) FROM pairs"), "601");
  ASSERT_FALSE(std::filesystem::exists(killed.path() + "-wal"));
  killed.open();
  killed.expect(scrub_all(killed));
  EXPECT_EQ(killed.digest(), own.digest());
}

TEST(SqliteChecksums, FramesThatWereRolledBackDoNotHarmTheNextCommit) {
  EntryDriver own = checked_sqlite({.cache_bytes = 20 * kPage});
  for (int rows = 100; rows < 200; rows += 25) {
    own.begin();
    for (int i = 0; i < rows; ++i) own.put(std::to_string(mix(i)), std::string(900, 'x'));
    own.sql().roll_back();
    own.write("key " + std::to_string(rows), std::string(3 * kPage, 'y'));
    SqliteDriver killed({}, own.folder().copy());
    killed.open();
    killed.expect(scrub_all(killed));
    EXPECT_EQ(killed.digest(), own.digest());
  }
}

// SQLite moves root pages when it creates and drops tables, and does not write what it leaves.
TEST(SqliteChecksums, NoMixOfStatementsLeavesAPageWithoutOne) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    EntryDriver own("", {.cache_bytes = 20 * kPage, .simulated = true});
    for (std::uint64_t step = 0; step < 150; ++step) {
      const std::uint64_t draw = mix(seed << 32 | step);
      const std::string table = "t" + std::to_string((draw >> 8) % (2 + step / 10));
      const std::string fill = "INSERT INTO " + table + " VALUES(zeroblob(" +
                               std::to_string((draw >> 16) % 3 * 60'000) + "))";
      const std::array<std::string, 6> scripts = {
          absl::StrCat("CREATE TABLE ", table, "(a); CREATE INDEX ", table, "i ON ", table,
                       "(length(a))"),
          absl::StrCat("CREATE TABLE ", table, "(a);", fill),
          "DROP TABLE " + table,
          "CREATE TABLE a(a); CREATE TABLE b(b); DROP TABLE a; DROP TABLE b",
          absl::StrCat("BEGIN;", fill, "; DROP TABLE ", table, "; ROLLBACK"),
          absl::StrCat(fill, "; DELETE FROM ", table, seed % 2 == 0 ? "; VACUUM" : "")};
      own.run(scripts[draw % scripts.size()]);
      if ((draw >> 32) % 5 != 0) continue;
      own.next_transaction();
      ASSERT_EQ(all_pieces(own), absl::OkStatus()) << "seed " << seed << ", step " << step;
    }
  }
}

TEST(SqliteChecksums, TheyArriveWithASnapshotOfAnyPageSize) {
  for (const char* pragma : {"PRAGMA page_size = 512", "PRAGMA page_size = 65536"}) {
    const auto set = [&](sqlite3* handle) {
      sqlite3_exec(handle, pragma, nullptr, nullptr, nullptr);
    };
    EntryDriver source = checked_sqlite({.configure = set});
    source.fill(30);
    source.begin();
    source.sql().execute("DELETE FROM pairs WHERE key > '2'");
    source.commit();
    SqliteDriver own = opened_sqlite({});
    own.load(source.pieces());
    own.reopen();
    EXPECT_THAT(own->status_word(), ::testing::EndsWith("+checksums"));
    own.expect(scrub_all(own));
    EXPECT_EQ(own.digest(), source.digest());
  }
}

TEST(SqliteDamage, AFlippedBitInAnyPartOfAnyPageIsFound) {
  EntryDriver sound = checked_sqlite({.simulated = true});
  sound.close();
  const std::size_t size = std::filesystem::file_size(sound.path());
  std::vector<std::size_t> offsets = {0, 16, 20, 28, kPage - 16, kPage - 12};
  for (std::size_t at = 700; at < size; at += kPage) offsets.push_back(at);
  for (const std::size_t offset : offsets) {
    SqliteDriver own({.simulated = true}, sound.folder().copy());
    flip_bit_at(own.path(), offset);
    own.open();
    EXPECT_TRUE(absl::IsDataLoss(all_pieces(own))) << offset;
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage())) << offset;
  }
}

TEST(SqliteDamage, AFlippedBitInAValueIsNeverServedAndOutlastsARestart) {
  for (const char* suffix : {"", "-wal"}) {
    EntryDriver own = checked_sqlite();
    if (*suffix == '\0') own.reopen();
    const std::string path = own.path() + suffix;
    spoil(path, content_of(path).rfind("100"));
    auto view = own.view();
    EXPECT_EQ(code_of([&] { own.get(*view, "key"); }), SQLITE_IOERR_DATA);
    EXPECT_TRUE(absl::IsDataLoss(view->trouble()));
    view.reset();
    own.close();
    expect_lost_at_open(own, "does not match its checksum");
  }
}

TEST(SqliteDamage, TheScrubFindsAPageThatNoQueryReadsButNotOneThatTheLogReplaces) {
  EntryDriver own = checked_sqlite();
  own.reopen();
  own.write("other", "value", {own.head(1, "a newer row")});
  spoil(own.path(), 2 * kPage + 700);
  own.expect(scrub_all(own));
  spoil(own.path(), content_of(own.path()).size() - 700);
  EXPECT_THAT(scrub_all(own).ToString(), ::testing::HasSubstr("page 7 is malformed"));
}

TEST(SqliteDamage, AFileWithoutChecksumsPassesNoMalformedPageOn) {
  SqliteDriver own = opened_sqlite({});
  own.fill(3);
  own.close();
  std::fstream(own.path()).seekp(3 * kPage) << std::string(kPage, '\0');
  own.open();
  EXPECT_TRUE(absl::IsDataLoss(all_pieces(own)));
}

TEST(SqliteDamage, AFileThatIsRemovedReplacedOrOverwrittenIsNoticed) {
  namespace files = std::filesystem;
  const std::vector<std::function<void(const std::string&)>> faults = {
      [](const std::string& path) { files::remove(path); },
      [](const std::string& path) { files::remove(path + "-wal"); },
      [](const std::string& path) {
        files::copy(path, path + "-copy");
        files::rename(path + "-copy", path);
      },
      [](const std::string& path) {
        files::last_write_time(path, files::last_write_time(path) + std::chrono::seconds(1));
      }};
  for (const auto& fault : faults) {
    EntryDriver own = checked_sqlite();
    own.expect(own->known_damage());
    fault(own.path());
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage()));
    own.load(checked_sqlite().pieces());
    own.expect(own->known_damage());
    EXPECT_FALSE(files::exists(own.path() + "-damaged"));
  }
}

TEST(SqliteDamage, ALogThatEndsBeforeWhatItsCheckpointCopiedIsLost) {
  EntryDriver own = checked_sqlite();
  const std::size_t next_frame = std::filesystem::file_size(own.path() + "-wal");
  own.write("key", "later");
  const auto kill_and_flip = [&](std::size_t offset) {
    SqliteDriver killed({}, own.folder().copy());
    flip_bit_at(killed.path() + "-wal", offset);
    return killed;
  };
  // As after a power cut, the last commit is just missing.
  SqliteDriver torn = kill_and_flip(next_frame + 100);
  torn.open();
  EXPECT_THAT(torn.committed("key").value(), ::testing::StartsWith("the balance is 100"));

  Outsider(own.path()).run("PRAGMA wal_checkpoint");
  SqliteDriver mixed = kill_and_flip(next_frame + kFrame / 2);
  expect_lost_at_open(mixed, "has lost commits");
  SqliteDriver headless = kill_and_flip(17);
  expect_lost_at_open(headless, "has a damaged header");
}

template <off_t kSector>
ssize_t read_around(int descriptor, void* bytes, std::size_t size, off_t offset) {
  if (offset > kSector || offset + off_t(size) <= kSector)
    return ::pread(descriptor, bytes, size, offset);
  errno = EIO;
  return -1;
}

TEST(SqliteDamage, AnUnreadableSectorIsDamageUntilARestart) {
  EntryDriver own = checked_sqlite();
  own.reopen();
  {
    const ReplacedSystemCall plain("pread", read_around<6 * kPage>);
    const ReplacedSystemCall large("pread64", read_around<6 * kPage>);
    EXPECT_THAT(scrub_all(own).ToString(), ::testing::HasSubstr("unreadable sector"));
  }
  own.close();
  {
    const ReplacedSystemCall plain("pread", read_around<0>);
    const ReplacedSystemCall large("pread64", read_around<0>);
    EXPECT_TRUE(own.open().empty());
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage()));
  }
  EXPECT_FALSE(own.reopen().empty());
}

int refuse_writing(const char* path, int mode) {
  return (mode & W_OK) != 0 ? -1 : ::access(path, mode);
}

TEST(SqliteFiles, TemporaryFilesNeedNoTemporaryDirectory) {
  EntryDriver own("CREATE TABLE t(a NOT NULL)");
  const ReplacedSystemCall no_directory("access", refuse_writing);
  EXPECT_EQ(own.run("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 500) "
                    "INSERT INTO t SELECT zeroblob(1000) FROM n"),
            "");
  EXPECT_EQ(own.run("UPDATE t SET a = a || 'x'"), "");
  EXPECT_THAT(own.folder().names(),
              ::testing::Each(::testing::Not(::testing::HasSubstr("temporary"))));
}

}  // namespace
}  // namespace synod::testing

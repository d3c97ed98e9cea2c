// A disk that loses a write leaves an older page, or an older frame, with a valid checksum.
#include <unistd.h>

#include <fstream>
#include <future>
#include <utility>

#include "sqlite/checks/version_file.hpp"
#include "unit/sqlite/damage_probes.hpp"
#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

// The root of the first table, after the schema, the map of pointers and Synod's rows.
constexpr std::size_t kAccountsPage = 4;

// Commits as a node does: each commit has a higher round.
class Accounts : public EntryDriver {
 public:
  explicit Accounts(SqliteOptions options = {})
      : EntryDriver("CREATE TABLE accounts(cents); CREATE TABLE notes(text)", std::move(options)) {
    commit_script("INSERT INTO accounts VALUES(100)");
  }

  static Rows rows_of(std::uint64_t round) {
    Bytes value;
    ByteWriter(value).u64(round);
    return {{0, Payload::of(std::move(value))}};
  }
  void commit_script(const std::string& script) {
    begin();
    EXPECT_EQ(run(script), "");
    commit(rows_of(++commits_));
  }
  // It gives pages back, so a checkpoint follows, and the next commit starts the log again.
  void commit_and_checkpoint(const std::string& script) {
    commit_script(script + "; INSERT INTO notes VALUES(zeroblob(9000)); " +
                  "DELETE FROM notes WHERE rowid = last_insert_rowid(); VACUUM");
  }
  void stop_and_start() {
    reopen();
    sql().set_format(9);
  }

 private:
  std::uint64_t commits_ = 0;
};

// As a disk does it: the time of the last change stays.
void overwrite_silently(const std::string& path, std::size_t offset, const std::string& bytes) {
  const auto time = std::filesystem::last_write_time(path);
  std::fstream(path).seekp(std::streamoff(offset)) << bytes;
  std::filesystem::last_write_time(path, time);
}

std::string page_in(const std::string& content, std::size_t number) {
  return content.substr((number - 1) * kPage, kPage);
}

void put_page_back(const std::string& path, const std::string& older, std::size_t number) {
  overwrite_silently(path, (number - 1) * kPage, page_in(older, number));
}

// Nothing if the read fails.
std::optional<int> cents_in(SqliteDriver& own) {
  if (!own->known_damage().ok()) return std::nullopt;
  try {
    return own.sql_view()->first<int>("SELECT cents FROM accounts");
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

void expect_lost_write(const SqliteDriver& own) {
  EXPECT_THAT(own->known_damage().ToString(), ::testing::HasSubstr("has lost a write"));
}

void expect_sound(const SqliteDriver& own) {
  EXPECT_EQ(scrub_all(own), absl::OkStatus());
  EXPECT_EQ(all_pieces(own), absl::OkStatus());
  EXPECT_EQ(own->known_damage(), absl::OkStatus());
}

// A program that writes pages with checksums but keeps no versions, as release 0.3 does.
void commit_without_versions(const std::string& path, const std::string& sql, std::uint64_t round) {
  const std::unique_ptr<Sqlite> earlier = sqlite(path, {.simulated = true});
  DatabaseDriver::expect(earlier->open().status());
  DatabaseDriver::expect(earlier->begin());
  earlier->execute(sql);
  DatabaseDriver::expect(earlier->commit(Accounts::rows_of(round)));
}

TEST(SqliteLostWrite, AnyOlderPageIsFoundByTheScrubAndByASnapshotAndIsNeverServed) {
  Accounts sound;
  sound.commit_script("INSERT INTO notes VALUES(zeroblob(20000)), (zeroblob(20000))");
  sound.stop_and_start();
  const std::string older = content_of(sound.path());
  // This changes the schema, the pointers, Synod's rows, leaves, overflow pages and free pages.
  sound.commit_script(
      "UPDATE accounts SET cents = 7; CREATE TABLE later(a);"
      "UPDATE notes SET text = printf('%.20000c', 'x'); DELETE FROM notes WHERE rowid = 2");
  sound.close();
  const std::string newer = content_of(sound.path());
  ASSERT_GT(older.size(), 12 * kPage);
  for (std::size_t number = 1; number <= older.size() / kPage; ++number) {
    SCOPED_TRACE(number);
    ASSERT_TRUE(page_in(older, number) != page_in(newer, number));
    for (const auto probe : {scrub_all, all_pieces}) {
      SqliteDriver own({}, sound.folder().copy());
      put_page_back(own.path(), older, number);
      own.open();
      EXPECT_NE(cents_in(own), 100);
      std::ignore = probe(own);
      EXPECT_TRUE(absl::IsDataLoss(own->known_damage()));
      EXPECT_TRUE(absl::IsDataLoss(all_pieces(own)));
    }
  }
}

TEST(SqliteLostWrite, ACheckpointsWriteIsMissedWhileTheNodeRuns) {
  for (const bool has_log_started_again : {false, true}) {
    for (const auto probe : {scrub_all, all_pieces}) {
      Accounts own;
      own.commit_and_checkpoint("SELECT 1");
      const std::string older = content_of(own.path());
      own.commit_and_checkpoint("UPDATE accounts SET cents = 7");
      if (has_log_started_again) own.commit_script("INSERT INTO notes VALUES(1)");
      put_page_back(own.path(), older, kAccountsPage);
      EXPECT_TRUE(absl::IsDataLoss(probe(own)));
      expect_lost_write(own);
    }
  }
}

TEST(SqliteLostWrite, AnEntryCannotBuildOnAnOlderPage) {
  Accounts own;
  own.stop_and_start();
  const std::string older = content_of(own.path());
  own.commit_script("UPDATE accounts SET cents = 7");
  own.stop_and_start();
  put_page_back(own.path(), older, kAccountsPage);
  own.begin();
  EXPECT_EQ(code_of([&] { own.sql().execute("UPDATE accounts SET cents = cents + 1"); }),
            SQLITE_IOERR_DATA);
  EXPECT_TRUE(absl::IsDataLoss(own->commit(Accounts::rows_of(9))));
}

TEST(SqliteLostWrite, APageAtTheWrongPlaceIsFoundAtBothPlaces) {
  for (const std::size_t number : {kAccountsPage, kAccountsPage + 1}) {
    Accounts own;
    own.stop_and_start();
    const std::string older = content_of(own.path());
    own.commit_script("UPDATE accounts SET cents = 7");
    own.stop_and_start();
    const std::string meant = page_in(content_of(own.path()), kAccountsPage);
    overwrite_silently(own.path(), (number - 1) * kPage,
                       number == kAccountsPage ? page_in(older, number) : meant);
    EXPECT_THAT(scrub_all(own).ToString(),
                ::testing::HasSubstr("page " + std::to_string(number) + " is"));
  }
}

// Leaves the frames of a transaction in the log, although it is not committed.
void write_and_roll_back(Accounts& own) {
  own.commit_script("SELECT 1");
  own.begin();
  own.sql().execute("UPDATE accounts SET cents = 8");
  own.sql().execute("INSERT INTO notes VALUES(zeroblob(200000))");
  ASSERT_EQ(sqlite3_db_cacheflush(own.sql().handle()), SQLITE_OK);
  own->roll_back();
}

TEST(SqliteLostWrite, AFrameOfAnEarlierLogOrOfARolledBackTransactionIsNotTakenForTheNewOne) {
  for (const bool was_rolled_back : {false, true}) {
    for (const auto probe : {scrub_all, all_pieces}) {
      Accounts own;
      own.stop_and_start();
      was_rolled_back ? write_and_roll_back(own)
                      : own.commit_and_checkpoint("UPDATE accounts SET cents = 8");
      const std::string older = content_of(own.path() + "-wal");
      own.commit_script("UPDATE accounts SET cents = 7");
      const std::size_t last = 32 + (was_rolled_back ? 2 : 1) * kFrame;
      overwrite_silently(own.path() + "-wal", last, older.substr(last, kFrame));
      EXPECT_TRUE(absl::IsDataLoss(probe(own)));
      expect_lost_write(own);
    }
  }
}

TEST(SqliteLostWrite, ALogThatIsBehindItsCheckpointIsFoundAtTheStart) {
  Accounts own;
  own.commit_and_checkpoint("UPDATE accounts SET cents = 9");
  const std::string earlier_log = content_of(own.path() + "-wal");
  own.commit_script("UPDATE accounts SET cents = 8");
  const std::string first_commit = content_of(own.path() + "-wal").substr(0, 32 + 2 * kFrame);
  own.commit_and_checkpoint("UPDATE accounts SET cents = 7");
  const std::string old_header =
      earlier_log.substr(0, 32) + content_of(own.path() + "-wal").substr(32);
  for (const std::string& log : {earlier_log, first_commit, old_header}) {
    SqliteDriver killed({}, own.folder().copy());
    std::ofstream(killed.path() + "-wal", std::ios::binary) << log;
    EXPECT_TRUE(killed.open().empty());
    expect_lost_write(killed);
  }
}

TEST(SqliteLostWrite, AnInstalledSnapshotIsProtected) {
  Accounts source;
  const DatabaseDriver::Pieces pieces = source.pieces();
  // Synod's rows are written once more after the pieces. The scrub learns the other pages.
  for (const std::size_t number : {kAccountsPage - 1, kAccountsPage}) {
    Accounts own;
    own.stop_and_start();
    const std::string older = content_of(own.path());
    own.load(pieces, Accounts::rows_of(2));
    if (number == kAccountsPage) own.expect(scrub_all(own));
    put_page_back(own.path(), older, number);
    EXPECT_TRUE(absl::IsDataLoss(all_pieces(own)));
    expect_lost_write(own);
  }
}

TEST(SqliteLostWrite, AnEarlierReleaseMayWriteBetweenTwoRunsAndTheProtectionReturns) {
  for (const bool was_killed : {false, true}) {
    Accounts first;
    first.commit_script("UPDATE accounts SET cents = 9");
    if (!was_killed) first.close();
    SqliteDriver own({}, first.folder().copy());
    commit_without_versions(own.path(), "UPDATE accounts SET cents = 8", 10);
    const std::string older = content_of(own.path());
    own.open();
    EXPECT_EQ(cents_in(own), 8);
    own.begin();
    own.sql().execute("UPDATE accounts SET cents = 7");
    own.commit(Accounts::rows_of(11));
    own.reopen();
    EXPECT_EQ(cents_in(own), 7);
    own.close();
    put_page_back(own.path(), older, kAccountsPage);
    own.open();
    EXPECT_EQ(cents_in(own), std::nullopt);
    expect_lost_write(own);
  }
}

TEST(SqliteLostWrite, VersionsThatBeginAnewAreReportedOnce) {
  for (const std::string_view fate : {"missing", "older", "damaged", "empty"}) {
    SCOPED_TRACE(fate);
    Accounts own;
    const std::string versions = own.path() + "-versions";
    own.stop_and_start();
    const std::string older = content_of(versions);
    own.commit_script("UPDATE accounts SET cents = 7");
    own.close();
    if (fate == "missing") std::filesystem::remove(versions);
    if (fate == "older") overwrite_silently(versions, 0, older);
    if (fate == "damaged") overwrite_silently(versions, 3, "X");
    if (fate == "empty") std::filesystem::resize_file(versions, 0);
    own.open();
    EXPECT_THAT(own->take_warning(), ::testing::AllOf(::testing::StartsWith(versions + " is"),
                                                      ::testing::HasSubstr("fetches a database")));
    EXPECT_EQ(cents_in(own), 7);
    own.reopen();
    EXPECT_EQ(own->take_warning(), "");
  }
}

TEST(SqliteLostWrite, ANewOrInstalledFileIsNotReportedForLackingVersions) {
  Accounts source;
  Accounts own;
  EXPECT_EQ(own->take_warning(), "");
  own.load(source.pieces(), Accounts::rows_of(2));
  EXPECT_EQ(own->take_warning(), "");
  own.reopen();
  EXPECT_EQ(own->take_warning(), "");
  own.close();
  // A crash has interrupted a replacement.
  std::filesystem::rename(own.path(), own.path() + "-ready");
  own.open();
  EXPECT_EQ(own->take_warning(), "");
  EXPECT_EQ(cents_in(own), 100);
}

TEST(SqliteLostWrite, ACrashAtAnyStepOfAReplacementIsNotReportedForLackingVersions) {
  Accounts source;
  Accounts own;
  std::vector<std::pair<std::string, std::unique_ptr<DatabaseFolder>>> images;
  {
    const FileCallWatch watch([&](const std::string& call) {
      images.emplace_back(call, own.folder().copy());
      return 0;
    });
    own.load(source.pieces(), Accounts::rows_of(2));
  }
  ASSERT_FALSE(images.empty());
  for (auto& [call, image] : images) {
    SqliteDriver killed({}, std::move(image));
    killed.open();
    EXPECT_EQ(killed->take_warning(), "") << "before " << call;
  }
  // The replacement excuses no later loss.
  own.close();
  std::filesystem::remove(own.path() + "-versions");
  own.open();
  EXPECT_THAT(own->take_warning(), ::testing::HasSubstr("begins it anew"));
}

TEST(SqliteLostWrite, AnotherProgramsCheckpointIsNone) {
  Accounts own;
  own.commit_and_checkpoint("SELECT 1");
  own.commit_script("UPDATE accounts SET cents = 7");
  const auto time = std::filesystem::last_write_time(own.path());
  Outsider(own.path()).run("PRAGMA wal_checkpoint");
  // Otherwise the node would notice the other program.
  std::filesystem::last_write_time(own.path(), time);
  expect_sound(own);
  own.commit_script("INSERT INTO notes VALUES('in the next log')");
  expect_sound(own);
  own.stop_and_start();
  expect_sound(own);
  EXPECT_EQ(cents_in(own), 7);
}

TEST(SqliteLostWrite, AReaderThatKeepsTheLogsIndexAcrossARestartCausesNoAlarm) {
  Accounts own;
  Outsider reader(own.path());
  for (int cents = 1; cents <= 3; ++cents) {
    own.commit_script("UPDATE accounts SET cents = " + std::to_string(cents));
    // Once, the reader stays in its transaction, and so is in the way of the checkpoints.
    reader.run(cents == 2 ? "BEGIN; SELECT cents FROM accounts" : "SELECT cents FROM accounts");
    own.commit_script("INSERT INTO notes VALUES(1)");
    own.stop_and_start();
    expect_sound(own);
    EXPECT_EQ(cents_in(own), cents);
  }
}

TEST(SqliteLostWrite, TheVersionsOfAReplacedFileDoNotCountAgainstItsSuccessor) {
  Accounts own;
  Accounts other;
  own.close();
  other.close();
  std::filesystem::rename(other.path(), own.path());
  own.open();
  expect_sound(own);
}

TEST(SqliteLostWrite, WritesCheckpointsAndViewsDuringTheScrubCauseNoAlarm) {
  Accounts own({.cache_bytes = 20 * kPage, .wal_bytes_max = 40 * kPage});
  std::future<void> writes = std::async(std::launch::async, [&] {
    for (std::uint64_t step = 0; step < 200; ++step) {
      const std::string row = std::to_string(mix(step) % 12);
      own.commit_script(step % 25 == 24 ? "DELETE FROM notes WHERE rowid > " + row + "; VACUUM"
                                        : "REPLACE INTO notes(rowid, text) VALUES(" + row +
                                              ", zeroblob(" + std::to_string(step * 500) + "))");
    }
  });
  while (writes.wait_for(std::chrono::seconds(0)) != std::future_status::ready && !HasFailure()) {
    expect_sound(own);
  }
  writes.get();
  own.stop_and_start();
  expect_sound(own);
}

// --- One file is lost, or replaced by an older copy.

using Fingerprint = std::pair<std::uint64_t, std::uint64_t>;  // The round, and the digest.

Fingerprint fingerprint_of(SqliteDriver& own) {
  const auto view = own.view();
  return {ByteReader(view->row(0)->bytes()).u64(), view->digest().value()};
}

// Its files at several moments of two runs, and all its commits.
struct History {
  History() {
    const auto step = [&](const std::string& script, bool checkpoints) {
      checkpoints ? own.commit_and_checkpoint(script) : own.commit_script(script);
      commits.push_back(fingerprint_of(own));
      images.push_back(own.folder().copy());
    };
    own.stop_and_start();
    commits.push_back(fingerprint_of(own));
    for (int run = 0; run < 2; ++run) {
      step("UPDATE accounts SET cents = cents + 1", false);
      {
        const auto view = own.view();  // So the checkpoint copies only a part of the log.
        step("INSERT INTO notes VALUES(1)", true);
      }
      step("UPDATE accounts SET cents = cents + 1", true);
      own.close();
      images.push_back(own.folder().copy());
      own.open();
      own->set_format(9);
    }
  }

  Accounts own;
  std::vector<std::unique_ptr<DatabaseFolder>> images;
  std::vector<Fingerprint> commits;
};

// A copy of `older` takes the name, as a new file or in the old one. Without `older`, it is lost.
void replace_file(const std::string& path, const std::string& older, bool is_new_file) {
  if (!std::filesystem::exists(older)) {
    std::filesystem::remove(path);
    return;
  }
  std::ofstream(is_new_file ? path + "-copy" : path, std::ios::binary) << content_of(older);
  if (is_new_file) std::filesystem::rename(path + "-copy", path);
}

// The versions of a copied folder name the files from which they were copied.
void claim_files(const std::string& path) {
  const detail::VersionFile versions(path, O_RDWR);
  detail::VersionHeader header = versions.header().value();
  header.identities = versions.identities();
  versions.set_header(header);
}

// In the image `now`, one file is as it was in the image `then`, or is lost if these are the same.
void expect_whole_or_found(const History& history, std::size_t now, std::size_t then,
                           const std::string& suffix, bool is_new_file) {
  SCOPED_TRACE(::testing::Message() << now << " " << then << " " << suffix << is_new_file);
  SqliteDriver own({}, history.images[now]->copy());
  claim_files(own.path());
  const std::string older = history.images[then]->path() / ("state.db" + suffix);
  replace_file(own.path() + suffix, then == now ? "" : older, is_new_file);
  const bool has_rows = !own.open().empty();
  // As a node does, it asks once after open(), and again later.
  if (!has_rows || !own->known_damage().ok() || !own->view().ok() || !scrub_all(own).ok()) {
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage()) || (suffix.empty() && then == now));
    EXPECT_NE(suffix, "-shm");
  } else {
    EXPECT_THAT(history.commits, ::testing::Contains(fingerprint_of(own)));
  }
}

TEST(SqliteLostFile, AnyOneThatIsLostOrOlderLeavesAWholeCommitOrIsFound) {
  const History history;
  const std::vector<std::pair<std::string, bool>> files = {
      {"", false}, {"", true}, {"-wal", true}, {"-shm", true}, {"-versions", true}};
  for (std::size_t now = 0; now < history.images.size(); ++now) {
    for (std::size_t then = 0; then <= now; ++then) {
      for (const auto& [suffix, is_new_file] : files)
        expect_whole_or_found(history, now, then, suffix, is_new_file);
    }
  }
}

TEST(SqliteLostFile, AnOlderFileThatMayBeAnotherClustersShowsItsRowsAndThenIsDamaged) {
  Accounts own;
  Accounts other;
  own.commit_script("UPDATE accounts SET cents = 7");
  other.close();
  own.close();
  const std::string content = content_of(other.path());
  std::filesystem::rename(other.path(), own.path());
  for (int start = 0; start < 2; ++start) {
    EXPECT_FALSE((start == 0 ? own.open() : own.reopen()).empty());
    EXPECT_EQ(own->known_damage(), absl::OkStatus());
    EXPECT_TRUE(absl::IsDataLoss(own->view().status()));
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage()));
  }
  EXPECT_TRUE(content_of(own.path()) == content);
  own.load(Accounts().pieces(), Accounts::rows_of(2));
  expect_sound(own);
}

TEST(SqliteLostFile, AStopBesideAViewCausesNoAlarm) {
  Accounts own;
  auto view = own.view();
  own.commit_script("INSERT INTO notes VALUES(1)");
  own.close();
  view.reset();
  own.open();
  expect_sound(own);
}

TEST(SqliteLostFile, TheLogThatEndedLastMayReturnButNoEarlierOneWithItsRound) {
  Accounts own;
  own.commit_script("UPDATE accounts SET cents = 8");
  const std::string earlier = content_of(own.path() + "-wal");
  own.begin();
  own.sql().execute("UPDATE accounts SET cents = 7");
  own.commit();
  const std::string last = content_of(own.path() + "-wal");
  own.close();
  for (const std::string& log : {earlier, last}) {
    SqliteDriver stopped({}, own.folder().copy());
    std::ofstream(stopped.path() + "-wal", std::ios::binary) << log;
    stopped.open();
    EXPECT_EQ(cents_in(stopped), log == last ? std::optional(7) : std::nullopt);
  }
}

TEST(SqliteLostFile, TheFileFromBeforeASnapshotDoesNotGoWithALaterLog) {
  Accounts source;
  source.commit_script("UPDATE accounts SET cents = 7");
  Accounts own;
  own.stop_and_start();
  const std::string older = content_of(own.path());
  own.load(source.pieces(), Accounts::rows_of(2));
  own.begin();
  own.commit(Accounts::rows_of(3));
  SqliteDriver killed({}, own.folder().copy());
  std::ofstream(killed.path(), std::ios::binary) << older;
  EXPECT_TRUE(killed.open().empty());
  expect_lost_write(killed);
}

TEST(SqliteLostFile, AnOlderIndexOfTheLogIsFoundWhileTheNodeRuns) {
  Accounts own;
  const std::string older = content_of(own.path() + "-shm");
  own.commit_script("UPDATE accounts SET cents = 7");
  overwrite_silently(own.path() + "-shm", 0, older);
  own.begin();
  EXPECT_TRUE(absl::IsDataLoss(own->commit(Accounts::rows_of(9))));
}

// --- A crash at each write of SQLite, and at each sync of the versions.

struct CrashImage {
  std::unique_ptr<DatabaseFolder> folder;
  std::string synced_versions;
};

thread_local std::function<void()> before_sqlite_writes;

ssize_t watched_pwrite(int descriptor, const void* bytes, std::size_t size, off_t offset) {
  if (before_sqlite_writes) before_sqlite_writes();
  return ::pwrite(descriptor, bytes, size, offset);
}

std::vector<CrashImage> crash_images_of(Accounts& own) {
  std::vector<CrashImage> images;
  const std::string versions = own.path() + "-versions";
  std::string synced = content_of(versions);
  before_sqlite_writes = [&] { images.push_back({own.folder().copy(), synced}); };
  const ReplacedSystemCall plain("pwrite", watched_pwrite);
  const ReplacedSystemCall large("pwrite64", watched_pwrite);
  const FileCallWatch watch([&](const std::string& call) {
    before_sqlite_writes();
    if (call == "fsync state.db-versions") synced = content_of(versions);
    return 0;
  });
  own.commit_script("INSERT INTO notes VALUES(zeroblob(9000))");
  own.commit_and_checkpoint("INSERT INTO notes VALUES('second')");
  own.commit_script("UPDATE notes SET text = zeroblob(5000)");
  {
    const auto view = own.view();  // So the checkpoint copies only a part of the log.
    own.commit_and_checkpoint("DELETE FROM notes WHERE rowid = 1");
  }
  own.stop_and_start();
  own.commit_script("INSERT INTO notes VALUES(zeroblob(9000))");
  own.close();
  before_sqlite_writes();
  before_sqlite_writes = nullptr;
  return images;
}

TEST(SqliteLostWrite, NoCrashCausesAnAlarmOrHidesAnOlderPage) {
  Accounts own;
  own.stop_and_start();
  const std::string older = content_of(own.path());
  own.commit_script("UPDATE accounts SET cents = 7");
  own.stop_and_start();
  const std::vector<CrashImage> images = crash_images_of(own);
  ASSERT_GT(images.size(), 50U);
  for (std::size_t point = 0; point < 2 * images.size(); ++point) {
    SCOPED_TRACE(point);
    const CrashImage& image = images[point / 2];
    SqliteDriver crashed({}, image.folder->copy());
    // A power failure can take what was not synced.
    if (point % 2 == 1) std::ofstream(crashed.path() + "-versions") << image.synced_versions;
    SqliteDriver damaged({}, crashed.folder().copy());
    crashed.open();
    EXPECT_EQ(crashed->take_warning(), "");
    expect_sound(crashed);
    crashed.reopen();
    expect_sound(crashed);
    put_page_back(damaged.path(), older, kAccountsPage);
    damaged.open();
    EXPECT_EQ(cents_in(damaged), std::nullopt);
  }
}

TEST(SqliteLostFile, ALogIsMissedFromTheFirstPageThatACheckpointWrites) {
  Accounts own;
  own.stop_and_start();
  own.commit_script("UPDATE accounts SET cents = 7");
  own.stop_and_start();
  const std::string before = content_of(own.path());
  int mixtures = 0;
  for (const CrashImage& image : crash_images_of(own)) {
    SqliteDriver crashed({}, image.folder->copy());
    if (content_of(crashed.path()) == before) continue;
    std::ofstream(crashed.path() + "-versions") << image.synced_versions;
    const detail::VersionHeader header =
        detail::VersionFile::find(crashed.path())->header().value();
    if (header.state == detail::VersionHeader::State::kWhole) break;
    std::filesystem::remove(crashed.path() + "-wal");
    crashed.open();
    EXPECT_TRUE(absl::IsDataLoss(crashed->known_damage()));
    ++mixtures;
  }
  EXPECT_GT(mixtures, 3);
}

}  // namespace
}  // namespace synod::testing

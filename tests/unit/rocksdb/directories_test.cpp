// Opening a directory, and replacing the database in it.
#include <array>
#include <fstream>

#include "database/file.hpp"
#include "unit/rocksdb/rocksdb_under_test.hpp"

namespace synod::testing {
namespace {

constexpr std::size_t kKindAt = 9;

bool has_files(const DatabaseDriver::Pieces& pieces) { return pieces[0][kKindAt] == std::byte(1); }

Bytes start_of_piece(std::uint64_t number, std::uint8_t kind) {
  Bytes piece;
  ByteWriter writer(piece);
  writer.u8('R');
  writer.u64(number);
  writer.u8(kind);
  return piece;
}

Bytes file_piece(std::string_view name, std::uint64_t offset = 0, std::uint64_t number = 0) {
  Bytes piece = start_of_piece(number, 1);
  ByteWriter writer(piece);
  writer.text(name);
  writer.u64(offset);
  writer.u32(1);
  writer.u8('x');
  return piece;
}

TEST(RocksDirectories, OnlyTheOwnerEntersThem) {
  namespace fs = std::filesystem;
  const RocksDriver own({});
  const fs::path path = own.folder().path() / "new";
  for (int start = 0; start < 2; ++start) {
    ASSERT_TRUE(rocksdb(path)->open().ok());
    EXPECT_EQ(fs::status(path).permissions(), fs::perms::owner_all);
    fs::permissions(path, fs::perms::others_read | fs::perms::others_exec, fs::perm_options::add);
  }
}

TEST(RocksDirectories, ForeignFilesAreRefusedUnchanged) {
  const RocksDriver own({});
  const std::filesystem::path& path = own.folder().path();
  std::ofstream(path / "CURRENT") << "text";
  EXPECT_THAT(
      rocksdb(path)->open().status().ToString(),
      ::testing::HasSubstr(path.string() + " has data that no node wrote, such as CURRENT"));
  EXPECT_THAT(rocksdb(path / "CURRENT")->open().status().ToString(),
              ::testing::HasSubstr("CURRENT is not a directory: move it away"));
  EXPECT_THAT(own.folder().names(), ::testing::ElementsAre("CURRENT"));
  EXPECT_EQ(content_of(path / "CURRENT"), "text");
}

TEST(RocksDirectories, AKillAtAnyStepOfALoadLeavesAWholeCommit) {
  RocksDriver source = opened_rocks({});
  source.write("key", "loaded");
  const DatabaseDriver::Pieces pieces = source.pieces();
  // No background work changes the files of this one while they are copied.
  RocksDriver own = opened_rocks();
  own.write("key", "old", {own.head(1, "old")});
  std::vector<std::unique_ptr<DatabaseFolder>> images;
  {
    const auto view = own.view();  // So the old generation stays, as before its removal.
    const FileCallWatch watch([&](const std::string& /*call*/) {
      images.push_back(own.folder().copy());
      return 0;
    });
    own.load(pieces, {own.head(1, "loaded")});
    images.push_back(own.folder().copy());
  }
  EXPECT_THAT(own.folder().names(), ::testing::ElementsAre("synod-3"));
  std::vector<std::string> found;
  for (auto& image : images) {
    RocksDriver killed({.simulated = true}, std::move(image));
    found.emplace_back(killed.open().at(0).value.text());
    EXPECT_EQ(killed.committed("key").value_or("loading"), found.back());
    EXPECT_EQ(killed.folder().names().size(), 1U);
  }
  EXPECT_THAT(found, ::testing::ElementsAre("old", "loading", "loaded"));
}

TEST(RocksDirectories, AReplacementIsSyncedAroundItsRename) {
  RocksDriver own = opened_rocks({});
  own.begin();
  own.expect(own->clear());
  std::vector<std::string> calls;
  const FileCallWatch watch([&](const std::string& call) { return calls.push_back(call), 0; });
  own.commit();
  // Before these, the flush starts a new log.
  ASSERT_GE(calls.size(), 3U);
  EXPECT_THAT(std::vector(calls.end() - 3, calls.end()),
              ::testing::ElementsAre("fsync directory", "rename directory", "fsync directory"));
}

TEST(RocksDirectories, AfterAFailedReplacementOnlyANewOpenGoesOn) {
  RocksDriver own = opened_rocks();
  own.write("key", "old");
  own.begin();
  own.expect(own->clear());
  {
    const FileCallWatch watch([](const std::string& /*call*/) { return EIO; });
    EXPECT_TRUE(absl::IsInternal(own->commit({})));
  }
  own->roll_back();
  EXPECT_FALSE(own->begin().ok() || own->view().ok() || own->sync().ok());
  own.open();
  EXPECT_EQ(own.committed("key"), "old");
}

TEST(RocksDirectories, AFullDiskBeforeTheRenameFailsOnlyTheTransactionOrTheLoad) {
  RocksDriver own = opened_rocks({});
  own.write("key", "old");
  const DatabaseDriver::Pieces pieces = own.pieces();
  const auto commit_failing = [&](const char* verb) {
    const FileCallWatch watch(
        [&](const std::string& call) { return call.starts_with(verb) ? ENOSPC : 0; });
    absl::Status status = own->commit({});
    own->roll_back();
    return status;
  };
  own.begin();
  own.expect(own->clear());
  EXPECT_TRUE(absl::IsResourceExhausted(commit_failing("rename")));
  for (const char* verb : {"fsync", "rename"}) {
    own.begin();
    own.expect(own->clear());
    for (const Bytes& piece : pieces) own.expect(own->restore(piece));
    own.expect(own->end_restore());
    EXPECT_TRUE(absl::IsInternal(commit_failing(verb)));
    EXPECT_EQ(own.committed("key"), "old");
  }
  own.load(pieces);
  own.reopen();
  EXPECT_EQ(own.committed("key"), "old");
}

TEST(RocksDirectories, OpenSyncsWhatAKilledProcessLeft) {
  RocksDriver killed = opened_rocks();
  killed.write("key", "value");
  RocksDriver own({}, killed.folder().copy());
  std::vector<std::string> calls;
  const FileCallWatch watch([&](const std::string& call) { return calls.push_back(call), 0; });
  own.open();
  EXPECT_THAT(calls, ::testing::Contains(::testing::EndsWith(".log")));
  EXPECT_THAT(calls, ::testing::Contains("fsync directory"));
  EXPECT_EQ(own.committed("key"), "value");
}

TEST(RocksDirectories, SeveralThreadsSyncAllFilesAndReportEachFailure) {
  constexpr int kFiles = 70;
  const DatabaseFolder targets;
  const DatabaseFolder links;
  const auto target = [&](int number) { return targets.path() / std::to_string(number); };
  for (int number = 0; number < kFiles; ++number) {
    std::ofstream(target(number)).flush();
    std::filesystem::create_symlink(target(number), links.path() / std::to_string(number));
  }
  const int before = fsync_count();
  database::sync_files_in(links.path());
  EXPECT_EQ(fsync_count() - before, kFiles + 1);
  // The first files in the directory's order go to different threads.
  auto link = std::filesystem::directory_iterator(links.path());
  for (int thread = 0; thread < 3; ++thread, ++link) {
    const std::filesystem::path file = std::filesystem::read_symlink(link->path());
    std::filesystem::remove(file);
    EXPECT_THROW(database::sync_files_in(links.path()), database::Failure);
    std::ofstream(file).flush();
  }
}

TEST(RocksPieces, AViewSendsFilesUntilItsChangesAreForgotten) {
  RocksDriver source = opened_rocks({.write_buffer_bytes = 64 << 10});
  source.write("key", "old", {source.head(9, "the sender's")});
  const std::uint64_t digest = source.digest();
  RocksDriver target = opened_rocks();
  const std::array views = {source.view(), source.view()};
  for (const bool is_forgotten : {false, true}) {
    source.write("key", "new");
    source.write(std::string(is_forgotten ? 40'000 : 10, 'k'), "value");
    const DatabaseDriver::Pieces pieces = source.pieces(*views[is_forgotten ? 1 : 0]);
    EXPECT_EQ(has_files(pieces), !is_forgotten);
    target.load(pieces);
    EXPECT_EQ(target.digest(), digest);
    EXPECT_EQ(target.row(*target.view(), 9), "");
  }
}

TEST(RocksPieces, AnAbandonedViewRemovesItsCheckpoint) {
  RocksDriver own = opened_rocks({});
  DatabaseDriver::Pieces pieces;
  auto view = own.view();
  own.add_piece(*view, pieces);
  EXPECT_THAT(own.folder().names(), ::testing::ElementsAre("synod-1", "synod-1-export-1"));
  RocksDriver killed({.simulated = true}, own.folder().copy());
  killed.open();
  view.reset();
  EXPECT_THAT(own.folder().names(), ::testing::ElementsAre("synod-1"));
  EXPECT_THAT(killed.folder().names(), ::testing::ElementsAre("synod-1"));
}

TEST(RocksPieces, ThoseOfASimulationDependOnlyOnTheData) {
  RocksDriver own = opened_rocks();
  own.fill(3);
  const DatabaseDriver::Pieces pieces = own.pieces();
  own.load(pieces);
  EXPECT_TRUE(own.pieces() == pieces);
}

TEST(RocksPieces, WrongOnesAreDataLossAndLeaveTheOldData) {
  RocksDriver own = opened_rocks();
  own.write("key", "old");
  const DatabaseDriver::Pieces good = own.pieces();
  ASSERT_EQ(good.size(), 2U);
  Bytes unknown_record = good[0];
  unknown_record[kKindAt + 1] = std::byte(3);
  int number = 0;
  for (const DatabaseDriver::Pieces& pieces : std::vector<DatabaseDriver::Pieces>{
           {},
           {Bytes()},
           {good[0]},
           {good[1]},
           {good[0], good[0], good[1]},
           {good[0], good[1], start_of_piece(2, 3)},
           {start_of_piece(0, 4), good[1]},
           {unknown_record, good[1]},
           {file_piece("../escaped"), good[1]},
           {file_piece("a/b"), good[1]},
           {file_piece(""), good[1]},
           {file_piece("a", 1), good[1]},
           {file_piece("CURRENT"), good[1]},
           {good[0], file_piece("late", 0, 1), start_of_piece(2, 3)}}) {
    own.begin();
    absl::Status status = own->clear();
    for (const Bytes& piece : pieces) status.Update(own->restore(piece));
    if (status.ok()) status = own->end_restore();
    EXPECT_TRUE(absl::IsDataLoss(status)) << "case " << number << ": " << status;
    own->roll_back();
    ++number;
  }
  own.reopen();
  EXPECT_EQ(own.committed("key"), "old");
  EXPECT_THAT(own.folder().names(), ::testing::ElementsAre("synod-1"));
}

}  // namespace
}  // namespace synod::testing

// Backups of hosts, and recoveries from backups and from directories.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <functional>

#include <synod/groups/shared_journal.hpp>

#include "groups/backup/backup_shelf.hpp"
#include "tools/journal/disk.hpp"
#include "unit/groups/backup/stored_hosts.hpp"

namespace synod::groups::test {
namespace {

using HostBackup = StoredHosts;
using HostRecover = StoredHosts;

constexpr std::uint64_t kLarge = 700'000;

// Changes the records of a group without a snapshot, in the directory of the stopped machine 1.
void rewrite_copy(const std::string& directory, std::uint64_t group,
                  const std::function<void(std::vector<Record>&)>& change) {
  Disk disk(directory + "/groups");
  const JournalOptions owner{.cluster = ClusterId::of("texts"), .node = NodeId(1)};
  SharedJournal shared(disk.files(), std::bind_front(&Disk::post, &disk),
                       {.journal = owner, .incarnation = Incarnation(1)});
  ASSERT_TRUE(disk.wait<absl::StatusOr<Loaded>>([&](auto done) { shared.load(done); }).ok());
  std::unique_ptr<Storage> storage = shared.open(group).value();
  Loaded old = disk.wait<absl::StatusOr<Loaded>>([&](auto done) { storage->load(done); }).value();
  storage.reset();
  change(old.records);
  ASSERT_TRUE(disk.wait<absl::Status>([&](auto done) { shared.remove(group, done); }).ok());
  const auto store = [&](auto done) { shared.import(group, old.records, nullptr, done); };
  ASSERT_TRUE(disk.wait<absl::Status>(store).ok());
}

void keep_identity_and_genesis(std::vector<Record>& records) {
  std::erase_if(records, [](const Record& record) {
    return std::get_if<IdentityRecord>(&record) == nullptr &&
           std::get_if<GenesisRecord>(&record) == nullptr;
  });
}

void give_new_identity(std::vector<Record>& records) {
  records.at(0) = IdentityRecord{Incarnation(77)};
}

void add_admission(std::vector<Record>& records) {
  records.emplace_back(AdmissionRecord{RoundNum(2)});
}

TEST_F(HostRecover, AllGroupsReturnFromTheBackupsOfTwoMachinesAndGrow) {
  start_all();
  create(1, "fixed", {1, 2, 3});
  create(2, "fixed", {2, 3});
  create(3, "stored", {2, 3});
  create(4, "fixed", {2});
  add(1, 1, std::string(kLarge, 'x'));
  add(1, 1, std::string(kLarge, 'y'));
  add(3, 2, "two");
  add<StoredText>(3, 3, "three");
  add(2, 4, "removed");
  const std::string second = back_up(2).value().path;
  ASSERT_TRUE(host(1).async_remove(GroupId(4), asio::use_future).get().ok());
  add(3, 1, "newer");
  const std::string first = back_up(1).value().path;
  add(3, 2, "lost");
  stop_all();
  const std::string old_directory = data(3);

  EXPECT_TRUE(tool_says({"recover", first, "--into", path(1, "no")}, 1, "Cannot recover group 2"));
  EXPECT_FALSE(fs::exists(path(1, "no")));
  EXPECT_TRUE(tool_says({"recover", first, "--give-up", "2"}, 1, "Cannot recover group 3"));
  EXPECT_TRUE(tool_says({"recover", first, "--give-up", "missing"}, 0, "Gave up group 3"));
  EXPECT_TRUE(tool_says({"recover", first, second, "--give-up", "2"}, 0, "group 2, although"));
  EXPECT_TRUE(tool_says({"recover", first, "--give-up", "777"}, 3, "no source knows group 777"));
  EXPECT_TRUE(tool_says({"recover", data(1), second}, 0, "Only backups give group 2,"));
  EXPECT_THAT(printed_, ::testing::Not(HasSubstr("Only backups give group 1,")));
  recover({first, second});
  EXPECT_TRUE(tool_says({"verify", data(1)}, 0, "shared journal"));
  EXPECT_TRUE(tool_says({"recover", data(1), old_directory}, 1, "different clusters"));
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 2 * kLarge + 6);
  EXPECT_EQ(add(1, 2, "!"), 4u);
  EXPECT_EQ(add<StoredText>(1, 3, "!"), 6u);
  EXPECT_THAT(locate(1, 4).ToString(), HasSubstr("is removed"));

  start(2);
  start(3);
  await_member(3, 1, 3);
  EXPECT_EQ(add(3, 1, "!"), 2 * kLarge + 7);
  await_member(3, 2, 2);
  EXPECT_EQ(add(3, 2, "!"), 5u);
  const auto members = [&] {
    return host(1).async_locate(GroupId(3), asio::use_future).get().value().members;
  };
  await([&] { return members().size() == 2; });
  EXPECT_EQ(add<StoredText>(members().back().value(), 3, "!"), 7u);
}

TEST_F(HostRecover, DirectoriesGiveTheLastEntriesAlsoAfterDamageAndAViolation) {
  start_all();
  create(1, "fixed", {1, 2});
  create(2, "fixed", {2});
  add(2, 2, std::string(kLarge, 'x'));
  ASSERT_TRUE(node(2, 2)->async_take_snapshot(asio::use_future).get().ok());
  add(2, 2, "two");
  add(1, 1, "one");
  ASSERT_TRUE(host(1).async_list(asio::use_future).get().ok());  // Its catalog has all groups.
  const std::string one = data(1);
  const std::string two = data(2);
  EXPECT_TRUE(tool_says({"recover", one}, 3, "stop all nodes first"));
  stop_all();
  EXPECT_TRUE(tool_says({"recover", one, two}, 3, "add --cluster NAME"));
  EXPECT_TRUE(tool_says({"recover", one, two, "--cluster", "other"}, 3, "another name"));
  EXPECT_TRUE(tool_says({"recover", one, "--cluster", "texts"}, 1, "Its machines were 2"));
  std::ofstream(two + "/groups/violation-1") << "rounds differ";
  EXPECT_TRUE(tool_says({"recover", one, two, "--cluster", "texts"}, 1, "has had a violation"));
  std::fstream(two + "/groups/segment-0000000000000001").seekp(200) << "some damage";
  recover({one, two, "--cluster", "texts", "--only", "1=" + one});
  EXPECT_THAT(printed_, HasSubstr("bad batches skipped"));
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 4u);
  EXPECT_EQ(add(1, 2, "!"), kLarge + 4);
}

TEST_F(HostRecover, AnEmptyCopyPassesForTheGroupOnlyIfItIsAFounders) {
  start_all();
  create(1, "fixed", {1, 2});
  add(1, 1, "one");
  stop_all();
  const std::string one = data(1);
  const std::string two = data(2);
  rewrite_copy(one, 1, keep_identity_and_genesis);
  EXPECT_TRUE(tool_says({"recover", one, "--cluster", "texts"}, 0, "hold 1 groups"));
  EXPECT_THAT(printed_, ::testing::Not(HasSubstr("may be far behind")));

  rewrite_copy(one, 1, give_new_identity);
  EXPECT_TRUE(tool_says({"recover", one, "--cluster", "texts"}, 1, "Cannot recover group 1"));
  EXPECT_THAT(printed_, HasSubstr("fetched nothing yet: --only takes that. Its machines were 1 2"));
  EXPECT_TRUE(
      tool_says({"recover", one, "--cluster", "texts", "--only", "1=" + one}, 0, "hold 1 groups"));
  recover({one, two, "--cluster", "texts"});
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(HostRecover, AGroupIsNamedIfItsOnlyCopyWasStillFetching) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  stop(1);
  const tools::Words command = {"recover", data(1), "--cluster", "texts"};
  rewrite_copy(data(1), 1, give_new_identity);
  EXPECT_TRUE(tool_says(command, 0, "only copies that may be far behind give group 1,"));
  rewrite_copy(data(1), 1, add_admission);
  EXPECT_TRUE(tool_says(command, 0, "hold 1 groups"));
  EXPECT_THAT(printed_, ::testing::Not(HasSubstr("may be far behind")));
}

TEST_F(HostRecover, AGroupThatBeginsEmptyIsNamed) {
  start_all();
  create(1, "fixed", {1, 3});
  add(1, 1, "one");
  stop(3);
  create(2, "fixed", {2, 3});
  const std::string backup = back_up(2).value().path;
  EXPECT_TRUE(tool_says({"recover", backup, "--give-up", "1"}, 0, "group 2 begins empty"));
  EXPECT_THAT(printed_, HasSubstr("Its machines were 2 3"));
  EXPECT_TRUE(tool_says({"recover", backup, "--give-up", "missing"}, 0, "Gave up group 2"));
}

TEST_F(HostRecover, AGroupThatHasMovedToASourceDoesNotBeginEmpty) {
  start_all();
  create(1, "fixed", {1, 3});
  add(1, 1, "one");
  stop(3);
  create(2, "stored", {2, 3});
  const std::string backup = back_up(2).value().path;
  start(3);
  add<StoredText>(2, 2, "two");
  ASSERT_TRUE(host(2).async_move(GroupId(2), NodeId(3), NodeId(1), asio::use_future).get().ok());
  stop_all();
  EXPECT_TRUE(tool_says({"recover", backup, data(1) + "/groups"}, 1, "Cannot recover group 2"));
  EXPECT_THAT(printed_, HasSubstr("--only takes that"));
}

TEST_F(HostRecover, AGroupThatIsNewerThanTheCatalogIsGivenUpOnlyByItsId) {
  start_all();
  create(1, "fixed", {1, 2});
  add(1, 1, "one");
  const std::string backup = back_up(2).value().path;
  create(2, "fixed", {1, 3});
  add(1, 2, "two");
  stop_all();
  const std::string groups = data(1) + "/groups";
  EXPECT_TRUE(tool_says({"recover", backup, groups, "--give-up", "missing"}, 1,
                        "Cannot recover group 2: a source holds it"));
  EXPECT_TRUE(tool_says({"recover", backup, groups, "--give-up", "2"}, 0, "Gave up group 2"));
}

TEST_F(HostRecover, TheOldDirectoryOfAFormerMemberDoesNotPassForTheGroup) {
  start_all();
  create(1, "stored", {1, 3});
  add<StoredText>(3, 1, "one");
  stop(3);
  const std::string former = path(3, "former");
  fs::copy(data(3), former, fs::copy_options::recursive);
  start(3);
  add<StoredText>(1, 1, "two");
  ASSERT_TRUE(host(1).async_move(GroupId(1), NodeId(3), NodeId(2), asio::use_future).get().ok());
  await_member<StoredText>(2, 1, 2);
  const std::string backup = back_up(2).value().path;
  stop_all();
  EXPECT_TRUE(tool_says({"recover", backup, former}, 0, "Only backups give group 1,"));

  rewrite_copy(data(1), 1, keep_identity_and_genesis);
  rewrite_copy(data(1), 1, give_new_identity);
  EXPECT_TRUE(tool_says({"recover", data(1), former, "--cluster", "texts"}, 1,
                        "the copy in " + former + " may be far behind"));
}

TEST_F(HostRecover, ADirectoryWithoutItsCatalogStillGivesItsGroups) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  const std::string backup = back_up(1).value().path;
  const std::string folder = data(1) + "/groups";
  EXPECT_TRUE(tool_says({"recover", data(1), backup}, 3, "stop all nodes first"));
  EXPECT_THAT(printed_, ::testing::Not(HasSubstr(folder)));
  add(1, 1, "two");
  stop(1);
  fs::remove_all(data(1) + "/machines");
  fs::create_directory(data(1) + "/machines");
  EXPECT_TRUE(tool_says({"recover", data(1), backup}, 3, "name " + folder + " instead"));
  EXPECT_THAT(printed_, ::testing::Not(HasSubstr("leave it out")));
  recover({folder, backup});
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 7u);
}

// The steps of docs/how-to/groups-backups.md.
TEST_F(HostRecover, ADatabaseIsSavedOnAMachineThatHasRestartedWithoutAQuorum) {
  start_all();
  create(1, "stored", {1, 2});
  add<StoredText>(1, 1, "one");
  ASSERT_TRUE(node<StoredText>(1, 1)->async_take_snapshot(asio::use_future).get().ok());
  stop_all();
  const std::string one = data(1);
  EXPECT_TRUE(tool_says({"recover", one, "--cluster", "texts"}, 1, "is in a database"));
  start(1);
  EXPECT_THAT(back_up(1, 1, kStale).status().ToString(), HasSubstr("runs no group"));
  stop(1);
  fs::rename(one + "/machines", one + "-machines");
  ASSERT_TRUE(tool_says({"recover", one + "-machines", "--into", one + "/machines"}, 0, "_id="));
  take_identity();
  start(1);
  ASSERT_NE(node<StoredText>(1, 1), nullptr);
  const std::string backup = back_up(1, 1, kStale).value().path;
  stop(1);
  recover({one, backup, data(2) + "/groups"});
  start(1);
  EXPECT_EQ(add<StoredText>(1, 1, "!"), 4u);
}

TEST_F(HostBackup, ItKeepsTheNewestAndAPartialOneReplacesNone) {
  machines_.resize(1);
  start(1);
  for (std::uint64_t group = 1; group <= 40; ++group) create(group, "fixed", {1});
  for (std::uint64_t group = 1; group <= 40; ++group) ASSERT_NE(node(1, group), nullptr);
  const std::string oldest = back_up(1, 2).value().path;
  const std::string older = back_up(1, 2).value().path;
  const Backup newest = back_up(1, 2).value();
  EXPECT_FALSE(fs::exists(oldest));
  EXPECT_EQ(fs::file_size(newest.path), newest.bytes);
  EXPECT_TRUE(tool_says({"inspect", older}, 0, "with 40 groups"));
  EXPECT_TRUE(tool_says({"recover", older}, 0, "hold 40 groups"));

  stop(1);
  std::ofstream(data(1) + "/groups/violation-7") << "rounds differ";
  start(1);
  const absl::Status partial = back_up(1, 1).status();
  EXPECT_THAT(partial.ToString(), HasSubstr("could not read or save group 7"));
  EXPECT_THAT(partial.ToString(), ::testing::Not(HasSubstr("and 0 more")));
  EXPECT_TRUE(fs::exists(older) && fs::exists(newest.path));
  const std::string text(partial.message());
  EXPECT_TRUE(tool_says({"verify", text.substr(text.rfind(' ') + 1)}, 1, "group 7 is missing"));
  EXPECT_THAT(printed_, HasSubstr("  stale: "));
  EXPECT_EQ(host(1).async_status(asio::use_future).get().machines.backups.failed, 1u);
}

TEST_F(HostBackup, APartialOneStaysUntilAnotherHasAllItsGroups) {
  machines_.resize(1);
  start(1);
  for (const std::uint64_t group : {1u, 2u, 3u}) {
    create(group, "fixed", {1});
    add(1, group, "one");
  }
  const auto partial_backup_without = [this](std::uint64_t group) {
    EXPECT_EQ(host(1).async_suspend(GroupId(group), asio::use_future).get(), absl::OkStatus());
    await([&] {
      return !host(1).async_open<FixedText>(GroupId(group), asio::use_future).get().ok();
    });
    const std::string text(back_up(1, 1).status().message());
    return text.substr(text.rfind(' ') + 1);
  };
  const std::string with_two = partial_backup_without(1);
  const std::string older = partial_backup_without(2);
  const std::string newer = partial_backup_without(2);
  EXPECT_TRUE(tool_says({"inspect", with_two}, 1, "with 2 groups"));
  EXPECT_FALSE(fs::exists(older));
  EXPECT_TRUE(fs::exists(newer));

  for (const std::uint64_t group : {1u, 2u}) {
    ASSERT_EQ(host(1).async_resume(GroupId(group), asio::use_future).get(), absl::OkStatus());
    await(
        [&] { return host(1).async_open<FixedText>(GroupId(group), asio::use_future).get().ok(); });
  }
  ASSERT_TRUE(back_up(1, 1, kStale).ok());
  ASSERT_TRUE(back_up(1, 3).ok());
  EXPECT_TRUE(fs::exists(with_two) && fs::exists(newer));
  ASSERT_TRUE(back_up(1, 1).ok());
  EXPECT_FALSE(fs::exists(with_two) || fs::exists(newer));
}

TEST_F(HostBackup, AStaleOneSaysSoAndNeverPushesOutTheLastCompleteOne) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  const auto status = [&] { return host(1).async_status(asio::use_future).get().machines.backups; };
  const Backup complete = back_up(1, 1).value();
  const auto newest = status().newest;
  const Backup older = back_up(1, 1, kStale).value();
  const Backup stale = back_up(1, 1, kStale).value();
  EXPECT_FALSE(complete.is_stale);
  EXPECT_TRUE(stale.is_stale);
  EXPECT_FALSE(fs::exists(older.path));
  EXPECT_EQ(status().newest, newest);
  EXPECT_EQ(status().stale, 2u);
  EXPECT_THAT(log(), HasSubstr(stale.path + " (stale: "));

  const std::string copy = path(1, "copy");
  fs::copy_file(stale.path, copy);
  for (const char* const verb : {"verify", "recover"}) {
    EXPECT_TRUE(tool_says({verb, complete.path}, 0, "  complete: "));
    EXPECT_TRUE(tool_says({verb, copy}, 0, "  stale: "));
  }
  EXPECT_EQ(BackupShelf::read({complete.path}, "texts").value().warnings(), "");
  EXPECT_THAT(BackupShelf::read({copy}, "texts").value().warnings(), HasSubstr(copy + " is stale"));
  ASSERT_TRUE(back_up(1, 1).ok());
  EXPECT_FALSE(fs::exists(complete.path) || fs::exists(stale.path));
}

TEST_F(HostBackup, TheScheduleCountsFromTheLastCompleteOne) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  const std::string complete = back_up(1).value().path;
  fs::last_write_time(complete, fs::last_write_time(complete) - std::chrono::minutes(30));
  ASSERT_TRUE(back_up(1, 3, kStale).ok());
  stop(1);
  adjust_ = [&](NodeOptions& options) {
    options.backup_directory = path(1, "backups");
    options.backup_interval = std::chrono::hours(1);
  };
  start(1);
  const auto newest = [&] {
    return host(1).async_status(asio::use_future).get().machines.backups.newest;
  };
  await([&] { return newest().has_value(); });
  EXPECT_EQ(newest(), std::chrono::file_clock::to_sys(fs::last_write_time(complete)));
}

TEST_F(HostBackup, MachinesThatShareADirectoryRemoveOnlyTheirOwnBackups) {
  start_all();
  std::vector<std::string> files;
  for (const std::uint64_t id : {1u, 2u, 1u, 2u, 3u, 2u, 2u}) {
    auto made = async_back_up(host(id), path(1, "shared"), {.keep = 2}, asio::use_future);
    files.push_back(made.get().value().path);
  }
  std::string kept;
  for (const std::string& file : files) kept += fs::exists(file) ? 'y' : '-';
  EXPECT_EQ(kept, "y-y-yyy");
}

TEST_F(HostBackup, ItHasAFailedGroupAsItWasBeforeItsEntry) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  [[maybe_unused]] const auto failing =
      node(1, 1)->async_append(std::string("throw"), asio::use_future);
  await([&] { return node(1, 1)->async_status(asio::use_future).get().failure != nullptr; });
  const std::string text(back_up(1).status().message());
  EXPECT_THAT(text, HasSubstr("a mistake"));
  stop(1);
  recover({text.substr(text.rfind(' ') + 1)});
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(HostBackup, EachChangedByteAndEachCutIsFound) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  const Backup backup = back_up(1).value();
  const std::string copy = path(1, "copy");
  for (std::uint64_t at = 0; at < backup.bytes; ++at) {
    fs::copy_file(backup.path, copy, fs::copy_options::overwrite_existing);
    std::fstream file(copy);
    const int byte = file.seekg(static_cast<std::streamoff>(at)).get();
    file.seekp(static_cast<std::streamoff>(at)).put(static_cast<char>(byte ^ 1)).flush();
    const bool is_version = at >= 8 && at < 12;
    ASSERT_TRUE(tool_says({"verify", copy}, is_version ? 3 : 1, copy + ": ")) << at;
    fs::resize_file(copy, at);
    ASSERT_TRUE(tool_says({"recover", backup.path, copy}, 1, copy + ": ")) << at;
  }
}

TEST_F(HostBackup, TheScheduleCoversTheGroups) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  stop(1);
  adjust_ = [&](NodeOptions& options) { options.backup_directory = path(1, "regular"); };
  start(1);
  await([&] { return host(1).async_status(asio::use_future).get().machines.backups.made == 1; });
  const ClusterId cluster = host(1).async_status(asio::use_future).get().machines.cluster_id;
  const std::string file =
      path(1, "regular/backup-" + to_string(cluster) + "-regular-groups-0000000001");
  EXPECT_TRUE(tool_says({"verify", file}, 0, "with 1 groups"));
}

TEST_F(HostBackup, AShutdownEndsABackupThatWaits) {
  start(1);
  auto waiting = async_back_up(host(1), path(1, "backups"), {}, asio::use_future);
  stop(1);
  EXPECT_TRUE(absl::IsCancelled(waiting.get().status()));
  EXPECT_FALSE(fs::exists(path(1, "backups/backup.new")));
}

// A lease on the directory's lock makes the thread that opens it wait, as a hung disk would.
TEST_F(HostBackup, AHungDiskHoldsUpOnlyTheEndOfAShutdown) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  const auto running = node(1, 1);
  ASSERT_TRUE(back_up(1).ok());
  const int lock = ::open(path(1, "backups/lock").c_str(), O_RDONLY | O_CLOEXEC);
  ASSERT_GE(lock, 0);
  if (::fcntl(lock, F_SETSIG, SIGURG) != 0 || ::fcntl(lock, F_SETLEASE, F_WRLCK) != 0) {
    ::close(lock);
    GTEST_SKIP() << "this file system has no leases";
  }
  auto hung = async_back_up(host(1), path(1, "backups"), {}, asio::use_future);
  await([&] { return ::fcntl(lock, F_GETLEASE) != F_WRLCK; });
  auto stopped = host(1).async_shut_down(asio::use_future);
  EXPECT_TRUE(absl::IsCancelled(hung.get().status()));
  running->async_wait_stopped(asio::use_future).wait();
  host(1).async_status(asio::use_future).wait();
  EXPECT_EQ(stopped.wait_for(Duration::zero()), std::future_status::timeout);
  ::close(lock);
  EXPECT_TRUE(stopped.get().ok());
  EXPECT_FALSE(fs::exists(path(1, "backups/backup.new")));
}

}  // namespace
}  // namespace synod::groups::test

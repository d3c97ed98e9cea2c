// Backups and the way back, with real nodes, real files and the real command.
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <fstream>
#include <functional>
#include <mutex>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "integration/accounts.hpp"
#include "support/paths.hpp"

namespace {

std::mutex reservation_mutex;
// Runs on the backup's thread, when it next reserves its space. Returns an errno, or 0.
std::function<int()> at_next_reservation;

void before_next_backup(std::function<int()> action) {
  const std::lock_guard lock(reservation_mutex);
  at_next_reservation = std::move(action);
}

}  // namespace

// Takes the place of the C library's function, so that the disk of the backups can be full or hang.
extern "C" int fallocate(int file, int mode, off_t offset, off_t size) {
  std::function<int()> action;
  if (std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(file)).filename() ==
      "backup.new") {
    const std::lock_guard lock(reservation_mutex);
    action = std::exchange(at_next_reservation, nullptr);
  }
  errno = action ? action() : 0;
  return errno != 0 ? -1 : static_cast<int>(::syscall(SYS_fallocate, file, mode, offset, size));
}

namespace synod::test {
namespace {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

struct Ran {
  int status = 0;
  std::string output;
};

Ran journal_command(const std::string& arguments) {
  FILE* const pipe = ::popen((paths::journal_program() + (" " + arguments) + " 2>&1").c_str(), "r");
  Ran ran;
  for (int letter = 0; (letter = std::fgetc(pipe)) != EOF;) ran.output += static_cast<char>(letter);
  const int status = ::pclose(pipe);
  ran.status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return ran;
}

class Backups : public ::testing::Test {
 protected:
  ~Backups() override {
    for (std::uint64_t id = 1; id <= nodes.size(); ++id) stop(id);
  }

  void start(std::uint64_t id, const std::string& directory, ClusterId cluster = {}) {
    NodeOptions options = options_of(NodeId(id), members);
    options.cluster_id = cluster;
    options.limits.snapshot_part_bytes = 32;
    options.backup_directory = automatic;
    options.backup_interval = interval;
    options.backup.keep = 2;
    nodes[id - 1] = std::make_unique<AccountNode>(threads.io, std::move(options),
                                                  tcp(members[id - 1].address), journal(directory));
    decorate_recommended(node(id));
    node(id).on_event([this](const Event& event) { hear(event); });
    const absl::Status status = node(id).async_start(asio::use_future).get();
    ASSERT_TRUE(status.ok()) << status;
  }
  void found(std::size_t size) {
    members = members_on_free_ports(size);
    for (std::uint64_t id = 1; id <= size; ++id) start(id, path(std::to_string(id)));
    ASSERT_EQ(deposit(1, 10), 10);
  }
  void stop(std::uint64_t id) {
    if (nodes[id - 1] == nullptr) return;
    EXPECT_TRUE(node(id).async_shut_down(asio::use_future).get().ok());
    nodes[id - 1].reset();
  }
  // Returns the id of the new cluster.
  ClusterId recover(const std::string& sources, const std::string& into) {
    const Ran ran = journal_command("recover " + sources + " --into " + path(into));
    EXPECT_EQ(ran.status, 0) << ran.output;
    const std::string words = "The new cluster id is ";
    return ClusterId(std::stoull(ran.output.substr(ran.output.find(words) + words.size()), {}, 16));
  }
  void expect_refusal(const std::string& file, const std::string& words) {
    for (const std::string& command :
         {"verify " + file, "recover " + file + " --into " + path("new")}) {
      const Ran ran = journal_command(command);
      ASSERT_EQ(ran.status, 1) << ran.output;
      EXPECT_THAT(ran.output, HasSubstr(words));
    }
    EXPECT_FALSE(fs::exists(path("new")));
  }
  // The next backup stands still before its first part, until `goes_on` is set.
  std::future<absl::StatusOr<Backup>> begin_hanging_backup() {
    before_next_backup([this] {
      hangs.set_value();
      goes_on.get_future().wait();
      return 0;
    });
    auto backup = node(1).async_back_up(path("backups"), asio::use_future);
    hangs.get_future().wait();
    return backup;
  }

  AccountNode& node(std::uint64_t id) { return *nodes[id - 1]; }
  std::string path(const std::string& name) const { return root.part(NodeId(1)) + "-" + name; }
  std::int64_t deposit(std::uint64_t id, std::int64_t amount) {
    return node(id).async_append(Deposit{amount}, asio::use_future).get().value_or(-1);
  }
  std::int64_t total(std::uint64_t id, Consistency how = kLinearizable) {
    return node(id).async_read(how, total_of, asio::use_future).get().value_or(-1);
  }
  absl::StatusOr<Backup> back_up(std::uint64_t id = 1, std::uint32_t keep = 3) {
    return node(id).async_back_up(path("backups"), {.keep = keep}, asio::use_future).get();
  }
  // Waits until node 1 knows when its newest complete backup was written.
  BackupStatus status_with_newest() {
    while (true) {
      const BackupStatus status = node(1).async_status(asio::use_future).get().backups;
      if (status.newest.has_value()) return status;
    }
  }
  RoundNum take_snapshot() {
    return node(1).async_take_snapshot(asio::use_future).get().value().round;
  }
  std::vector<std::string> files_in(const std::string& name) const {
    std::vector<std::string> files;
    for (const auto& entry : fs::directory_iterator(path(name))) {
      if (entry.path().filename() != "lock") files.push_back(entry.path());
    }
    std::ranges::sort(files);
    return files;
  }

  TemporaryDirectory root;
  std::string automatic;
  Duration interval = Duration::zero();
  std::string awaited_words = "never";
  std::promise<std::string> warning;  // The first one with these words.
  std::atomic<int> warnings = 0;
  std::promise<void> hangs;
  std::promise<void> goes_on;
  std::vector<Member> members;
  Threads threads;
  std::array<std::unique_ptr<AccountNode>, 3> nodes;

 private:
  void hear(const Event& event) {
    const auto* const warned = std::get_if<Warning>(&event);
    if (warned == nullptr || warned->text.find(awaited_words) == std::string::npos) return;
    if (++warnings == 1) warning.set_value(warned->text);
  }
};

TEST_F(Backups, ARestoredClusterHasTheStateOfTheBackupAndRefusesTheOldNodes) {
  awaited_words = "but this node to cluster";
  found(3);
  ASSERT_EQ(total(2), 10);
  const Backup backup = back_up(2).value();
  EXPECT_EQ(backup.bytes, fs::file_size(backup.path));
  ASSERT_EQ(deposit(3, 20), 30);
  const ClusterId old = node(2).async_status(asio::use_future).get().cluster_id;
  stop(1), stop(2);

  fs::permissions(backup.path, fs::perms::owner_read);
  const Ran verified = journal_command("verify " + backup.path);
  EXPECT_EQ(verified.status, 0);
  EXPECT_THAT(verified.output, HasSubstr("node 2 in cluster " + to_string(old) + ", up to round " +
                                         std::to_string(backup.round.value()) + ": whole"));
  const ClusterId restored = recover(backup.path, "new-2");
  EXPECT_NE(restored, old);
  EXPECT_NE(restored, recover(backup.path, "unused"));

  start(2, path("new-2"), restored);
  warning.get_future().wait();  // It has met node 3 of the old cluster.
  EXPECT_EQ(total(2), 10);
  EXPECT_EQ(total(3, kStale), 30);

  stop(3);
  start(1, path("new-1"), restored);
  start(3, path("new-3"), restored);
  EXPECT_EQ(deposit(2, 5), 15);
  EXPECT_EQ(total(1), 15);
  EXPECT_EQ(total(3), 15);
}

TEST_F(Backups, ACutOffNodeMakesAStaleBackupThatNeverPassesForTheCompleteOne) {
  found(3);
  stop(1);
  ASSERT_EQ(deposit(2, 20), 30);
  automatic = path("backups");
  interval = std::chrono::hours(1);
  start(1, path("1"));
  EXPECT_EQ(status_with_newest().stale, 0u);
  stop(1);
  const std::string complete = files_in("backups").at(0);
  fs::last_write_time(complete, fs::last_write_time(complete) - std::chrono::minutes(30));
  const auto written = std::chrono::file_clock::to_sys(fs::last_write_time(complete));
  ASSERT_EQ(deposit(2, 40), 70);
  stop(2), stop(3);

  start(1, path("1"));
  const Backup stale = back_up(1, 1).value();
  EXPECT_TRUE(stale.is_stale);
  EXPECT_EQ(status_with_newest().stale, 1u);
  EXPECT_EQ(status_with_newest().newest, written);
  stop(1);
  start(1, path("1"));
  EXPECT_EQ(status_with_newest().newest, written);
  stop(1);

  fs::copy_file(stale.path, path("copy"));
  for (const std::string verb : {"verify ", "inspect ", "recover "}) {
    EXPECT_THAT(journal_command(verb + path("copy")).output, HasSubstr("  stale: "));
    EXPECT_THAT(journal_command(verb + complete).output, HasSubstr("  complete: "));
  }
  start(1, path("new"), recover(complete, "new"));
  EXPECT_EQ(total(1), 30);
}

TEST_F(Backups, ARestoredClusterHasBackupsOfItsOwn) {
  found(1);
  const Backup first = back_up().value();
  EXPECT_FALSE(first.is_stale);
  for (int i = 0; i < 20; ++i) deposit(1, 1);
  const Backup second = back_up().value();
  stop(1);
  start(1, path("new"), recover(first.path + " --keep-rounds", "new"));
  ASSERT_EQ(deposit(1, 5), 15);
  const Backup third = back_up(1, 1).value();
  EXPECT_LT(third.round, second.round);
  EXPECT_EQ(files_in("backups").size(), 3u);
  stop(1);
  EXPECT_THAT(journal_command("recover " + second.path + " " + third.path).output,
              HasSubstr("different clusters"));
  start(1, path("newer"), recover(third.path, "newer"));
  EXPECT_EQ(total(1), 15);
}

TEST_F(Backups, ABackupReplacesTheSnapshotThatAJournalLost) {
  found(1);
  const Backup backup = back_up().value();
  ASSERT_EQ(deposit(1, 20), 30);
  stop(1);
  for (const std::string& file : files_in("1")) {
    if (fs::path(file).filename().string().starts_with("snapshot-")) fs::remove(file);
  }
  start(1, path("new"), recover(backup.path + " " + path("1"), "new"));
  EXPECT_EQ(total(1), 30);
}

TEST_F(Backups, ADamagedOrTruncatedBackupIsRefused) {
  found(1);
  const Backup backup = back_up().value();
  const std::string copy = path("copy");
  const auto renew = [&] {
    fs::copy_file(backup.path, copy, fs::copy_options::overwrite_existing);
  };
  for (std::uint64_t offset = backup.bytes - 1; offset < backup.bytes; offset -= 13) {
    renew();
    std::fstream file(copy, std::ios::in | std::ios::out | std::ios::binary);
    const int byte = file.seekg(static_cast<std::streamoff>(offset)).get();
    file.seekp(static_cast<std::streamoff>(offset)).put(static_cast<char>(byte ^ 1)).flush();
    expect_refusal(copy, "damaged");
  }
  for (const std::uint64_t size : {backup.bytes + 1, backup.bytes - 1, 64ul, 63ul, 0ul}) {
    renew();
    fs::resize_file(copy, size);
    expect_refusal(copy, size < 64 ? "no backup" : "instead of " + std::to_string(backup.bytes));
  }
}

TEST_F(Backups, AFullDiskCostsNeitherTheNodeNorTheLastBackup) {
  found(1);
  const Backup first = back_up(1, 1).value();
  ASSERT_EQ(deposit(1, 1), 11);
  before_next_backup([] { return ENOSPC; });
  const absl::Status status = back_up(1, 1).status();
  EXPECT_TRUE(absl::IsResourceExhausted(status)) << status;
  EXPECT_THAT(std::string(status.message()), HasSubstr(path("backups")));
  EXPECT_EQ(files_in("backups"), std::vector{first.path});
  EXPECT_EQ(deposit(1, 1), 12);
  const Backup second = back_up(1, 1).value();
  EXPECT_EQ(files_in("backups"), std::vector{second.path});
}

TEST_F(Backups, ANodeAppendsAndTakesSnapshotsWhileItsBackupHangs) {
  found(1);
  auto backup = begin_hanging_backup();
  for (int i = 1; i <= 3; ++i) {
    EXPECT_EQ(deposit(1, 1), 10 + i);
    take_snapshot();
  }
  std::vector<std::future<absl::StatusOr<Backup>>> waiting;
  for (int i = 0; i < 16; ++i) {
    waiting.push_back(node(1).async_back_up(path("backups"), asio::use_future));
  }
  take_snapshot();
  auto refused = node(1).async_back_up(path("backups"), asio::use_future);
  take_snapshot();
  goes_on.set_value();
  EXPECT_TRUE(absl::IsUnavailable(refused.get().status()));
  for (auto& each : waiting) EXPECT_TRUE(each.get().ok());
  const std::string file = backup.get().value().path;
  stop(1);
  start(1, path("new"), recover(file, "new"));
  EXPECT_EQ(total(1), 10);
}

TEST_F(Backups, AShutDownEndsTheBackupsAndLeavesNoFile) {
  found(1);
  auto running = begin_hanging_backup();
  auto waiting = node(1).async_back_up(path("backups"), asio::use_future);
  take_snapshot();
  nodes[0].reset();
  EXPECT_TRUE(absl::IsCancelled(waiting.get().status()));
  goes_on.set_value();
  EXPECT_TRUE(absl::IsCancelled(running.get().status()));
  EXPECT_TRUE(files_in("backups").empty());
}

TEST_F(Backups, BadArgumentsAreRefused) {
  found(1);
  const auto refusal = [this](const std::string& directory) {
    return std::string(node(1).async_back_up(directory, asio::use_future).get().status().message());
  };
  EXPECT_THAT(refusal(""), HasSubstr("name a directory"));
  EXPECT_THAT(refusal(path("1")), HasSubstr("a directory of its own"));
  EXPECT_THAT(refusal(path("1") + "/mark/below"), HasSubstr("Not a directory"));
  EXPECT_TRUE(absl::IsInvalidArgument(back_up(1, 0).status()));
  ASSERT_TRUE(node(1).async_shut_down(asio::use_future).get().ok());
  EXPECT_THAT(refusal(path("backups")), HasSubstr("does not run"));
}

TEST_F(Backups, TheNodeWarnsIfARegularBackupFails) {
  automatic = path("automatic");
  awaited_words = "backup";
  before_next_backup([] { return ENOSPC; });
  found(1);
  deposit(1, 1);
  EXPECT_THAT(warning.get_future().get(), HasSubstr("No space"));
}

}  // namespace
}  // namespace synod::test

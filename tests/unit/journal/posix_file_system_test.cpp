#include <fcntl.h>
#include <sched.h>
#include <sys/inotify.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <unistd.h>

#include <synod/posix_file_system.hpp>

#include "node/shared/descriptors.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <functional>
#include <iterator>
#include <optional>

#include "journal/format.hpp"
#include "unit/journal/posix_support.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

Bytes bytes_of(std::string_view text) {
  const auto bytes = std::as_bytes(std::span(text));
  return {bytes.begin(), bytes.end()};
}

class PosixFileSystemTest : public ::testing::Test {
 protected:
  // Runs one operation to its end.
  absl::Status wait(const std::function<void(FileSystem::Done)>& begin) {
    std::optional<absl::Status> result;
    begin([&](absl::Status status) { result = std::move(status); });
    work_.run_until([&] { return result.has_value(); });
    return *result;
  }
  absl::Status lock(FileSystem& files) {
    return wait([&](auto done) { files.lock(std::move(done)); });
  }
  absl::Status create(const std::string& name, std::uint64_t size) {
    return wait([&](auto done) { files_->create(name, size, std::move(done)); });
  }
  absl::Status write(const std::string& name, std::uint64_t offset, const Bytes& bytes) {
    return wait([&](auto done) { files_->write(name, offset, bytes, true, std::move(done)); });
  }
  absl::StatusOr<Bytes> read(const std::string& name) {
    std::optional<absl::StatusOr<Bytes>> result;
    files_->read(name, [&](absl::StatusOr<Bytes> bytes) { result = std::move(bytes); });
    work_.run_until([&] { return result.has_value(); });
    return *std::move(result);
  }
  std::vector<std::string> list() {
    std::optional<std::vector<std::string>> result;
    files_->list([&](absl::StatusOr<std::vector<std::string>> names) { result = *names; });
    work_.run_until([&] { return result.has_value(); });
    return *result;
  }

  absl::StatusOr<FileIdentity> identify(const std::string& name) {
    std::optional<absl::StatusOr<FileIdentity>> result;
    files_->identify(name, [&](absl::StatusOr<FileIdentity> found) { result = found; });
    work_.run_until([&] { return result.has_value(); });
    return *result;
  }

  TemporaryDirectory directory_;
  PostedWork work_;
  std::string path_ = directory_.path() + "/a/b";
  std::unique_ptr<PosixFileSystem> files_ =
      std::make_unique<PosixFileSystem>(path_, work_.poster());
};

TEST_F(PosixFileSystemTest, ALackOfDescriptorsMayPass) {
  ASSERT_TRUE(lock(*files_).ok());
  // UBSan opens a pipe when it first checks a class. So take the error path once before.
  ASSERT_TRUE(create("other", 10).ok());
  ASSERT_TRUE(absl::IsAlreadyExists(create("other", 10)));
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit none{0, usual.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
  const absl::Status refusal = create("file", 10);
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
  EXPECT_TRUE(absl::IsResourceExhausted(refusal));
  EXPECT_TRUE(lacks_descriptors(refusal));
  EXPECT_TRUE(create("file", 10).ok());
}

TEST_F(PosixFileSystemTest, AnErrorNamesTheFileAndItsCause) {
  ASSERT_TRUE(lock(*files_).ok());
  ASSERT_TRUE(create("one", 1).ok());
  EXPECT_EQ(create("one", 1).message(), "create " + path_ + "/one: File exists");
  EXPECT_EQ(read("two").status().message(), "open " + path_ + "/two: No such file or directory");
  EXPECT_EQ(wait([&](auto done) { files_->rename("two", "three", std::move(done)); }).message(),
            "rename " + path_ + "/two to three: No such file or directory");
  EXPECT_EQ(write("one", std::uint64_t{1} << 63, bytes_of("a")).message(),
            "write " + path_ + "/one: Invalid argument");
}

TEST_F(PosixFileSystemTest, StaysInItsDirectoryIfTheProgramLeaves) {
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(directory_.path());
  files_ = std::make_unique<PosixFileSystem>("relative", work_.poster());
  EXPECT_TRUE(lock(*files_).ok());
  std::filesystem::current_path(before);
  ASSERT_TRUE(create("one", 1).ok());
  EXPECT_EQ(list(), std::vector<std::string>{"one"});
}

// The descriptors of this process whose files are in `directory`.
std::vector<int> descriptors_in(const std::string& directory) {
  std::vector<int> numbers;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code gone;
    if (std::filesystem::read_symlink(entry, gone).string().starts_with(directory))
      numbers.push_back(std::stoi(entry.path().filename()));
  }
  return numbers;
}

TEST_F(PosixFileSystemTest, FilesAreNoStandardStreamsAndCloseOnExec) {
  const int input = ::dup(STDIN_FILENO);
  ::close(STDIN_FILENO);
  EXPECT_TRUE(lock(*files_).ok());
  EXPECT_TRUE(create("one", 1).ok());
  const std::vector<int> numbers = descriptors_in(std::filesystem::canonical(path_));
  ::dup2(input, STDIN_FILENO);
  ::close(input);
  EXPECT_EQ(numbers.size(), 3u);
  for (const int number : numbers) {
    EXPECT_GT(number, STDERR_FILENO);
    EXPECT_EQ(::fcntl(number, F_GETFD), FD_CLOEXEC);
  }
}

TEST_F(PosixFileSystemTest, AChildDoesNotKeepTheLock) {
  ASSERT_TRUE(lock(*files_).ok());
  std::vector<int> copies;  // As fork() makes them.
  for (const int number : descriptors_in(std::filesystem::canonical(path_)))
    copies.push_back(::dup(number));
  files_ = std::make_unique<PosixFileSystem>(path_, work_.poster());
  EXPECT_EQ(lock(*files_), absl::OkStatus());
  EXPECT_EQ(copies.size(), 2u);
  for (const int copy : copies) ::close(copy);
}

TEST_F(PosixFileSystemTest, ItsThreadLeavesSignalsToTheProgram) {
  sigset_t of_thread = {};
  PosixFileSystem files(path_, [&](absl::AnyInvocable<void()> work) {
    ::pthread_sigmask(SIG_BLOCK, nullptr, &of_thread);
    work_.post(std::move(work));
  });
  ASSERT_TRUE(lock(files).ok());
  sigset_t own = {};
  ::pthread_sigmask(SIG_BLOCK, nullptr, &own);
  EXPECT_EQ(::sigismember(&of_thread, SIGTERM), 1);
  EXPECT_EQ(::sigismember(&of_thread, SIGSEGV), 0);
  EXPECT_EQ(::sigismember(&own, SIGTERM), 0);
}

TEST_F(PosixFileSystemTest, CreatesWritesReadsRenamesRemoves) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_EQ(create("one", 8), absl::OkStatus());
  EXPECT_EQ(read("one").value(), Bytes(8));
  ASSERT_EQ(write("one", 2, bytes_of("abc")), absl::OkStatus());
  Bytes expected(8);
  std::ranges::copy(bytes_of("abc"), expected.begin() + 2);
  EXPECT_EQ(read("one").value(), expected);
  ASSERT_EQ(wait([&](auto done) { files_->shrink("one", 4, std::move(done)); }), absl::OkStatus());
  expected.resize(4);
  EXPECT_EQ(read("one").value(), expected);
  ASSERT_EQ(create("two", 3), absl::OkStatus());
  ASSERT_EQ(wait([&](auto done) { files_->rename("one", "two", std::move(done)); }),
            absl::OkStatus());
  EXPECT_EQ(read("two").value(), expected);
  EXPECT_EQ(list(), std::vector<std::string>{"two"});  // Not the lock.
  EXPECT_TRUE(absl::IsAlreadyExists(create("two", 1)));
  ASSERT_EQ(wait([&](auto done) { files_->remove("two", std::move(done)); }), absl::OkStatus());
  EXPECT_TRUE(absl::IsNotFound(read("two").status()));
  EXPECT_TRUE(list().empty());
}

// A node that went on would acknowledge what is gone when it stops.
TEST_F(PosixFileSystemTest, AWriteToADeletedFileFails) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_EQ(create("one", 8), absl::OkStatus());
  std::filesystem::remove_all(path_);
  const absl::Status written = write("one", 0, bytes_of("abc"));
  EXPECT_TRUE(absl::IsDataLoss(written)) << written;
  EXPECT_TRUE(absl::IsDataLoss(read("one").status()));
}

TEST_F(PosixFileSystemTest, RenamingToItselfIsHarmless) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_EQ(create("one", 8), absl::OkStatus());
  ASSERT_EQ(wait([&](auto done) { files_->rename("one", "one", std::move(done)); }),
            absl::OkStatus());
  EXPECT_EQ(read("one").value(), Bytes(8));
}

TEST_F(PosixFileSystemTest, AReplacedFileIsFreedInStepsUnlessAnotherHoldsIt) {
  constexpr off_t kLarge = 64 << 20;
  ASSERT_TRUE(lock(*files_).ok());
  for (const char* name : {"linked", "opened", "alone"}) ASSERT_TRUE(create(name, kLarge).ok());
  const std::string folder = path_ + "/";
  std::filesystem::create_hard_link(folder + "linked", folder + "link");
  EXPECT_TRUE(identify("linked")->has_other_name);
  EXPECT_FALSE(identify("alone")->has_other_name);
  const int opened = ::open((folder + "opened").c_str(), O_RDONLY);
  const int changes = ::inotify_init();
  ASSERT_GE(::inotify_add_watch(changes, (folder + "alone").c_str(), IN_MODIFY), 0);

  for (const char* name : {"linked", "opened", "alone"}) {
    ASSERT_TRUE(create("new", 1).ok());
    ASSERT_TRUE(wait([&](auto done) { files_->rename("new", name, std::move(done)); }).ok());
    EXPECT_EQ(*read(name), Bytes(1));
  }
  inotify_event change{};
  ASSERT_GT(::read(changes, &change, sizeof(change)), 0);
  EXPECT_EQ(change.mask, std::uint32_t{IN_MODIFY});
  // Their turns came first.
  EXPECT_EQ(std::filesystem::file_size(folder + "link"), kLarge);
  EXPECT_EQ(::lseek(opened, 0, SEEK_END), kLarge);
  ::close(changes);
  ::close(opened);
}

// The snapshot is large enough to be removed in steps, and the segment would be used again.
TEST_F(PosixFileSystemTest, AJournalLeavesItsFinishedFilesToThoseWhoHoldThem) {
  Journal journal(*files_, {.cluster = kCluster, .node = kNode, .segment_bytes = 16 << 10});
  ASSERT_TRUE(wait([&](auto done) {
                journal.load([done = std::move(done)](const auto& loaded) mutable {
                  done(loaded.status());
                });
              }).ok());
  journal.allow_format(8);
  const auto replace_all = [&](std::uint64_t round) {
    const WriteBatch batch = checkpoint_of(round, {IdentityRecord{kMemory}});
    ASSERT_TRUE(wait([&](auto done) { (void)journal.write(batch, std::move(done)); }).ok());
    ASSERT_TRUE(
        wait([&](auto done) { journal.save(snapshot(round, 99'000), std::move(done)); }).ok());
  };
  const auto rest_of = [](std::ifstream& file) {
    return std::string(std::istreambuf_iterator<char>(file), {});
  };
  std::vector<std::ifstream> readers;
  std::vector<std::string> contents;
  for (std::uint64_t round = 1; round <= 2; ++round) {
    replace_all(round);
    for (const std::string& name :
         {segment(round), journal_format::snapshot_name(RoundNum(round))}) {
      std::ifstream file(path_ + "/" + name);
      contents.push_back(rest_of(file));
      readers.emplace_back(path_ + "/" + name);
    }
  }
  for (std::uint64_t round = 3; round < 12; ++round) replace_all(round);
  EXPECT_FALSE(std::filesystem::exists(path_ + "/" + journal_format::snapshot_name(RoundNum(2))));
  for (std::size_t each = 0; each < readers.size(); ++each) {
    // The journal may cut the zeros off a segment while that is its last one.
    contents[each].erase(contents[each].find_last_not_of('\0') + 1);
    EXPECT_TRUE(rest_of(readers[each]).starts_with(contents[each]) && !contents[each].empty())
        << each;
  }
}

TEST_F(PosixFileSystemTest, TellsWhetherOthersHoldAFile) {
  const auto is_held = [this] {
    std::optional<bool> answer;
    files_->is_held_by_others("one", [&answer](bool held) { answer = held; });
    work_.run_until([&] { return answer.has_value(); });
    return *answer;
  };
  ASSERT_TRUE(lock(*files_).ok() && create("one", 1).ok());
  EXPECT_FALSE(is_held());
  std::ifstream reader(path_ + "/one");
  EXPECT_TRUE(is_held());
  reader.close();
  EXPECT_FALSE(is_held());
  std::filesystem::create_hard_link(path_ + "/one", path_ + "/two");
  EXPECT_TRUE(is_held());
}

TEST_F(PosixFileSystemTest, NamesALinkThatLeadsNowhere) {
  const std::string link = directory_.path() + "/a";
  std::filesystem::create_directory_symlink("unmounted/disk", link);
  for (const std::string& path : {link, link + "/", path_}) {
    PosixFileSystem files(path, work_.poster());
    EXPECT_EQ(lock(files),
              absl::NotFoundError(link + " is a link to unmounted/disk, which does not "
                                         "exist: mount its disk, or correct the link"));
  }
}

TEST_F(PosixFileSystemTest, AFileIsKnownAgainAndACopyIsAnother) {
  ASSERT_TRUE(lock(*files_).ok());
  ASSERT_TRUE(create("one", 100).ok());
  const absl::StatusOr<FileIdentity> made = identify("one");
  ASSERT_TRUE(made.ok()) << made.status();
  ASSERT_TRUE(write("one", 0, bytes_of("text")).ok());
  ASSERT_TRUE(wait([&](auto done) { files_->rename("one", "two", std::move(done)); }).ok());
  files_.reset();
  // The whole directory is moved, and opened again.
  std::filesystem::rename(path_, path_ + "-moved");
  files_ = std::make_unique<PosixFileSystem>(path_ + "-moved", work_.poster());
  EXPECT_EQ(*identify("two"), *made);
  if (*made == FileIdentity{}) GTEST_SKIP() << "this file system keeps no birth times";
  std::filesystem::copy_file(path_ + "-moved/two", path_ + "-moved/copy");
  const absl::StatusOr<FileIdentity> copied = identify("copy");
  ASSERT_TRUE(copied.ok()) << copied.status();
  EXPECT_FALSE(*copied == *made);
  EXPECT_FALSE(*copied == FileIdentity{});
  EXPECT_TRUE(absl::IsNotFound(identify("none").status()));
}

TEST_F(PosixFileSystemTest, OneHolderAtATime) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  PosixFileSystem second(path_, work_.poster());
  const absl::Status refused = lock(second);
  EXPECT_TRUE(absl::IsFailedPrecondition(refused)) << refused;
  files_.reset();
  EXPECT_EQ(lock(second), absl::OkStatus());
}

// A start script removed the "stale" lock of a node that still ran. A second process then wrote a
// journal of its own beside the first one's, whose later entries were gone with the next start.
TEST_F(PosixFileSystemTest, ADeletedLockFileStillLocks) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_TRUE(std::filesystem::remove(path_ + "/lock"));
  PosixFileSystem second(path_, work_.poster());
  const absl::Status refused = lock(second);
  EXPECT_TRUE(absl::IsFailedPrecondition(refused)) << refused;
}

TEST_F(PosixFileSystemTest, ARefusedReservationLeavesNoFile) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  // Longer than any file system lets a file be: refused before a byte of the disk is taken, which
  // others use at this moment.
  const absl::Status refused = create("huge", 1ull << 62);
  EXPECT_FALSE(refused.ok());
  EXPECT_TRUE(list().empty());
  EXPECT_EQ(create("small", 8), absl::OkStatus());
}

// On a file system of one megabyte, which only this process sees and which ends with it.
TEST_F(PosixFileSystemTest, NoSpaceIsToldFromOtherFailuresAndPassesWhenSomeIsFreed) {
  const bool alone = ::unshare(CLONE_NEWNS) == 0 || ::unshare(CLONE_NEWUSER | CLONE_NEWNS) == 0;
  if (!alone || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("none", directory_.path().c_str(), "tmpfs", 0, "size=1m") != 0) {
    GTEST_SKIP() << "this user may not mount a file system";
  }
  // Its thread sees the mount only if it is made afterwards.
  files_ = std::make_unique<PosixFileSystem>(path_, work_.poster());
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_EQ(create("first", 600 << 10), absl::OkStatus());
  const absl::Status refused = create("second", 600 << 10);
  EXPECT_TRUE(absl::IsResourceExhausted(refused)) << refused;
  EXPECT_EQ(list(), std::vector<std::string>{"first"});
  ASSERT_EQ(wait([&](auto done) { files_->remove("first", std::move(done)); }), absl::OkStatus());
  EXPECT_EQ(create("second", 600 << 10), absl::OkStatus());
  files_.reset();
  EXPECT_EQ(::umount2(directory_.path().c_str(), MNT_DETACH), 0);
}

TEST_F(PosixFileSystemTest, FinishesWhatIsQueuedAndCallsNoHandler) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  const Bytes bytes = bytes_of("x");
  files_->create("last", 1, [](const absl::Status&) { FAIL(); });
  files_->write("last", 0, bytes, true, [](const absl::Status&) { FAIL(); });
  files_.reset();
  files_ = std::make_unique<PosixFileSystem>(path_, work_.poster());
  EXPECT_EQ(read("last").value(), bytes);
}

TEST_F(PosixFileSystemTest, RunsInOrder) {
  ASSERT_EQ(lock(*files_), absl::OkStatus());
  ASSERT_EQ(create("file", 1), absl::OkStatus());
  std::vector<Bytes> contents;
  std::vector<int> order;
  for (int i = 0; i < 100; ++i) contents.push_back(Bytes(1, static_cast<std::byte>(i)));
  for (int i = 0; i < 100; ++i) {
    files_->write("file", 0, contents[static_cast<std::size_t>(i)], i == 99,
                  [&order, i](const absl::Status& status) {
                    EXPECT_EQ(status, absl::OkStatus());
                    order.push_back(i);
                  });
  }
  work_.run_until([&] { return order.size() == 100; });
  EXPECT_TRUE(std::ranges::is_sorted(order));
  EXPECT_EQ(read("file").value(), contents.back());
}

}  // namespace
}  // namespace synod::testing

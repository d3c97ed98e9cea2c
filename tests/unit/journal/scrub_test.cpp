// A running journal checks its files.
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include <fstream>
#include <future>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "host/posix/posix_operations.hpp"
#include "host/posix/side_thread.hpp"
#include "journal/format.hpp"
#include "unit/journal/posix_support.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

using ::testing::HasSubstr;

class JournalScrub : public ::testing::Test {
 protected:
  // A snapshot, a checkpoint and two more segments.
  JournalScrub() {
    EXPECT_TRUE(node.open_and_load().ok());
    EXPECT_TRUE(node.write(batch_of({kAll[0]})).ok());
    replace_all();
    for (std::uint64_t round = 6; round < 12; ++round) {
      EXPECT_TRUE(node.write(batch_of({accepted(round, 1300 + round)})).ok());
    }
    node.journal->mark_durable();
    node.loop.run();
  }

  // What a node does about damage if no round has passed since its last snapshot.
  void replace_all() {
    EXPECT_TRUE(node.write(checkpoint_of(5, {kAll[0], promise(1)})).ok());
    EXPECT_TRUE(node.save(snapshot(5, 2500)).ok());
  }
  Scrubbed step() {
    std::optional<Scrubbed> result;
    EXPECT_TRUE(node.journal->scrub(1024, [&](Scrubbed each) { result = std::move(each); }));
    EXPECT_FALSE(result.has_value());
    node.loop.run();
    EXPECT_LE(result.value().bytes, 1024u);
    return *result;
  }
  // Returns the damage, if there is any before the end of the pass.
  std::string pass() {
    for (int steps = 0; steps < 100; ++steps) {
      const Scrubbed result = step();
      if (result.is_last || !result.damage.empty()) return result.damage;
    }
    return "the pass does not end";
  }
  // If the check finds nothing, a start must still find all records.
  bool finds_rot(const std::string& name, std::uint64_t offset) {
    if (!node.disk.rot(name, offset)) return false;
    const std::string damage = pass();
    if (!damage.empty()) return damage.starts_with(name);
    node.close();
    EXPECT_EQ(node.open_and_load().value().records.size(), 8u) << name << " " << offset;
    return false;
  }
  // Through a second handle, as another program would.
  void cut_off(const std::string& name, bool removes) {
    const auto files = node.disk.make_file_system([](Duration, auto) {});
    removes ? files->remove(name, [](const auto&) {})
            : files->shrink(name, 200, [](const auto&) {});
  }
  bool restarts_without_a_warning() {
    node.close();
    const Loaded loaded = node.open_and_load().value();
    return loaded.memory == MemoryKind::kIntact && loaded.detail.empty();
  }

  const std::string kSnapshot = journal_format::snapshot_name(RoundNum(5));
  const std::vector<std::string> kFiles = {"mark", segment(2), segment(3), segment(4), kSnapshot};
  JournalOnDisk node;
};

TEST_F(JournalScrub, FindsEveryChangedByteThatAStartWouldMind) {
  EXPECT_EQ(pass(), "");
  node.close();
  const SimulatedDisk::Volume volume = node.disk.volume();
  std::uint64_t found = 0;
  for (const std::string& name : kFiles) {
    // Seven has no factor in common with the sizes of headers and their fields.
    for (std::uint64_t offset = 0; offset < volume.at(name).content.size(); offset += 7) {
      node.close();
      node.disk.roll_back(volume);
      ASSERT_TRUE(node.open_and_load().ok());
      found += finds_rot(name, offset) ? 1 : 0;
    }
  }
  EXPECT_GT(found, (6 * 1300 + 2500) / 7);
}

TEST_F(JournalScrub, ReportsDamageUntilACheckpointAndASnapshotReplaceIt) {
  for (const std::string& name : {segment(3), kSnapshot}) {
    ASSERT_TRUE(node.disk.rot(name, 300));
    EXPECT_THAT(pass(), HasSubstr(name));
    EXPECT_TRUE(node.write(batch_of({promise(2)})).ok());
    EXPECT_THAT(step().damage, HasSubstr(name));
    replace_all();
    EXPECT_EQ(pass(), "");
  }
  EXPECT_TRUE(restarts_without_a_warning());
}

TEST_F(JournalScrub, FindsAndReplacesFilesThatAreGoneOrShort) {
  for (const std::string kind : {"mark", "segment-", "snapshot-"}) {
    for (const bool is_gone : {true, false}) {
      const std::vector<std::string> names = node.disk.names();
      const std::string name = *std::ranges::lower_bound(names, kind);
      cut_off(name, is_gone);
      EXPECT_THAT(pass(), HasSubstr(name));
      replace_all();
      EXPECT_EQ(pass(), "") << name;
    }
  }
  EXPECT_TRUE(restarts_without_a_warning());
}

TEST_F(JournalScrub, TakesAFailedReadForDamage) {
  (void)step();
  node.disk.faults().read_errors = 1;
  EXPECT_THAT(pass(), HasSubstr(segment(4) + " cannot be read: simulated read error"));
}

TEST_F(JournalScrub, FindsALostLastBatchAndALostMark) {
  for (const std::string& name : {std::string("mark"), segment(4)}) {
    const SimulatedDisk::PastWrite lost = node.disk.past_writes(name).back();
    node.disk.overwrite(name, lost.offset, lost.before);
    EXPECT_THAT(pass(), HasSubstr(name));
  }
}

TEST_F(JournalScrub, RewritesEitherSlotOfTheMarkInItsFile) {
  const FileIdentity file = node.disk.volume().at("mark").identity;
  for (const std::uint64_t offset : {20, 532, 532, 20}) {
    ASSERT_TRUE(node.disk.rot("mark", offset));
    EXPECT_THAT(pass(), HasSubstr("mark"));
    EXPECT_EQ(pass(), "");
  }
  EXPECT_EQ(node.disk.volume().at("mark").identity, file);
}

TEST_F(JournalScrub, AStartReplacesAFirstMarkThatACrashHasTorn) {
  node.close();
  Bytes torn(journal_format::kMarkFileBytes);
  torn[0] = std::byte{'S'};
  node.disk.overwrite("mark", 0, torn);
  ASSERT_EQ(node.open_and_load().value().memory, MemoryKind::kIntact);
  EXPECT_EQ(pass(), "");
}

TEST_F(JournalScrub, FindsDamageInTheSummaryOfTheMark) {
  for (const std::uint64_t offset : {130, 193}) {
    ASSERT_TRUE(node.disk.rot("mark", offset) && node.disk.rot("mark", 512 + offset));
    EXPECT_THAT(pass(), HasSubstr("its summary is bad"));
    EXPECT_EQ(pass(), "");
  }
}

// One check is under way all the time, while the journal does all that it can do.
class BusyJournal {
 public:
  explicit BusyJournal(std::uint64_t seed) : node_(seed) {
    EXPECT_TRUE(node_.open_and_load().ok());
    EXPECT_TRUE(node_.write(batch_of({kAll[0]})).ok());
    scrub();
  }

  void take_turn() {
    const std::uint64_t choice = node_.prng.below(200);
    if (choice < 40 && !std::exchange(writes_, true)) {
      batch_ = choice < 4 ? checkpoint_of(round_ += choice % 2, {kAll[0]})
                          : batch_of({accepted(round_ + 1, node_.prng.below(1500))});
      (void)node_.journal->write(batch_, [this](const absl::Status&) { writes_ = false; });
    } else if (choice >= 40 && choice < 46 && !std::exchange(saves_, true)) {
      node_.journal->save(snapshot(round_, 1 + node_.prng.below(9000)),
                          [this](const absl::Status&) { saves_ = false; });
    }
    if (choice >= 50 && choice < 60) node_.journal->mark_durable();
    if (choice == 199) restart();
    node_.loop.step();
  }
  [[nodiscard]] std::uint64_t passes() const { return passes_; }

 private:
  void scrub() {
    (void)node_.journal->scrub(1024 + node_.prng.below(3000), [this](const Scrubbed& result) {
      EXPECT_EQ(result.damage, "");
      passes_ += result.is_last ? 1 : 0;
      scrub();
    });
  }
  void restart() {
    node_.prng.chance(0.5) ? node_.crash() : node_.kill();
    ASSERT_EQ(node_.open_and_load().value().memory, MemoryKind::kIntact);
    writes_ = saves_ = false;
    scrub();
  }

  WriteBatch batch_;
  JournalOnDisk node_;
  std::uint64_t round_ = 1;
  std::uint64_t passes_ = 0;
  bool writes_ = false;
  bool saves_ = false;
};

TEST(JournalScrubBesideWrites, FindsNothingInASoundJournal) {
  std::uint64_t passes = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    SCOPED_TRACE(seed);
    BusyJournal journal(seed);
    for (int turn = 0; turn < 3000; ++turn) journal.take_turn();
    passes += journal.passes();
  }
  EXPECT_GT(passes, 1000u);
}

// --- The real disk.

absl::StatusOr<Bytes> read_past_the_cache(const std::string& directory, std::uint64_t offset,
                                          std::uint64_t size) {
  PostedWork work;
  PosixFileSystem files(directory, work.poster());
  std::optional<absl::StatusOr<Bytes>> result;
  files.read_uncached("file", offset, size, [&](auto read) { result = std::move(read); });
  work.run_until([&] { return result.has_value(); });
  return *std::move(result);
}

TEST(UncachedRead, ReturnsAnyRangeOfAFile) {
  const TemporaryDirectory directory;
  EXPECT_TRUE(absl::IsNotFound(read_past_the_cache(directory.path(), 0, 1).status()));
  Prng prng(1);
  std::string text(10'000, ' ');
  for (char& letter : text) letter = static_cast<char>('a' + prng.below(26));
  std::ofstream(directory.path() + "/file") << text;
  for (const std::uint64_t offset : {0, 1, 4095, 4096, 9999, 10'000, 20'000}) {
    for (const std::uint64_t size : {std::uint64_t{1}, std::uint64_t{4097}, ~std::uint64_t{0}}) {
      const Bytes read = read_past_the_cache(directory.path(), offset, size).value();
      EXPECT_EQ(Payload::copy_of(read).text(), text.substr(std::min(offset, text.size()), size));
    }
  }
}

// Only this process sees the mount.
TEST(UncachedRead, WorksWhereTheFileSystemRefusesDirectReads) {
  const TemporaryDirectory directory;
  const bool is_alone = ::unshare(CLONE_NEWNS) == 0 || ::unshare(CLONE_NEWUSER | CLONE_NEWNS) == 0;
  if (!is_alone || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("none", directory.path().c_str(), "ramfs", 0, nullptr) != 0) {
    GTEST_SKIP() << "this user may not mount a file system";
  }
  const std::string path = directory.path() + "/file";
  std::ofstream(path) << "abcdef";
  EXPECT_FALSE(posix::Descriptor(::open(path.c_str(), O_RDONLY | O_DIRECT)).is_open());
  EXPECT_EQ(Payload::copy_of(read_past_the_cache(directory.path(), 2, 3).value()).text(), "cde");
  EXPECT_EQ(::umount2(directory.path().c_str(), MNT_DETACH), 0);
}

TEST(UncachedRead, ThatHangsDoesNotHoldUpTheEnd) {
  const auto has_begun = std::make_shared<std::promise<void>>();
  const auto has_ended = std::make_shared<std::promise<void>>();
  std::promise<void> release;
  std::optional<posix::SideThread> side(std::in_place);
  ASSERT_TRUE(side->add([has_begun, has_ended, released = release.get_future()] {
    has_begun->set_value();
    released.wait();
    const std::shared_ptr<void> at_end(nullptr, [has_ended](void*) { has_ended->set_value(); });
    return [at_end] { ADD_FAILURE() << "a report after the end"; };
  }));
  has_begun->get_future().wait();
  side.reset();
  release.set_value();
  has_ended->get_future().wait();
}

}  // namespace
}  // namespace synod::testing

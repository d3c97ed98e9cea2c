#include "host/watch/death_notes.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <future>

#include <gmock/gmock.h>

#include "host/watch/used_holds.hpp"

namespace synod::watch {
namespace {

class DeathNotesTest : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(path_); }

  // As a new process that has started. Returns the round before which it holds, or 0.
  std::uint64_t restart() {
    if (notes_.has_value()) (void)notes_->settle();
    const std::optional<EntryHold> hold = notes_.emplace().open(path_);
    notes_->use_up_hold();
    EXPECT_TRUE(notes_->settle().ok());
    reason_ = hold.has_value() ? hold->cause : "";
    return hold.has_value() ? hold->round.value() : 0;
  }
  std::uint64_t die_in(std::uint64_t round, int signal = SIGSEGV) {
    EXPECT_EQ(notes_->note_death(RoundNum(round), signal), 0);
    return restart();
  }

  bool has_file() {
    EXPECT_TRUE(notes_->settle().ok());
    return std::filesystem::exists(path_);
  }

  std::string path_ = ::testing::TempDir() + "synod-deaths-" + std::to_string(::getpid());
  std::optional<DeathNotes> notes_;
  std::string reason_;
};

TEST_F(DeathNotesTest, HoldsAfterTwoDeathsAtOneEntry) {
  EXPECT_EQ(restart(), 0u);
  EXPECT_FALSE(has_file());
  EXPECT_EQ(die_in(6), 0u);
  EXPECT_EQ(die_in(7, DeathNotes::kHang), 0u);
  EXPECT_EQ(restart(), 0u);  // A kill elsewhere neither counts nor clears.
  EXPECT_EQ(die_in(7), 7u);
  EXPECT_THAT(reason_, ::testing::EndsWith("by SIGSEGV"));
}

TEST_F(DeathNotesTest, TheStartAfterAHoldTriesOnce) {
  restart();
  die_in(7);
  ASSERT_EQ(die_in(7), 7u);
  EXPECT_EQ(restart(), 0u);
  EXPECT_EQ(die_in(7, DeathNotes::kHang), 7u);
  EXPECT_THAT(reason_, ::testing::HasSubstr("hung there"));
  notes_->renew_hold(RoundNum(7));
  EXPECT_EQ(restart(), 7u);
  notes_->forget_up_to(RoundNum(6));
  EXPECT_TRUE(has_file());
  notes_->forget_up_to(RoundNum(7));
  EXPECT_FALSE(has_file());
}

// As with two groups.
TEST_F(DeathNotesTest, AHoldOutlastsWhatAnotherNodeDoesToTheProcess) {
  restart();
  die_in(7);
  ASSERT_EQ(die_in(7), 7u);
  DeathNotes other;
  ASSERT_FALSE(other.open(path_ + "-other").has_value());
  EXPECT_EQ(other.note_death(RoundNum(3), SIGABRT), 0);
  EXPECT_EQ(restart(), 7u);
  other.note_hang(RoundNum(3));
  EXPECT_EQ(restart(), 7u);
  EXPECT_TRUE(other.order_hold(RoundNum(3)).ok());
  EXPECT_EQ(restart(), 7u);
  notes_->forget_up_to(RoundNum(7));
  EXPECT_FALSE(has_file());
  EXPECT_EQ(other.note_death(RoundNum(3), SIGABRT), 0);
  EXPECT_FALSE(has_file());
  std::filesystem::remove(path_ + "-other");
}

TEST_F(DeathNotesTest, AGroupThatResumesInTheSameProcessStillHolds) {
  restart();
  die_in(7);
  ASSERT_EQ(die_in(7), 7u);
  notes_.reset();
  used_holds::renew_at(path_);
  EXPECT_EQ(restart(), 7u);
  notes_->forget_up_to(RoundNum(7));
  ASSERT_FALSE(has_file());
  used_holds::renew_at(path_);
  EXPECT_EQ(restart(), 0u);
}

// Whatever a reader can see, the end of the process can leave behind.
TEST_F(DeathNotesTest, ANoteIsNeverEmptyWhileItIsReplaced) {
  ASSERT_EQ(write_note(path_.c_str(), "7 2 11 1\n"), 0);
  auto writes = std::async(std::launch::async, [this] {
    for (int i = 0; i < 500; ++i) write_note(path_.c_str(), i % 2 ? "7 1 6 1\n" : "7 2 11 1\n");
  });
  while (writes.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
    ASSERT_GT(std::filesystem::file_size(path_), 0u);
  EXPECT_EQ(std::filesystem::file_size(path_), 8u);
}

TEST_F(DeathNotesTest, ASlowEntryLeavesTheNotesAsTheyWere) {
  restart();
  die_in(7);
  notes_->note_hang(RoundNum(5));
  notes_->take_back(RoundNum(5));
  restart();
  ASSERT_EQ(die_in(7), 7u);
  ASSERT_TRUE(notes_->order_hold(RoundNum(7)).ok());
  notes_->take_back(RoundNum(7));
  EXPECT_FALSE(has_file());
}

TEST_F(DeathNotesTest, AnOrderHoldsAtOnceButNotForAnotherProgram) {
  restart();
  ASSERT_TRUE(notes_->order_hold(RoundNum(7)).ok());
  EXPECT_EQ(restart(), 7u);
  for (const char* const content : {"7 2 11 12345\n", "7 2", "", "\xff"}) {
    std::ofstream(path_) << content;
    EXPECT_EQ(restart(), 0u) << content;
  }
}

TEST_F(DeathNotesTest, SaysWhyItCannotWrite) {
  DeathNotes notes;
  EXPECT_FALSE(notes.order_hold(RoundNum(7)).ok());
  EXPECT_FALSE(notes.open(path_ + "/missing").has_value());
  EXPECT_EQ(notes.note_death(RoundNum(7), SIGABRT), ENOENT);
  EXPECT_TRUE(notes.order_hold(RoundNum(7)).ok());
  EXPECT_THAT(notes.settle().ToString(), ::testing::HasSubstr("No such file"));
}

// Opening a pipe blocks until it has a reader.
TEST_F(DeathNotesTest, ADiskThatHangsBlocksNoCaller) {
  restart();
  ASSERT_EQ(::mkfifo(path_.c_str(), 0600), 0);
  notes_->note_hang(RoundNum(7));
  std::uint64_t round = 0;
  std::ifstream(path_) >> round;
  EXPECT_EQ(round, 7u);
  EXPECT_TRUE(notes_->settle().ok());
}

void abort_under_two_handlers() {
  (void)std::signal(SIGABRT, [](int) { std::_Exit(42); });
  intercept_fatal_signals([](int) { (void)!::write(STDERR_FILENO, "noted", 5); });
  std::abort();
}

TEST(FatalSignalsDeathTest, TheEarlierHandlerStillRuns) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_EXIT(abort_under_two_handlers(), ::testing::ExitedWithCode(42), "noted");
}

}  // namespace
}  // namespace synod::watch

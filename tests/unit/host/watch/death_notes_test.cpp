// A test ends a process by destroying its notes without closing them, as a kill does.
#include "host/watch/death_notes.hpp"

#include <unistd.h>

#include <deque>
#include <filesystem>
#include <fstream>

#include <gmock/gmock.h>

namespace synod::watch {
namespace {

constexpr Incarnation kNotedJournal(std::uint64_t{7} << 48);
constexpr FoundStorage kAfterCrash{kNotedJournal, false, true};
constexpr FoundStorage kAfterStop{kNotedJournal, true, true};

class DeathNotesTest : public ::testing::Test {
 protected:
  DeathNotesTest() {
    std::filesystem::create_directory(folder_);
    shared_path_ = CallFile::shared_path_of(folder_).value();
    start({});
  }
  void TearDown() override {
    std::filesystem::remove_all(folder_);
    std::filesystem::remove(shared_path_);
  }

  // Returns the round before which the new process holds, or 0.
  std::uint64_t start(const FoundStorage& storage = kAfterCrash) {
    found_ = notes_.emplace().open(folder_, std::nullopt, storage).value();
    notes_->belong_to(kNotedJournal);
    return found_.earlier.hold.value_or(EntryHold()).round.value();
  }
  std::uint64_t die_in(std::uint64_t round, StallPlace kind = StallPlace::kApply) {
    found_.whereabouts->places[0] = Whereabouts::pack(kind, round);
    return start();
  }
  std::uint64_t stop_and_start(std::uint64_t journaled = 0) {
    (void)notes_->close(RoundNum(journaled));
    return start(kAfterStop);
  }

  std::string folder_ = ::testing::TempDir() + "synod-notes-" + std::to_string(::getpid());
  std::string shared_path_;
  std::optional<DeathNotes> notes_;
  DeathNotes::Findings found_;
};

TEST_F(DeathNotesTest, OnlyTwoDeathsInOneEntryCauseAHold) {
  EXPECT_EQ(die_in(4), 0u);
  EXPECT_THAT(found_.ended_in, ::testing::ElementsAre(Whereabouts::pack(StallPlace::kApply, 4)));
  EXPECT_EQ(die_in(5), 0u);
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(4));
  EXPECT_EQ(start(), 0u) << "Another group may end the process in between.";
  EXPECT_EQ(die_in(5), 5u);
  EXPECT_EQ(found_.earlier.hold.value().kind, FailureKind::kDied);
}

TEST_F(DeathNotesTest, AHoldOutlastsAnEarlyKillButNotARestart) {
  die_in(5);
  die_in(5);
  EXPECT_EQ(start(), 5u);
  EXPECT_EQ(stop_and_start(4), 0u);
  EXPECT_EQ(die_in(5), 5u) << "One further death is enough.";
  notes_->use_up_holds();
  EXPECT_EQ(start(), 0u);
}

TEST_F(DeathNotesTest, AnOrderOutlastsARestartUnlessTheEntryEnds) {
  notes_->note_hang(RoundNum(5));
  ASSERT_TRUE(notes_->order_hold(RoundNum(5)).ok());
  EXPECT_EQ(stop_and_start(4), 5u);
  EXPECT_EQ(found_.earlier.hold.value().kind, FailureKind::kHangs);
  notes_->acquit(RoundNum(5));
  EXPECT_EQ(start(), 0u);
}

TEST_F(DeathNotesTest, OnlyCallsThatANodeCanDoWithoutAreAvoided) {
  using enum StallPlace;
  for (const StallPlace kind : {kSave, kDigest, kLoad, kVoter, kAnswer}) {
    die_in(0, kind);
    EXPECT_FALSE(notes_->avoids(kind));
    EXPECT_EQ(die_in(0, kind), 0u);
    EXPECT_EQ(notes_->avoids(kind), kind == kSave || kind == kDigest) << kind;
  }
}

TEST_F(DeathNotesTest, TheAppliedRoundIsKeptUntilTheJournalHasIt) {
  found_.whereabouts->set_applied(RoundNum(6));
  start();
  stop_and_start(5);
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(6));
  EXPECT_TRUE(found_.earlier.knows_all_applied);
  (void)notes_->close(RoundNum(6));
  EXPECT_FALSE(std::filesystem::exists(shared_path_));
  start(kAfterStop);
  EXPECT_TRUE(found_.earlier.knows_all_applied);
  EXPECT_TRUE(std::filesystem::is_empty(folder_));
}

TEST_F(DeathNotesTest, NotesThatWereAheadOfTheJournalAreMissedAfterAReboot) {
  found_.whereabouts->set_applied(RoundNum(6));
  (void)notes_->close(RoundNum(5));
  std::filesystem::remove(shared_path_);
  start(kAfterStop);
  EXPECT_FALSE(found_.earlier.knows_all_applied);
}

TEST_F(DeathNotesTest, NotesProveNothingBesideAJournalThatIsNotFresh) {
  start();
  ASSERT_TRUE(found_.earlier.knows_all_applied);
  start({.incarnation = kNotedJournal, .was_closed = false, .is_fresh = false});
  EXPECT_FALSE(found_.earlier.knows_all_applied);
  start();
  EXPECT_FALSE(found_.earlier.knows_all_applied);
}

TEST_F(DeathNotesTest, VolumesThatDifferOnlyInTheirNumbersShareNoNotes) {
  std::ofstream(folder_ + "/lock") << "0123456789abcdef\n";
  EXPECT_NE(CallFile::shared_path_of(folder_).value(), shared_path_);
}

TEST_F(DeathNotesTest, LostNotesProveNothingUntilTheNodeHasCaughtUp) {
  std::filesystem::remove(shared_path_);
  start();
  EXPECT_FALSE(found_.earlier.knows_all_applied);
  stop_and_start();
  EXPECT_FALSE(found_.earlier.knows_all_applied);
  notes_->note_caught_up();
  start();
  EXPECT_TRUE(found_.earlier.knows_all_applied);
}

TEST_F(DeathNotesTest, WhereSharedMemoryDoesNotLastTheDirectoryTakesTheNotes) {
  for (const std::uint64_t held : {0, 0, 5}) {
    std::filesystem::remove(shared_path_);
    EXPECT_EQ(die_in(5), held);
  }
  notes_->note_caught_up();
  std::filesystem::copy_file(folder_ + "/calls", folder_ + "/copy");
  std::filesystem::rename(folder_ + "/copy", folder_ + "/calls");
  start();
  EXPECT_FALSE(found_.earlier.knows_all_applied) << "A copy may be older than the last process.";
}

TEST_F(DeathNotesTest, DamagedNotesAndThoseOfAnotherJournalCountForNothing) {
  found_.whereabouts->applied = 9;
  start();
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(0));
  EXPECT_FALSE(found_.earlier.knows_all_applied);
  found_.whereabouts->set_applied(RoundNum(4));
  die_in(5);
  die_in(5);
  EXPECT_EQ(start({Incarnation(std::uint64_t{8} << 48), true}), 0u);
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(0));
}

TEST_F(DeathNotesTest, ALinkInSharedMemoryIsNotFollowed) {
  (void)notes_->close(RoundNum(0));
  std::filesystem::create_symlink(folder_ + "/target", shared_path_);
  start(kAfterStop);
  EXPECT_FALSE(std::filesystem::exists(folder_ + "/target"));
  EXPECT_TRUE(std::filesystem::exists(folder_ + "/calls"));
}

TEST_F(DeathNotesTest, AProcessWithoutNotesLeavesNoProof) {
  notes_.reset();
  DeathNotes::go_without(folder_, kAfterCrash);
  start(kAfterStop);
  EXPECT_FALSE(found_.earlier.knows_all_applied);
}

TEST_F(DeathNotesTest, AProcessThatCannotOpenItsNotesLeavesNoProof) {
  notes_.reset();
  // A file with a second name is refused, and so is a symbolic link.
  const std::string second_name = shared_path_ + "-linked";
  std::filesystem::create_hard_link(shared_path_, second_name);
  std::filesystem::create_symlink(folder_ + "/target", folder_ + "/calls");
  EXPECT_FALSE(DeathNotes().open(folder_, std::nullopt, kAfterCrash).ok());
  std::filesystem::remove(second_name);
  start();
  EXPECT_FALSE(found_.earlier.knows_all_applied);
}

TEST_F(DeathNotesTest, SharedNotesThatAProcessCouldNotUseStayUnused) {
  const std::string second_name = shared_path_ + "-linked";
  std::filesystem::create_hard_link(shared_path_, second_name);
  start();
  found_.whereabouts->set_applied(RoundNum(6));
  std::filesystem::remove(second_name);
  start();
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(6));
}

TEST_F(DeathNotesTest, NotesInTheDirectoryThatAProcessCouldNotUseStayUnused) {
  std::filesystem::remove(shared_path_);
  start();
  notes_->note_caught_up();
  std::filesystem::create_hard_link(folder_ + "/calls", folder_ + "/linked");
  start(kAfterStop);
  EXPECT_FALSE(found_.earlier.knows_all_applied);
  found_.whereabouts->set_applied(RoundNum(6));
  std::filesystem::remove(folder_ + "/linked");
  start();
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(6));
}

TEST_F(DeathNotesTest, ANoteOfRelease03SaysWhatWasApplied) {
  std::filesystem::remove(shared_path_);
  std::ofstream(folder_ + "/deaths") << "7 2 6 12345\n";
  EXPECT_EQ(start(), 0u) << "Another program wrote it.";
  start();
  EXPECT_EQ(found_.earlier.applied_before, RoundNum(6));
  EXPECT_FALSE(found_.earlier.knows_all_applied) << "No mark vouches for that release's runs.";
  EXPECT_FALSE(std::filesystem::exists(folder_ + "/deaths"));
}

TEST_F(DeathNotesTest, GroupsShareOneFileAndUseErasedSlotsAgain) {
  constexpr std::uint64_t kGroups = 1023;  // With group 0, they fill two mappings.
  for (const std::uint64_t life : {0, 1}) {
    start();
    std::deque<DeathNotes> groups(kGroups);
    for (std::uint64_t id = 1; id <= kGroups; ++id) {
      const DeathNotes::Findings found = groups[id - 1].open(folder_, id, kAfterCrash).value();
      EXPECT_EQ(found.earlier.applied_before, RoundNum(life * id));
      found.whereabouts->set_applied(RoundNum(id));
    }
  }
  DeathNotes::erase(folder_, 3);
  EXPECT_EQ(DeathNotes().open(folder_, 5000, kAfterCrash).value().earlier.applied_before,
            RoundNum(0));
  EXPECT_EQ(std::filesystem::file_size(shared_path_), (kGroups + 1) * sizeof(CallSlot));
}

TEST_F(DeathNotesTest, AGroupThatResumesInTheSameProcessStillHolds) {
  std::optional<DeathNotes> group;
  const auto holds = [&] {
    return group.emplace().open(folder_, 3, kAfterStop).value().earlier.hold.has_value();
  };
  ASSERT_FALSE(holds());
  ASSERT_TRUE(group->order_hold(RoundNum(5)).ok());
  for (int resume = 0; resume < 2; ++resume) {
    EXPECT_TRUE(holds());
    (void)group->close(RoundNum(4));
  }
  start();
  EXPECT_FALSE(holds());
}

}  // namespace
}  // namespace synod::watch

// `synod recover` meets a flipped bit anywhere in a directory, and says what may be lost.
#include "tools/journal/recover.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>

#include <synod/journal.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/survivors.hpp"
#include "unit/journal/posix_support.hpp"
#include "unit/tools/recovery_sources.hpp"

namespace synod::testing {
namespace {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using Sources = std::vector<std::string>;

class KeptOutput final : public tools::Output {
 public:
  void write(Stream /*stream*/, std::string_view more) override { text += more; }
  void set(tools::Fields /*fields*/) override {}
  void add(const char* /*list*/, tools::Fields /*fields*/) override {}

  std::string text;
};

// As a start does with a damaged journal.
void set_aside(const std::string& directory) {
  for (const fs::path& file : std::vector<fs::path>(fs::directory_iterator(directory), {})) {
    const std::string name = file.filename();
    if (name != "lock") fs::rename(file, fs::path(directory) / ("damaged-1-" + name));
  }
}

// Runs `check` with one flipped bit at a time. The step is shorter than any header or batch.
void for_each_flip(const std::string& directory, const std::function<void()>& check) {
  constexpr std::size_t kStep = 11;
  for (const fs::directory_entry& each : fs::directory_iterator(directory)) {
    std::fstream file(each.path(), std::ios::in | std::ios::out | std::ios::binary);
    const std::string sound(std::istreambuf_iterator<char>(file), {});
    const std::size_t end = std::min(sound.size(), sound.find_last_not_of('\0') + 4 * kStep);
    for (std::size_t at = 0; at < end && !::testing::Test::HasFailure(); at += kStep) {
      SCOPED_TRACE(each.path().string() + ", byte " + std::to_string(at));
      file.seekp(std::streamoff(at)).put(char(sound[at] ^ (1 << at % 8))).flush();
      check();
      file.seekp(std::streamoff(at)).put(sound[at]).flush();
    }
  }
}

// One letter for each entry of the new cluster, or else the refusal.
std::string recovered_log(const Sources& sources) {
  KeptOutput output;
  tools::Survivors survivors(output);
  for (const std::string& source : sources) {
    if (const absl::Status added = survivors.add(source); !added.ok()) return added.ToString();
  }
  const protocol::Salvage::Result result = survivors.finish(NodeId(1));
  return result.refusal.empty() ? letters_in(result.memory.records) : result.refusal;
}

std::string report_on(const Sources& sources) {
  KeptOutput output;
  EXPECT_EQ(recover_cluster(sources, std::nullopt, std::nullopt, output), absl::OkStatus());
  return output.text;
}

class RecoverTest : public ::testing::Test {
 protected:
  // The first batch is a checkpoint if there is a snapshot.
  std::string journal(std::uint64_t node, const std::vector<std::vector<Record>>& batches,
                      const SnapshotPtr& snapshot = nullptr) {
    std::string directory = folder_.path() + "/" + std::to_string(++directories_);
    Disk disk(directory);
    Journal written(disk.files(),
                    {.cluster = ClusterId(7), .node = NodeId(node), .segment_bytes = 4096});
    EXPECT_TRUE(disk.wait<absl::StatusOr<Loaded>>([&](auto done) { written.load(done); }).ok());
    for (const std::vector<Record>& records : batches) {
      const bool is_checkpoint = snapshot != nullptr && &records == &batches.front();
      const WriteBatch batch{records, is_checkpoint, is_checkpoint ? snapshot->round : RoundNum()};
      EXPECT_TRUE(
          disk.wait<absl::Status>([&](auto done) { (void)written.write(batch, done); }).ok());
    }
    if (snapshot == nullptr) return directory;
    EXPECT_TRUE(
        disk.wait<absl::Status>([&](auto done) { written.save(as_part(snapshot), done); }).ok());
    return directory;
  }
  std::string backup(const SnapshotPtr& snapshot) {
    return journal(1, {founder(1)}, snapshot) + "/" +
           journal_format::snapshot_name(snapshot->round);
  }
  static std::vector<Record> founder(std::uint64_t node) {
    return {IdentityRecord{incarnation_of(node)}, GenesisRecord{three_founders()}};
  }
  // Only this node has round 7. It has accepted the entry twice, so no single flip takes it.
  std::string node_with_stub(std::vector<RoundNum> voided = {}) {
    return journal(3,
                   {founder(3),
                    {acceptance(6, 1, 'f')},
                    {CommitMarkRecord{RoundNum(6)}, acceptance(7, 1, 'g')},
                    {acceptance(7, 2, 'g')},
                    {}},
                   stub_of(5, std::move(voided)));
  }
  // It has replaced a lost disk, so it has no vote for the founding, and it has no snapshot yet.
  std::string node_that_joined(Incarnation leader) {
    return journal(3, {{IdentityRecord{incarnation_of(9)}},
                       {GenesisRecord{three_founders()}},
                       {acceptance(1, 1, 'a', leader)},
                       {acceptance(2, 1, 'b', leader)},
                       {acceptance(2, 2, 'b', leader)},
                       {}});
  }

 private:
  TemporaryDirectory folder_;
  int directories_ = 0;
};

TEST_F(RecoverTest, NoFlippedBitInAJournalWithAStubPreventsTheRecovery) {
  const std::string saved = backup(whole_snapshot_of(5));
  const std::string other = journal(1, {founder(1), {acceptance(6, 1, 'f')}, {}}, stub_of(5));
  for (const bool is_set_aside : {false, true}) {
    const std::string victim = node_with_stub();
    if (is_set_aside) set_aside(victim);
    for_each_flip(victim, [&] { EXPECT_EQ(recovered_log({victim, other, saved}), "fg"); });
  }
}

TEST_F(RecoverTest, NoFlippedBitInAJournalWithoutASnapshotPreventsTheRecovery) {
  const std::string other = journal(1, {founder(1), {acceptance(1, 1, 'a')}, {}});
  const std::string victim = node_that_joined(incarnation_of(1));
  set_aside(victim);
  for_each_flip(victim, [&] {
    EXPECT_EQ(recovered_log({victim, other}), "ab");
    EXPECT_EQ(recovered_log({other, victim}), "ab");
  });
}

TEST_F(RecoverTest, AJournalThatNamesNoClusterAndSharesNoIncarnationIsRefused) {
  const std::string other = journal(1, {founder(1), {acceptance(1, 1, 'a')}, {}});
  const std::string stranger = journal(
      3, {{IdentityRecord{incarnation_of(9)}}, {acceptance(2, 1, 'x', incarnation_of(8))}, {}});
  EXPECT_THAT(recovered_log({other, stranger}),
              HasSubstr(stranger + ": journal: it no longer says which cluster"));
}

TEST_F(RecoverTest, AStubTellsOfVoidRoundsAndOfCommittedOnes) {
  const std::string victim = node_with_stub({RoundNum(3)});
  EXPECT_THAT(recovered_log({victim, backup(whole_snapshot_of(5))}),
              HasSubstr("has applied round 3, which an operator has skipped"));
  // The checkpoint of this stub is not in the log, which therefore seems to be complete.
  const std::string behind = journal(1, {founder(1), {acceptance(1, 1, 'a')}, {}});
  const std::string name = journal_format::snapshot_name(RoundNum(5));
  fs::copy(fs::path(journal(1, {founder(1)}, stub_of(5))) / name, fs::path(behind) / name);
  EXPECT_THAT(report_on({behind}), HasSubstr("Rounds 2 to 5 were committed, and are missing"));
}

TEST_F(RecoverTest, TheReportAsksForMoreDirectoriesOnlyIfAMemberIsMissing) {
  const std::string first = journal(1, {founder(1), {acceptance(1, 1, 'a')}, {}});
  const std::string second = journal(2, {founder(2), {acceptance(1, 1, 'a')}, {}});
  const std::string third = journal(3, {founder(3), {acceptance(1, 1, 'a')}, {}});
  const auto asks = HasSubstr("Add those of other members");
  const auto mourns = HasSubstr("Later entries are gone");
  EXPECT_THAT(report_on({first, second}),
              AllOf(HasSubstr("hold every acknowledged entry"), Not(asks), Not(mourns)));
  set_aside(second);
  set_aside(third);
  EXPECT_THAT(report_on({first, second}), AllOf(asks, mourns));
  EXPECT_THAT(report_on({first, second, third}),
              AllOf(HasSubstr("directories of all members are given"), Not(asks), Not(mourns)));
  EXPECT_THAT(report_on({backup(whole_snapshot_of(5))}), AllOf(Not(asks), mourns));
}

// The state spans several reads, and no two of them have the same bytes.
SnapshotPtr long_snapshot_of(std::uint64_t round) {
  Bytes state(5'000'003);
  for (std::size_t at = 0; at < state.size(); ++at) state[at] = std::byte(at % 251 + round);
  return snapshot_ending_in(state, RoundNum(round), {});
}

TEST_F(RecoverTest, TheNewJournalHasTheStateOfTheNewestSnapshot) {
  const std::string fifth = backup(long_snapshot_of(5));
  const std::string sixth = backup(long_snapshot_of(6));
  const std::string node = fs::path(sixth).parent_path();
  for (const Sources& sources : {Sources{sixth}, Sources{fifth, sixth}, Sources{sixth, fifth},
                                 Sources{fifth, node}, Sources{node, fifth}}) {
    const TemporaryDirectory into;
    KeptOutput output;
    ASSERT_EQ(recover_cluster(sources, into.path(), std::nullopt, output), absl::OkStatus());
    const auto written = read_backup(into.path() + "/" + journal_format::snapshot_name(RoundNum(6)),
                                     BackupUse::kLoad);
    ASSERT_EQ(written.status(), absl::OkStatus());
    const protocol::SnapshotHead head = *protocol::head_of(*written->snapshot);
    EXPECT_TRUE(head.membership.genesis.survivor.has_value());
    EXPECT_TRUE(written->snapshot->bytes == protocol::with_head(*long_snapshot_of(6), head)->bytes);
  }
}

TEST_F(RecoverTest, ABackupThatChangesAfterItsCheckMakesNoWholeJournal) {
  const std::string path = backup(long_snapshot_of(5));
  KeptOutput output;
  tools::Survivors survivors(output, BackupUse::kHead);
  ASSERT_EQ(survivors.add(path), absl::OkStatus());
  std::fstream(path, std::ios::in | std::ios::out | std::ios::binary).seekp(1'000'000) << "rot";

  const TemporaryDirectory into;
  Disk disk(into.path());
  const absl::Status status =
      write_new_journal(disk, {.cluster = ClusterId(7), .node = NodeId(1)},
                        survivors.finish(NodeId(1)).memory, survivors.state());
  EXPECT_THAT(status.message(), HasSubstr(path + ": is damaged, its checksum is wrong"));
  EXPECT_FALSE(fs::exists(into.path() + "/" + journal_format::snapshot_name(RoundNum(5))));
}

TEST_F(RecoverTest, AReadThatFailsAfterTheFirstPassIsNoDamage) {
  Disk disk(journal(1, {founder(1), std::vector<Record>(5000, acceptance(1, 1, 'a')), {}}));
  const auto fail = [](auto /*begin*/) -> absl::StatusOr<Bytes> {
    return absl::UnavailableError("gone");
  };
  const auto image = disk.wait<absl::StatusOr<journal_format::Image>>([&](auto done) {
    journal_format::read_image(disk.files(), done, journal_format::ImageFor::kCheck, fail);
  });
  ASSERT_EQ(image.status(), absl::OkStatus());
  (void)image->scan(image->in_place);
  EXPECT_EQ(image->failure, absl::UnavailableError("gone"));
}

}  // namespace
}  // namespace synod::testing

// The life of groups, and what they cost.
#include <malloc.h>

#include <algorithm>

#include "groups/journal/replay.hpp"
#include "unit/groups/journal/machine.hpp"
#include "unit/journal/posix_support.hpp"

namespace synod::testing {
namespace {

class SharedJournalTest : public ::testing::Test, public Machine {
 protected:
  void begin(std::uint64_t segment_bytes = 4096) {
    options.journal.segment_bytes = segment_bytes;
    EXPECT_EQ(restart().memory, MemoryKind::kAbsent);
  }
  static void record(const char* figure, std::uint64_t value) {
    RecordProperty(figure, std::to_string(value));
  }
};

TEST_F(SharedJournalTest, RefusesWhatTheGroupsStateForbids) {
  begin();
  EXPECT_TRUE(absl::IsNotFound(journal->open(1).status()));
  EXPECT_TRUE(absl::IsNotFound(remove(1)));
  journal->create(1, GroupPast::kNone, [](const absl::Status&) {});
  EXPECT_TRUE(absl::IsAlreadyExists(create(1)));
  EXPECT_TRUE(absl::IsAlreadyExists(create(1)));
  (void)storage(1);
  EXPECT_TRUE(absl::IsFailedPrecondition(journal->open(1).status()));
  EXPECT_TRUE(absl::IsFailedPrecondition(await([&](auto done) { journal->remove(1, done); })));
  storages.clear();
  journal->remove(1, [](const absl::Status&) {});
  EXPECT_TRUE(absl::IsFailedPrecondition(journal->open(1).status()));
  EXPECT_TRUE(absl::IsFailedPrecondition(remove(1)));
  EXPECT_TRUE(journal->groups().empty());
}

TEST_F(SharedJournalTest, NeedsAnIncarnation) {
  begin();
  SharedJournal other(*files, [this](auto work) { loop.post(std::move(work)); }, {});
  const auto loaded = await<absl::StatusOr<Loaded>>([&](auto done) { other.load(done); });
  EXPECT_TRUE(absl::IsInvalidArgument(loaded.status()));
}

TEST_F(SharedJournalTest, ALoadAndARemovalWaitForWhatAClosedGroupHasBegun) {
  begin();
  populate(1, 1, {kIdentity});
  const auto dropped = [](const absl::Status&) { ADD_FAILURE() << "the group is closed"; };
  const WriteBatch batch = batch_of({promise(1)});
  (void)storage(1).write(batch, dropped);
  storage(1).save(snapshot(1, kLarge), dropped);
  const Loaded loaded = load(1);
  EXPECT_EQ(loaded.records.size(), 2u);
  EXPECT_EQ(loaded.snapshot, (SavedSnapshot{RoundNum(1), kLarge}));
  storage(1).save(snapshot(2, kLarge), dropped);
  ASSERT_TRUE(remove(1).ok());
  EXPECT_TRUE(names("group-").empty());
}

TEST_F(SharedJournalTest, AnAnswerMayCloseTheJournal) {
  begin();
  journal->create(1, GroupPast::kNone, [this](const absl::Status&) { journal.reset(); });
  EXPECT_TRUE(absl::IsAborted(create(2)));
  restart();
  EXPECT_EQ(journal->groups(), (std::vector<std::uint64_t>{1, 2}));
}

TEST_F(SharedJournalTest, ACancelledSnapshotLeavesNoFile) {
  begin();
  populate(1, 1, {kIdentity});
  SnapshotPart part = snapshot(1, kLarge);
  part.is_last = false;
  ASSERT_TRUE(save(1, part).ok());
  EXPECT_EQ(names("group-").size(), 1u);
  ASSERT_TRUE(save(1, {}).ok());
  EXPECT_TRUE(names("group-").empty());
}

TEST_F(SharedJournalTest, ReadsFromAFileAndFromMemoryCompleteInOrder) {
  begin();
  populate(1, 1, {kIdentity});
  ASSERT_TRUE(save(1, snapshot(1, kLarge)).ok());
  storage(1).hold({RoundNum(1)});
  ASSERT_TRUE(save(1, snapshot(2, kSmall)).ok());
  std::string order;
  disk.faults().hung = true;
  for (const std::uint64_t round : {1, 2}) {
    storage(1).read({RoundNum(round), 0, 1}, [&](const auto& read) { order += read->text(); });
  }
  loop.run();
  disk.faults().hung = false;
  disk.wake();
  loop.run();
  EXPECT_EQ(order, "\1\2");
  storage(1).hold({});
  loop.run();
  EXPECT_TRUE(names("group-").empty());
}

// 1. A compaction begins. 2. Write 2, a checkpoint and a large snapshot become durable, so the
// compaction leaves out write 1. 3. The snapshot is lost.
TEST(GroupTable, ChoosesTheGroupsThatWereIdleForAWholeEpochAndWouldShrink) {
  namespace format = groups::shared_format;
  format::GroupTable table;
  for (std::uint64_t group = 1; group <= 5; ++group) {
    table.apply(format::make_item({format::ItemKind::kCreation, group, 2 * group}));
    table.find(group)->is_open = true;
    format::Item write =
        format::make_item({format::ItemKind::kWrite, group, 2 * group + 1, 1}, Bytes(50'000));
    write.epoch = group == 1 ? 2 : 1;
    table.apply(std::move(write));
  }
  table.apply(*table.find(2), SavedSnapshot{RoundNum(1), 100'000});
  using Groups = std::vector<std::uint64_t>;
  EXPECT_EQ(table.choose_idle(2), Groups{});
  EXPECT_EQ(table.choose_idle(3), (Groups{3, 4, 5}));
  EXPECT_EQ(table.choose_idle(4), Groups{1});
}

TEST(GroupTable, LeftOverWritesDoNotPassForAWholeHistory) {
  namespace format = groups::shared_format;
  format::GroupTable table;
  table.apply(format::make_item({format::ItemKind::kCreation, 7, 1}));
  table.apply(format::make_item({format::ItemKind::kWrite, 7, 3, 2}));
  table.apply(format::make_item({format::ItemKind::kCheckpoint, 7, 4, 3, RoundNum(5)}));
  EXPECT_EQ(table.find(7)->lost_round(), RoundNum(5));
}

// The examples of docs/formats/shared-journal.md.
TEST(SharedJournalFormat, ItemsHaveTheDocumentedBytes) {
  using namespace std::string_view_literals;
  namespace format = groups::shared_format;
  format::EncodedWrite mark(batch_of({CommitMarkRecord{RoundNum(2)}}));
  EXPECT_EQ(format::make_item({format::ItemKind::kWrite, 7, 300, 4}, std::move(mark)).bytes.text(),
            "\x03\x07\xac\x02\x04\x00\x05\x02"sv);
  EXPECT_EQ(format::make_item(9, format::JournalHeader{3, 2, 0, 8, true}).bytes.text(),
            "\x00\x00\x09\x00\x00\x01\x03\x02\x00\x08\x01"sv);
}

TEST(SharedJournalFormat, AStartRefusesAnItemThatItDoesNotKnow) {
  using namespace std::string_view_literals;
  for (const std::string_view item :
       {"\x07\x01\x01\x00\x00"sv, "\x03\x01"sv, "\x00\x00\x01\x00\x00\x02\x00\x00\x00\x00\x00"sv}) {
    Entry entry;
    entry.payload = Payload::copy_of(item);
    groups::shared_format::GroupTable table;
    const auto replayed = replay({kIdentity, AcceptedRecord{{RoundNum(1), {}, entry}}}, table);
    EXPECT_TRUE(absl::IsFailedPrecondition(replayed.status()));
  }
}

TEST_F(SharedJournalTest, AThousandWritesShareOneSync) {
  begin(1 << 20);
  populate(1, 1000, {kIdentity});
  const std::uint64_t syncs = disk.syncs();
  const WriteBatch batch = batch_of({accepted(1, 100)});
  int written = 0;
  for (auto& [group, each] : storages) {
    (void)each->write(batch, [&](const absl::Status& status) { written += status.ok() ? 1 : 0; });
  }
  loop.run();
  EXPECT_EQ(written, 1000);
  EXPECT_EQ(disk.syncs(), syncs + 1);
  for (auto& [group, each] : storages) {
    each->mark_durable();
    loop.run();
  }
  EXPECT_EQ(disk.syncs(), syncs + 3) << "the mark, and the inventory";
}

TEST_F(SharedJournalTest, ItsSizeFollowsTheLiveDataWithOneBusyGroupAmongAThousand) {
  constexpr std::uint64_t kSegment = 64 << 10;
  constexpr std::uint64_t kEntry = 20'000;
  constexpr std::uint64_t kEntries = 1000;
  begin(kSegment);
  const std::vector<Record> records = {kIdentity, accepted(1, 1000)};
  populate(0, 1001, records);
  const std::uint64_t live = journal->status().live_bytes;
  std::uint64_t largest = 0;
  const std::uint64_t written_before = storage(0).write_status().bytes;
  for (std::uint64_t entry = 0; entry < kEntries; ++entry) {
    ASSERT_TRUE(write(0, batch_of({accepted(entry + 1, kEntry)})).ok());
    ASSERT_TRUE(save(0, snapshot(entry + 1, kSmall)).ok());
    const WriteBatch checkpoint = checkpoint_of(entry + 1, {kIdentity});
    (void)storage(0).write(checkpoint, [](const absl::Status&) {});
    while (loop.step()) largest = std::max(largest, disk.used());
  }
  const groups::SharedJournalStatus status = journal->status();
  record("live", live);
  record("largest", largest);
  record("copied", status.copied_bytes);
  record("written", storage(0).write_status().bytes - written_before);
  EXPECT_LT(largest, 4 * live + 10 * kSegment);
  EXPECT_LT(status.copied_bytes, kEntries * kEntry * 11 / 10);
  restart();
  for (std::uint64_t group = 1; group <= 1000; ++group) ASSERT_TRUE(load(group).records == records);
}

TEST_F(SharedJournalTest, ALargeSnapshotFreesTheLogWithoutAFurtherWrite) {
  begin();
  populate(1, 1, {kIdentity});
  for (std::uint64_t round = 1; round <= 100; ++round) {
    ASSERT_TRUE(write(1, batch_of({accepted(round, 1000)})).ok());
  }
  ASSERT_TRUE(write(1, checkpoint_of(100, {kIdentity})).ok());
  ASSERT_TRUE(save(1, snapshot(100, kLarge)).ok());
  EXPECT_LT(journal->status().log_bytes, (3 + options.journal.spare_segments_max) * 4096u);
}

TEST_F(SharedJournalTest, AStartCountsThePaddingOfEarlierLivesAsDead) {
  constexpr std::uint64_t kSegment = 16 << 10;
  disk.set_sector_bytes(512);
  begin(kSegment);
  populate(1, 1, {kIdentity});
  for (std::uint64_t life = 1; life <= 20; ++life) {
    for (int batch = 0; batch < 20; ++batch) ASSERT_TRUE(write(1, batch_of({promise(life)})).ok());
    cut_power();
    restart();
    ASSERT_LE(journal->status().log_bytes, 6 * kSegment) << life;
  }
}

TEST_F(SharedJournalTest, CompactionsDoNotRewriteLargeSnapshots) {
  begin();
  populate(1, 2, {kIdentity});
  ASSERT_TRUE(save(1, snapshot(1, 100'000)).ok());
  churn_until_compacted(2);
  EXPECT_LT(journal->status().copied_bytes, 1000u);
}

TEST_F(SharedJournalTest, ImportsGroupsWithTheirSnapshots) {
  begin();
  const std::vector<Record> records = {kIdentity, accepted(6, 2000)};
  const auto state = std::make_shared<Snapshot>();
  state->round = RoundNum(5);
  state->bytes.resize(kLarge);
  const auto import = [&](std::uint64_t group, const SnapshotPtr& whole) {
    return await([&](auto done) { journal->import(group, records, whole, done); });
  };
  ASSERT_TRUE(import(1, state).ok());
  ASSERT_TRUE(import(2, nullptr).ok());
  EXPECT_TRUE(absl::IsAlreadyExists(import(1, nullptr)));
  EXPECT_TRUE(load(2).records == records);
  cut_power();
  restart();
  EXPECT_TRUE(load(1).records == records);
  EXPECT_EQ(load(1).snapshot, (SavedSnapshot{RoundNum(5), kLarge}));
  EXPECT_EQ(load(2).snapshot, std::nullopt);
}

TEST_F(SharedJournalTest, AStartWithTenThousandGroupsReadsEachByteOnce) {
  begin(4 << 20);
  // With small batches, the journal reads in windows of one size.
  for (int first = 0; first < 10'000; first += 10)
    populate(first, 10, {kIdentity, accepted(1, 2000)});
  close();
  const std::uint64_t windows = disk.used() / (256 << 10);  // What one pass takes.
  const std::uint64_t before = disk.counts().operations;
  restart();
  for (const std::uint64_t group : journal->groups()) ASSERT_EQ(load(group).records.size(), 2u);
  record("windows", windows);
  record("operations", disk.counts().operations - before);
  EXPECT_LT(disk.counts().operations - before, windows * 5 / 4 + 20);
}

// A sanitizer's allocator does not report to mallinfo2().
TEST_F(SharedJournalTest, AnOpenEmptyGroupTakesLessThanTwoKibibytes) {
  begin(1 << 20);
  populate(1, 2000, {kIdentity, GenesisRecord{}, promise(1)});
  close();
  const auto allocated = [] { return ::mallinfo2().uordblks + ::mallinfo2().hblkhd; };
  const std::size_t before = allocated();
  restart();
  for (const std::uint64_t group : journal->groups()) load(group);
  const std::size_t after = allocated();
  record("bytes", (after - before) / 2000);
  EXPECT_LT(after, before + 2000 * 2048);
}

TEST(SharedJournalOnPosix, KeepsAGroupThroughAStartAndCompactions) {
  const TemporaryDirectory directory;
  const WriteBatch first = batch_of({kIdentity, accepted(1, 100)});
  for (std::uint64_t life = 1; life <= 2; ++life) {
    PostedWork work;
    PosixFileSystem files(directory.path(), work.poster());
    SharedJournal journal(files, work.poster(),
                          {{kCluster, kNode, 1 << 16}, Incarnation(life), kSmall});
    std::optional<absl::Status> answer;
    const auto done = [&](absl::Status status) { answer = std::move(status); };
    const auto done_with_result = [&](const auto& result) { done(result.status()); };
    const auto is_answered = [&] { return answer.has_value(); };
    const auto succeeds = [&] {
      work.run_until(is_answered);
      return std::exchange(answer, std::nullopt)->ok();
    };
    journal.load(done_with_result);
    ASSERT_TRUE(succeeds());
    journal.create(life, GroupPast::kNone, done);
    ASSERT_TRUE(succeeds());
    const std::unique_ptr<Storage> own = journal.open(life).value();
    (void)own->write(first, done);
    ASSERT_TRUE(succeeds());
    own->save(snapshot(1, kLarge), done);
    ASSERT_TRUE(succeeds());
    if (life == 1) continue;
    const WriteBatch checkpoint = checkpoint_of(1, {kIdentity, accepted(2, 50'000)});
    for (int i = 0; i < 100 && journal.status().compactions < 2; ++i) {
      (void)own->write(checkpoint, done);
      ASSERT_TRUE(succeeds());
    }
    EXPECT_EQ(journal.status().compactions, 2u);
    const std::unique_ptr<Storage> earlier = journal.open(1).value();
    earlier->load([&](const absl::StatusOr<Loaded>& loaded) {
      EXPECT_TRUE(loaded.ok() && loaded->records == first.records && loaded->snapshot);
      earlier->read({RoundNum(1), 0, kLarge}, done_with_result);
    });
    ASSERT_TRUE(succeeds());
  }
}

}  // namespace
}  // namespace synod::testing

// File: storage_contract.hpp
//
// What every Storage must do, as a GoogleTest suite for your own:
//
//   INSTANTIATE_TEST_SUITE_P(Mine, StorageContract, ::testing::Values(StorageFactory{
//       "mine", true, [] { return std::make_unique<MyStorageUnderTest>(); }}));
//
// inside namespace synod::testing, in one source file. examples/embedding has a whole test.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include <absl/functional/function_ref.h>

#include <synod/snapshot.hpp>
#include <synod/storage.hpp>

namespace synod::testing {

// A storage and whatever it needs to run.
class StorageUnderTest {
 public:
  virtual ~StorageUnderTest() = default;
  [[nodiscard]] virtual Storage& storage() = 0;
  // Runs what was posted to the node's thread, and waits for more, until `done()`.
  virtual void run_until(absl::FunctionRef<bool()> done) = 0;
  // Ends the storage as a process that is killed would, and opens another one in the same place.
  virtual void reopen() = 0;
};

struct StorageFactory {
  std::string name;
  bool durable = true;  // False: it forgets everything when it is reopened.
  std::function<std::unique_ptr<StorageUnderTest>()> make;
};
inline void PrintTo(const StorageFactory& factory, std::ostream* out) { *out << factory.name; }

class StorageContract : public ::testing::TestWithParam<StorageFactory> {
 protected:
  static constexpr Incarnation kMemory = Incarnation(0xabcdef);

  static Record promise(std::uint64_t counter) {
    return PromiseRecord{CoordNum{counter, NodeId(1), kMemory}};
  }
  static Record accepted(std::uint64_t round, std::string_view text) {
    Entry entry;
    entry.id = EntryId{{RoundNum(7), 0}, round};
    entry.kind = EntryKind::kState;
    entry.has_envelope = round % 2 == 0;
    entry.payload = Payload::copy_of(text);
    return AcceptedRecord{{RoundNum(round), CoordNum{1, NodeId(1), kMemory}, entry}};
  }

  Storage& storage() { return under_test_->storage(); }
  void run_until(absl::FunctionRef<bool()> done) { under_test_->run_until(done); }
  void reopen() { under_test_->reopen(); }

  Loaded load() {
    absl::StatusOr<Loaded> result = absl::UnknownError("no answer");
    bool answered = false;
    storage().load([&](absl::StatusOr<Loaded> loaded) {
      result = std::move(loaded);
      answered = true;
    });
    EXPECT_FALSE(answered) << "load() answered inside the call";
    run_until([&] { return answered; });
    EXPECT_TRUE(result.ok()) << result.status();
    return result.ok() ? *std::move(result) : Loaded{};
  }

  absl::Status write(const WriteBatch& batch) {
    absl::Status result;
    bool answered = false;
    const WriteStart start = storage().write(batch, [&](absl::Status status) {
      result = std::move(status);
      answered = true;
    });
    EXPECT_FALSE(answered) << "write() answered inside the call";
    if (start == WriteStart::kPending) run_until([&] { return answered; });
    return result;
  }
  absl::Status write(std::vector<Record> records) {
    return write(WriteBatch{std::move(records), false, RoundNum(0)});
  }

  absl::Status save(std::uint64_t round, std::string_view text, std::uint64_t offset = 0,
                    bool is_last = true) {
    absl::Status result;
    bool answered = false;
    storage().save(part(round, text, offset, is_last), [&](absl::Status status) {
      result = std::move(status);
      answered = true;
    });
    EXPECT_FALSE(answered) << "save() answered inside the call";
    run_until([&] { return answered; });
    return result;
  }
  static SnapshotPart part(std::uint64_t round, std::string_view text, std::uint64_t offset,
                           bool is_last) {
    return {RoundNum(round), offset, Payload::copy_of(text), offset + text.size(), is_last};
  }
  std::string read(std::uint64_t round, std::uint64_t offset, std::uint64_t size) {
    std::optional<std::string> text;
    storage().read({RoundNum(round), offset, size}, [&](absl::StatusOr<Payload> bytes) {
      text = bytes.ok() ? bytes->text() : "failed";
    });
    EXPECT_FALSE(text.has_value()) << "read() answered inside the call";
    run_until([&] { return text.has_value(); });
    return text.value_or("no answer");
  }

  // Reopens the storage, and expects `records`, or nothing if the storage is not durable.
  Loaded expect_after_reopening(const std::vector<Record>& records) {
    reopen();
    Loaded loaded = load();
    if (GetParam().durable) {
      EXPECT_EQ(loaded.memory, MemoryKind::kIntact) << loaded.detail;
      EXPECT_TRUE(loaded.records == records) << loaded.records.size() << " records came back";
    } else {
      EXPECT_EQ(loaded.memory, MemoryKind::kAbsent);
      EXPECT_TRUE(loaded.records.empty());
    }
    return loaded;
  }

  std::unique_ptr<StorageUnderTest> under_test_ = GetParam().make();
};

TEST_P(StorageContract, BeginsWithAbsentMemory) {
  const Loaded loaded = load();
  EXPECT_EQ(loaded.memory, MemoryKind::kAbsent);
  EXPECT_TRUE(loaded.records.empty());
  EXPECT_EQ(loaded.snapshot, std::nullopt);
}

TEST_P(StorageContract, GivesBackEveryRecordInOrder) {
  load();
  const std::vector<Record> first = {IdentityRecord{kMemory}, promise(1), accepted(1, "one")};
  const std::vector<Record> second = {accepted(2, ""), CommitMarkRecord{RoundNum(2)}, promise(2)};
  ASSERT_TRUE(write(first).ok());
  ASSERT_TRUE(write(second).ok());
  std::vector<Record> all = first;
  all.append_range(second);
  expect_after_reopening(all);
}

TEST_P(StorageContract, GoesOnAfterReopening) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}, promise(1)}).ok());
  expect_after_reopening({IdentityRecord{kMemory}, promise(1)});
  if (!GetParam().durable) return;
  ASSERT_TRUE(write({promise(2)}).ok());
  expect_after_reopening({IdentityRecord{kMemory}, promise(1), promise(2)});
}

TEST_P(StorageContract, LeavesTheBatchAlone) {
  load();
  const WriteBatch batch{{IdentityRecord{kMemory}, accepted(1, "text")}, false, RoundNum(0)};
  const std::vector<Record> before = batch.records;
  ASSERT_TRUE(write(batch).ok());
  EXPECT_TRUE(batch.records == before);
}

TEST_P(StorageContract, ACheckpointReplacesWhatWasBefore) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}, accepted(1, "old"), promise(3)}).ok());
  ASSERT_TRUE(save(5, "the state after round 5").ok());
  const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(3), accepted(6, "new")};
  ASSERT_TRUE(write(WriteBatch{needed, true, RoundNum(5)}).ok());
  const Loaded loaded = expect_after_reopening(needed);
  if (!GetParam().durable) return;
  ASSERT_NE(loaded.snapshot, std::nullopt);
  EXPECT_EQ(loaded.snapshot->round, RoundNum(5));
  EXPECT_EQ(read(5, 0, loaded.snapshot->size), "the state after round 5");
}

// The node writes the checkpoint at once, and the snapshot may be saved later.
TEST_P(StorageContract, ACheckpointReplacesNothingUntilItsSnapshotIsSaved) {
  load();
  const std::vector<Record> before = {IdentityRecord{kMemory}, accepted(1, "old"), promise(3)};
  const std::vector<Record> needed = {IdentityRecord{kMemory}, promise(3), accepted(6, "new")};
  ASSERT_TRUE(write(before).ok());
  ASSERT_TRUE(write(WriteBatch{needed, true, RoundNum(5)}).ok());
  std::vector<Record> all = before;
  all.append_range(needed);
  expect_after_reopening(all);
  if (!GetParam().durable) return;
  ASSERT_TRUE(save(5, "the state after round 5").ok());
  expect_after_reopening(needed);
}

TEST_P(StorageContract, SavesWhileItWrites) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}}).ok());
  bool saved = false;
  storage().save(part(1, std::string(100'000, 's'), 0, true), [&](absl::Status status) {
    EXPECT_TRUE(status.ok()) << status;
    saved = true;
  });
  std::vector<Record> all = {IdentityRecord{kMemory}};
  for (std::uint64_t counter = 1; counter <= 10; ++counter) {
    all.push_back(promise(counter));
    ASSERT_TRUE(write({promise(counter)}).ok());
  }
  run_until([&] { return saved; });
  expect_after_reopening(all);
}

TEST_P(StorageContract, SavesAndReadsASnapshotInParts) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}}).ok());
  ASSERT_TRUE(save(4, std::string(90'000, 'x'), 0, false).ok());  // Never finished.
  ASSERT_TRUE(save(5, std::string(40'000, 'a'), 0, false).ok());
  ASSERT_TRUE(save(5, std::string(30'000, 'b'), 40'000, false).ok());
  ASSERT_TRUE(save(5, "end", 70'000).ok());
  EXPECT_EQ(read(5, 39'998, 4), "aabb");
  EXPECT_EQ(read(4, 0, 1), "failed");
  ASSERT_TRUE(save(6, "unfinished", 0, false).ok());
  const Loaded loaded = expect_after_reopening({IdentityRecord{kMemory}});
  if (!GetParam().durable) return;
  EXPECT_EQ(loaded.snapshot, (SavedSnapshot{RoundNum(5), 70'003}));
  EXPECT_EQ(read(5, 69'999, 4), "bend");
}

TEST_P(StorageContract, ASnapshotReplacesOneOfTheSameRound) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}}).ok());
  ASSERT_TRUE(save(5, "dropped").ok());
  ASSERT_TRUE(save(5, "fetched").ok());
  EXPECT_EQ(read(5, 0, 7), "fetched");
}

TEST_P(StorageContract, HeldSnapshotsOutliveNewerOnes) {
  load();
  ASSERT_TRUE(write({IdentityRecord{kMemory}}).ok());
  ASSERT_TRUE(save(4, "sent").ok());
  storage().hold({RoundNum(4)});
  ASSERT_TRUE(save(5, "held").ok());
  storage().hold({RoundNum(4), RoundNum(5)});
  for (std::uint64_t round = 6; round < 9; ++round) {
    ASSERT_TRUE(write(WriteBatch{{IdentityRecord{kMemory}}, true, RoundNum(round)}).ok());
    ASSERT_TRUE(save(round, "newer").ok());
  }
  EXPECT_EQ(read(4, 0, 4), "sent");
  EXPECT_EQ(read(5, 0, 4), "held");
  EXPECT_EQ(read(8, 0, 5), "newer");
}

inline std::string storage_name(const ::testing::TestParamInfo<StorageFactory>& param) {
  return param.param.name;
}

}  // namespace synod::testing

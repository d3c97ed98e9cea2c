// Scans, savepoints, and the errors of one machine.
#include <fstream>

#include <rocksdb/db.h>
#include <rocksdb/utilities/write_batch_with_index.h>

#include "unit/rocksdb/rocksdb_under_test.hpp"

namespace synod::testing {
namespace {

using ::testing::ElementsAre;

std::vector<std::string> keys_of(RocksDbReads& reads, std::string_view prefix) {
  std::vector<std::string> keys;
  reads.scan(prefix, [&](std::string_view key, std::string_view /*value*/) {
    keys.emplace_back(key);
    return true;
  });
  return keys;
}

TEST(RocksKeys, AScanMergesTheTransactionWithTheLastCommit) {
  RocksDriver own = opened_rocks();
  for (const char* key : {"a", "b1", "b2", "b\xff", "b\xffz", "c", "\xff\xff"}) own.write(key, "");
  own.begin();
  own.erase("b2");
  for (const char* key : {"b", "b3", "c1"}) own.put(key, "");
  EXPECT_THAT(keys_of(own.rocks(), "b"), ElementsAre("b", "b1", "b3", "b\xff", "b\xffz"));
  EXPECT_THAT(keys_of(own.rocks(), "b\xff"), ElementsAre("b\xff", "b\xffz"));
  EXPECT_THAT(keys_of(own.rocks(), "\xff"), ElementsAre("\xff\xff"));
  EXPECT_EQ(keys_of(static_cast<RocksDb::View&>(*own.view()), "").size(), 7U);
  std::vector<std::string> keys;
  own.rocks().scan_from("b\xffy", [&](std::string_view key, std::string_view /*value*/) {
    keys.emplace_back(key);
    return keys.size() < 3;
  });
  EXPECT_THAT(keys, ElementsAre("b\xffz", "c", "c1"));
}

TEST(RocksKeys, AScanSeesItsOwnWritesWhereverTheTransactionBegan) {
  for (const bool is_committed : {false, true}) {
    RocksDriver own = opened_rocks();
    own.begin();
    for (const char* key : {"a", "c", "d", "e"}) own.put(key, key);
    if (is_committed) own.commit(), own.begin();
    std::string seen;
    own.rocks().scan("", [&](std::string_view key, std::string_view value) {
      if (key == "a") own.put("b", "b"), own.erase("d"), own.put("large", std::string(9999, '.'));
      std::optional<RocksDb::Savepoint> undone;
      if (key == "c") undone.emplace(own.rocks()), own.erase("e");
      own.rocks().erase(key);
      seen += value.substr(0, 1);
      return true;
    });
    EXPECT_EQ(seen, "abce.") << is_committed;
    EXPECT_THAT(keys_of(own.rocks(), ""), ElementsAre("c"));
  }
}

TEST(RocksKeys, ASavepointUndoesItsChangesUnlessItIsKept) {
  RocksDriver own = opened_rocks();
  own.begin();
  const auto insert = [&](const char* key, bool keeps, absl::FunctionRef<void()> inside) {
    RocksDb::Savepoint savepoint(own.rocks());
    own.put(key, "");
    own.put("last", key);
    inside();
    if (keeps) savepoint.keep();
  };
  insert("1", true, [&] { insert("2", false, [] {}); });
  insert("3", false, [&] { insert("4", true, [] {}); });
  EXPECT_THAT(keys_of(own.rocks(), ""), ElementsAre("1", "last"));
  EXPECT_EQ(own.get("last"), "1");
  const std::uint64_t digest = own.rocks().digest();
  own.commit();
  EXPECT_EQ(own.digest(), digest);
}

TEST(RocksKeys, RawCallsShareTheTransactionAndTheView) {
  RocksDriver own = opened_rocks();
  own.begin();
  own.rocks().check(own.rocks().batch().Put("key", "old"));
  own.commit();
  const auto erased = own.view();
  auto& view = static_cast<RocksDb::View&>(*erased);
  own.write("key", "new");
  ::rocksdb::ReadOptions options;
  options.snapshot = view.snapshot();
  std::string value;
  EXPECT_TRUE(view.check(view.handle().Get(options, "key", &value)));
  EXPECT_EQ(value, "old");
  EXPECT_FALSE(view.check(view.handle().Get(options, "other", &value)));
  EXPECT_THROW(own.put("key", "outside"), std::runtime_error);
}

TEST(RocksTrouble, SticksUntilTheNextTransaction) {
  RocksDriver own = opened_rocks();
  for (const auto& pair :
       {std::pair(::rocksdb::Status::NoSpace(), absl::StatusCode::kResourceExhausted),
        std::pair(::rocksdb::Status::Busy(), absl::StatusCode::kUnavailable),
        std::pair(::rocksdb::Status::IOError(), absl::StatusCode::kInternal)}) {
    own.begin();
    own.put("key", "value");
    EXPECT_THROW(own.rocks().check(pair.first), std::runtime_error);
    EXPECT_EQ(own->trouble().code(), pair.second);
    EXPECT_EQ(own->commit({}).code(), pair.second);
    own->roll_back();
  }
  EXPECT_EQ(own.committed("key"), std::nullopt);
}

TEST(RocksTrouble, ADamagedBlockIsDataLossAndNeverAShortSnapshot) {
  RocksDriver own = opened_rocks();
  own.fill(20);
  own.reopen();
  own.close();
  for (const auto& entry : std::filesystem::directory_iterator(own.folder().path() / "synod-1")) {
    if (entry.file_size() > 100'000) std::fstream(entry.path()).seekp(50'000) << "damage";
  }
  own.open();
  own.begin();
  EXPECT_THROW(keys_of(own.rocks(), ""), std::runtime_error);
  EXPECT_TRUE(absl::IsDataLoss(own->trouble())) << own->trouble();
  const auto view = own.view();
  EXPECT_THROW(own.pieces(*view), std::runtime_error);
  EXPECT_TRUE(absl::IsDataLoss(view->trouble())) << view->trouble();
}

// Open, with its data in the table whose path it returns.
std::string fill_a_table(RocksDriver& own) {
  own.fill(20);
  own.reopen();
  for (const auto& entry : std::filesystem::directory_iterator(own.folder().path() / "synod-1")) {
    if (entry.file_size() > 100'000 && entry.path().extension() == ".sst") return entry.path();
  }
  throw std::runtime_error("there is no table");
}

absl::Status scrub_rocks(const RocksDriver& own) {
  for (;;) {
    const absl::StatusOr<std::uint64_t> bytes = own->scrub(30'000);
    if (bytes.value_or(0) == 0) return bytes.status();
  }
}

TEST(RocksDamage, ItIsFoundIsNotPassedOnAndLastsUntilASnapshot) {
  RocksDriver own = opened_rocks({});
  const std::string table = fill_a_table(own);
  own.expect(scrub_rocks(own));
  const DatabaseDriver::Pieces sound = own.pieces();
  std::fstream(table).seekp(50'000) << "damage";
  EXPECT_THROW(own.pieces(), std::runtime_error);
  EXPECT_TRUE(own.reopen().empty());
  EXPECT_THAT(own->known_damage().ToString(), ::testing::HasSubstr("checksum mismatch"));
  own.load(sound);
  EXPECT_FALSE(own.reopen().empty());
  own.expect(scrub_rocks(own));
}

TEST(RocksDamage, TheScrubFindsADamagedOrAMissingTable) {
  for (const bool is_missing : {false, true}) {
    RocksDriver own = opened_rocks({});
    const std::string table = fill_a_table(own);
    std::fstream(table).seekp(50'000) << "damage";
    if (is_missing) std::filesystem::remove(table);
    EXPECT_THAT(scrub_rocks(own).ToString(),
                ::testing::HasSubstr(is_missing ? "is gone" : "mismatch"));
    EXPECT_TRUE(absl::IsDataLoss(own->known_damage()));
  }
}

}  // namespace
}  // namespace synod::testing

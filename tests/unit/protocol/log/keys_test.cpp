#include "protocol/log/keys.hpp"

#include <array>
#include <chrono>
#include <format>
#include <map>
#include <set>
#include <string>

#include <gtest/gtest.h>
#include <synod/prng.hpp>

#include "protocol/snapshots/head_rows.hpp"
#include "protocol/snapshots/table_changes.hpp"

namespace synod::protocol::keys_test {
namespace {

using namespace std::chrono_literals;
using enum SkipReason;

std::string uuid(std::uint64_t date, std::uint64_t random = 0) {
  return std::format("{:08x}-{:04x}-7000-8000-{:012x}", date >> 16, date & 0xffff, random);
}

Entry keyed(const std::string& key, const std::string& text = "x", const std::string& user = "",
            std::uint64_t request = 0) {
  Entry entry;
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(text);
  if (!key.empty()) entry.enclose(Caller::client(user), EntryKey::of(user, key, request));
  return entry;
}

class KeysTest : public ::testing::Test {
 protected:
  std::optional<SkipReason> apply(const Entry& entry, const std::string& outcome = "") {
    const std::optional<SkipReason> reason = keys_.judge(entry, room_);
    if (reason.has_value()) return reason;
    keys_.add(entry, room_);
    keys_.keep_outcome(entry, std::as_bytes(std::span(outcome)), room_);
    return reason;
  }
  void pass(int minutes) {
    for (int minute = 0; minute < minutes; ++minute) keys_.pass({RoundNum(1), 1min});
  }

  Keys keys_;
  std::uint64_t room_ = 4;
};

TEST(EntryKeyTest, OnlyAUuidOfVersion7HasADate) {
  const EntryKey key = EntryKey::of("ann", "017f22e2-79b0-7cc3-98c4-dc0c0c07398f");
  EXPECT_TRUE(key.is_dated);
  EXPECT_EQ(key.date(), 0x017f22e279b0ms);
  EXPECT_EQ(key, EntryKey::of("ann", "017F22E2-79B0-7CC3-98C4-DC0C0C07398F"));
  for (const char* other :
       {"017f22e2-79b0-4cc3-98c4-dc0c0c07398f", "017f22e2-79b0-7cc3-18c4-dc0c0c07398f",
        "017f22e2-79b0-7cc3-98c4-dc0c0c07398g", "017f22e2079b0-7cc3-98c4-dc0c0c07398f", "5f1c"}) {
    EXPECT_FALSE(EntryKey::of("ann", other).is_dated) << other;
  }
}

TEST(EntryKeyTest, TravelsInTheEnvelope) {
  const Entry entry = keyed(uuid(5), "hello", "ann", 9);
  ASSERT_TRUE(entry.has_key());
  EXPECT_EQ(entry.key(), EntryKey::of("ann", uuid(5), 9));
  EXPECT_EQ(entry.caller(), Caller::client("ann"));
  EXPECT_EQ(entry.shared_content().text(), "hello");
}

// Random hashes would take 63% of the slots.
TEST(KeyIndexTest, KeysInARowSpreadAndSoDoKeysThatAimAtOneSlot) {
  constexpr std::uint32_t kSlots = 1024;
  std::array<std::set<std::uint32_t>, 3> taken;
  for (std::uint64_t i = 0; i < kSlots; ++i) {
    taken[0].insert(index_hash_of(EntryKey::of("", uuid(i))) % kSlots);
    taken[1].insert(index_hash_of(EntryKey::of("", uuid(5, i))) % kSlots);
    const EntryKey aimed{.high = i, .low = mix(i)};
    ASSERT_EQ(index_hash_of(aimed, 0), index_hash_of(EntryKey(), 0));
    taken[2].insert(index_hash_of(aimed) % kSlots);
  }
  for (const std::set<std::uint32_t>& slots : taken) EXPECT_GT(slots.size(), kSlots / 2);
}

TEST_F(KeysTest, ARepeatMatchesByItsBytesOrItsRequest) {
  EXPECT_EQ(apply(keyed("k", "a", "ann", 7), "first"), std::nullopt);
  EXPECT_EQ(apply(keyed("k", "a", "ann")), kKeyRepeat);
  EXPECT_EQ(apply(keyed("k", "b", "ann", 7)), kKeyRepeat);
  EXPECT_EQ(apply(keyed("k", "b", "ann", 8)), kKeyReused);
  EXPECT_EQ(apply(keyed("k", "b", "bob"), "second"), std::nullopt);
  EXPECT_EQ(apply(keyed("k", "c", "bob")), kKeyReused);
  EXPECT_EQ(keys_.outcome_of(keyed("k", "a", "ann")), Payload::copy_of("first"));
}

TEST_F(KeysTest, AForgottenDateIsOutOfDateOnlyForItsUser) {
  for (std::uint64_t date = 10; date < 15; ++date)
    EXPECT_EQ(apply(keyed(uuid(date))), std::nullopt);
  EXPECT_EQ(keys_.held_from(), 11ms);
  EXPECT_EQ(apply(keyed(uuid(10))), kKeyOutOfDate);
  EXPECT_EQ(apply(keyed(uuid(11))), kKeyRepeat);
  EXPECT_EQ(apply(keyed(uuid(3), "x", "bob")), std::nullopt);
}

TEST_F(KeysTest, ADatedKeyNeverTakesEffectTwiceAmongManyUsers) {
  room_ = 100;
  Prng prng(1);
  std::set<std::pair<std::string, std::string>> effects;
  for (std::uint64_t now = 0; now < 20'000; ++now) {
    const std::uint64_t date = now - prng.below(std::min<std::uint64_t>(now, 2000) + 1) / 2;
    const std::uint64_t asked = prng.chance(0.5) ? now : date;
    const std::string user = std::to_string(asked % 400);
    const bool is_new = !apply(keyed(uuid(asked), "x", user)).has_value();
    ASSERT_TRUE(!is_new || effects.emplace(user, uuid(asked)).second) << now;
    ASSERT_TRUE(is_new || asked < now) << now;
  }
  EXPECT_EQ(keys_.size(), room_);
  EXPECT_LT(keys_.rows().front().value.size(), 4096u);
}

TEST_F(KeysTest, UndatedKeysStayForTenMinutesAndLeaveRoomForOtherUsers) {
  EXPECT_EQ(apply(keyed("a")), std::nullopt);
  EXPECT_EQ(apply(keyed("b")), std::nullopt);
  EXPECT_EQ(apply(keyed("c")), kNoRoomForKey);
  EXPECT_EQ(apply(keyed("c", "x", "bob")), std::nullopt);
  EXPECT_EQ(apply(keyed(uuid(1))), std::nullopt);
  pass(10);  // The first step began before the keys.
  EXPECT_EQ(apply(keyed("c")), kNoRoomForKey);
  EXPECT_NE(keys_.shortest_timeout(), Duration::max());
  pass(1);
  EXPECT_EQ(keys_.shortest_timeout(), Duration::max());
  EXPECT_EQ(apply(keyed("c")), std::nullopt);
  EXPECT_EQ(apply(keyed("a")), kKeyRepeat) << "it goes only when its room is needed";
  EXPECT_EQ(apply(keyed("d")), std::nullopt);
  EXPECT_EQ(keys_.outcome_of(keyed("a")), std::nullopt);
}

TEST_F(KeysTest, LargeOutcomesGoBeforeKeysAndSmallOnesStay) {
  room_ = 1000;
  const auto outcome = [](std::uint64_t date) {
    return date % 10 == 0 ? std::string(16'000, 'o') : std::to_string(date);
  };
  for (std::uint64_t date = 0; date < 10 * room_; ++date)
    ASSERT_EQ(apply(keyed(uuid(date)), outcome(date)), std::nullopt);
  EXPECT_LT(keys_.bytes(), 2 * kOutcomeBytesMax + 64 * room_);
  const Keys copy = keys_;
  for (std::uint64_t date = 9 * room_; date < 10 * room_; ++date) {
    ASSERT_EQ(copy.judge(keyed(uuid(date)), room_), kKeyRepeat);
    const bool is_kept = date % 10 != 0 || date >= 10 * room_ - 320;
    ASSERT_EQ(copy.outcome_of(keyed(uuid(date))),
              is_kept ? std::optional(Payload::copy_of(outcome(date))) : std::nullopt);
  }
}

// The table of origins, with a database that gets each of its changes.
class KeyedOriginsTest : public ::testing::Test {
 protected:
  OriginId open(const OriginChange& change, std::uint64_t nonce) {
    table_.obey(round_ = round_.next(), change);
    changes_.note(entry_of(change), table_);
    return table_.find(nonce).value();
  }
  std::optional<SkipReason> apply(Entry& entry, const EntryId& id, std::uint8_t format = 11) {
    entry.id = id;
    const std::optional<SkipReason> reason = table_.admit(round_ = round_.next(), entry);
    if (!reason.has_value()) table_.remember(entry, entry.content(), format);
    changes_.note(entry, table_);
    return reason;
  }
  void pass() {
    table_.pass(std::exchange(round_, round_.next()), 1s);
    Entry step;
    step.kind = EntryKind::kTime;
    changes_.note(step, table_);
  }
  std::vector<HeadRow> commit(std::uint8_t format = 11) {
    std::vector<HeadRow> rows;
    changes_.take(table_, format, rows);
    for (const auto& [key, value] : rows) {
      value.size() > 0 ? (void)database_.insert_or_assign(key, value) : (void)database_.erase(key);
    }
    return rows;
  }
  [[nodiscard]] SnapshotHead head(Origins origins) const {
    GenesisMap genesis;
    genesis.members = {{{.id = NodeId(1)}, Incarnation(1)}};
    return {round_, 0, {genesis, {}, round_, {}, 0}, {}, std::move(origins)};
  }
  [[nodiscard]] Origins stored() const {
    std::vector rows{head_row(round_, encode_head(head(Origins(table_.rows_max()))))};
    for (const auto& [key, value] : database_) rows.push_back({key, value});
    return decode_rows(rows).value().head.origins;
  }

  Origins table_{4};
  RoundNum round_;
  TableChanges changes_;
  std::map<std::uint64_t, Payload> database_;
};

TEST_F(KeyedOriginsTest, AnOrderedRowGoesOnAfterARepeatAndEndsAtAReusedKey) {
  const OriginId row = open(OpenOrdered{{7}}, 7);
  Entry first = keyed("k", "a");
  Entry other = keyed("k", "b");
  Entry plain = keyed("");
  EXPECT_EQ(apply(first, {row, 1}), std::nullopt);
  EXPECT_EQ(apply(first, {row, 2}), kKeyRepeat);
  EXPECT_EQ(table_.recall(first).outcome, Payload::copy_of("a"));
  EXPECT_EQ(apply(plain, {row, 3}), std::nullopt);
  EXPECT_EQ(apply(other, {row, 4}), kKeyReused);
  EXPECT_TRUE(table_.recall(other).is_reused);
  EXPECT_EQ(apply(plain, {row, 5}), kClosed);
}

TEST_F(KeyedOriginsTest, AVoidEntryLeavesItsKeyFree) {
  const OriginId row = open(OpenOrigin{7}, 7);
  Entry entry = keyed("k");
  for (const EntryId id : {EntryId{row, 1}, EntryId{{}, 9}}) {
    entry.id = id;
    table_.refuse(round_ = round_.next(), entry);
  }
  EXPECT_EQ(apply(entry, {row, 2}), std::nullopt);
}

TEST_F(KeyedOriginsTest, ASessionTellsAnotherEntryFromARepeatFromFormat11On) {
  const OriginId row = open(OpenOrigin{7, 1min}, 7);
  for (const std::uint8_t format : {std::uint8_t{10}, std::uint8_t{11}}) {
    Entry first = keyed("", "a");
    Entry other = keyed("", "b");
    EXPECT_EQ(apply(first, {row, format}, format), std::nullopt);
    EXPECT_EQ(apply(other, {row, format}, format), kRepeat);
    (void)commit(format);
    EXPECT_FALSE(stored().recall(first).is_reused);
    EXPECT_EQ(stored().recall(other).is_reused, format == 11);
  }
}

TEST_F(KeyedOriginsTest, AStepOfTimeWritesOneRowFromFormat11On) {
  const OriginId used = open(OpenOrigin{7, 8s}, 7);
  (void)open(OpenOrigin{8, 8s}, 8);
  (void)commit();
  pass();
  EXPECT_EQ(commit(10).size(), 2u);
  pass();
  EXPECT_EQ(commit().size(), 1u);
  EXPECT_EQ(stored(), table_);
  Entry plain = keyed("");
  EXPECT_EQ(apply(plain, {used, 1}), std::nullopt);
  EXPECT_EQ(commit().size(), 1u);
  EXPECT_EQ(stored(), table_);
  for (int step = 0; step < 6; ++step) pass();
  (void)commit();
  EXPECT_EQ(table_.size(), 1u);
  EXPECT_EQ(stored(), table_);
}

TEST_F(KeyedOriginsTest, ADatabaseAndASnapshotHaveAllKeysAndACommitWritesLittle) {
  const OriginId row = open(OpenOrigin{7}, 7);
  for (std::uint64_t number = 1; number <= 3 * table_.keys_max(); ++number) {
    const std::string key = number % 16 == 0 ? std::to_string(number) : uuid(number);
    Entry entry = keyed(key, std::string(number % 50, 'e'));
    ASSERT_EQ(apply(entry, {row, number}), std::nullopt);
    if (number % 7 != 0) continue;
    ASSERT_LE(commit().size(), 16u);
    if (number % 700 != 0) continue;
    ASSERT_EQ(stored(), table_);
    changes_ = TableChanges(stored());
  }
  EXPECT_EQ(decode_head(round_, encode_head(head(table_))).value().origins, table_);
  EXPECT_EQ(decode_rows(rows_of(head(table_), ClusterId())).value().head.origins, table_);
  EXPECT_LT(head_row_for_load(head(table_)).value.size(), 200u);
}

TEST_F(KeyedOriginsTest, RowsWithAGapDoNotDecode) {
  const OriginId row = open(OpenOrigin{7}, 7);
  for (std::uint64_t number = 1; number <= 200; ++number) {
    Entry entry = keyed(uuid(number));
    ASSERT_EQ(apply(entry, {row, number}), std::nullopt);
  }
  std::vector<HeadRow> rows = rows_of(head(table_), ClusterId());
  rows.erase(std::ranges::find(rows, Keys::kFirstRow, &HeadRow::key) + 2);
  EXPECT_FALSE(decode_rows(rows).has_value());
}

}  // namespace
}  // namespace synod::protocol::keys_test

#include "protocol/log/origins.hpp"

#include <chrono>
#include <limits>
#include <set>

#include <gtest/gtest.h>
#include <synod/fields.hpp>

#include "protocol/log/log_time.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

class OriginsTest : public ::testing::Test {
 protected:
  // The row is named by the next round.
  OriginId open(std::uint64_t nonce, Duration timeout = Duration::zero()) {
    obey(OpenOrigin{nonce, timeout});
    return {round_, static_cast<std::uint32_t>(nonce)};
  }
  OriginId open_ordered(std::uint64_t nonce) {
    obey(OpenOrdered{{nonce}});
    return {round_, key_of_row(nonce, true)};
  }
  OriginId open_session(std::uint64_t nonce) { return open(nonce, 8s); }
  void obey(const OriginChange& change) { table_.obey(next(), change); }
  std::optional<SkipReason> append(const OriginId& row, std::uint64_t number,
                                   std::uint64_t released_below = 0) {
    Entry one = entry(0);
    one.id = {row, number};
    one.released_below = released_below;
    return table_.admit(next(), one);
  }
  RoundNum next() { return round_ = round_.next(); }
  void pass(Duration passed) { table_.pass(std::exchange(last_step_, next()), passed); }
  static Bytes bytes_of(const Origins& table) {
    Bytes bytes;
    ByteWriter writer(bytes);
    encode(table, writer);
    return bytes;
  }

  Origins table_{3};
  RoundNum round_;
  RoundNum last_step_;
};

TEST_F(OriginsTest, AnEntryOfAnOrderedRowWaitsForTheOneBeforeAlsoAfterASnapshot) {
  const OriginId row = open_ordered(7);
  const Bytes saved = bytes_of(std::exchange(table_, Origins(0)));
  ByteReader reader(saved);
  decode(reader, table_);
  ASSERT_TRUE(reader.done() && table_.is_sound());
  EXPECT_EQ(append(row, 2), SkipReason::kEarly);
  EXPECT_EQ(table_.fate_of({row, 2}), EntryFate::kOpen);
  EXPECT_EQ(append(row, 1), std::nullopt);
  EXPECT_EQ(append(row, 2, 2), std::nullopt);
  EXPECT_EQ(append(row, 2), SkipReason::kRepeat);
  obey(EndOrigin{row});
  EXPECT_EQ(append(row, 3), SkipReason::kNoOrigin);
}

TEST_F(OriginsTest, AReleaseDoesNotLetAnOrderedRowPassOverAnEntry) {
  const OriginId row = open_ordered(7);
  EXPECT_EQ(append(row, 2, 2), SkipReason::kEarly);
  EXPECT_EQ(append(row, 2, 2), SkipReason::kEarly);
}

TEST_F(OriginsTest, AClosedEntryOfAnOrderedRowClosesTheLaterOnesOnly) {
  const OriginId row = open_ordered(7);
  obey(CloseEntries{{{row, 2}}});
  EXPECT_EQ(table_.fate_of({row, 3}), EntryFate::kClosed);
  EXPECT_EQ(append(row, 1), std::nullopt);
  EXPECT_EQ(append(row, 3, 3), SkipReason::kClosed);
  EXPECT_EQ(append(row, 3, 3), SkipReason::kClosed);
}

TEST_F(OriginsTest, AnEntryTakesEffectOnceHoweverLateARepeatComes) {
  const OriginId row = open(7);
  EXPECT_EQ(append(row, 1), std::nullopt);
  for (std::uint64_t number = 2; number < 100'000; ++number) {
    ASSERT_EQ(append(row, number, number), std::nullopt);
  }
  EXPECT_EQ(append(row, 1), SkipReason::kReleased);
  EXPECT_EQ(append(row, 99'999), SkipReason::kRepeat);
}

TEST_F(OriginsTest, NumbersMayComeInAnyOrder) {
  const OriginId row = open(7);
  for (const std::uint64_t number : {5, 1, 3, 2, 4}) EXPECT_EQ(append(row, number), std::nullopt);
  for (const std::uint64_t number : {1, 2, 3, 4, 5}) {
    EXPECT_EQ(append(row, number), SkipReason::kRepeat);
    EXPECT_EQ(table_.fate_of({row, number}), EntryFate::kHappened);
  }
  EXPECT_EQ(table_.fate_of({row, 6}), EntryFate::kOpen);
}

TEST_F(OriginsTest, WhatIsClosedNeverTakesEffectAndWhatHappenedIsNotClosed) {
  const OriginId row = open(7);
  (void)append(row, 1);
  obey(CloseEntries{{{row, 1}, {row, 2}}});
  EXPECT_EQ(table_.fate_of({row, 1}), EntryFate::kHappened);
  EXPECT_EQ(table_.fate_of({row, 2}), EntryFate::kClosed);
  EXPECT_EQ(append(row, 2), SkipReason::kClosed);
  EXPECT_EQ(append(row, 3), std::nullopt);
}

TEST_F(OriginsTest, AQuestionAboutOneEntryEndsNoOther) {
  const OriginId row = open(7);
  obey(CloseEntries{{{row, 5}}});
  EXPECT_EQ(append(row, 4), std::nullopt);
  EXPECT_EQ(append(row, 6), std::nullopt);
}

TEST_F(OriginsTest, ARepeatedRequestOpensNoSecondRow) {
  const OriginId row = open(7);
  open(7);
  EXPECT_EQ(table_.size(), 1u);
  EXPECT_EQ(table_.find(7), row);
  EXPECT_EQ(table_.find(8), std::nullopt);
}

// A client may say any number; what it leaves behind must be readable by all.
TEST_F(OriginsTest, CanBeReadBackWhateverAClientSays) {
  constexpr std::uint64_t kGreatest = std::numeric_limits<std::uint64_t>::max();
  const OriginId row = open_session(7);
  EXPECT_EQ(append(row, 0), SkipReason::kReleased);
  for (const std::uint64_t number : {kGreatest, kGreatest - 1, kGreatest - 3, std::uint64_t{1}}) {
    EXPECT_EQ(append(row, number), std::nullopt);
    EXPECT_EQ(append(row, number), SkipReason::kRepeat);
    EXPECT_TRUE(table_.is_sound());
  }
  obey(CloseEntries{{{row, kGreatest - 2}, {row, 0}, {row, kGreatest}}});
  EXPECT_TRUE(table_.is_sound());
  (void)append(row, 5, kGreatest);
  EXPECT_TRUE(table_.is_sound());
  EXPECT_EQ(append(row, kGreatest), SkipReason::kRepeat);
}

// No client can end what belongs to a node.
TEST_F(OriginsTest, OnlySessionsAreEnded) {
  const OriginId process = open(7);
  obey(EndOrigin{process});
  EXPECT_EQ(table_.find(7), process);
}

TEST_F(OriginsTest, NothingOfAnOriginThatEndedTakesEffect) {
  const OriginId row = open_session(7);
  obey(EndOrigin{row});
  EXPECT_EQ(append(row, 1), SkipReason::kNoOrigin);
  EXPECT_EQ(table_.fate_of({row, 1}), EntryFate::kUnknown);
  // A late copy of the request makes a row of another name.
  EXPECT_GT(open(7), row);
}

// Clients that were killed leave their sessions: without this, they keep new ones out for as long
// as their time-out says.
TEST_F(OriginsTest, AnIdleSessionMakesRoomForAnother) {
  const OriginId idle = open(7, 24h);
  EXPECT_LE(step_max(table_.sessions().shortest_timeout), 1min)
      << "time must pass while it is full";
  pass(1min);
  pass(59s);
  obey(OpenOrigin{8, 24h});
  EXPECT_EQ(table_.find(8), std::nullopt);
  pass(1s);
  const OriginId next = open(9, 24h);
  EXPECT_EQ(table_.find(9), next);
  EXPECT_EQ(table_.find(7), std::nullopt);
  EXPECT_EQ(append(idle, 1), SkipReason::kNoOrigin);
  EXPECT_EQ(append(next, 1), std::nullopt);
}

TEST_F(OriginsTest, EachUserHasTheirOwnNoncesAlsoAfterASnapshot) {
  table_ = Origins(8);
  for (const char* const user : {"ann", "", "bob"}) table_.obey(next(), OpenOrigin{7, 8s}, user);
  const Bytes saved = bytes_of(std::exchange(table_, Origins(0)));
  ByteReader reader(saved);
  decode(reader, table_);
  ASSERT_TRUE(reader.done() && table_.is_sound());

  EXPECT_EQ(table_.size(), 3U);
  for (const char* const user : {"ann", "", "bob"})
    EXPECT_EQ(table_.user_of(table_.find(7, user).value()), user);
  EXPECT_EQ(table_.find(7, "carl"), std::nullopt);
}

TEST_F(OriginsTest, AUserWhoOpensSessionsWithoutEndCrowdsNobodyOut) {
  table_ = Origins(12);
  const auto opens = [this](std::uint64_t nonce, const char* user) {
    table_.obey(next(), OpenOrigin{nonce, 24h}, user);
    return table_.find(nonce, user).has_value();
  };
  ASSERT_TRUE(opens(1, "ann"));
  for (int step = 0; step < 3; ++step) pass(1min);
  for (std::uint64_t nonce = 1; nonce <= 5; ++nonce) ASSERT_TRUE(opens(nonce, "eve"));

  EXPECT_FALSE(opens(6, "eve")) << "Ann's session is idle, but she has fewer";
  EXPECT_TRUE(opens(1, "bob")) << "Eve's sessions are in use, but she has more than her share";
  EXPECT_TRUE(opens(1, "")) << "the server's own sessions count as those of a user";
  EXPECT_TRUE(opens(2, "bob"));
  EXPECT_FALSE(opens(3, "bob")) << "now Bob has as many as Eve";
  EXPECT_TRUE(table_.find(1, "ann").has_value());
}

// The step may have begun long before the session was used.
TEST_F(OriginsTest, ASessionThatWasUsedDuringAStepMakesNoRoom) {
  const OriginId used = open(7, 10min);
  for (int i = 0; i < 3; ++i) {
    (void)append(used, 1);
    pass(150s);
    obey(OpenOrigin{8, 10min});
    EXPECT_EQ(table_.find(8), std::nullopt);
  }
  EXPECT_TRUE(table_.is_session(used));
}

TEST_F(OriginsTest, WhereThereAreTooManyThatGoesWhichWasNotUsedForLongest) {
  const OriginId first = open(1);
  const OriginId second = open(2);
  const OriginId third = open(3);
  (void)append(first, 1);
  open(4);
  EXPECT_EQ(table_.size(), 3u);
  EXPECT_EQ(append(second, 1), SkipReason::kNoOrigin);
  EXPECT_EQ(append(first, 2), std::nullopt);
  EXPECT_EQ(append(third, 1), std::nullopt);
}

// One slow entry costs a run and not a bit for each that passed it.
TEST_F(OriginsTest, ASlowEntryCostsLittle) {
  const OriginId row = open(7);
  for (std::uint64_t number = 2; number < 10'000; ++number) (void)append(row, number, 1);
  EXPECT_LT(bytes_of(table_).size(), 64u);
}

TEST_F(OriginsTest, ARowThatWouldHoldTooMuchGoes) {
  const OriginId row = open(7);
  std::uint64_t number = 2;
  for (; table_.size() == 1; number += 2) {
    ASSERT_LT(number, 1'000'000u);
    (void)append(row, number);
  }
  EXPECT_EQ(append(row, number), SkipReason::kNoOrigin);
}

TEST_F(OriginsTest, ASessionEndsOnceItWasSilentForItsTimeout) {
  const OriginId silent = open_session(7);
  const auto pass_steps = [&](int steps) {
    for (int i = 0; i < steps; ++i) pass(2s);
  };
  pass_steps(4);
  EXPECT_EQ(append(silent, 1), std::nullopt) << "the first 2 s may have been before the opening";
  pass_steps(4);
  EXPECT_EQ(append(silent, 1), SkipReason::kRepeat) << "which is a use, too";
  pass_steps(5);
  EXPECT_EQ(append(silent, 2), SkipReason::kNoOrigin);
}

// Each counts a quarter of its own time-out, whatever the time-outs of the others are.
TEST_F(OriginsTest, AnOutageCostsASessionOneStep) {
  table_ = Origins(8);
  const OriginId patient = open(7, 40s);
  const OriginId brief = open(8, 4s);
  for (int i = 0; i < 4; ++i) pass(24h);
  EXPECT_TRUE(table_.is_session(patient));
  EXPECT_TRUE(table_.is_session(brief));
  pass(5s);
  EXPECT_TRUE(table_.is_session(patient));
  EXPECT_FALSE(table_.is_session(brief));
  pass(-24h);
  EXPECT_TRUE(table_.is_session(patient));
  pass(5s);
  EXPECT_FALSE(table_.is_session(patient));
}

TEST_F(OriginsTest, ToOpenASessionAgainRenewsIt) {
  const OriginId session = open_session(7);
  for (int i = 0; i < 4; ++i) pass(2s);
  open_session(7);
  pass(2s);
  EXPECT_EQ(table_.find(7), session);
}

// A cluster that is restored from old copies uses its rounds again.
TEST_F(OriginsTest, AnotherOriginOfTheSameRoundIsNoOrigin) {
  const OriginId row = open_session(7);
  const OriginId lost = {row.round, 8};
  EXPECT_EQ(append(row, 1), std::nullopt);
  EXPECT_EQ(append(lost, 2), SkipReason::kNoOrigin);
  EXPECT_EQ(table_.fate_of({lost, 1}), EntryFate::kUnknown);
  obey(EndOrigin{lost});
  EXPECT_EQ(append(row, 2), std::nullopt);
}

TEST_F(OriginsTest, TheRowOfAProcessHasNoTimeout) {
  const OriginId process = open(7);
  EXPECT_EQ(table_.sessions().shortest_timeout, Duration::max());
  pass(24h * 365);
  EXPECT_EQ(append(process, 1), std::nullopt);
}

TEST_F(OriginsTest, KnowsTheShortestTimeout) {
  const OriginId session = open(7, 5s);
  EXPECT_EQ(table_.sessions().shortest_timeout, 5s);
  obey(EndOrigin{session});
  EXPECT_EQ(table_.sessions().shortest_timeout, Duration::max());
  open(8, 1us);
  EXPECT_EQ(table_.sessions().shortest_timeout, kSessionTimeoutMin);
}

// What is in use is not given up for one that is new, and a node always finds a row.
TEST_F(OriginsTest, SessionsAreRefusedWhereHalfOfTheRowsAre) {
  const OriginId session = open_session(7);
  open_session(8);
  EXPECT_EQ(table_.find(8), std::nullopt);
  for (std::uint64_t process = 10; process < 20; ++process) {
    open(process);
    EXPECT_TRUE(table_.find(process).has_value());
  }
  EXPECT_EQ(append(session, 1), std::nullopt);
}

TEST_F(OriginsTest, OutcomesAreKeptForSessionsUntilTheyReleaseThem) {
  const OriginId session = open_session(7);
  const OriginId process = open(8);
  EXPECT_TRUE(table_.is_session(session));
  EXPECT_FALSE(table_.is_session(process));
  (void)append(session, 1);
  table_.keep_outcome({session, 1}, Payload::copy_of("one"));
  ASSERT_NE(table_.outcome_of({session, 1}), nullptr);
  EXPECT_EQ(table_.outcome_of({session, 1})->text(), "one");
  (void)append(session, 2, 2);
  EXPECT_EQ(table_.outcome_of({session, 1}), nullptr);
}

TEST_F(OriginsTest, OutcomesAreBounded) {
  const OriginId session = open_session(7);
  const std::string large(100'000, 'x');
  for (std::uint64_t number = 1; number <= 10; ++number) {
    (void)append(session, number);
    table_.keep_outcome({session, number}, Payload::copy_of(large));
  }
  EXPECT_NE(table_.outcome_of({session, 1}), nullptr);
  EXPECT_EQ(table_.outcome_of({session, 10}), nullptr);
  EXPECT_EQ(table_.fate_of({session, 10}), EntryFate::kHappened);
}

TEST_F(OriginsTest, TheRoomForOutcomesDependsOnlyOnThoseThatAreKept) {
  const OriginId session = open_session(7);
  const auto keeps = [&](std::uint64_t number, std::uint64_t released_below) {
    (void)append(session, number, released_below);
    table_.keep_outcome({session, number}, Payload::copy_of(std::string(100'000, 'x')));
    return table_.outcome_of({session, number}) != nullptr;
  };
  const auto load = [&](const Bytes& bytes) {
    ByteReader reader(bytes);
    decode(reader, table_);
  };
  EXPECT_TRUE(keeps(1, 1));
  const Bytes with_one = bytes_of(table_);
  EXPECT_TRUE(keeps(2, 1));
  EXPECT_FALSE(keeps(3, 1));
  EXPECT_TRUE(keeps(4, 2));
  EXPECT_FALSE(keeps(5, 2));
  load(with_one);
  EXPECT_TRUE(keeps(2, 1));
  EXPECT_FALSE(keeps(3, 1));
}

TEST_F(OriginsTest, IsTheSameAfterItsBytesAndRefusesEveryPrefix) {
  const OriginId row = open_session(7);
  open(8);
  for (const std::uint64_t number : {2, 3, 7}) (void)append(row, number);
  obey(CloseEntries{{{row, 5}}});
  table_.keep_outcome({row, 3}, Payload::copy_of("three"));
  const Bytes bytes = bytes_of(table_);
  ByteReader reader(bytes);
  Origins read(0);
  decode(reader, read);
  EXPECT_TRUE(reader.done());
  EXPECT_TRUE(read.is_sound());
  EXPECT_EQ(read, table_);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    ByteReader cut(std::span<const std::byte>(bytes).first(size));
    decode(cut, read);
    EXPECT_FALSE(cut.done()) << size;
  }
}

// Against the plainest table that there can be.
TEST_F(OriginsTest, AgreesWithASetUnderChurn) {
  const OriginId row = open(7);
  std::set<std::uint64_t> happened;
  std::set<std::uint64_t> closed;
  std::uint64_t low = 1;
  Prng prng(5);
  for (int step = 0; step < 20'000; ++step) {
    const std::uint64_t number = low + prng.below(40);
    if (prng.chance(0.1)) {
      obey(CloseEntries{{{row, number}}});
      if (!happened.contains(number)) closed.insert(number);
    } else {
      const std::uint64_t released = prng.chance(0.1) ? low + prng.below(10) : low;
      const bool expected = !happened.contains(number) && !closed.contains(number);
      ASSERT_EQ(append(row, number, released) == std::nullopt, expected);
      if (expected) happened.insert(number);
      low = released;
    }
    const std::uint64_t probe = low + prng.below(60);
    const EntryFate fate = happened.contains(probe) ? EntryFate::kHappened
                           : closed.contains(probe) ? EntryFate::kClosed
                                                    : EntryFate::kOpen;
    ASSERT_EQ(table_.fate_of({row, probe}), fate);
  }
}

// Mostly the next numbers of one row, but also repeats, gaps, other rows and early releases.
std::vector<Entry> draw_entries(Prng& prng, const std::vector<OriginId>& rows,
                                std::vector<std::uint64_t>& last) {
  std::vector<Entry> entries(1 + prng.below(8), entry(0));
  std::size_t row = prng.below(rows.size());
  const bool releases_steadily = prng.chance(0.5);
  for (Entry& each : entries) {
    if (prng.chance(0.1)) row = prng.below(rows.size());
    const std::uint64_t other = std::max<std::uint64_t>(last[row] + prng.below(6), 4) - 3;
    each.id = {rows[row], last[row] = prng.chance(0.15) ? other : last[row] + 1};
    const std::uint64_t ahead = releases_steadily ? 4 : prng.below(10);
    each.released_below = std::max<std::uint64_t>(last[row] + ahead, 7) - 7;
  }
  return entries;
}

TEST_F(OriginsTest, AdmitsARunAsItWouldEachEntry) {
  std::size_t longest = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    table_ = Origins(16);
    const std::vector rows{open(1), open_session(2), open_ordered(3), OriginId(),
                           OriginId(r(1), 9)};
    std::vector<std::uint64_t> last(rows.size());
    Origins one_by_one = table_;
    Prng prng(seed);
    for (int batch = 0; batch < 20; ++batch) {
      const CloseEntries close{{{rows[batch % 3], last[batch % 3] + prng.below(20)}}};
      obey(close);
      one_by_one.obey(round_, close);
      const std::vector<Entry> entries = draw_entries(prng, rows, last);
      for (std::span<const Entry> left(entries); !left.empty();) {
        const Origins::Admission admission = table_.admission_of(left);
        longest = std::max(longest, admission.count());
        for (std::span<const Entry> admitted = left.first(admission.count()); !admitted.empty();) {
          const std::span<const Entry> stretch = admitted.first(1 + prng.below(admitted.size()));
          for (const Entry& each : stretch)
            ASSERT_EQ(one_by_one.admit(next(), each), std::nullopt) << "seed " << seed;
          (void)table_.took_effect(admission, round_, stretch);
          ASSERT_EQ(table_, one_by_one) << "seed " << seed;
          admitted = admitted.subspan(stretch.size());
        }
        if (admission.count() == 0) {
          const std::optional<SkipReason> reason = table_.admit(next(), left[0]);
          ASSERT_TRUE(reason.has_value() && reason == one_by_one.admit(round_, left[0]));
        }
        left = left.subspan(std::max<std::size_t>(admission.count(), 1));
        ASSERT_EQ(table_, one_by_one) << "seed " << seed;
      }
    }
  }
  EXPECT_EQ(longest, 8u);
}

TEST(OriginSide, ReleasesRunsAsItWouldEachNumber) {
  const OriginId row(r(5), 1);
  Origin origin(1);
  origin.found(row);
  std::set<std::uint64_t> open;
  Prng prng(7);
  for (int step = 0; step < 5000; ++step) {
    Entry named;
    origin.name(named);
    open.insert(named.id.number);
    ASSERT_EQ(named.released_below, *open.begin());
    ASSERT_EQ(origin.unreleased(), named.id.number + 1 - *open.begin());
    const std::uint64_t first = *open.begin() - 1 + prng.below(origin.unreleased() + 3);
    const std::uint64_t count = prng.below(5);
    origin.release_run({row, first}, count);
    open.erase(open.lower_bound(first), open.lower_bound(first + count));
  }
}

}  // namespace
}  // namespace synod::protocol::testing

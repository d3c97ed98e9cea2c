// The clock of a state, step by step.
#include <gmock/gmock.h>

#include <synod/detail/stamp.hpp>
#include <synod/detail/state_adapter.hpp>

#include "support/claims.hpp"

namespace synod::test::state_clock_test {
namespace {

using namespace std::chrono_literals;

template <class S>
struct Driven {
  void apply(std::uint8_t entry) {
    const Entry whole{.id = {},
                      .kind = EntryKind::kState,
                      .payload = Payload::of({static_cast<std::byte>(entry)})};
    ASSERT_FALSE(adapter.apply(round = round.next(), whole).ejected);
  }
  void pass(Duration passed) {
    const Entry step{
        .id = {}, .kind = EntryKind::kTime, .payload = encode(TimeStep{round, passed})};
    adapter.skip(round = round.next(), step, SkipReason::kTime);
  }
  void stamp(LogDate date, ComponentTag tag = kDateStampTag) {
    Bytes bytes;
    ByteWriter out(bytes);
    write_stamp_date(date, out);
    const Entry noop{
        .id = {}, .kind = EntryKind::kNoop, .tag = tag, .payload = Payload::copy_of(bytes)};
    adapter.skip(round = round.next(), noop, SkipReason::kNoop);
  }
  [[nodiscard]] Bytes saved() const {
    Bytes bytes;
    EXPECT_TRUE(adapter.save(bytes));
    return bytes;
  }

  StateAdapter<S> adapter{arguments().template maker<S>()};
  RoundNum round;
};

// The release before Claims, which has the same fields.
struct Timeless {
  using Entry = std::uint8_t;
  using Outcome = void;
  void apply(const ApplyContext& /*context*/, Entry /*entry*/) {}
  void serialize(auto& archive) { archive(fields); }
  Claims fields;
};

TEST(StateClock, ADeadlineInACoarseUnitDoesNotOverflow) {
  const ApplyContext context{.round = RoundNum(1), .id = {}, .link = LogTime(5s)};
  EXPECT_EQ(context.after(2min), LogTime(126s));
  EXPECT_EQ(context.after(9'999'999'999'999s), LogTime(Duration::max()));
  EXPECT_EQ(context.now() + std::chrono::hours::min(), LogTime(Duration::min()));
}

TEST(StateClock, UntilItsFirstUseItIsInNoSnapshot) {
  Driven<Timeless> older;
  Driven<Claims> newer;
  newer.apply(Claims::kIgnoresTime);
  newer.pass(1h);
  EXPECT_EQ(newer.saved(), older.saved());
  EXPECT_EQ(newer.adapter.shortest_timeout(), Duration::max());
  newer.apply(Claims::kReadsTime);
  EXPECT_EQ(newer.adapter.state()->seen, LogTime());
  EXPECT_NE(newer.saved(), older.saved());
}

TEST(StateClock, AnObserverDoesNotStartIt) {
  Driven<Claims> claims;
  std::optional<LogTime> seen;
  claims.adapter.on_applied([&seen](const auto& effect) { seen = effect.context.now(); });
  claims.apply(Claims::kIgnoresTime);
  EXPECT_EQ(seen, LogTime());
  EXPECT_FALSE(claims.adapter.reads_time());
}

TEST(StateClock, ASnapshotRemembersThatAnEntryHasSeenTheTime) {
  Driven<Claims> original;
  original.apply(30);
  Driven<Claims> copy;
  ASSERT_TRUE(copy.adapter.load(original.saved()));
  copy.pass(1h);
  copy.pass(30s - 1us);
  EXPECT_EQ(copy.adapter.state()->deadlines.size(), 1u);
  copy.pass(1us);
  EXPECT_EQ(copy.adapter.state()->deadlines.size(), 0u);
  EXPECT_EQ(copy.adapter.state()->seen, LogTime(31s));
}

TEST(StateClock, ItBeginsAnewWithAStateThatIsRebuilt) {
  Driven<Claims> claims;
  claims.apply(Claims::kReadsTime);
  claims.pass(1s);
  ASSERT_TRUE(claims.adapter.reset());
  EXPECT_EQ(claims.saved(), Driven<Claims>().saved());
}

TEST(StateClock, TheDateGoesBackOnlyAfterAClockWasFarAheadAndSurvivesASnapshot) {
  Driven<Timeless> original;
  original.stamp(LogDate(9h), kStampTag);
  EXPECT_EQ(original.saved(), Driven<Timeless>().saved()) << "release 0.4 ignores such a stamp";
  original.stamp(LogDate(1h));

  Driven<Timeless> copy;
  ASSERT_TRUE(copy.adapter.load(original.saved()));
  EXPECT_FALSE(copy.adapter.reads_time());
  std::optional<LogDate> seen;
  copy.adapter.on_applied([&seen](const auto& effect) { seen = effect.context.date(); });
  copy.stamp(LogDate(1h - 10s));
  copy.apply(0);
  EXPECT_EQ(seen, LogDate(1h));
  copy.stamp(LogDate(10min));
  copy.apply(0);
  EXPECT_EQ(seen, LogDate(10min));
}

struct Metronome : Timeless {
  [[nodiscard]] LogTime wake_at() const { return fields.seen; }
  void on_time(const ApplyContext& context) {
    if (context.now() > LogTime(1h)) throw std::runtime_error("worn out");
    fields.seen = context.now() + 1min;
  }
};

TEST(StateClock, AWishStartsItWithoutAnEntry) {
  Driven<Metronome> metronome;
  EXPECT_LT(metronome.adapter.shortest_timeout(), 1min);
  metronome.pass(1h);
  metronome.pass(1s);
  EXPECT_EQ(metronome.adapter.state()->wake_at(), LogTime(61s));
  metronome.pass(Duration::max());
  EXPECT_THAT(std::string(metronome.adapter.fault()), ::testing::HasSubstr("on_time()"));
}

TEST(StateClock, ATestCanFixTheTimeAndNoSumOverflows) {
  const ApplyContext context{.round = RoundNum(1), .id = {}, .link = LogTime(5s)};
  EXPECT_EQ(context.after(30s), LogTime(36s));
  EXPECT_EQ(context.after(Duration::max()), LogTime(Duration::max()));
  EXPECT_EQ(LogTime(Duration::min()) - context.now(), Duration::min());
}

}  // namespace
}  // namespace synod::test::state_clock_test

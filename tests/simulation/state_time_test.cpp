// The time that states get, compared with the simulator's true time.
#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>

#include "decorations/component_cluster.hpp"
#include "support/claims.hpp"

namespace synod::simulation::state_time_test {
namespace {

using namespace std::chrono_literals;
using test::Claims;

// Notes the true moments at which the first node makes and ends each claim.
class Lifetimes {
 public:
  explicit Lifetimes(const std::function<Timestamp()>& now) {
    Claims::on_made = [this, now](RoundNum round, Duration wanted) {
      claims_.try_emplace(round, Claim{now(), wanted});
    };
    Claims::on_expired = [this, now](RoundNum round) {
      Claim& claim = claims_.at(round);
      if (!claim.lived.has_value()) claim.lived = now().since(claim.made);
    };
  }
  ~Lifetimes() {
    Claims::on_made = nullptr;
    Claims::on_expired = nullptr;
  }
  Lifetimes(const Lifetimes&) = delete;
  Lifetimes& operator=(const Lifetimes&) = delete;

  // By how much each claim that has ended has outlived its time-out.
  [[nodiscard]] std::vector<Duration> delays() const {
    std::vector<Duration> delays;
    for (const auto& [round, claim] : claims_) {
      if (claim.lived.has_value()) delays.push_back(*claim.lived - claim.wanted);
    }
    return delays;
  }
  [[nodiscard]] bool have_all_ended() const { return delays().size() == claims_.size(); }

 private:
  struct Claim {
    Timestamp made;
    Duration wanted;
    std::optional<Duration> lived = std::nullopt;
  };
  std::map<RoundNum, Claim> claims_;
};

auto is_on_time() { return testing::AllOf(testing::Ge(0s), testing::Le(2s)); }
auto are_on_time(std::size_t count) {
  return testing::AllOf(testing::SizeIs(count), testing::Each(is_on_time()));
}

class ClaimCluster : public ComponentCluster<Claims> {
 public:
  explicit ClaimCluster(std::vector<std::int64_t> drift_ppm = {}, bool rests = false,
                        std::uint64_t seed = 1)
      : ComponentCluster(3, 0, seed, std::move(drift_ppm)) {
    options.replica.rests = rests;
    options.replica.scrub_bytes_per_second = 0;
    begin();
  }
  bool put(Claims::Entry entry, std::uint64_t id = 1) {
    return append_now(id, std::string(1, static_cast<char>(entry)));
  }
  // Starts the state's clock, and leaves it alone.
  void idle(Duration length) {
    ASSERT_TRUE(put(Claims::kReadsTime));
    run(length);
  }
  [[nodiscard]] std::uint64_t rounds_during(Duration length) {
    const RoundNum before = node(1).applied();
    run(length);
    return node(1).applied().above(before);
  }
  // Goes round the nodes, and leaves each the time to find the leader.
  void restart(std::uint64_t times) {
    for (std::uint64_t turn = 0; turn < times; ++turn) {
      SimulatedNode& victim = node(3 - turn % 3);
      victim.crash();
      victim.start();
      ASSERT_TRUE(run_until(10s, [&victim] { return votes(victim); }));
      run(2s);
    }
  }

  Lifetimes lifetimes{[this] { return now(); }};
};

TEST(StateTime, AClaimAfterALongPauseLivesAsLongAsItShould) {
  ClaimCluster cluster;
  cluster.idle(2min);
  ASSERT_TRUE(cluster.put(30));
  EXPECT_LE(cluster.rounds_during(40s), 10u);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
}

TEST(StateTime, TheFirstEntryThatUsesTheTimeGetsZero) {
  ClaimCluster cluster;
  cluster.run(1min);
  ASSERT_TRUE(cluster.put(30));
  EXPECT_EQ(cluster.state(1).seen, LogTime());
  cluster.run(40s);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
}

TEST(StateTime, AnEntryAfterAPauseSeesThatThePauseHasPassed) {
  ClaimCluster cluster;
  const Timestamp began = cluster.now();
  cluster.idle(1min);
  ASSERT_TRUE(cluster.put(Claims::kReadsTime, 2));
  const Duration passed = cluster.now().since(began);
  EXPECT_THAT(cluster.state(2).seen - LogTime(),
              testing::AllOf(testing::Ge(passed - 1s), testing::Le(passed + 1s)));
}

TEST(StateTime, AnIdleStateAppendsNothing) {
  ClaimCluster cluster;
  ASSERT_TRUE(cluster.put(Claims::kIgnoresTime));
  EXPECT_EQ(cluster.rounds_during(1min), 0u) << "a state that does not use the time";
  ASSERT_TRUE(cluster.put(5));
  cluster.run(10s);
  EXPECT_EQ(cluster.rounds_during(1min), 0u) << "after the last claim";
}

TEST(StateTime, OtherEntriesDoNotDelayAClaim) {
  for (const Duration pause : {Duration(100ms), Duration(700ms), Duration(7s)}) {
    ClaimCluster cluster;
    ASSERT_TRUE(cluster.put(30));
    for (const Timestamp end = cluster.now().after(35s); cluster.now() < end; cluster.run(pause))
      ASSERT_TRUE(cluster.put(Claims::kReadsTime));
    EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1)) << pause.count();
  }
}

// The leader then proposes the entry with the time of two minutes ago.
TEST(StateTime, WithoutAnswersAboutTheTimeAnEntryStillCommitsAndNoClaimEndsEarly) {
  ClaimCluster cluster;
  cluster.idle(2min);
  cluster.lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::TimeAnswer>(message);
  });
  const Timestamp began = cluster.now();
  ASSERT_TRUE(cluster.put(30));
  EXPECT_LT(cluster.now().since(began), 700ms);
  cluster.lose(nullptr);
  cluster.run(40s);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
}

TEST(StateTime, ALeaderWithAFastClockEndsNoClaimEarly) {
  ClaimCluster cluster({1'000'000});
  cluster.idle(1min);
  ASSERT_TRUE(cluster.put(30));
  cluster.run(40s);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
}

TEST(StateTime, AClaimOutlivesItsLeaderAndASnapshot) {
  ClaimCluster cluster;
  cluster.idle(1min);
  ASSERT_TRUE(cluster.put(30));
  cluster.run(3s);
  cluster.node(2).take_snapshot();
  cluster.run(1s);
  cluster.node(2).crash();
  cluster.node(2).start();
  cluster.run(16s);
  cluster.node(1).crash();
  cluster.run(20s);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
  EXPECT_GT(cluster.state(2).seen, LogTime(90s));
  EXPECT_EQ(cluster.state(2).seen, cluster.state(3).seen);
}

TEST(StateTime, FrequentRestartsDelayNoClaim) {
  ClaimCluster cluster;
  ASSERT_TRUE(cluster.put(100));
  cluster.restart(30);
  cluster.run(1min);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
}

// So a deadline that apply() checks, instead of a timer, has passed afterwards.
TEST(StateTime, ARollingRestartLosesNoTimeThatNoStepHasCounted) {
  ClaimCluster cluster;
  const Timestamp began = cluster.now();
  cluster.idle(17s);
  cluster.restart(3);
  ASSERT_TRUE(cluster.put(Claims::kReadsTime, 2));
  const Duration passed = cluster.now().since(began);
  EXPECT_THAT(cluster.state(2).seen - LogTime(),
              testing::AllOf(testing::Ge(passed - 1s), testing::Le(passed + 1s)));
}

TEST(StateTime, ALongClaimIsOnTimeBetweenRegions) {
  for (const Duration pause : {Duration(100ms), Duration(7s)}) {
    ClaimCluster cluster;
    cluster.world.network.set_conditions({.delay_min = 70ms});
    cluster.run(10s);
    ASSERT_TRUE(cluster.put(100));
    for (const Timestamp end = cluster.now().after(105s); cluster.now() < end; cluster.run(pause))
      ASSERT_TRUE(cluster.put(Claims::kReadsTime));
    EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1)) << pause.count();
  }
}

enum class Outage : std::uint8_t { kCut, kKilled, kFrozen };

void set_outage(ClaimCluster& cluster, Outage kind, bool is_on) {
  for (const auto& node : cluster.nodes) {
    if (kind == Outage::kCut) cluster.isolate(node->id().value(), is_on);
    if (kind == Outage::kKilled) is_on ? node->crash() : node->start();
    if (kind == Outage::kFrozen) is_on ? node->pause() : node->resume();
  }
}

TEST(StateTime, NoKindOfOutageTakesTimeFromAHolder) {
  for (const Outage kind : {Outage::kCut, Outage::kKilled, Outage::kFrozen}) {
    SCOPED_TRACE(static_cast<int>(kind));
    ClaimCluster cluster;
    ASSERT_TRUE(cluster.put(8));
    cluster.run(1500ms);
    set_outage(cluster, kind, true);
    cluster.run(12s);
    set_outage(cluster, kind, false);
    cluster.run(6500ms);
    EXPECT_THAT(cluster.lifetimes.delays(), testing::IsEmpty());
    cluster.run(10s);
    EXPECT_TRUE(cluster.lifetimes.have_all_ended());
  }
}

struct Diary : CountingBase {
  static constexpr bool kUsesDate = true;

  Outcome apply(const ApplyContext& context, const Entry& /*entry*/) {
    return entries = context.date().value_or(LogDate()).time_since_epoch().count();
  }
};

TEST(StateTime, AStateInMemoryGetsTheDateOfTheNodeThatAppends) {
  ComponentCluster<Diary> cluster(3);
  cluster.begin();
  const RoundNum before = cluster.node(1).applied();
  cluster.run(1min);
  EXPECT_EQ(cluster.node(1).applied(), before) << "an idle node appends no stamp";
  const Duration asked = cluster.node(2).local_now().since(Timestamp());
  ASSERT_TRUE(cluster.count_at(2));
  cluster.run(1s);
  for (const std::uint64_t id : {1U, 2U, 3U})
    EXPECT_EQ(std::chrono::milliseconds(cluster.state(id).entries),
              std::chrono::floor<std::chrono::milliseconds>(asked));
}

TEST(StateTime, ARestingGroupWakesForItsWishAndRestsAgain) {
  ClaimCluster cluster({}, /*rests=*/true);
  const auto all_rest = [&cluster] {
    return std::ranges::all_of(cluster.nodes, [](auto& each) { return each->view().is_resting; });
  };
  cluster.idle(1h);
  ASSERT_TRUE(all_rest());
  ASSERT_TRUE(cluster.put(200));
  EXPECT_GT(cluster.state(1).seen, LogTime(59min));
  cluster.run(30s);
  EXPECT_TRUE(all_rest());
  cluster.run(20min);
  EXPECT_THAT(cluster.lifetimes.delays(), are_on_time(1));
  for (const auto& each : cluster.nodes) EXPECT_EQ(each->deadline(), Timestamp::max());
}

// One clock is wild, while nodes crash and are cut off between claims and pauses of all lengths.
void play_storm(std::uint64_t seed) {
  Prng prng(seed);
  std::vector<std::int64_t> drift_ppm(3);
  drift_ppm[prng.below(3)] = seed % 2 == 0 ? 1'000'000 : -500'000;
  ClaimCluster cluster(drift_ppm, /*rests=*/false, seed);
  for (int turn = 0; turn < 16; ++turn) {
    const std::uint64_t victim = 1 + prng.below(3);
    const std::uint64_t fault = prng.below(4);
    if (fault == 0) cluster.node(victim).crash();
    if (fault == 1) cluster.isolate(victim);
    const auto seconds = static_cast<Claims::Entry>(3 + prng.below(9));
    (void)cluster.put(seconds, 1 + victim % 3);
    cluster.run(prng.between(Duration(0), prng.below(2) == 0 ? Duration(1s) : Duration(20s)));
    if (fault == 0) cluster.node(victim).start();
    if (fault == 1) cluster.isolate(victim, false);
    ASSERT_TRUE(cluster.run_until(10s, [&] { return cluster.node(victim).ready(); }));
  }
  cluster.run(1min);
  EXPECT_TRUE(cluster.lifetimes.have_all_ended());
  EXPECT_THAT(cluster.lifetimes.delays(),
              testing::AllOf(testing::SizeIs(testing::Ge(8u)), testing::Each(testing::Ge(0s))));
}

TEST(StateTime, NoStormEndsAClaimEarlyOrNever) {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    play_storm(seed);
  }
}

Claims::Entry any_entry(Prng& prng) { return static_cast<Claims::Entry>(1 + prng.below(4)); }

// The simulator's clocks gain a tenth at most, unless all of them are wild.
TEST(StateTime, NoSeedEndsAClaimEarlyAndRecordingsReplay) {
  std::size_t ended = 0;
  std::uint64_t replayed = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    Timestamp now;
    const Lifetimes lifetimes([&now] { return now; });
    SimulationOptions options;
    options.seed = seed;
    options.entries = 100;
    options.faults.set(Fault::kClockRates, false);
    options.buggify = seed % 2 == 0;
    options.replica.recording_bytes = 1;
    options.state = [] {
      return std::make_unique<StateAdapter<Claims>>(std::make_unique<Claims>());
    };
    options.payload = [](std::uint64_t number) {
      return Payload::of({static_cast<std::byte>(1 + number % 3)});
    };
    options.timeline = [&now](const Moment& moment) { now = std::max(now, moment.at); };
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_THAT(lifetimes.delays(), testing::Each(testing::Ge(-300ms))) << seed;
    ended += lifetimes.delays().size();
    replayed += report.turns_replayed;
  }
  EXPECT_GT(ended, 100u);
  EXPECT_GT(replayed, 0u);
}

TEST(StateTime, AllNodesAndRestoredCopiesAgreeOnTheTime) {
  const CheckResult result = check<Claims>({.seeds = 10, .appends = 100, .entries = any_entry});
  EXPECT_TRUE(result) << result;
}

}  // namespace
}  // namespace synod::simulation::state_time_test

#include <synod/decorations/leases.hpp>

#include <deque>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <cereal/types/string.hpp>

#include "decorations/component_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::StartsWith;

struct Tills : CountingBase {
  auto components() { return std::tie(leases); }
  void on_lease(const LeaseChange& change) {
    constexpr std::string_view kSigns = "+-!";
    told += kSigns[static_cast<std::size_t>(change.kind)] + change.name + " ";
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(entries, told);
  }

  Leases leases;
  std::string told;
};

using TakenLease = absl::StatusOr<Lease>;

template <class S = Tills>
class LeaseCluster : public ComponentCluster<S> {
 public:
  using ComponentCluster<S>::ComponentCluster;

  Pending<TakenLease> ask_for(std::uint64_t id, LeaseOptions terms, std::string name = "till") {
    return this->template call<TakenLease>(id, &Leaser::take, name, terms, this->link(id));
  }
  TakenLease take(std::uint64_t id, LeaseOptions terms, std::string name = "till") {
    return this->wait(ask_for(id, terms, std::move(name)));
  }
  std::string say(std::uint64_t id, const std::string& line) {
    return this->template command<Leaser>(id, line);
  }
};

TEST(Leases, HaveOneHolderAndRisingTokens) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  Lease first = cluster.take(2, 5s).value();
  EXPECT_TRUE(first.is_held());
  EXPECT_LE(first.remaining(), 4s);
  const absl::Status refused = cluster.take(3, 5s).status();
  EXPECT_TRUE(absl::IsAlreadyExists(refused));
  EXPECT_THAT(std::string(refused.message()), HasSubstr("held at node 2"));
  EXPECT_TRUE(absl::IsAlreadyExists(cluster.take(2, 5s).status())) << "Also at the same node.";
  EXPECT_TRUE(cluster.state(3).leases.is_held("till", first.token()));

  first.release();
  EXPECT_FALSE(first.is_held());
  cluster.run(1s);
  const Lease second = cluster.take(3, 5s).value();
  EXPECT_GT(second.token(), first.token());
  EXPECT_FALSE(cluster.state(3).leases.is_held("till", first.token()));
  EXPECT_EQ(cluster.state(3).told, "+till -till +till ");
}

TEST(Leases, StayHeldWithoutAGapThroughChangesOfTheLeader) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease lease = cluster.take(3, 5s).value();
  for (int change = 0; change < 6; ++change) {
    const std::uint64_t victim = cluster.leader() == 3 ? 1 + change % 2 : cluster.leader();
    cluster.node(victim).crash();
    EXPECT_FALSE(cluster.run_until(5s, [&] { return !lease.is_held(); }));
    cluster.node(victim).start();
    EXPECT_FALSE(cluster.run_until(5s, [&] { return !lease.is_held(); }));
  }
  EXPECT_EQ(cluster.state(3).told, "+till ");
}

TEST(Leases, OfASilentNodeExpireOnceAndInTime) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease lost = cluster.take(3, 4s).value();
  const Timestamp taken_at = cluster.true_now();
  cluster.isolate(3);
  const Lease next = cluster.take(2, {4s, Duration::max()}).value();
  EXPECT_GE(cluster.true_now().since(taken_at), 4s);
  EXPECT_LE(cluster.true_now().since(taken_at), 6s);
  EXPECT_FALSE(lost.is_held());

  cluster.isolate(3, false);
  EXPECT_TRUE(cluster.run_until(10s, [&] { return lost.has_ended(); }));
  for (const std::uint64_t id : {1, 2, 3}) EXPECT_EQ(cluster.state(id).told, "+till !till +till ");
}

// Fails each append at once, long before its deadline.
struct AppendRefuser final : Decoration {
  std::string_view name() const override { return "refuser"; }
  AppendVerdict on_append(DecorationContext& context, const AppendRequest& request) override {
    if (!refuses) return AppendVerdict::kProceed;
    context.fail(request.entry.id,
                 {.kind = AppendErrorKind::kDecoration, .fate = Fate::kDidNotHappen});
    return AppendVerdict::kTaken;
  }
  bool refuses = false;
};

TEST(Leases, AreNotProlongedByAnExtensionThatFailed) {
  LeaseCluster<> cluster(3);
  cluster.adjust = [](DecorationList& list) {
    list.insert(std::ranges::find(list, Leaser::kName, &Decoration::name),
                std::make_unique<AppendRefuser>());
  };
  cluster.begin();
  const Lease lease = cluster.take(3, 5s).value();
  cluster.decoration<AppendRefuser>(3).refuses = true;
  cluster.isolate(3);
  cluster.run(5s);
  EXPECT_FALSE(lease.is_held());
}

TEST(Leases, SurviveAnOutageOfTheWholeCluster) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease lease = cluster.take(3, 5s).value();
  for (const std::uint64_t id : {1, 2}) cluster.node(id).crash();
  cluster.run(1min);
  EXPECT_FALSE(lease.is_held());
  EXPECT_FALSE(lease.has_ended());
  for (const std::uint64_t id : {1, 2}) cluster.node(id).start();
  EXPECT_TRUE(cluster.run_until(5s, [&] { return lease.is_held(); }));
}

TEST(Leases, GoToWaitersInTheOrderInWhichTheyCame) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  Lease held = cluster.take(1, 5s).value();
  std::deque<Pending<TakenLease>> line;
  for (const std::uint64_t id : {3, 1, 2, 3}) {
    line.push_back(cluster.ask_for(id, {5s, Duration::max()}));
    cluster.run(1s);
  }
  cluster.run(30s);  // Much longer than a claim lasts by itself.
  for (; !line.empty(); line.pop_front()) {
    for (const auto& waiter : line) EXPECT_FALSE(waiter->has_value());
    held.release();
    cluster.run(1s);
    ASSERT_TRUE(line.front()->has_value());
    held = cluster.wait(line.front()).value();
    EXPECT_TRUE(held.is_held());
  }
}

TEST(Leases, AWaiterThatGivesUpLeavesTheLine) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease held = cluster.take(1, 1min).value();
  const Timestamp asked_at = cluster.true_now();
  EXPECT_TRUE(absl::IsAlreadyExists(cluster.take(2, {1min, 3s}).status()));
  EXPECT_GE(cluster.true_now().since(asked_at), 3s);
  cluster.run(1s);
  EXPECT_EQ(cluster.state(2).leases.find("till")->claims.size(), 1u);
}

TEST(Leases, ComeWithASnapshot) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease lease = cluster.take(3, 5s).value();
  cluster.node(3).eject();
  EXPECT_FALSE(cluster.run_until(20s, [&] { return lease.has_ended(); }));
  EXPECT_TRUE(lease.is_held());
  EXPECT_TRUE(cluster.state(3).leases.is_held("till", lease.token()));
}

TEST(Leases, CostNothingOnceAllAreReleased) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  (void)cluster.take(1, 1s).value();
  cluster.run(2s);
  const RoundNum applied = cluster.node(1).applied();
  cluster.run(20s);
  EXPECT_EQ(cluster.node(1).applied(), applied);
  EXPECT_EQ(cluster.state(1).leases.save().size(), 0u);
}

TEST(Leases, RefuseBadTermsAndAStateWithoutTheComponent) {
  LeaseCluster<CountingBase> cluster(3);
  cluster.begin();
  EXPECT_TRUE(absl::IsInvalidArgument(cluster.take(1, 999ms).status()));
  EXPECT_TRUE(absl::IsInvalidArgument(cluster.take(1, 25h).status()));
  EXPECT_TRUE(absl::IsInvalidArgument(cluster.take(1, 5s, "").status()));
  EXPECT_TRUE(absl::IsInvalidArgument(cluster.take(1, 5s, std::string(257, 'x')).status()));
  EXPECT_THAT(std::string(cluster.take(1, 5s).status().message()), HasSubstr("components()"));
  EXPECT_TRUE(cluster.count_at(1)) << "No node has dropped its state.";
}

TEST(Leases, AreBoundedInNumber) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  std::vector<Pending<TakenLease>> all;
  for (std::size_t i = 0; i < Leases::kClaimsMax; ++i) {
    all.push_back(cluster.ask_for(1, 1h, std::to_string(i)));
    if (i % 512 == 511) cluster.run(1s);
  }
  for (const auto& each : all) ASSERT_TRUE(each->value().ok());
  EXPECT_TRUE(absl::IsResourceExhausted(cluster.take(1, 1h).status()));
  all.pop_back();
  cluster.run(1s);
  EXPECT_TRUE(cluster.take(1, 1h).ok());
}

TEST(Leases, OfCommandsExpireUnlessACommandExtendsThem) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const std::string taken = cluster.say(2, "lease take door 4s");
  ASSERT_THAT(taken, StartsWith("token="));
  const std::string token = taken.substr(6);
  EXPECT_THAT(cluster.say(3, "lease take door 4s"), HasSubstr("is held"));
  for (int i = 0; i < 4; ++i) {
    cluster.run(3s);
    EXPECT_EQ(cluster.say(3, "lease extend door " + token), taken);
  }
  EXPECT_THAT(cluster.say(1, "lease release door 1"), HasSubstr("another holder"));
  EXPECT_EQ(cluster.say(1, "leases"), "leases=1 door=token-" + token + ",for-4s");
  cluster.run(7s);
  EXPECT_EQ(cluster.say(1, "leases"), "leases=0");
  for (const char* line :
       {"lease", "lease take a", "lease take a 5", "lease extend a", "leases a"}) {
    EXPECT_EQ(cluster.say(1, line), "failed wrong arguments") << line;
  }
}

TEST(Leases, OfAProgramCannotBeEndedByACommand) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  const Lease lease = cluster.take(2, 5s).value();
  EXPECT_THAT(cluster.say(1, "lease release till"), HasSubstr("a program at node 2"));
  EXPECT_TRUE(cluster.state(1).leases.is_held("till", lease.token()));
  (void)cluster.say(1, "lease release till " + std::to_string(lease.token()) + " force");
  EXPECT_TRUE(cluster.run_until(1s, [&] { return lease.has_ended(); }));
}

TEST(Leases, AreReleasedAfterALongOutageOfTheirNode) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  Lease lease = cluster.take(3, 1h).value();
  ASSERT_TRUE(cluster.count_at(1));
  cluster.isolate(3);
  lease.release();
  cluster.run(1min);
  cluster.isolate(3, false);
  EXPECT_TRUE(cluster.run_until(20s, [&] { return cluster.state(3).told == "+till -till "; }));
}

TEST(Leases, ATakeThatFailedLeavesNoHolder) {
  LeaseCluster<> cluster(3);
  cluster.begin();
  cluster.isolate_at_next_entry<Leases>(3);
  (void)cluster.take(3, 1h);
  cluster.run(1min);
  cluster.isolate(3, false);
  EXPECT_TRUE(cluster.run_until(20s, [&] { return cluster.state(1).told == "+till -till "; }));
}

struct NarrowTills : Tills {
  std::uint64_t concurrency() const { return 2; }
};

// Keeps so many appends under way at node 1, and counts them.
std::shared_ptr<std::uint64_t> crowd_of_clients(LeaseCluster<NarrowTills>& cluster, int clients) {
  struct Client {
    LeaseCluster<NarrowTills>* cluster;
    std::weak_ptr<std::uint64_t> count;
    void operator()(bool ok) const {
      if (const auto served = count.lock(); served && ok) ++*served, cluster->count_later(1, *this);
    }
  };
  const auto count = std::make_shared<std::uint64_t>(0);
  for (int i = 0; i < clients; ++i) cluster.count_later(1, Client{&cluster, count});
  return count;
}

TEST(Leases, DoNotWaitBehindClients) {
  LeaseCluster<NarrowTills> cluster(3);
  cluster.begin();
  const Lease lease = cluster.take(1, 2s).value();
  const auto served = crowd_of_clients(cluster, 3000);
  EXPECT_FALSE(cluster.run_until(6s, [&] { return !lease.is_held(); }));
  EXPECT_LT(*served, 9000u) << "Each client waits for longer than the lease lasts.";
}

TEST(Leases, LeaveHalfOfTheRoundsToClients) {
  LeaseCluster<NarrowTills> cluster(3);
  cluster.begin();
  std::vector<Lease> leases;
  for (int i = 0; i < 30; ++i) leases.push_back(cluster.take(1, 3s, std::to_string(i)).value());
  cluster.world.network.set_conditions({.delay_min = 40ms});
  const auto served = crowd_of_clients(cluster, 20);
  const RoundNum before = cluster.node(1).applied();
  cluster.run(5s);
  EXPECT_GE(*served * 5, cluster.node(1).applied().above(before) * 2);
}

// Each node wants the lease all the time, and keeps it until it is lost. Holders are cut off,
// paused and crashed.
struct LeaseStorm {
  std::uint64_t holders = 0;
  std::uint64_t overlaps = 0;  // Moments at which two nodes believed that they held the lease.
  std::uint64_t tokens_fell = 0;
};

LeaseStorm storm_of_holders(std::uint64_t seed, std::int64_t drift_ppm) {
  // The slow clocks are those of the holders, and the fast ones are a majority.
  LeaseCluster<> cluster(5, 0, seed, {drift_ppm, drift_ppm, drift_ppm, -drift_ppm, -drift_ppm});
  EXPECT_TRUE(cluster.found());
  Prng prng(seed);
  LeaseStorm storm;
  std::map<std::uint64_t, Pending<TakenLease>> asked;
  std::uint64_t last_token = 0;
  std::uint64_t holder = 4;
  const auto look = [&] {
    int believers = 0;
    for (const std::uint64_t id : {4, 5}) {
      Pending<TakenLease>& own = asked[id];
      const bool has_ended = own && own->has_value() && (!(*own)->ok() || (**own)->has_ended());
      if (!cluster.node(id).ready()) own = nullptr;
      if (cluster.node(id).ready() && (own == nullptr || has_ended)) {
        own = cluster.ask_for(id, {2s, Duration::max()});
      }
      if (own == nullptr || !own->has_value() || !(*own)->ok() || !(**own)->is_held()) continue;
      ++believers;
      const std::uint64_t token = (**own)->token();
      storm.holders += token > last_token ? 1 : 0;
      storm.tokens_fell += token < last_token ? 1 : 0;
      last_token = std::max(last_token, token);
      holder = id;
    }
    storm.overlaps += believers > 1 ? 1 : 0;
    return false;
  };
  for (int strike = 0; strike < 20; ++strike) {
    cluster.run_until(prng.between(500ms, 3s), look);
    const std::uint64_t kind = prng.below(4);
    const std::uint64_t victim = kind == 3 ? std::max<std::uint64_t>(cluster.leader(), 1) : holder;
    if (kind == 0) cluster.isolate(victim);
    if (kind == 1) cluster.node(victim).pause();
    if (kind >= 2) cluster.node(victim).crash();
    cluster.run_until(prng.between(1s, 4s), look);
    cluster.isolate(victim, false);
    kind >= 2 ? cluster.node(victim).start() : cluster.node(victim).resume();
  }
  return storm;
}

TEST(Leases, NeverHaveTwoHoldersWhileTheClocksKeepTheirBound) {
  std::uint64_t holders = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const LeaseStorm storm = storm_of_holders(seed, 100'000);
    EXPECT_EQ(storm.overlaps + storm.tokens_fell, 0u) << "seed " << seed;
    holders += storm.holders;
  }
  EXPECT_GT(holders, 50u);
}

// The control: the same storm sees two holders if the clocks break their bound. Without delegation
// the holders lead, and their slow clocks delay the steps of time too.
#ifdef SYNOD_HAS_DELEGATION
TEST(Leases, HaveTwoHoldersWithClocksBeyondTheBound) {
  EXPECT_GT(storm_of_holders(1, 300'000).overlaps, 0u);
}
#endif

}  // namespace
}  // namespace synod::simulation

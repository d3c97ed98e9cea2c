// The state of examples/jobs, in a cluster without sockets or files.
#include "jobs/scheduler.hpp"

#include <gtest/gtest.h>
#include <synod/in_process_cluster.hpp>
#include <synod/simulation/check.hpp>
#include <synod/simulation/compatibility.hpp>

TEST(Scheduler, AJobOutlivesItsLeader) {
  synod::InProcessCluster<jobs::Scheduler> cluster;
  ASSERT_TRUE(cluster.append(jobs::Submit{"paint"}).ok());
  cluster.stop(cluster.leader());
  EXPECT_EQ(cluster.append(jobs::Claim{.seconds = 30}).value().value().text, "paint");
}

TEST(Scheduler, OnlyItsWorkerFinishesAJobAndOnlyTheServerDeliversIt) {
  synod::InProcessCluster<jobs::Scheduler> cluster;
  const auto as = [&cluster](const std::string& user, const jobs::Scheduler::Entry& entry) {
    const auto caller = std::make_shared<synod::Caller>(synod::Caller::client(user));
    return cluster.node(2).async_append(entry, {.caller = caller}, asio::use_future).get().value();
  };
  ASSERT_TRUE(as("ann", jobs::Submit{"paint"}).has_value());
  const jobs::Job job = as("bob", jobs::Claim{.seconds = 600}).value();
  EXPECT_FALSE(as("ann", jobs::Finish{job}).has_value());
  EXPECT_TRUE(as("bob", jobs::Finish{job}).has_value());
  EXPECT_FALSE(as("bob", jobs::Delivered{job}).has_value());
  EXPECT_FALSE(as("", jobs::Delivered{job}).has_value());
  EXPECT_TRUE(cluster.append(jobs::Delivered{job}).value().has_value());
}

TEST(Scheduler, EachCommandAndEachQueryHasItsOwnResult) {
  synod::InProcessCluster<jobs::Scheduler> cluster;
  EXPECT_EQ(cluster.append(jobs::Claim()).value().error(), jobs::Refusal::kNoJob);
  const jobs::Job job = cluster.append(jobs::Submit{"paint"}).value();
  EXPECT_EQ(cluster.append(jobs::Finish{job}).value().error(), jobs::Refusal::kNotClaimed);
  EXPECT_EQ(cluster.ask(jobs::Count()).value(), 1U);
  EXPECT_EQ(cluster.ask(jobs::Stage::kQueue).value().text, "paint");
}

// The second tutorial shows this release, in which a query has gained a field.
namespace next_release {

using jobs::Stage;

struct Count {
  Stage stage = Stage::kQueue;  // New.
  void serialize(auto& archive) {
    synod::added_fields(archive, *this, synod::since(2, "stage", &Count::stage));
  }
};

struct Scheduler : jobs::Scheduler {
  static constexpr synod::StateVersion kVersion = 2;
  using Query = std::variant<Stage, Count>;
  using jobs::Scheduler::answer;
  [[nodiscard]] std::size_t answer(const Count& count) const { return at(count.stage).size(); }
};

// It gives old clients another answer than before.
struct Mistaken : Scheduler {
  [[nodiscard]] jobs::Job answer(Stage stage) const { return Scheduler::answer(stage); }
  [[nodiscard]] std::size_t answer(const Count& /*count*/) const { return outbox_.size(); }
};

Scheduler::Entry any_entry(synod::Prng& prng) {
  const jobs::Job job{.id = 1 + prng.below(9), .attempt = 1, .text = "done"};
  const std::array<Scheduler::Entry, 4> entries = {jobs::Submit{"paint"}, jobs::Claim{.seconds = 1},
                                                   jobs::Finish{job}, jobs::Delivered{job}};
  return entries[prng.below(entries.size())];
}

Scheduler::Query any_query(synod::Prng& prng) {
  const Stage stage = prng.chance(0.5) ? Stage::kQueue : Stage::kOutbox;
  return prng.chance(0.5) ? Scheduler::Query(stage) : Count{stage};
}

TEST(Scheduler, AReleaseWithAnAddedFieldCanShareTheCluster) {
  using synod::simulation::find_incompatibility;
  EXPECT_EQ((find_incompatibility<jobs::Scheduler, Scheduler>(any_entry, any_query)), "");
  EXPECT_NE((find_incompatibility<jobs::Scheduler, Mistaken>(any_entry, any_query)), "");
}

TEST(Scheduler, AReleaseWithAnAddedFieldSurvivesRollingUpgrades) {
  synod::simulation::Faults faults;
  ASSERT_TRUE(faults.parse("upgrade"));
  EXPECT_TRUE(synod::simulation::check<Scheduler>(
      {.seeds = 5, .faults = faults, .exactly = true, .entries = any_entry, .queries = any_query}));
}

}  // namespace next_release

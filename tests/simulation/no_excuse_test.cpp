// The checks of liveness and space go red although a fault, a broken node or a change is near.
#include <gtest/gtest.h>

#include <synod/simulation/list_state.hpp>

#include "simulation/checkers/space_watch.hpp"
#include "simulation/checkers/time_limit.hpp"
#include "simulation/exactly.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// What every node does wrong. The times count from its start.
struct Sabotage {
  Duration holds_appends_until = Duration::zero();
  Duration fails_some_appends_from = Duration::max();
  bool refuses_entries = false;
  // It appends this entry for the state once; or, if there are `rounds`, a no-op each second.
  std::string appends = {};
  Duration appends_from = Duration::zero();
  RoundRange rounds = {};
};

class RefusingVoter final : public Voter {
 public:
  ProposalVote vote_on_proposal(const Proposal& /*proposal*/) override { return {false, {}}; }
};

class Saboteur final : public Decoration {
 public:
  explicit Saboteur(Sabotage sabotage) : sabotage_(std::move(sabotage)) {}

  [[nodiscard]] std::string_view name() const override { return "saboteur"; }
  void on_start(DecorationContext& context) override {
    started_at_ = context.now();
    if (!sabotage_.appends.empty()) due_ = started_at_.after(sabotage_.appends_from);
  }
  std::unique_ptr<Voter> wrap_voter(std::unique_ptr<Voter> voter) override {
    return sabotage_.refuses_entries ? std::make_unique<RefusingVoter>() : std::move(voter);
  }
  AppendVerdict on_append(DecorationContext& context, const AppendRequest& request) override {
    const Duration age = context.now().since(started_at_);
    if (age < sabotage_.holds_appends_until) return AppendVerdict::kHeld;
    if (age < sabotage_.fails_some_appends_from || ++appends_ % 20 != 0) {
      return AppendVerdict::kProceed;
    }
    context.fail(request.entry.id, {.kind = AppendErrorKind::kDecoration});
    return AppendVerdict::kTaken;
  }
  [[nodiscard]] Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override {
    due_ = sabotage_.rounds == RoundRange{} ? Timestamp::max() : context.now().after(1s);
    AppendRequest request;
    request.entry.kind = sabotage_.rounds == RoundRange{} ? EntryKind::kState : EntryKind::kNoop;
    request.entry.payload = Payload::copy_of(sabotage_.appends);
    request.rounds = sabotage_.rounds;
    context.append(std::move(request));
  }

 private:
  Sabotage sabotage_;
  Timestamp started_at_;
  Timestamp due_ = Timestamp::max();
  std::uint64_t appends_ = 0;
};

// Each of a few seeds must fail with these words.
void expect_found(SimulationOptions options, const Sabotage& sabotage, std::string_view words) {
  options.decorations = [&sabotage](NodeId) {
    std::vector<std::unique_ptr<Decoration>> decorations;
    decorations.push_back(std::make_unique<Saboteur>(sabotage));
    return decorations;
  };
  for (options.seed = 1; options.seed <= 4; ++options.seed) {
    const Report report = simulate(options);
    ASSERT_FALSE(report.ok()) << report.text();
    EXPECT_NE(report.violations.front().find(words), std::string::npos) << report.text();
  }
}

TEST(NoExcuseTest, AStallIsFoundAlthoughItWouldEndBeforeTheFaultsDo) {
  expect_found(exactly("duplication", 0, 2000), {.holds_appends_until = 40s},
               "although the nodes 1,2,3 are healthy");
}

// Before the siege, all disks are slow and no majority is healthy.
TEST(NoExcuseTest, AStallIsFoundInASiege) {
  expect_found(exactly("slow-disk,kill", 0, 2), {.holds_appends_until = 200s}, "are healthy");
}

TEST(NoExcuseTest, TheCoreServesClientsWhileFaultsStrikeTheOthers) {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const Report report = simulate(exactly("loss,slow-disk,crash,partition,long-pause", seed, 2));
    EXPECT_TRUE(report.ok()) << report.text();
    EXPECT_GT(report.acknowledged_under_faults, 0u) << report.text();
  }
}

TEST(NoExcuseTest, ARefusalIsNoSuccess) {
  expect_found(exactly("none", 0, 2), {.refuses_entries = true}, "fails an append for good");
}

TEST(NoExcuseTest, AnAppendThatFailsInTheCalmIsFoundAlthoughABrokenNodeFailsOneToo) {
  const Sabotage sabotage{.fails_some_appends_from = 20s,
                          .appends = "too late",
                          .appends_from = 10s,
                          .rounds = {RoundNum(1), RoundNum(1)}};
  expect_found(exactly("none", 0, 2), sabotage, "appends fail although all is calm");
}

TEST(NoExcuseTest, AnAppendThatFailsInTheCalmIsFoundAlthoughTheMembersChange) {
  SimulationOptions options = exactly("window", 0, 2);
  options.nodes = 2;
  Cluster heavier;
  heavier.members = {{.id = NodeId(1), .weight = 2}, {.id = NodeId(2), .weight = 2}};
  const Sabotage sabotage{
      .fails_some_appends_from = 20s, .appends = ListState::command(heavier), .appends_from = 25s};
  expect_found(options, sabotage, "appends fail although all is calm");
}

TEST(NoExcuseTest, ALimitIsFinalUnlessTheNodesCatchUp) {
  TimeLimit stalled(10s, RoundNum());
  EXPECT_EQ(stalled.step(), 5s);
  EXPECT_FALSE(stalled.is_missed(7, RoundNum()));
  EXPECT_TRUE(stalled.is_missed(7, RoundNum()));

  TimeLimit moving(10s, RoundNum());
  for (const std::uint64_t behind : {9u, 8u, 7u})
    EXPECT_FALSE(moving.is_missed(behind, RoundNum()));
  EXPECT_FALSE(moving.is_missed(20, RoundNum(30))) << "an admission adds rounds";
  EXPECT_TRUE(moving.is_missed(40, RoundNum(60))) << "but only one counts";
}

TEST(NoExcuseTest, AFullDiskMayKeepOnlyTheWriteThatItRefused) {
  SimulatedDisk disk{Prng(1)};
  disk.set_sector_bytes(128);
  SpaceWatch watch(disk, 8192);
  disk.put("segment-1", Bytes(200, std::byte{1}));
  EXPECT_NE(watch.check_files(), "");
  WriteBatch batch;
  batch.records.emplace_back(CommitMarkRecord{RoundNum(1)});
  watch.refused(batch);
  EXPECT_EQ(watch.check_files(), "");
  watch.refused(batch);
  disk.put("segment-2", Bytes(200, std::byte{1}));
  EXPECT_NE(watch.check_files(), "");
}

}  // namespace
}  // namespace synod::simulation

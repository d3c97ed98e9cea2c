// ADR 58: node 3 is away while the others take snapshots, and keep next to nothing in memory.
#include <algorithm>
#include <optional>
#include <set>

#include <gmock/gmock.h>

#include <synod/feed.hpp>

#include "node/past_server.hpp"
#include "support/small_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;

class CatchUpTest : public ::testing::Test, public SmallCluster {
 protected:
  CatchUpTest() : SmallCluster(1) {
    options.replica.snapshot_every_bytes = 8192;
    limits().retained_entries_max = 4;
    limits().fetch_entries_max = 16;
    limits().journaled_bytes_min = 1u << 20;
    decorate = [this](std::uint64_t id, Journal& journal) {
      Decorations list;
      if (!feed_options_.has_value()) return list;
      auto feed = std::make_unique<Feed>(*feed_options_);
      feed->attach(journal);
      feeds_[id] = feed.get();
      list.push_back(std::move(feed));
      return list;
    };
  }

  Limits& limits() { return options.replica.limits; }
  RoundNum applied(std::uint64_t id) { return node(id).runner.view().applied; }
  void launch(std::uint64_t id) {
    start(id);
    node(id).runner.on_event([this, id](const Event& event) {
      if (std::holds_alternative<Installed>(event)) installers_.insert(id);
      if (const auto* warning = std::get_if<Warning>(&event)) warnings_ += warning->text + "\n";
    });
  }
  void begin_append(std::uint64_t id, AppendDone done = nullptr) {
    AppendRequest request = request_for(std::to_string(++last_) + std::string(100, '.'));
    request.done = std::move(done);
    node(id).runner.append(std::move(request));
  }
  void append(std::uint64_t id, int count) {
    for (int i = 0; i < count; ++i) {
      std::optional<absl::Status> result;
      begin_append(id, [&](const auto& receipt) { result = receipt.status(); });
      ASSERT_TRUE(wait([&] { return result.has_value(); }));
      ASSERT_TRUE(result->ok()) << *result;
    }
    world.run_for(3s);
  }
  void found() {
    for (std::uint64_t id = 1; id <= kNodes; ++id) launch(id);
    start_all();
    append(1, 5);
  }
  // Afterwards only node 1 runs.
  void miss(int entries) {
    found();
    end(3, false);
    append(1, entries);
    end(2, false);
  }
  // Whether node 3 gets as far as `source` without a snapshot.
  bool catches_up_by_entries(std::uint64_t source = 1) {
    if (!is_up(3)) launch(3);
    const RoundNum goal = applied(source);
    EXPECT_TRUE(wait([&] { return applied(3) >= goal; }));
    world.run_for(1s);
    EXPECT_EQ(node(3).runner.view().log_digest, node(source).runner.view().log_digest);
    return !installers_.contains(3);
  }
  std::vector<std::string> files(std::string_view prefix) {
    std::vector<std::string> names = disk(1).names();
    std::erase_if(names, [&](const std::string& name) {
      return !name.starts_with(prefix) || name.ends_with(".new");
    });
    return names;
  }
  std::uint64_t kept_bytes() {
    std::uint64_t bytes = 0;
    for (const std::string& name : files("kept-")) bytes += disk(1).content(name)->size();
    return bytes;
  }
  ScrubStatus damage() { return node(1).runner.disk().scrub; }

  std::optional<Feed::Options> feed_options_;
  std::map<std::uint64_t, Feed*> feeds_;
  std::set<std::uint64_t> installers_;
  std::string warnings_;
  std::uint64_t last_ = 0;
};

TEST(PastSizeTest, IsHalfOfALargeStateWithinTheLimits) {
  Limits limits;
  EXPECT_EQ(past_size_for((32u << 20) - 1, limits).bytes, 0u);
  EXPECT_EQ(past_size_for(32u << 20, limits).bytes, 16u << 20);
  EXPECT_EQ(past_size_for(1ull << 40, limits).bytes, limits.journaled_bytes_max);
  limits.journaled_bytes_min = 1000;
  EXPECT_EQ(past_size_for(0, limits).bytes, 1000u);
  limits.journaled_bytes_max = 0;
  EXPECT_EQ(past_size_for(1ull << 40, limits).bytes, 0u);
}

TEST_F(CatchUpTest, TheEntriesComeFromTheJournalAcrossItsSnapshots) {
  miss(200);
  EXPECT_GT(files("kept-head-").size(), 3u);
  EXPECT_TRUE(catches_up_by_entries());
  EXPECT_EQ(damage().damage_found, 0u);
}

TEST_F(CatchUpTest, ASmallStateKeepsNothingAndIsCopied) {
  limits().journaled_bytes_min = 0;
  miss(200);
  EXPECT_THAT(files("kept-"), ::testing::IsEmpty());
  EXPECT_FALSE(catches_up_by_entries());
}

TEST_F(CatchUpTest, TheEntriesOutlastAPowerCut) {
  miss(200);
  end(1, true);
  launch(1);
  world.run_for(1s);
  EXPECT_TRUE(catches_up_by_entries());
}

TEST_F(CatchUpTest, ANodeWithoutAnyEntryGetsASnapshot) {
  miss(200);
  disk(3).become({});
  launch(2);
  EXPECT_FALSE(catches_up_by_entries());
}

TEST_F(CatchUpTest, TheJournalKeepsItsShareAndOneIntervalMore) {
  limits().journaled_bytes_min = 40'000;
  miss(300);
  EXPECT_GE(kept_bytes(), 40'000u);
  EXPECT_LT(kept_bytes(), 40'000u + 3 * 8192);
  EXPECT_FALSE(catches_up_by_entries());
}

TEST_F(CatchUpTest, TheJournalKeepsNoMoreThanTheLimit) {
  limits().journaled_bytes_max = 40'000;
  miss(300);
  EXPECT_GT(kept_bytes(), 20'000u);
  EXPECT_LE(kept_bytes(), 40'000u);
}

TEST_F(CatchUpTest, TheJournalKeepsNoMoreThanAQuarterOfTheFreeSpace) {
  constexpr std::uint64_t kCapacity = 300'000;
  disk(1).faults().capacity = kCapacity;
  miss(400);
  EXPECT_GT(kept_bytes(), 20'000u);
  EXPECT_LE(kept_bytes(), (kCapacity - disk(1).used()) / 4);
}

TEST_F(CatchUpTest, TheBoundOfAFeedHoldsForAllKeptFiles) {
  feed_options_ = Feed::Options{.keep_bytes = 40'000};
  miss(300);
  EXPECT_GT(kept_bytes(), 20'000u);
  EXPECT_LE(kept_bytes(), 40'000u);
}

TEST_F(CatchUpTest, WhatTheFeedReleasesStaysForTheOtherNodes) {
  feed_options_ = Feed::Options{};
  miss(200);
  feeds_.at(1)->release(applied(1));
  EXPECT_TRUE(catches_up_by_entries());
}

TEST_F(CatchUpTest, WhatOnlyTheFeedKeepsIsTooOld) {
  feed_options_ = Feed::Options{};
  limits().journaled_bytes_min = 40'000;
  miss(200);
  EXPECT_GT(kept_bytes(), 80'000u);
  EXPECT_FALSE(catches_up_by_entries());
}

// Node 1 has accepted entries of its own in rounds that the others have filled since. Node 3 lacks
// these rounds, because its volume is rolled back.
class OverruledTest : public CatchUpTest {
 protected:
  void overrule() {
    found();
    isolated = NodeId(1);
    for (int i = 0; i < 3; ++i) begin_append(1);
    world.run_for(30s);
    end(3, false);
    const SimulatedDisk::Volume before = disk(3).volume();
    launch(3);
    append(2, 40);
    end(3, false);
    disk(3).roll_back(before);
  }
  void rejoin_and_stay_alone() {
    isolated = NodeId();
    ASSERT_TRUE(wait([&] { return applied(1) >= applied(2); }));
    append(2, 40);
    end(2, false);
  }
};

TEST_F(OverruledTest, TheChosenEntriesAreServed) {
  overrule();
  rejoin_and_stay_alone();
  ASSERT_FALSE(installers_.contains(1));
  EXPECT_TRUE(catches_up_by_entries());
}

TEST_F(OverruledTest, AcceptancesBelowAFetchedSnapshotAreNotServed) {
  overrule();
  end(2, false);
  limits().journaled_bytes_min = 0;
  launch(2);
  world.run_for(1s);
  rejoin_and_stay_alone();
  ASSERT_TRUE(installers_.contains(1));
  EXPECT_FALSE(catches_up_by_entries());
  EXPECT_EQ(damage().damage_found, 0u);
}

TEST_F(CatchUpTest, DamageInAKeptSegmentIsReportedAndCostsASnapshot) {
  miss(200);
  const std::string name = files("kept-segment-").at(8);
  ASSERT_TRUE(disk(1).rot(name, 200));
  EXPECT_FALSE(catches_up_by_entries());
  EXPECT_THAT(warnings_, ::testing::HasSubstr("storage is damaged (" + name));
  EXPECT_EQ(damage().damage_found, 1u);
  EXPECT_EQ(disk(1).content(name), nullptr);
}

// The scrub is so slow that it would not get there.
TEST_F(CatchUpTest, AnUnreadableSegmentThatAStartNeedsIsRepaired) {
  options.replica.snapshot_every_bytes = 0;
  options.replica.scrub_bytes_per_second = 100;
  miss(200);
  const std::string name = files("segment-").at(3);
  disk(1).make_unreadable(name, 600);
  EXPECT_FALSE(catches_up_by_entries());
  EXPECT_THAT(warnings_, ::testing::HasSubstr("storage is damaged (" + name));
  EXPECT_TRUE(wait([&] { return damage().damage_repaired == 1; }));
  EXPECT_EQ(disk(1).content(name), nullptr);
}

// Each read takes longer than node 3 waits for an answer.
TEST_F(CatchUpTest, ASlowDiskCostsNeitherASnapshotNorASecondReading) {
  miss(100);
  const std::uint64_t before = disk(1).counts().operations;
  const std::uint64_t segments = files("kept-segment-").size() + files("segment-").size();
  disk(1).faults().delay_min = disk(1).faults().delay_max = 300ms;
  EXPECT_TRUE(catches_up_by_entries());
  EXPECT_LT(disk(1).counts().operations - before, 2 * segments);
}

TEST_F(CatchUpTest, AnotherNodeServesWhileADiskHangs) {
  miss(100);
  disk(1).faults().hung = true;
  launch(3);
  world.run_for(5s);
  EXPECT_LT(applied(3), applied(1));
  launch(2);
  EXPECT_TRUE(catches_up_by_entries());
}

TEST_F(CatchUpTest, LostAnswersAreReadAgain) {
  miss(200);
  loss_percent = 30;
  EXPECT_TRUE(catches_up_by_entries());
}

TEST_F(CatchUpTest, AClassThatDerivesFromTheJournalServesNothing) {
  struct Derived final : Journal {
    using Journal::Journal;
  };
  miss(200);
  end(1, false);
  const auto system = disk(1).make_file_system(
      [this](Duration delay, auto work) { world.at(world.now().after(delay), std::move(work)); });
  Derived journal(*system, {options.replica.cluster, NodeId(1), 4096});
  journal.load([](const absl::StatusOr<Loaded>& loaded) { EXPECT_TRUE(loaded.ok()); });
  world.run_for(1s);
  journal.keep_past({1u << 20, 1u << 20});
  EXPECT_TRUE(absl::IsNotFound(journal.read_past(RoundNum(50), 1, [] {}).status()));
}

}  // namespace
}  // namespace synod::testing

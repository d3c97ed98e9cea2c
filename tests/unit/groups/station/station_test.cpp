// What the station does for all groups: marks, scrubs, a full disk, a hanging and a failing one.
#include <synod/testing/storage_contract.hpp>

#include "groups/journal/silencer.hpp"
#include "unit/groups/station/sites.hpp"

namespace synod::testing {
namespace {

class RemoteGroup final : public StorageUnderTest {
 public:
  // With a capacity, a neighbour has filled the disk and was erased.
  explicit RemoteGroup(std::optional<std::uint64_t> capacity) {
    site_.disk.faults().capacity = capacity;
    open();
    if (capacity.has_value()) fill_and_erase();
  }
  ~RemoteGroup() override { close(); }
  RemoteGroup(const RemoteGroup&) = delete;
  RemoteGroup& operator=(const RemoteGroup&) = delete;

  Storage& storage() override { return *storage_; }
  void run_until(absl::FunctionRef<bool()> done) override {
    ASSERT_TRUE(world_.run_until([done] { return done(); }, std::chrono::minutes(1)));
  }
  void reopen() override {
    site_.disk.crash_with([](const std::string&, std::uint64_t) { return false; });
    close();
    open();
  }

 private:
  void open() {
    site_.start();
    storage_ = site_.station->storage(GroupId(1), true, site_.post());
  }
  void close() {
    storage_.reset();
    site_.stop();
  }
  void fill_and_erase() {
    std::optional<absl::Status> answer;
    const auto done = [&answer](const absl::Status& status) { answer = status; };
    const auto take = [&] {
      run_until([&] { return answer.has_value(); });
      return *std::exchange(answer, std::nullopt);
    };
    auto neighbour = site_.station->storage(GroupId(2), true, site_.post());
    neighbour->load([&](const auto& loaded) { done(loaded.status()); });
    Entry entry;
    entry.payload = Payload::of(Bytes(100'000));
    const WriteBatch batch{
        {IdentityRecord{Incarnation(1)}, AcceptedRecord{{RoundNum(1), {}, entry}}}, false, {}};
    absl::Status status = take();
    for (int count = 0; count < 100 && status.ok(); ++count) {
      (void)neighbour->write(batch, done);
      status = take();
    }
    EXPECT_TRUE(absl::IsResourceExhausted(status)) << status;
    neighbour.reset();
    world_.run_for(Duration(1));
    site_.station->erase(GroupId(2), done);
    EXPECT_EQ(take(), absl::OkStatus());
  }

  World world_;
  Site site_{world_, 1};
  std::unique_ptr<Storage> storage_;
};

class Station : public Sites {
 protected:
  void expect_all_after_a_restart(std::uint64_t groups) {
    stop();
    start(1, groups);
    for (std::uint64_t group = 1; group <= groups; ++group) expect_level(1, group);
  }
  std::string file_named(const std::string& prefix) {
    const std::vector<std::string> names = site().disk.names();
    return *std::ranges::find_if(names, [&](const auto& name) { return name.starts_with(prefix); });
  }
};

TEST_F(Station, MarksOnceASecondAndNotAtRest) {
  start(1, 10);
  world_.run_for(std::chrono::seconds(5));
  const auto marks = [this] { return site().disk.syncs() - site().station->status().batches; };
  const std::uint64_t before = marks();
  for (std::uint64_t group = 1; group <= 10; ++group) {
    append_in_step(group, group, 1, 10);
    world_.run_for(std::chrono::milliseconds(50));
  }
  world_.run_for(std::chrono::seconds(5));
  EXPECT_EQ(marks(), before + 2) << "the mark, and the inventory";
  world_.run_for(50 * site().tuning.lazy_after);  // The last commits are written lazily.
  const std::uint64_t operations = site().disk.counts().operations;
  world_.run_for(std::chrono::hours(1));
  EXPECT_EQ(site().disk.counts().operations, operations);
}

TEST_F(Station, AScrubHasTheLogAndALargeSnapshotRepairedAtItsRate) {
  adjust_ = [](Site& each) { each.tuning.scrub_bytes_per_second = 10'000; };
  state_bytes_ = 30'000;
  start(1, 3);
  append_in_step(1, 3, 2, 100);
  node(1, 2).runner.take_snapshot([](const auto& /*saved*/) {});
  world_.run_for(std::chrono::minutes(1));
  const auto scrub = [this] { return site().station->status().disk.scrub; };
  EXPECT_GT(scrub().passes, 0u);
  EXPECT_LT(scrub().bytes, 10'000u * 61);
  EXPECT_EQ(scrub().damage_found, 0u);

  const std::uint64_t turns = node(1, 1).runner.stats().turns;
  ASSERT_TRUE(site().disk.rot(file_named("group-"), 20'000));
  ASSERT_TRUE(site().disk.rot(file_named("segment-"), 20));
  EXPECT_TRUE(wait([&] { return scrub().damage_repaired == 2; })) << site().log;
  EXPECT_EQ(scrub().damage_found, 2u);
  EXPECT_THAT(site().log, HasSubstr("the snapshot of group 2 is damaged"));
  EXPECT_EQ(node(1, 1).runner.stats().turns, turns);
  expect_all_after_a_restart(3);
}

TEST_F(Station, AScrubAsksForASnapshotLessAndLessOften) {
  int requests = 0;
  adjust_ = [&](Site& each) {
    each.tuning.scrub_bytes_per_second = 1u << 20;
    each.take_snapshot = [&](GroupId /*group*/) { ++requests; };
  };
  state_bytes_ = 30'000;
  start(1, 1);
  append_in_step(1, 1, 2, 100);
  node(1, 1).runner.take_snapshot([](const auto& /*saved*/) {});
  world_.run_for(std::chrono::seconds(1));
  ASSERT_TRUE(site().disk.rot(file_named("group-"), 20'000));
  ASSERT_TRUE(wait([&] { return requests == 1; }));
  // The waits are 5, 10, 20, 40 and 80 seconds, and a pass comes every 5 seconds.
  world_.run_for(std::chrono::seconds(150));
  EXPECT_EQ(requests, 5);
  EXPECT_EQ(site().station->status().disk.scrub.damage_found, 1u);
}

TEST_F(Station, AScrubRewritesALogThatIsDamagedAgainAtOnceLessAndLessOften) {
  adjust_ = [](Site& each) { each.tuning.scrub_bytes_per_second = 1u << 20; };
  start(1, 1);
  append_in_step(1, 1, 2, 100);
  const auto damage_until_repair = [this](std::uint64_t times) {
    ASSERT_TRUE(site().disk.rot(file_named("segment-"), 20));
    ASSERT_TRUE(wait([&] { return site().station->status().disk.scrub.damage_repaired == times; }));
  };
  damage_until_repair(1);
  const Timestamp first = world_.now();
  for (std::uint64_t times = 2; times <= 4; ++times) damage_until_repair(times);
  EXPECT_GE(world_.now().since(first), std::chrono::seconds(5 + 10 + 20));
}

// The capacity decides which write is the first that finds no space.
class SmallDisk : public Station, public ::testing::WithParamInterface<std::uint64_t> {};
INSTANTIATE_TEST_SUITE_P(Station, SmallDisk,
                         ::testing::Values(700'000, 740'000, 780'000, 820'000, 860'000));

TEST_P(SmallDisk, GroupsThatFillItFreeItWithSnapshots) {
  adjust_ = [](Site& each) {
    each.budget_bytes = 1u << 30;
    each.disk.faults().capacity = GetParam();  // Of which the reserve takes about half.
  };
  start(1, 8);
  append_in_step(1, 8, 30, 10'000);
  EXPECT_GT(site().station->status().compactions, 0u);
  expect_all_after_a_restart(8);
}

TEST_F(Station, OnAFullDiskCreationsFailAndGroupsWaitForSpace) {
  start(1, 2);
  append_in_step(1, 2, 1, 10);
  site().disk.faults().capacity = 1;
  site().disk.faults().copies_on_write = true;
  append(1, 200'000);
  ASSERT_TRUE(
      wait([&] { return node(1, 1).runner.view().participation == Participation::kPassive; }));
  EXPECT_TRUE(site().station->status().is_nearly_full);
  const GroupNode& late = add_node(1, 3);
  ASSERT_TRUE(wait([&] { return late.started.has_value(); }));
  EXPECT_TRUE(absl::IsResourceExhausted(*late.started)) << *late.started;

  site().disk.faults().capacity.reset();
  ASSERT_TRUE(
      wait([&] { return node(1, 1).runner.view().participation == Participation::kActive; }));
  ASSERT_TRUE(wait([this] { return pending_ == 0; }));
  errors_.clear();
  append_in_step(1, 2, 2, 10);
  EXPECT_THAT(site().failures, ::testing::IsEmpty());
}

TEST_F(Station, AsksAnIdleGroupForOneSnapshotOnceACompactionHasCopiedItsWrites) {
  std::vector<GroupId> asked;
  adjust_ = [&asked](Site& each) {
    each.budget_bytes = 1u << 30;
    each.take_snapshot = [&asked](GroupId group) { asked.push_back(group); };
  };
  start(1, 3);
  append_in_step(2, 2, 20, 1000);
  world_.run_for(std::chrono::minutes(1));
  EXPECT_THAT(asked, ::testing::IsEmpty());
  for (int step = 0; step < 40; ++step) {
    append_in_step(1, 1, 10, 4000);
    node(1, 1).runner.take_snapshot([](const auto& /*saved*/) {});
  }
  ASSERT_GE(site().station->status().compactions, 3u);
  EXPECT_THAT(asked, ::testing::ElementsAre(GroupId(2))) << "1 is busy, and 3 has too little";
}

TEST_F(Station, AsksOnlyTwoIdleGroupsForEachBatch) {
  std::map<std::uint64_t, int> asked_at_batch;
  adjust_ = [this, &asked_at_batch](Site& each) {
    each.budget_bytes = 1u << 30;
    each.take_snapshot = [this, &asked_at_batch](GroupId /*group*/) {
      ++asked_at_batch[site().station->status().batches];
    };
  };
  start(1, 6);
  append_in_step(2, 6, 6, 1000);
  for (int step = 0; step < 40; ++step) {
    append_in_step(1, 1, 10, 4000);
    node(1, 1).runner.take_snapshot([](const auto& /*saved*/) {});
  }
  using ::testing::_, ::testing::Pair;
  EXPECT_THAT(asked_at_batch, ::testing::ElementsAre(Pair(_, 2), Pair(_, 2), Pair(_, 1)));
}

TEST_F(Station, ReportsAHangAndItsEnd) {
  start(1, 1);
  site().disk.faults().hung = true;
  append(1, 10);
  world_.run_for(std::chrono::seconds(4));
  EXPECT_THAT(site().hangs, ::testing::IsEmpty());
  world_.run_for(std::chrono::seconds(2));
  EXPECT_TRUE(site().station->status().hangs);
  site().disk.faults().hung = false;
  site().disk.wake();
  expect_level(1, 1);
  ASSERT_TRUE(wait([this] { return pending_ == 0; }));
  EXPECT_EQ(site().hangs, (std::vector{true, false}));
}

TEST(Silencer, SendsNothingWhileTheJournalHangs) {
  auto inner = std::make_unique<WorldCommunicator>();
  const WorldCommunicator& sent = *inner;
  const auto hangs = std::make_shared<bool>(true);
  groups::Silencer silencer(std::move(inner), hangs);
  const Outgoing echo{{NodeId(2)}, protocol::Echo()};
  silencer.send({&echo, 1});
  *hangs = false;
  silencer.send({&echo, 1});
  EXPECT_EQ(sent.sends, 1u);
}

TEST_F(Station, ReportsAFailedSyncOnce) {
  start(1, 2);
  site().disk.faults().sync_errors = kForGood;
  append(1, 10);
  append(2, 10);
  world_.run_for(std::chrono::seconds(5));
  EXPECT_EQ(errors_.size(), 2u);
  ASSERT_EQ(site().failures.size(), 1u);
  EXPECT_THAT(std::string(site().failures[0].message()),
              HasSubstr("shared journal in groups has failed"));
}

TEST_F(Station, AGroupThatReturnsWhileItIsErasedBeginsEmpty) {
  start(1, 1);
  append_in_step(1, 1, 3, 10);
  stop();
  site().start();
  std::optional<absl::Status> erased;
  site().station->erase(GroupId(1), [&](const absl::Status& status) { erased = status; });
  const auto storage = site().station->storage(GroupId(1), true, site().post());
  std::optional<MemoryKind> memory;
  storage->load([&](const absl::StatusOr<Loaded>& loaded) { memory = loaded.value().memory; });
  ASSERT_TRUE(wait([&] { return memory.has_value(); }));
  EXPECT_EQ(erased, absl::OkStatus());
  EXPECT_EQ(memory, MemoryKind::kAbsent);
}

StorageFactory remote_group(std::string name, std::optional<std::uint64_t> capacity) {
  return {std::move(name), true, [capacity] { return std::make_unique<RemoteGroup>(capacity); }};
}

}  // namespace

INSTANTIATE_TEST_SUITE_P(RemoteStorage, StorageContract,
                         ::testing::Values(remote_group("roomy", std::nullopt),
                                           remote_group("once_full", 1'500'000)),
                         storage_name);

}  // namespace synod::testing

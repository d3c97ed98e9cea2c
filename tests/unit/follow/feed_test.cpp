// Consumers of a cluster whose nodes take many snapshots, and keep next to nothing in memory.
#include <synod/feed.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <gmock/gmock.h>

#include "support/small_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using Page = absl::StatusOr<FeedPage<Payload>>;

struct Consumer {
  RoundNum after;
  std::map<RoundNum, std::string> entries;
};

class FeedCluster : public SmallCluster {
 public:
  explicit FeedCluster(std::uint64_t seed = 1) : SmallCluster(seed) {
    options.replica.snapshot_every_bytes = 8192;
    options.replica.limits.retained_entries_max = 16;
    decorate = [this](std::uint64_t id, Journal& journal) {
      Decorations list;
      list.push_back(std::make_unique<Feed>(feed_options));
      feeds[id] = static_cast<Feed*>(list.back().get());
      if (reads_journal) feeds[id]->attach(journal);
      return list;
    };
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
  }
  void append_raw(std::uint64_t id, Entry entry) {
    bool has_ended = false;
    AppendRequest request;
    request.entry = std::move(entry);
    request.done = [&](const auto& /*result*/) { has_ended = true; };
    node(id).runner.append(std::move(request));
    ASSERT_TRUE(wait([&] { return has_ended; }));
  }

  void ask(std::uint64_t id, RoundNum after, FollowOptions how, std::optional<Page>& page) {
    feeds.at(id)->follow(after, std::move(how), [&page](Page result) { page = std::move(result); });
    node(id).runner.run_turn();
  }
  Page page_after(std::uint64_t id, RoundNum after) {
    std::optional<Page> page;
    ask(id, after, {.wait = 0s, .bytes_max = 2000}, page);
    EXPECT_TRUE(wait([&] { return page.has_value(); }));
    return page.value_or(absl::UnknownError("no answer"));
  }
  // Ok: the consumer has got an empty page.
  absl::Status consume(std::uint64_t id, Consumer& consumer) {
    for (;;) {
      const Page page = page_after(id, consumer.after);
      if (absl::IsOutOfRange(page.status())) consumer.after = round_before_gap(page.status());
      if (!page.ok()) return page.status();
      for (const Followed<Payload>& each : page->entries) {
        EXPECT_GT(each.round, std::exchange(consumer.after, each.round));
        consumer.entries[each.round] = each.entry.text();
      }
      EXPECT_GE(page->through, std::exchange(consumer.after, page->through));
      if (page->entries.empty()) return absl::OkStatus();
    }
  }
  // As a client does. False if all nodes lack the next entry.
  bool consume_anywhere(Consumer& consumer) {
    std::uint64_t id = prng.below(kNodes);
    for (std::uint64_t lacking = 0; lacking < kNodes;) {
      const RoundNum before = consumer.after;
      const absl::Status status = consume(++id % kNodes + 1, consumer);
      if (status.ok()) return true;
      gaps_met += absl::IsOutOfRange(status) ? 1 : 0;
      lacking = absl::IsOutOfRange(status) ? (consumer.after == before ? lacking : 0) + 1 : 0;
      world.run_for(10ms);
    }
    return false;
  }
  [[nodiscard]] std::vector<std::string> kept(std::uint64_t id, std::string_view prefix = "kept-") {
    std::vector<std::string> names = disk(id).names();
    std::erase_if(names, [&](const std::string& name) { return !name.starts_with(prefix); });
    return names;
  }
  [[nodiscard]] std::uint64_t kept_bytes(std::uint64_t id) {
    world.run_for(1s);
    std::uint64_t bytes = 0;
    for (const std::string& name : kept(id)) bytes += disk(id).content(name)->size();
    return bytes;
  }

  Feed::Options feed_options{.memory_bytes = 1000};
  bool reads_journal = true;
  std::map<std::uint64_t, Feed*> feeds;
  std::uint64_t gaps_met = 0;

 private:
  std::uint64_t last_ = 0;
};

TEST(FeedTest, EveryNodeServesTheWholeLogAcrossItsSnapshotsAndRestarts) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 300);
  cluster.world.run_for(1s);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_GT(cluster.kept(id, "kept-head-").size(), 3u);
    cluster.end(id, true);
    cluster.start_all();
    Consumer consumer;
    EXPECT_EQ(cluster.consume(id, consumer), absl::OkStatus());
    EXPECT_EQ(consumer.entries.size(), 300u);
    EXPECT_EQ(consumer.entries, cluster.effects);
  }
}

// The table that decides comes from the head of a snapshot.
TEST(FeedTest, AReaderSkipsWhatTheStateHasSkipped) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append_raw(1, entry_of(OpenOrigin{7, 5s}));
  Entry entry = FeedCluster::request_for("of the session").entry;
  const auto place = [&](std::uint64_t number) {
    // The same entry twice in one turn: the node does not share attempts with different rounds.
    entry.id = {cluster.node(1).runner.origin_of(7).value_or(entry.id.origin), number};
    for (const std::uint64_t last : {1'000'000, 2'000'000}) {
      AppendRequest request;
      request.entry = entry;
      request.rounds.last = RoundNum(last);
      cluster.node(1).runner.append(std::move(request));
    }
  };
  cluster.append(1, 100);
  const RoundNum middle = cluster.effects.rbegin()->first;
  place(1);
  cluster.append(1, 1);
  AppendRequest close;
  close.entry = entry_of(CloseEntries{{{entry.id.origin, 2}}});
  cluster.node(1).runner.append(std::move(close));
  place(2);
  cluster.append(1, 100);
  for (const SkipReason reason : {SkipReason::kRepeat, SkipReason::kClosed}) {
    EXPECT_THAT(cluster.skipped, ::testing::Contains(::testing::Pair(::testing::_, reason)));
  }
  Consumer consumer{middle, {cluster.effects.begin(), cluster.effects.upper_bound(middle)}};
  EXPECT_EQ(cluster.consume(2, consumer), absl::OkStatus());
  EXPECT_EQ(consumer.entries, cluster.effects);
}

// Each seventh entry repeats a key, so no reader can do without verdicts.
void append_with_repeats(FeedCluster& cluster, int count) {
  for (int i = 0; i < count; ++i) {
    const std::string key = std::to_string(i % 7 == 6 ? i / 7 * 7 : i);
    Entry entry = FeedCluster::request_for(key + std::string(200, '.')).entry;
    entry.enclose(Caller::server(), EntryKey::of("", key));
    cluster.append_raw(1, std::move(entry));
  }
}

// Asks node 1 for the page at `place` in `log`, and moves past it. Returns its number of entries.
std::size_t take_page(FeedCluster& cluster,
                      const std::vector<std::pair<RoundNum, std::string>>& log,
                      std::size_t& place) {
  const Page page = cluster.page_after(1, log.at(place).first.previous());
  EXPECT_TRUE(page.ok() && !page->entries.empty()) << page.status();
  if (!page.ok()) return 0;
  for (const Followed<Payload>& each : page->entries) {
    EXPECT_EQ(each.round, log.at(place).first);
    EXPECT_TRUE(log.at(place).second.ends_with(each.entry.text()));
    place = std::min(place + 1, log.size() - 1);
  }
  return page->entries.size();
}

// After a restart, `count` consumers that begin far apart take turns to ask node 1 for a page,
// until each has 300 entries. The last in the log asks first. Returns the bytes read for an entry.
double bytes_for_each_entry(FeedCluster& cluster, std::size_t count) {
  constexpr std::size_t kTaken = 300;
  cluster.end(1, false);
  cluster.start_all();
  cluster.world.run_for(1s);
  const std::vector<std::pair<RoundNum, std::string>> log(std::from_range, cluster.effects);
  std::vector<std::size_t> places(count);
  for (std::size_t i = 0; i < count; ++i)
    places[i] = (count - 1 - i) * (log.size() - kTaken - 20) / count;
  const std::uint64_t before = cluster.disk(1).counts().bytes_read;
  std::size_t entries = 0;
  while (entries < count * kTaken && !::testing::Test::HasFailure()) {
    for (std::size_t& place : places) entries += take_page(cluster, log, place);
  }
  return static_cast<double>(cluster.disk(1).counts().bytes_read - before) /
         static_cast<double>(entries);
}

TEST(FeedTest, ManyConsumersThatLagReadLittleMoreForEachEntryThanOne) {
  FeedCluster cluster;
  cluster.options.replica.snapshot_every_bytes = 64u << 10;
  cluster.start_all();
  append_with_repeats(cluster, 1400);
  ASSERT_EQ(cluster.effects.size(), 1200u);
  ASSERT_GT(cluster.kept(1, "kept-head-").size(), 3u);
  const double alone = bytes_for_each_entry(cluster, 1);
  for (const std::size_t count : {16, 100})
    EXPECT_LT(bytes_for_each_entry(cluster, count), 1.5 * alone) << count;
  // A consumer that has lost its reader goes back by a piece, and not to a snapshot.
  cluster.feed_options.readers_max = 1;
  EXPECT_LT(bytes_for_each_entry(cluster, 16), 4 * alone);
}

TEST(FeedTest, ANodeThatHasInstalledASnapshotNamesItsGapAndAnotherOneFillsIt) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 50);
  cluster.world.run_for(1s);
  cluster.end(3, false);
  cluster.append(1, 100);
  cluster.start_all();
  cluster.append(3, 50);
  Consumer consumer;
  const absl::Status gone = cluster.consume(3, consumer);
  EXPECT_TRUE(absl::IsOutOfRange(gone)) << gone;
  EXPECT_THAT(std::string(gone.message()), HasSubstr("skipped them with a snapshot"));
  EXPECT_EQ(consumer.entries.size(), 50u);
  EXPECT_EQ(cluster.consume(2, consumer), absl::OkStatus());
  EXPECT_EQ(consumer.entries, cluster.effects);
}

void strike(FeedCluster& cluster) {
  const std::uint64_t appender = 1 + cluster.prng.below(3);
  for (std::uint64_t left = cluster.prng.below(150); left > 0; --left) {
    if (cluster.is_up(appender)) cluster.begin_append(appender);
    cluster.world.run_for(Duration(cluster.prng.below(2000)));
  }
  const std::uint64_t victim = cluster.prng.below(4);  // 0: all.
  const bool cuts_power = cluster.prng.below(2) == 0;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    if (!cluster.is_up(id)) {
      cluster.start(id);
    } else if (victim == 0 || victim == id) {
      cluster.end(id, cuts_power);
    }
  }
}

TEST(FeedTest, KillsAndPowerCutsLeaveNoGapAndNoRepeat) {
  std::uint64_t gaps_met = 0;
  // With seed 58, only a node with a gap of its own has the no-op before another node's snapshot.
  for (std::uint64_t seed = 45; seed < 60; ++seed) {
    SCOPED_TRACE(seed);
    FeedCluster cluster(seed);
    cluster.start_all();
    cluster.loss_percent = 2;
    Consumer steady;
    for (int turn = 0; turn < 4; ++turn) {
      for (int i = 0; i < 8; ++i) strike(cluster);
      cluster.start_all();
      ASSERT_TRUE(cluster.consume_anywhere(steady)) << to_string(steady.after);
    }
    cluster.world.run_for(15s);
    for (Consumer consumer : {steady, Consumer()}) {
      ASSERT_TRUE(cluster.consume_anywhere(consumer)) << to_string(consumer.after);
      ASSERT_EQ(consumer.entries, cluster.effects);
    }
    gaps_met += cluster.gaps_met;
  }
  EXPECT_GT(gaps_met, 0u) << "no node has installed a snapshot";
}

TEST(FeedTest, AFetchedSnapshotTakesNoAppliedEntryFromTheJournal) {
  FeedCluster cluster;
  cluster.options.replica.snapshot_every_bytes = 0;
  cluster.options.replica.lazy_after = 30s;
  cluster.feed_options.memory_bytes = 0;
  cluster.start_all();
  cluster.append(1, 1);
  cluster.world.run_for(2s);
  // It learns these entries without a vote, so their records are lazy.
  cluster.end(3, false);
  cluster.append(1, 5);
  cluster.world.run_for(2s);
  cluster.start_all();
  Runner& runner = cluster.node(3).runner;
  const RoundNum last = cluster.effects.rbegin()->first;
  ASSERT_TRUE(cluster.wait([&] { return runner.view().applied >= last; }));
  runner.eject("for the test");
  ASSERT_TRUE(cluster.wait([&] { return runner.view().snapshots.saved.has_value(); }));
  cluster.world.run_for(1s);
  Consumer consumer;
  EXPECT_EQ(cluster.consume(3, consumer), absl::OkStatus());
  EXPECT_EQ(consumer.entries, cluster.effects);
}

// With several batches queued, the snapshot would be durable before their records.
TEST(FeedTest, ASnapshotWaitsForTheRecordsOfItsRounds) {
  FeedCluster cluster;
  cluster.options.replica.snapshot_every_bytes = 0;
  cluster.options.replica.limits.retained_entries_max = 1000;
  cluster.start_all();
  cluster.append(1, 1);
  cluster.world.run_for(1s);
  cluster.disk(3).faults().hung = true;
  for (int i = 0; i < 24; ++i) {
    cluster.append_raw(1, FeedCluster::request_for(std::string(1u << 20, 'x')).entry);
  }
  cluster.world.run_for(100ms);
  const RoundNum last = cluster.effects.rbegin()->first;
  ASSERT_EQ(cluster.node(3).runner.view().applied, last);
  cluster.node(3).runner.take_snapshot(nullptr);
  cluster.world.run_for(1ms);
  cluster.disk(3).faults().hung = false;
  cluster.disk(3).wake();
  ASSERT_TRUE(cluster.wait([&] { return !cluster.kept(3, "snapshot-0").empty(); }));
  cluster.end(3, true);
  cluster.start_all();
  Consumer consumer;
  EXPECT_EQ(cluster.consume(3, consumer), absl::OkStatus());
  EXPECT_GE(consumer.after, last);
}

TEST(FeedTest, TheOldestEntriesGoBeyondTheBoundOrAfterARelease) {
  FeedCluster cluster;
  cluster.feed_options.keep_bytes = 50'000;
  cluster.start_all();
  cluster.append(1, 600);
  EXPECT_THAT(cluster.kept_bytes(1),
              ::testing::AllOf(::testing::Gt(30'000), ::testing::Le(50'000)));
  EXPECT_TRUE(absl::IsOutOfRange(cluster.page_after(1, RoundNum(0)).status()));
  const RoundNum last = cluster.effects.rbegin()->first;
  Consumer late{RoundNum(last.value() - 100), {}};
  EXPECT_EQ(cluster.consume(1, late), absl::OkStatus());
  EXPECT_EQ(late.entries.size(), 100u);
  cluster.feeds[1]->release(last);
  EXPECT_LT(cluster.kept_bytes(1), 1000u);
  EXPECT_TRUE(absl::IsOutOfRange(cluster.page_after(1, RoundNum(last.value() - 100)).status()));
}

TEST(FeedTest, TheJournalReusesWhatTheFeedGivesUpWhileAConsumerReads) {
  FeedCluster cluster;
  cluster.feed_options.keep_bytes = 50'000;
  cluster.start_all();
  cluster.world.run_for(3s);
  Consumer consumer;
  std::set<std::string> segments;
  std::set<std::uint64_t> files;
  for (int step = 1; step <= 360; ++step) {
    cluster.append(1, 5);
    if (step % 6 == 0) {
      EXPECT_EQ(cluster.consume(1, consumer), absl::OkStatus());
    }
    for (const auto& [name, file] : cluster.disk(1).volume()) {
      if (!name.starts_with("segment") || name.ends_with(".new")) continue;
      segments.insert(name);
      files.insert(file.identity.number);
    }
  }
  // Without reuse, each segment would have a file of its own.
  EXPECT_LT(4 * files.size(), segments.size());
  EXPECT_EQ(consumer.entries, cluster.effects);
}

TEST(FeedTest, TheUnusedEndsOfSegmentsTakeLittleOfTheBound) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.world.run_for(3s);
  for (int i = 0; i < 20; ++i) {
    cluster.append(1, 1);
    cluster.node(1).runner.take_snapshot(nullptr);
    cluster.world.run_for(1s);
  }
  EXPECT_LT(cluster.kept_bytes(1), 20 * 3000u);
}

TEST(FeedTest, HeldEntriesGiveWayOnAFullDisk) {
  FeedCluster cluster;
  for (std::uint64_t id = 1; id <= 3; ++id) cluster.disk(id).faults().capacity = 100'000;
  cluster.start_all();
  cluster.append(1, 1000);
  EXPECT_GT(cluster.kept_bytes(1), 0u);
  EXPECT_TRUE(absl::IsOutOfRange(cluster.page_after(1, RoundNum(0)).status()));
}

TEST(FeedTest, HeldEntriesGiveWayToOtherFilesOnTheDisk) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 300);
  const std::uint64_t before = cluster.kept_bytes(1);
  cluster.disk(1).faults().capacity = cluster.disk(1).used();
  cluster.world.run_for(10s);
  EXPECT_LT(cluster.kept_bytes(1), before);
  EXPECT_FALSE(cluster.kept(1, "kept-segment-").empty()) << "no more than necessary";
}

// Runs until the node has named a new snapshot, and has begun to read its head.
void name_snapshot(FeedCluster& cluster, std::uint64_t id) {
  const std::vector<std::string> before = cluster.kept(id, "snapshot-0");
  cluster.node(id).runner.take_snapshot(nullptr);
  while (cluster.kept(id, "snapshot-0") == before) cluster.world.run_for(Duration(10));
}

class FailedHeadTest : public ::testing::Test {
 protected:
  FailedHeadTest() {
    cluster_.options.replica.snapshot_every_bytes = 0;
    faults().delay_min = faults().delay_max = Duration(100);
    cluster_.start_all();
  }
  DiskFaults& faults() { return cluster_.disk(1).faults(); }
  void append_and_name_snapshot() {
    cluster_.append(1, 20);
    cluster_.world.run_for(1s);
    name_snapshot(cluster_, 1);
  }
  void restart() {
    cluster_.end(1, true);
    cluster_.start_all();
  }
  absl::Status consume_all() {
    Consumer consumer;
    return cluster_.consume(1, consumer);
  }

  FeedCluster cluster_;
};

TEST_F(FailedHeadTest, AFailureThatPassesCostsNoEntry) {
  append_and_name_snapshot();
  append_and_name_snapshot();
  faults().open_errors = 1;
  append_and_name_snapshot();
  restart();
  EXPECT_EQ(cluster_.disk(1).counts().open_errors, 1u);
  EXPECT_EQ(consume_all(), absl::OkStatus());
}

TEST_F(FailedHeadTest, OnAFullDiskOnlyTheOldestPartGoes) {
  for (int i = 0; i < 4; ++i) append_and_name_snapshot();
  faults().capacity = cluster_.disk(1).used();
  const std::vector<std::string> before = cluster_.kept(1, "kept-segment-");
  cluster_.world.run_for(5ms);
  EXPECT_EQ(cluster_.disk(1).content(before.front()), nullptr);
  EXPECT_NE(cluster_.disk(1).content(before.back()), nullptr);
  EXPECT_FALSE(cluster_.disk(1).content(cluster_.kept(1, "kept-head-").back())->empty());
}

// The node may have installed that snapshot, and a later start cannot know of it.
TEST_F(FailedHeadTest, NoReaderCrossesASnapshotThatLeftNoHead) {
  faults().read_errors = kForGood;
  append_and_name_snapshot();
  append_and_name_snapshot();
  faults().read_errors = 0;
  restart();
  EXPECT_TRUE(absl::IsOutOfRange(cluster_.page_after(1, RoundNum(0)).status()));
}

TEST_F(FailedHeadTest, AStartLeavesASoundHeadAsItIs) {
  append_and_name_snapshot();
  cluster_.world.run_for(1s);
  const std::string head = cluster_.kept(1, "kept-head-").at(0);
  const FileIdentity before = cluster_.disk(1).volume().at(head).identity;
  restart();
  EXPECT_EQ(cluster_.disk(1).volume().at(head).identity, before);
}

TEST(FeedTest, NothingEndsThePauseBetweenLargePages) {
  FeedCluster cluster;
  cluster.options.replica.snapshot_every_bytes = 0;
  cluster.feed_options.memory_bytes = 8u << 20;
  cluster.start_all();
  cluster.append_raw(1, FeedCluster::request_for(std::string(1u << 20, 'x')).entry);
  const RoundNum after = cluster.effects.rbegin()->first.previous();
  int pages = 0;
  for (int i = 0; i < 5; ++i) cluster.feeds[1]->follow(after, {}, [&](const Page&) { ++pages; });
  cluster.node(1).runner.run_turn();
  EXPECT_EQ(pages, 2);
  std::optional<Page> last;
  cluster.ask(1, after, {}, last);
  EXPECT_EQ(pages, 2);
  cluster.world.run_for(3ms);
  EXPECT_TRUE(last.has_value());
}

TEST(FeedTest, DamageInAKeptFileIsAGapAndNeverAnotherEntry) {
  for (const std::string_view kind : {"kept-segment-", "kept-head-"}) {
    for (const std::uint64_t offset : {20, 70, 100}) {
      FeedCluster cluster;
      cluster.start_all();
      cluster.append(1, 150);
      cluster.end(2, false);
      ASSERT_TRUE(cluster.disk(2).rot(cluster.kept(2, kind).at(1), offset));
      cluster.start_all();
      Consumer consumer;
      const absl::Status status = cluster.consume(2, consumer);
      EXPECT_TRUE(absl::IsOutOfRange(status)) << kind << offset << ": " << status;
      EXPECT_EQ(cluster.consume(1, consumer), absl::OkStatus());
      EXPECT_EQ(consumer.entries, cluster.effects);
    }
  }
}

// No further call would get past it.
TEST(FeedTest, AnUnreadableSectorInAKeptFileIsAGap) {
  for (const std::string_view kind : {"kept-segment-", "kept-head-"}) {
    FeedCluster cluster;
    cluster.start_all();
    cluster.append(1, 300);
    for (const std::string& name : cluster.kept(2, kind)) {
      cluster.disk(2).make_unreadable(name, cluster.disk(2).content(name)->size() / 2);
    }
    Consumer consumer{.after = std::next(cluster.effects.begin(), 100)->first, .entries = {}};
    const absl::Status status = cluster.consume(2, consumer);
    EXPECT_TRUE(absl::IsOutOfRange(status)) << kind << ": " << status;
    EXPECT_THAT(std::string(status.message()), HasSubstr("unreadable"));
  }
}

// FailedPrecondition would tell the consumer to give up its position.
TEST(FeedTest, ANodeThatStartsOrHasNoStateIsUnavailable) {
  FeedCluster cluster;
  cluster.start(1);
  EXPECT_EQ(cluster.page_after(1, RoundNum(0)).status().code(), absl::StatusCode::kUnavailable);
  cluster.start_all();
  cluster.end(2, false);
  cluster.end(3, false);
  cluster.node(1).runner.eject("by the test");
  const absl::Status status = cluster.page_after(1, cluster.node(1).runner.view().applied).status();
  EXPECT_EQ(status.code(), absl::StatusCode::kUnavailable);
  EXPECT_THAT(std::string(status.message()), HasSubstr("no state"));
}

TEST(FeedTest, ANewMemoryRemovesTheFilesOfTheOldOne) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 150);
  cluster.end(3, false);
  cluster.disk(3).become(cluster.disk(3).image());
  const std::vector<std::string> old = cluster.kept(3, "kept-segment-");
  ASSERT_FALSE(old.empty());
  cluster.start_all();
  EXPECT_EQ(cluster.disk(3).content(old.back()), nullptr);
  EXPECT_TRUE(absl::IsOutOfRange(cluster.page_after(3, RoundNum(0)).status()));
}

TEST(FeedTest, ACallWaitsForTheNextEntry) {
  FeedCluster cluster;
  cluster.feed_options.calls_max = 1;
  cluster.start_all();
  cluster.append(1, 1);
  std::optional<Page> page;
  std::optional<Page> another;
  cluster.ask(2, cluster.effects.rbegin()->first, {.wait = 30s}, page);
  cluster.ask(2, RoundNum(0), {}, another);
  EXPECT_THAT(std::string(another->status().message()), HasSubstr("calls_max"));
  cluster.world.run_for(20s);
  EXPECT_FALSE(page.has_value());
  cluster.append(1, 1);
  cluster.world.run_for(20ms);
  ASSERT_TRUE(page.has_value() && page->ok());
  ASSERT_EQ((*page)->entries.size(), 1u);
  EXPECT_EQ((*page)->entries[0].round, cluster.effects.rbegin()->first);
}

TEST(FeedTest, ANodeThatIsCutOffDoesNotSayThatNothingIsNew) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 1);
  Consumer consumer;
  EXPECT_EQ(cluster.consume(3, consumer), absl::OkStatus());
  cluster.isolated = NodeId(3);
  cluster.append(1, 1);
  EXPECT_TRUE(absl::IsDeadlineExceeded(cluster.consume(3, consumer)));
}

TEST(FeedTest, ARoundBeyondTheLogIsRefused) {
  FeedCluster cluster;
  cluster.start_all();
  cluster.append(1, 1);
  const absl::Status refusal = cluster.page_after(1, RoundNum::max()).status();
  EXPECT_TRUE(absl::IsInvalidArgument(refusal)) << refusal;
  EXPECT_THAT(std::string(refusal.message()), HasSubstr("the log ends at round"));
}

TEST(FeedTest, WithoutAJournalOnlyTheLatestEntriesAreThere) {
  FeedCluster cluster;
  cluster.reads_journal = false;
  cluster.start_all();
  cluster.append(1, 20);
  EXPECT_TRUE(absl::IsOutOfRange(cluster.page_after(1, RoundNum(0)).status()));
  EXPECT_EQ(cluster.page_after(1, cluster.effects.rbegin()->first.previous())->entries.size(), 1u);
}

}  // namespace
}  // namespace synod::testing

// The life of a runner, and the one rule.
#include "node/sessions.hpp"
#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

using RunnerTest = RunnerFixture;

Record a_promise() { return PromiseRecord{{1, NodeId(1), Incarnation(1)}}; }

protocol::Output vote(std::uint64_t sequence) {
  protocol::Output output;
  output.records.push_back(a_promise());
  output.sequence = sequence;
  output.messages.push_back({{NodeId(2)}, protocol::Note{"now", {}}});
  output.after_records.push_back({{NodeId(2)}, protocol::Note{"vote", {}}});
  return output;
}

TEST_F(RunnerTest, MintsAnIdentityAndRemembersItBeforeAnythingIsSaid) {
  storage.mode = WorldStorage::Mode::kNever;
  start();
  EXPECT_FALSE(started.has_value());
  ASSERT_NE(storage.under_way(), nullptr);
  ASSERT_EQ(storage.under_way()->records.size(), 1u);
  const auto identity = std::get<IdentityRecord>(storage.under_way()->records[0]);
  EXPECT_NE(identity.incarnation, Incarnation(0));
  EXPECT_EQ(script().outputs_taken, 0u);
  storage.complete();
  ASSERT_TRUE(started.has_value());
  EXPECT_TRUE(started->ok());
  EXPECT_EQ(script().options.incarnation, identity.incarnation);
}

TEST_F(RunnerTest, KeepsTheIdentityOfAnIntactMemoryAndHandsOverWhatItHolds) {
  disk.written = true;
  disk.records = {IdentityRecord{Incarnation(77)}, a_promise()};
  start();
  EXPECT_EQ(script().options.incarnation, Incarnation(77));
  EXPECT_EQ(script().recovered.records.size(), 2u);
  EXPECT_EQ(disk.writes, 0u);
}

TEST_F(RunnerTest, MintsAnotherIdentityEachTime) {
  start();
  const Incarnation first = script().options.incarnation;
  runner.reset();
  disk = Disk{};
  run(Duration(10));
  start();
  EXPECT_NE(script().options.incarnation, first);
}

TEST_F(RunnerTest, SaysWhyItCannotStart) {
  storage.load_status = absl::FailedPreconditionError("the directory is locked");
  start();
  ASSERT_TRUE(started.has_value());
  EXPECT_EQ(started->message(), "the directory is locked");
  append(1);
  run();
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kShutDown);
  bool down = false;
  runner->shut_down([&down] { down = true; });
  run();
  EXPECT_TRUE(down);
}

// The one rule: what need not wait leaves while the write is under way, a vote never does.
TEST_F(RunnerTest, AVoteDoesNotLeaveWhileItsRecordIsNotDurable) {
  start();
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  run(std::chrono::seconds(60));
  EXPECT_EQ(left(), std::vector<std::string>{"now"});
  EXPECT_EQ(script().count<protocol::Written>(), 0u);
  storage.complete();
  run();
  EXPECT_EQ(left(), (std::vector<std::string>{"now", "vote"}));
  ASSERT_NE(script().last<protocol::Written>(), nullptr);
  EXPECT_EQ(script().last<protocol::Written>()->sequence, 1u);
}

TEST_F(RunnerTest, WhatGathersDuringAWriteSharesTheNext) {
  start();
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  say(vote(2));
  say(vote(3));
  EXPECT_EQ(storage.under_way()->records.size(), 1u);
  storage.complete();
  run();
  ASSERT_NE(storage.under_way(), nullptr);
  EXPECT_EQ(storage.under_way()->records.size(), 2u);
  storage.complete();
  run();
  EXPECT_EQ(script().last<protocol::Written>()->sequence, 3u);
  EXPECT_EQ(runner->stats().writes, 2u);
  EXPECT_EQ(runner->stats().records_written, 3u);
}

TEST_F(RunnerTest, AStorageThatIsDoneAtOnceSendsEverythingOfATurnTogether) {
  start();
  const std::size_t before = communicator.sends;
  script().on_step = [](const protocol::Input& input) {
    const auto* written = std::get_if<protocol::Written>(&input);
    if (written != nullptr && written->sequence < 5) {
      script().output = vote(written->sequence + 1);
    }
  };
  say(vote(1));
  EXPECT_EQ(script().last<protocol::Written>()->sequence, 5u);
  EXPECT_EQ(left().size(), 10u);
  EXPECT_EQ(communicator.sends, before + 1);
}

TEST_F(RunnerTest, WarnsOnceWhileWritesAreLateAndOnceWhenThatIsOver) {
  using std::chrono::seconds;
  start();
  std::vector<std::string> warnings;
  runner->on_event([&](const Event& event) {
    if (const auto* const warning = std::get_if<Warning>(&event)) warnings.push_back(warning->text);
  });
  storage.mode = WorldStorage::Mode::kNever;
  std::uint64_t sequence = 0;
  const auto warnings_during_write = [&](seconds time) {
    say(vote(++sequence));
    run(time);
    EXPECT_EQ(runner->disk().current_write, time);
    const std::size_t count = warnings.size();
    EXPECT_TRUE(storage.complete());
    run();
    return count;
  };
  EXPECT_EQ(warnings_during_write(seconds(1)), 0u);
  EXPECT_EQ(warnings_during_write(seconds(30)), 1u);
  EXPECT_EQ(warnings_during_write(seconds(3)), 1u);
  EXPECT_EQ(warnings_during_write(seconds(1)), 1u);
  ASSERT_EQ(warnings.size(), 2u);
  EXPECT_NE(warnings[1].find("in time again"), std::string::npos);
  EXPECT_EQ(runner->disk().current_write, seconds(0));
  EXPECT_EQ(runner->disk().last_write, seconds(1));
  EXPECT_EQ(runner->disk().longest_write, seconds(30));
}

TEST_F(RunnerTest, OnlyAFewRepeatsOfOneEntryWait) {
  start();
  for (int i = 0; i < 100; ++i) append(7);
  append(8);
  run();
  ASSERT_EQ(results.size(), 84u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kOverloaded);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  say(applied(7, 1));
  ASSERT_EQ(results.size(), 100u);
  EXPECT_TRUE(results.back().second.ok());
}

TEST_F(RunnerTest, ALimitedNumberOfSessionsWaitToBeOpened) {
  start();
  Sessions sessions(*runner);
  int refused = 0;
  for (int outage = 1; outage <= 2; ++outage) {
    for (int i = 0; i < 4100; ++i) {
      sessions.open({.nonce = 1}, Timestamp::max(), [&](const absl::StatusOr<SessionId>& opened) {
        refused += append_error(opened.status())->kind == AppendErrorKind::kOverloaded ? 1 : 0;
      });
    }
    run(2 * options.replica.append_timeout);
    EXPECT_EQ(refused, 4 * outage);
  }
}

// Otherwise a node whose disk hangs or is full needs ever more memory.
TEST_F(RunnerTest, WhatWaitsForTheDiskIsBounded) {
  options.replica.limits.unwritten_bytes_max = 10;
  start();
  const auto hear = [&] {
    communicator.deliver({protocol::Propose{}, protocol::Commit{}});
    run(std::chrono::milliseconds(1));
  };
  storage.mode = WorldStorage::Mode::kNever;
  hear();
  EXPECT_EQ(script().count<protocol::Deliver>(), 2u);
  say(vote(1));
  hear();
  ASSERT_EQ(script().count<protocol::Deliver>(), 3u);
  EXPECT_TRUE(std::holds_alternative<protocol::Commit>(script().last<protocol::Deliver>()->message))
      << "who leads";
  append(7);
  run();
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kOverloaded);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);

  // Another node may lead better.
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 0u);
  run(5 * options.replica.quorum_timeout);
  hear();
  ASSERT_EQ(script().count<protocol::StorageTrouble>(), 1u);
  EXPECT_TRUE(script().last<protocol::StorageTrouble>()->trouble);
  append(8);
  run();
  EXPECT_EQ(error_of(1).kind, AppendErrorKind::kStorage) << "a client must ask another node";
  storage.complete();
  hear();
  EXPECT_EQ(script().count<protocol::Deliver>(), 6u);
  ASSERT_EQ(script().count<protocol::StorageTrouble>(), 2u);
  EXPECT_FALSE(script().last<protocol::StorageTrouble>()->trouble);
}

// Otherwise further_losses would count on its vote.
TEST_F(RunnerTest, AHangingDiskEndsTheVotingAlsoIfLittleWaits) {
  start();
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  run(9 * options.replica.quorum_timeout);
  say(vote(2));
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 0u);
  run(2 * options.replica.quorum_timeout);
  say(vote(3));
  run();
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 1u);
  // To destroy the storage before its write has ended would block the node's thread.
  runner->shut_down([] {});
  run();
  EXPECT_FALSE(stopped.has_value());
}

TEST_F(RunnerTest, AStopEndsOnceAHungDiskHasWrittenItsBacklog) {
  options.replica.limits.unwritten_bytes_max = 10;
  start();
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  run(6 * options.replica.quorum_timeout);
  say(vote(2));
  ASSERT_EQ(script().count<protocol::StorageTrouble>(), 1u);
  runner->shut_down([] {});
  run();
  storage.mode = WorldStorage::Mode::kLater;
  storage.complete();
  run(storage.latency);
  EXPECT_EQ(stopped, absl::OkStatus());
}

TEST_F(RunnerTest, GoesOnByItselfWhenThereIsSpaceAgain) {
  start();
  storage.mode = WorldStorage::Mode::kFull;
  say(vote(1));
  run(std::chrono::milliseconds(2000));
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 1u);
  EXPECT_TRUE(script().last<protocol::StorageTrouble>()->trouble);
  EXPECT_EQ(script().last<protocol::StorageTrouble>()->why, "disk full");
  EXPECT_EQ(left(), std::vector<std::string>{"now"});
  EXPECT_FALSE(stopped.has_value());

  storage.mode = WorldStorage::Mode::kLater;
  run(std::chrono::milliseconds(600));
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 2u);
  EXPECT_FALSE(script().last<protocol::StorageTrouble>()->trouble);
  EXPECT_EQ(left(), (std::vector<std::string>{"now", "vote"}));
  EXPECT_EQ(disk.records.size(), 2u);
}

TEST_F(RunnerTest, AFailedWriteStopsTheNodeForGood) {
  start();
  append(1);
  run();
  storage.mode = WorldStorage::Mode::kBroken;
  say(vote(1));
  append(2);  // Comes too late.
  run(std::chrono::milliseconds(5));
  EXPECT_EQ(left(), std::vector<std::string>{"now"});
  ASSERT_TRUE(stopped.has_value());
  EXPECT_EQ(stopped->message(), "sync failed");
  ASSERT_EQ(results.size(), 2u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kShutDown);
  EXPECT_EQ(error_of(0).detail, "sync failed");
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);

  storage.mode = WorldStorage::Mode::kAtOnce;
  const std::size_t inputs = script().inputs.size();
  say(vote(2));
  append(3);
  run(std::chrono::seconds(1));
  EXPECT_EQ(script().inputs.size(), inputs);
  EXPECT_EQ(left(), std::vector<std::string>{"now"});
  ASSERT_EQ(results.size(), 3u);
  EXPECT_EQ(error_of(2).fate, Fate::kDidNotHappen);
}

TEST_F(RunnerTest, AViolationStopsTheNodeBeforeItSpeaks) {
  start();
  protocol::Output output = vote(1);
  script().violation = "two entries for one number";
  output.events.push_back(Violation{script().violation});
  say(std::move(output));
  EXPECT_TRUE(left().empty());
  ASSERT_TRUE(stopped.has_value());
  EXPECT_EQ(stopped->message(), "two entries for one number");
  EXPECT_EQ(storage.violation, "two entries for one number");
}

TEST_F(RunnerTest, WhatItsStorageRulesOutDoesNotStart) {
  script().violation = "another cluster's directory";
  start();
  ASSERT_TRUE(started.has_value());
  EXPECT_EQ(started->message(), "another cluster's directory");
  EXPECT_TRUE(left().empty());
}

TEST_F(RunnerTest, LazyRecordsAreWrittenWhenTheirTimeComes) {
  start();
  protocol::Output output;
  output.lazy_records.push_back(CommitMarkRecord{RoundNum(3)});
  output.sequence = 1;
  output.write_lazy_by = world.now().after(Duration(100'000));
  say(std::move(output));
  run(Duration(99'000));
  EXPECT_EQ(runner->stats().writes, 0u);
  run(Duration(1'000));
  EXPECT_EQ(runner->stats().writes, 1u);
  EXPECT_EQ(script().last<protocol::Written>()->sequence, 1u);
}

TEST_F(RunnerTest, WakesTheReplicaWhenItAsksForIt) {
  start();
  script().on_step = [](const protocol::Input& input) {
    if (std::holds_alternative<protocol::Tick>(input)) {
      script().deadline = Timestamp::max();
    }
  };
  script().deadline = world.now().after(Duration(5'000));
  say(protocol::Output{});
  run(Duration(4'999));
  EXPECT_EQ(script().count<protocol::Tick>(), 0u);
  run(Duration(1));
  EXPECT_EQ(script().count<protocol::Tick>(), 1u);
}

protocol::Output saving(std::uint64_t round) {
  protocol::Output output;
  output.snapshot_part = as_part(std::make_shared<Snapshot>(Snapshot{RoundNum(round), Bytes(3)}));
  return output;
}

TEST_F(RunnerTest, SavesASnapshotAndTellsTheReplica) {
  start();
  script().view.applied = RoundNum(9);
  SnapshotPtr given;
  runner->copy_snapshot(
      [&given](absl::StatusOr<SnapshotPtr> snapshot) { given = *std::move(snapshot); });
  run();
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 1u);
  say(SnapshotTaken{SavedSnapshot{RoundNum(8), 3}});  // It was begun before the call.
  say(saving(9));
  EXPECT_EQ(script().count<protocol::PartSaved>(), 0u);
  run(storage.latency);
  EXPECT_EQ(script().count<protocol::PartSaved>(), 1u);
  EXPECT_EQ(given, nullptr);
  say(SnapshotTaken{SavedSnapshot{RoundNum(9), 3}});
  ASSERT_NE(given, nullptr);
  EXPECT_EQ(given->bytes, Bytes(3));
}

TEST_F(RunnerTest, TakesASnapshotOnceEnoughWasAppended) {
  options.replica.snapshot_every_bytes = 1000;
  start();
  Entry entry;
  entry.payload = Payload::copy_of(std::string(600, 'x'));
  for (std::uint64_t round = 1; round <= 2; ++round) {
    EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 0u);
    protocol::Output output;
    output.records.push_back(AcceptedRecord{{RoundNum(round), {}, entry}});
    output.sequence = round;
    say(std::move(output));
  }
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 1u);
}

// A checkpoint writes the entries above its snapshot again. With many of them, each asked for the
// next one.
TEST_F(RunnerTest, ACheckpointIsNoReasonForTheNextSnapshot) {
  options.replica.snapshot_every_bytes = 1000;
  start();
  Entry entry;
  entry.payload = Payload::copy_of(std::string(2000, 'x'));
  protocol::Output output;
  output.checkpoint = true;
  output.checkpoint_round = RoundNum(1);
  output.records = {IdentityRecord{Incarnation(77)}, AcceptedRecord{{RoundNum(2), {}, entry}}};
  output.sequence = 1;
  say(std::move(output));
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 0u);
}

TEST_F(RunnerTest, WritesAllBatchesAtOnceAlthoughTheReplicaIsStill) {
  start();
  script().on_step = [](const protocol::Input& input) {
    script().may_have_output = !std::holds_alternative<protocol::Written>(input);
  };
  const std::uint64_t before = disk.writes;
  protocol::Output output = vote(1);
  output.lazy_records.push_back(CommitMarkRecord{RoundNum(1)});
  output.checkpoint = true;
  output.records.insert(output.records.begin(), IdentityRecord{Incarnation(77)});
  say(std::move(output));
  EXPECT_EQ(disk.writes, before + 2);
  EXPECT_EQ(left(), (std::vector<std::string>{"now", "vote"}));
}

// Otherwise the journal of a node that is restarted often would grow for ever.
TEST_F(RunnerTest, WhatWasAppendedBeforeARestartCountsTowardsTheNextSnapshot) {
  options.replica.snapshot_every_bytes = 1000;
  Entry entry;
  entry.payload = Payload::copy_of(std::string(600, 'x'));
  disk.written = true;
  disk.records = {IdentityRecord{Incarnation(77)}, AcceptedRecord{{RoundNum(1), {}, entry}}};
  start();
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 0u);
  protocol::Output output;
  output.records.push_back(AcceptedRecord{{RoundNum(2), {}, entry}});
  output.sequence = 1;
  say(std::move(output));
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 1u);
}

TEST_F(RunnerTest, ShutsDownAfterTheWriteThatIsUnderWay) {
  start();
  append(1);
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  bool down = false;
  runner->shut_down([&down] { down = true; });
  run();
  EXPECT_EQ(script().count<protocol::ShutDown>(), 1u);
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kShutDown);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  EXPECT_FALSE(down);
  storage.complete();
  run();
  EXPECT_TRUE(down);
  EXPECT_TRUE(communicator.stopped);
  ASSERT_TRUE(stopped.has_value());
  EXPECT_TRUE(stopped->ok());
  append(2);
  run();
  EXPECT_EQ(error_of(1).fate, Fate::kDidNotHappen);
}

// Found by seed 6188 of three nodes: it took one turn after the other, at one moment, for ever.
TEST_F(RunnerTest, ShuttingDownWithoutSpaceItWaitsForWhatIsBeingSavedAndSleeps) {
  start();
  storage.latency = std::chrono::milliseconds(100);
  say(saving(9));
  storage.mode = WorldStorage::Mode::kNever;
  say(vote(1));
  bool down = false;
  runner->shut_down([&down] { down = true; });
  run();
  storage.complete(absl::ResourceExhaustedError("full"));
  const std::uint64_t before = runner->stats().turns;
  const auto spins = [&] { return runner->stats().turns > before + 10; };
  EXPECT_FALSE(world.run_until(spins, std::chrono::milliseconds(50)));
  EXPECT_FALSE(down);
  EXPECT_FALSE(world.run_until(spins, std::chrono::milliseconds(100)));
  EXPECT_TRUE(down);
  EXPECT_NE(disk.snapshots.newest(), nullptr);
}

TEST_F(RunnerTest, TellsTheCommunicatorWhomToReachAndKeepsThoseWhoLeft) {
  options.replica.founders.members = {{.id = NodeId(1)}, {.id = NodeId(2)}};
  start();
  EXPECT_EQ(communicator.reached.size(), 2u);
  auto cluster = std::make_shared<Cluster>();
  cluster->members = {{.id = NodeId(1)}, {.id = NodeId(3), .address = "c:1"}};
  script().view.cluster = cluster;
  say(applied(5, 1));
  ASSERT_EQ(communicator.reached.size(), 3u);
  EXPECT_EQ(communicator.reached[0].id, NodeId(2));
  EXPECT_EQ(communicator.reached[2].address, "c:1");
}

// The state moved node 2, and the list was not changed; or the list was corrected since.
TEST_F(RunnerTest, TriesTheAddressOfTheListAndThatOfTheState) {
  options.replica.founders.members = {{.id = NodeId(1)}, {.id = NodeId(2), .address = "listed:1"}};
  start();
  const auto where = [this] {
    std::vector<std::string> addresses;
    for (const Member& member : communicator.reached) {
      if (member.id == NodeId(2)) addresses.push_back(member.address);
    }
    return addresses;
  };
  const auto learn = [this](std::uint64_t round, std::string address) {
    auto cluster = std::make_shared<Cluster>();
    cluster->members = {{.id = NodeId(1)}, {.id = NodeId(2), .address = std::move(address)}};
    script().view.cluster = cluster;
    say(applied(round, round));
  };
  EXPECT_EQ(where(), std::vector<std::string>({"listed:1"}));
  learn(5, "moved:1");
  EXPECT_EQ(where(), std::vector<std::string>({"moved:1", "listed:1"}));
  learn(6, "again:1");
  EXPECT_EQ(where(), std::vector<std::string>({"again:1", "listed:1"}));
  learn(7, "listed:1");
  EXPECT_EQ(where(), std::vector<std::string>({"listed:1"}));
}

TEST_F(RunnerTest, ASnapshotThatFoundNoSpaceIsTakenAgainAfterAPause) {
  options.replica.snapshot_every_bytes = 1000;
  start();
  storage.mode = WorldStorage::Mode::kFull;
  say(saving(5));
  run(storage.latency);
  EXPECT_FALSE(script().last<protocol::PartSaved>()->had_space);
  say(SnapshotTaken{});
  say(protocol::Output());
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 0u);
  run(options.replica.storage_retry);
  say(protocol::Output());
  EXPECT_EQ(script().count<protocol::TakeSnapshot>(), 1u);
}

protocol::Output large_vote(std::uint64_t round) {
  Entry entry;
  entry.payload = Payload::copy_of(std::string(2000, 'x'));
  protocol::Output output;
  output.records.push_back(AcceptedRecord{{RoundNum(round), {}, entry}});
  output.sequence = round;
  return output;
}

TEST_F(RunnerTest, AHangingPartEndsTheVotingWhileRecordsWaitForIt) {
  options.replica.snapshot_every_bytes = 1000;
  start();
  storage.latency = 12 * options.replica.quorum_timeout;
  say(saving(5));
  say(large_vote(6));
  run(11 * options.replica.quorum_timeout);
  say(protocol::Output());
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 0u) << "no record waits yet";
  say(large_vote(7));
  say(protocol::Output());
  EXPECT_EQ(script().count<protocol::StorageTrouble>(), 1u);
  run(options.replica.quorum_timeout);
  ASSERT_EQ(script().count<protocol::StorageTrouble>(), 2u);
  EXPECT_FALSE(script().last<protocol::StorageTrouble>()->trouble);
}

TEST_F(RunnerTest, AReadThatLacksAFileDescriptorIsReportedOnceAndRepeated) {
  start();
  say(saving(5));
  run(storage.latency);
  int warnings = 0;
  runner->on_event([&](const Event& event) { warnings += std::holds_alternative<Warning>(event); });
  storage.read_status = absl::ResourceExhaustedError("Too many open files");
  protocol::Output output;
  output.snapshot_reads.push_back({{RoundNum(5), 0, 0}, NodeId(2)});
  say(std::move(output));
  run(3 * options.replica.storage_retry);
  EXPECT_EQ(warnings, 1);
  EXPECT_EQ(script().count<protocol::SnapshotRead>(), 0u);
  storage.read_status = absl::OkStatus();
  run(options.replica.storage_retry);
  ASSERT_EQ(script().count<protocol::SnapshotRead>(), 1u);
  EXPECT_EQ(script().last<protocol::SnapshotRead>()->error, "");
}

TEST_F(RunnerTest, RecordsDoNotRunFarAheadOfASnapshot) {
  options.replica.snapshot_every_bytes = 1000;
  start();
  storage.latency = std::chrono::seconds(3);
  say(saving(5));
  say(large_vote(6));
  say(large_vote(7));
  run(std::chrono::seconds(2));
  EXPECT_EQ(script().count<protocol::Written>(), 1u);
  EXPECT_EQ(runner->disk().current_write, std::chrono::seconds(2));
  run(std::chrono::seconds(1));
  EXPECT_EQ(script().count<protocol::Written>(), 2u);
}

// H10: the process stands still within a turn, and then an observer begins a read.
TEST_F(RunnerTest, AReadIsJudgedByATimeAfterItBegan) {
  start();
  Timestamp began;
  Timestamp judged;
  runner->on_event([&](const Event&) {
    world.run_for(std::chrono::seconds(1));
    began = world.now();
    runner->read({});
  });
  script().on_step = [&](const protocol::Input& input) {
    if (std::holds_alternative<protocol::Read>(input)) judged = script().stepped_at;
  };
  say(Warning{});
  ASSERT_EQ(script().count<protocol::Read>(), 1u);
  EXPECT_EQ(judged, began);
}

TEST_F(RunnerTest, AReadSkipsTheReplicaOnlyIfTheLeaseHoldsAfterItBegan) {
  start();
  script().lease_until = world.now().after(std::chrono::milliseconds(1500));
  int served = 0;
  runner->on_event([&](const Event&) {
    world.run_for(std::chrono::seconds(1));
    runner->read(
        {Timestamp::max(), [&served](const absl::Status& status) { served += status.ok(); }});
  });
  say(Warning{});
  EXPECT_EQ(served, 1);
  EXPECT_EQ(script().count<protocol::Read>(), 0u);
  say(Warning{});
  EXPECT_EQ(served, 1);
  EXPECT_EQ(script().count<protocol::Read>(), 1u);
}

TEST_F(RunnerTest, TheLastWordsOfAnIdleNodeLeave) {
  start();
  script().on_step = [](const protocol::Input& input) {
    if (std::holds_alternative<protocol::ShutDown>(input))
      script().output.messages.push_back(note("last"));
  };
  runner->shut_down({});
  run();
  EXPECT_EQ(left(), std::vector<std::string>{"last"});
}

}  // namespace
}  // namespace synod::testing

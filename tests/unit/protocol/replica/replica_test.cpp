#include <synod/replica.hpp>

#include <algorithm>
#include <set>

#include <gtest/gtest.h>
#include <synod/prng.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(Replica, SettlesWhatIsAppendedEverywhere) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_EQ(nodes.at(id).state.applied.size(), 2u);
    EXPECT_EQ(nodes.view(id).log_digest, nodes.view(1).log_digest);
  }
  EXPECT_EQ(nodes.view(1).standing, Standing::kLeading);
  EXPECT_EQ(nodes.view(2).standing, Standing::kFollowing);
}

// The one rule, H11 (a): a leader whose disk hangs does not count itself.
TEST(Replica, ItsOwnVoteCountsOnlyOnceItIsDurable) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.crash(3);
  nodes.at(1).disk_held = true;
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  EXPECT_FALSE(nodes.has(1, "b")) << "node 2 alone is no quorum";
  nodes.step(1, Written{1});
  nodes.run(kMoment);
  EXPECT_FALSE(nodes.has(1, "b")) << "an earlier record is durable, not this one";
  nodes.release_disk(1);
  nodes.run(kMoment);
  EXPECT_TRUE(nodes.has(1, "b"));
  EXPECT_TRUE(nodes.has(2, "b"));
}

TEST(Replica, AFollowersVoteLeavesOnlyOnceItIsDurable) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.crash(3);
  nodes.at(2).disk_held = true;
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  EXPECT_FALSE(nodes.has(1, "b"));
  nodes.release_disk(2);
  EXPECT_TRUE(nodes.run_until([&] { return nodes.has(1, "b"); }));
}

TEST(Replica, ACampaignsPrepareLeavesAfterItsOwnPromiseIsDurable) {
  Nodes nodes(3);
  nodes.at(1).disk_held = true;
  nodes.kinds.clear();
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  EXPECT_EQ(nodes.kinds["prepare"], 0);
  nodes.release_disk(1);
  nodes.run(kMoment);
  EXPECT_GT(nodes.kinds["prepare"], 0);
  EXPECT_TRUE(nodes.has(3, "a"));
}

// I9: what was settled survives a restart of all nodes.
TEST(Replica, EverythingIsThereAfterARestartOfAll) {
  Nodes nodes(3);
  for (std::uint64_t id = 1; id <= 40; ++id) nodes.append(1 + id % 3, id, "e" + std::to_string(id));
  nodes.run(std::chrono::seconds(3));
  const auto before = nodes.at(1).state.applied;
  ASSERT_FALSE(before.empty());
  for (std::uint64_t id = 1; id <= 3; ++id) nodes.crash(id);
  for (std::uint64_t id = 1; id <= 3; ++id) nodes.start(id);
  nodes.append(2, 1000, "after");
  ASSERT_TRUE(nodes.run_until([&] { return nodes.has(1, "after") && nodes.has(3, "after"); }));
  const auto& after = nodes.at(3).state.applied;
  ASSERT_GT(after.size(), before.size());
  EXPECT_TRUE(std::equal(before.begin(), before.end(), after.begin()));
  EXPECT_TRUE(nodes.agree());
}

// H8: a node that was cut off learns what it missed, although no node appends.
TEST(Replica, ANodeThatMissedCommitsCatchesUpByItself) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.cut_off(3);
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  EXPECT_FALSE(nodes.has(3, "b"));
  nodes.reconnect();
  EXPECT_TRUE(nodes.run_until([&] { return nodes.has(3, "b"); }, std::chrono::seconds(4)));
}

// H21, H1: a node that was wiped learns, and votes again only once the log has let its memory in.
TEST(Replica, AWipedNodeLearnsBySnapshotAndIsReadmitted) {
  Nodes nodes(3, [](ReplicaOptions& options) { options.limits.retained_entries_max = 8; });
  for (std::uint64_t id = 1; id <= 150; ++id) nodes.append(1, id, "e" + std::to_string(id));
  nodes.run(std::chrono::seconds(1));
  nodes.crash(3);
  nodes.at(3).disk.clear();  // Wiped, and started by the same command.
  nodes.at(3).snapshots = {};
  nodes.at(3).events.clear();
  nodes.at(3).options.incarnation = Incarnation(333);
  nodes.start(3);
  EXPECT_EQ(nodes.view(3).participation, Participation::kPassive);
  const auto votes = [&] { return nodes.view(3).participation == Participation::kActive; };
  ASSERT_TRUE(nodes.run_until(votes, std::chrono::seconds(10)));
  EXPECT_TRUE(nodes.has(3, "e150"));
  std::vector<Participation> steps;
  RoundNum votes_from;
  for (const auto& change : all_of<ParticipationChanged>(nodes.at(3).events)) {
    steps.push_back(change.after);
    votes_from = change.votes_from;
  }
  ASSERT_GE(steps.size(), 2u);
  EXPECT_EQ(steps.front(), Participation::kPassive);
  EXPECT_GT(votes_from, r(150));
  EXPECT_GE(nodes.view(3).durably_applied, votes_from.previous());
  EXPECT_FALSE(all_of<AdmissionRecord>(nodes.at(3).disk).empty());
  nodes.crash(2);
  nodes.append(1, 500, "together");
  EXPECT_TRUE(nodes.run_until([&] { return nodes.has(1, "together"); }));
  EXPECT_TRUE(nodes.agree());
}

// H1, H21: until then its votes count nowhere, whatever it says.
TEST(Replica, AWipedNodeIsNoAcceptorBeforeThat) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.crash(3);
  nodes.at(3).disk.clear();
  nodes.at(3).options.incarnation = Incarnation(333);
  nodes.start(3);
  nodes.lost = [](const Envelope& each) {
    return std::holds_alternative<Announcement>(each.message);
  };
  nodes.run(std::chrono::seconds(1));
  EXPECT_EQ(nodes.view(3).passive_reason, PassiveReason::kMemoryLost);
  nodes.crash(2);
  nodes.append(1, 2, "alone");
  nodes.run(kMoment);
  nodes.deliver(3, 1, Acceptance{nodes.view(1).mandate, nodes.view(1).applied.next(), 10, {}});
  nodes.run(std::chrono::seconds(1));
  EXPECT_TRUE(nodes.has(3, "a"));
  EXPECT_FALSE(nodes.has(1, "alone"));
}

// H19: what a snapshot made superfluous may go, and the node is itself after a restart.
TEST(Replica, GoesOnFromItsSnapshotAndItsCheckpoint) {
  Nodes nodes(3);
  for (std::uint64_t id = 1; id <= 20; ++id) nodes.append(1, id, "e" + std::to_string(id));
  nodes.run(kMoment);
  const CoordNum promised = nodes.view(2).promised;
  nodes.step(2, TakeSnapshot{});
  nodes.run(kMoment);
  ASSERT_NE(nodes.at(2).snapshots.newest(), nullptr);
  EXPECT_LT(nodes.at(2).disk.size(), 20u) << "the records below are gone";
  nodes.append(1, 21, "last");
  nodes.run(std::chrono::seconds(1));
  nodes.crash(2);
  nodes.start(2);
  EXPECT_EQ(nodes.view(2).applied, nodes.view(1).applied);
  EXPECT_EQ(nodes.view(2).promised, promised);
  EXPECT_EQ(nodes.view(2).log_digest, nodes.view(1).log_digest);
  EXPECT_TRUE(nodes.agree());
}

TEST(Replica, ReadsAreServedAnywhereOnceWhatWasAcknowledgedIsApplied) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  ASSERT_TRUE(nodes.run_until([&] { return nodes.has(1, "a"); }));
  nodes.step(3, Read{7, Timestamp::max()});
  const auto served = [&] { return !all_of<ReadReady>(nodes.at(3).events).empty(); };
  ASSERT_TRUE(nodes.run_until(served));
  EXPECT_TRUE(nodes.has(3, "a"));
}

// H23: a tail that only a minority accepted, without a leader, does not make a read wait for ever.
TEST(Replica, AReadGetsAnOpenTailSettled) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.lost = [](const Envelope& each) {
    return std::holds_alternative<Acceptance>(each.message) || each.to == n(3);
  };
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  nodes.crash(1);
  nodes.reconnect();
  nodes.step(3, Read{7, Timestamp::max()});
  const auto served = [&] { return !all_of<ReadReady>(nodes.at(3).events).empty(); };
  EXPECT_TRUE(nodes.run_until(served));
  EXPECT_TRUE(nodes.has(3, "b"));
  EXPECT_TRUE(nodes.agree());
}

TEST(Replica, AFailedAppendIsSaidToHaveFailed) {
  Nodes nodes(3);
  nodes.crash(2);
  nodes.crash(3);
  nodes.append(1, 1, "a");
  nodes.run(std::chrono::seconds(2));
  const auto failed = all_of<AppendFailed>(nodes.at(1).events);
  ASSERT_EQ(failed.size(), 1u);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kNoQuorum);
  EXPECT_EQ(failed[0].error.fate, Fate::kDidNotHappen);
}

TEST(Replica, AfterShutDownNothingIsTaken) {
  Nodes nodes(3);
  nodes.step(1, ShutDown{});
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  const auto failed = all_of<AppendFailed>(nodes.at(1).events);
  ASSERT_EQ(failed.size(), 1u);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kShutDown);
}

TEST(Replica, ANodeWhoseStorageIsInTroubleDoesNotVote) {
  Nodes nodes(3);
  nodes.crash(3);
  nodes.step(2, StorageTrouble{true, "full"});
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  EXPECT_FALSE(nodes.has(1, "a"));
  nodes.step(2, StorageTrouble{false, ""});
  nodes.append(1, 2, "b");
  EXPECT_TRUE(nodes.run_until([&] { return nodes.has(1, "b"); }));
}

// Losses, crashes and restarts by a seed: whatever happens, no two nodes disagree, and in the end
// all nodes have everything.
TEST(Replica, AgreesThroughLossesAndCrashes) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    Nodes nodes(3);
    Prng prng(seed);
    nodes.lost = [&prng](const Envelope&) { return prng.chance(0.15); };
    std::uint64_t id = 0;
    for (int step = 0; step < 60; ++step) {
      const std::uint64_t node = 1 + prng.below(3);
      if (nodes.at(node).replica == nullptr) {
        nodes.start(node);
      } else if (prng.chance(0.15)) {
        nodes.crash(node);
      } else {
        ++id;
        nodes.append(node, id, "e" + std::to_string(id));
      }
      nodes.run(prng.between(Duration(100), std::chrono::milliseconds(40)));
      ASSERT_TRUE(nodes.agree()) << "seed " << seed;
    }
    nodes.reconnect();
    for (std::uint64_t node = 1; node <= 3; ++node) {
      if (nodes.at(node).replica == nullptr) nodes.start(node);
    }
    nodes.run(std::chrono::seconds(2));
    const auto all = [&] {
      return nodes.has(1, "last") && nodes.has(2, "last") && nodes.has(3, "last");
    };
    // The first may fail, where another node still leads: then it is for the runner to repeat it.
    for (int attempt = 0; attempt < 5 && !all(); ++attempt) {
      nodes.append(1, 10'000, "last");
      (void)nodes.run_until(all, std::chrono::seconds(2));
    }
    EXPECT_TRUE(all()) << "seed " << seed;
    EXPECT_TRUE(nodes.agree()) << "seed " << seed;
    EXPECT_EQ(nodes.view(1).log_digest, nodes.view(2).log_digest) << "seed " << seed;
  }
}

// Node 3 with a memory that knows nothing, and for so long without a question hears `message` from
// node 1, again and again: whether it asks what there is to know.
bool asks_although_it_hears(const Message& message) {
  LogState state;
  IndiscriminateVoter voter;
  ReplicaOptions options;
  options.id = n(3);
  options.incarnation = Incarnation(999);
  options.founders = cluster_of({1, 2, 3});
  Recovered recovered;
  recovered.records = {IdentityRecord{options.incarnation}, GenesisRecord{genesis_of({1, 2, 3})}};
  Timestamp now(1'000'000);
  Replica replica(options, state, voter, std::move(recovered), now);
  bool asked = false;
  for (int i = 0; i < 10; ++i) {
    now = now.after(options.idle_interval);
    replica.step(now, Deliver{n(1), memory_of(1), message, replica.view().cluster_id});
    Output output;
    replica.take_output(output);
    asked = asked || !all_of<Fetch>(output.messages).empty();
  }
  return asked;
}

// A leader that has committed nothing yet: while nothing is appended, no other node will tell this
// one.
TEST(Replica, AnEmptyCommitDoesNotKeepANodeFromAsking) {
  EXPECT_TRUE(asks_although_it_hears(Commit{}));
}

// A leader that waits for this very node: nothing will be committed, and thus told, before it
// votes. Found by seed 425 of three nodes, where a joiner that had nothing got half of all votes.
TEST(Replica, AProposalFarAheadDoesNotKeepANodeFromAsking) {
  Propose propose;
  propose.coord = c(9, 1);
  propose.first = r(466);
  propose.entries = {entry(1, "a")};
  EXPECT_TRUE(asks_although_it_hears(propose));
}

// Found by seed 1643 of three nodes: round 0 in a request stands for any round, and a snapshot of
// that round, of a state to which nothing was applied, was given for ever.
TEST(Replica, ASnapshotFromBeforeTheFirstEntryIsNotServedForEver) {
  Nodes nodes(3, [](ReplicaOptions& options) { options.limits.retained_entries_max = 8; });
  std::vector<RoundNum> served;
  nodes.lost = [&served](const Envelope& each) {
    const auto* chunk = std::get_if<SnapshotChunk>(&each.message);
    if (chunk != nullptr && !chunk->is_coming) served.push_back(chunk->round);
    return chunk != nullptr;
  };
  nodes.deliver(2, 1, SnapshotRequest{r(0), 0});
  nodes.deliver(2, 1, Retain{});
  nodes.drain();
  for (std::uint64_t id = 1; id <= 20; ++id) nodes.append(1, id, "e" + std::to_string(id));
  nodes.run(kMoment);
  nodes.deliver(2, 1, SnapshotRequest{r(0), 0});
  nodes.drain();
  ASSERT_EQ(served.size(), 2u);
  EXPECT_EQ(served[0], r(0));
  EXPECT_GE(served[1], r(12));
}

// Found by seed 56 of three nodes, decorated: two that fetched made each other begin anew for ever.
TEST(Replica, TwoThatFetchShareOneSnapshot) {
  Nodes nodes(3, [](ReplicaOptions& options) {
    options.limits.retained_entries_max = 1;
    options.limits.snapshot_chunk_bytes = 16;
  });
  std::vector<SnapshotChunk> chunks;
  nodes.lost = [&chunks](const Envelope& each) {
    const auto* chunk = std::get_if<SnapshotChunk>(&each.message);
    if (chunk != nullptr && !chunk->is_coming) chunks.push_back(*chunk);
    return chunk != nullptr;
  };
  const auto ask = [&](std::uint64_t who, RoundNum round, std::uint64_t offset) {
    chunks.clear();
    nodes.deliver(who, 1, SnapshotRequest{round, offset});
    nodes.drain();
    EXPECT_EQ(chunks.size(), 1u);
    return chunks.empty() ? SnapshotChunk{} : chunks.front();
  };
  std::uint64_t id = 1;
  const auto append_some = [&] {
    for (const std::uint64_t end = id + 5; id < end; ++id) nodes.append(1, id, "an entry");
    nodes.run(kMoment);
  };
  append_some();
  const SnapshotChunk first = ask(2, r(0), 0);
  append_some();
  nodes.step(1, TakeSnapshot{});
  append_some();
  const SnapshotChunk second = ask(3, r(0), 0);
  EXPECT_EQ(second.round, first.round);
  const SnapshotChunk next = ask(2, first.round, 16);
  EXPECT_EQ(next.round, first.round);
  EXPECT_EQ(next.offset, 16u);
  EXPECT_EQ(next.checksum, first.checksum);
  EXPECT_EQ(ask(3, second.round, 16).round, second.round);
  // But not for ever.
  append_some();
  nodes.run(std::chrono::minutes(2));
  EXPECT_GT(ask(3, first.round, 32).round, first.round);
}

// A node sleeps while it waits to repeat a question that gets no answer.
TEST(Replica, ANodeThatIsBehindAndUnansweredSleepsBetweenItsQuestions) {
  Nodes nodes(3);
  nodes.append(1, 1, "a");
  nodes.run(kMoment);
  nodes.cut_off(3);
  nodes.append(1, 2, "b");
  nodes.run(kMoment);
  nodes.lost = [](const Envelope& each) { return std::holds_alternative<Fetch>(each.message); };
  nodes.append(1, 3, "c");
  nodes.run(kMoment);
  nodes.cut_off(3);
  nodes.at(3).turns = 0;
  nodes.run(std::chrono::seconds(10));
  ASSERT_GT(nodes.view(3).highest_seen, nodes.view(3).applied);
  EXPECT_LT(nodes.at(3).turns, 1000) << "an unending wake-up is 50 000";
}

// A read in a cluster that is not founded yet, and that is stuck for good.
TEST(Replica, AReadThatCannotBeServedYetDoesNotKeepItsNodeAwake) {
  LogState state;
  IndiscriminateVoter voter;
  Timestamp now(1'000'000);
  Recovered recovered;
  recovered.records = {IdentityRecord{memory_of(1)}};
  ReplicaOptions options = options_of(1, cluster_of({1, 2, 3}));
  Replica replica(options, state, voter, std::move(recovered), now);
  replica.step(now, Read{1});
  Output output;
  int turns = 0;
  for (; now < Timestamp(11'000'000); ++turns) {
    replica.take_output(output);
    EXPECT_TRUE(all_of<ReadReady>(output.events).empty());
    now = replica.deadline();
    replica.step(now, Tick{});
  }
  EXPECT_LT(turns, 1000) << "an unending wake-up is 50 000";
}

// H19: a node is stopped after an installed snapshot was saved and before its checkpoint. What it
// records after the restart rests on that snapshot, so the storage must be told first.
TEST(Replica, ASnapshotThatNoCheckpointNamesGetsOneAfterARestart) {
  Nodes nodes(3);
  for (std::uint64_t i = 1; i <= 5; ++i) nodes.append(1, i, "entry");
  nodes.run(kMoment);
  nodes.step(2, TakeSnapshot{});
  nodes.run(kMoment);
  const SnapshotPtr snapshot = nodes.at(2).snapshots.newest();
  ASSERT_NE(snapshot, nullptr);
  LogState state;
  IndiscriminateVoter voter;
  ReplicaOptions options;
  options.id = n(2);
  options.incarnation = Incarnation(999);
  options.founders = cluster_of({1, 2, 3});
  Recovered recovered;
  recovered.records = {IdentityRecord{options.incarnation}};
  recovered.snapshot = load_snapshot(snapshot, state);
  Replica replica(options, state, voter, std::move(recovered), Timestamp(1'000'000));
  Output output;
  replica.take_output(output);
  EXPECT_TRUE(output.checkpoint);
  EXPECT_EQ(output.checkpoint_round, snapshot->round);
}

SnapshotPtr snapshot_of_a_cluster() {
  Nodes nodes(3);
  nodes.append(1, 1, "entry");
  nodes.run(kMoment);
  nodes.step(2, TakeSnapshot{});
  nodes.run(kMoment);
  return nodes.at(2).snapshots.newest();
}

// It would bring the node into that cluster, without what it has voted for in its own.
TEST(Replica, ASnapshotOfAnotherClusterIsNoneOfItsJournal) {
  const SnapshotPtr snapshot = snapshot_of_a_cluster();
  ASSERT_NE(snapshot, nullptr);
  GenesisMap other = genesis_of({1, 2, 3});
  other.members[0].incarnation = Incarnation(77);
  for (const bool founded : {false, true}) {
    LogState state;
    IndiscriminateVoter voter;
    ReplicaOptions options = options_of(2, cluster_of({1, 2, 3}));
    Recovered recovered;
    recovered.records = {IdentityRecord{options.incarnation}};
    if (founded) {
      recovered.records.push_back(GenesisRecord{other});
    } else {
      options.cluster_id = identity_of(options.cluster, other);
    }
    recovered.snapshot = load_snapshot(snapshot, state);
    const Replica replica(options, state, voter, std::move(recovered), Timestamp(1'000'000));
    EXPECT_NE(replica.violation().find("belongs to cluster"), std::string::npos)
        << replica.violation();
  }
}

TEST(Replica, RestartsWithASnapshotDoNotRecordItsClusterAgain) {
  Nodes nodes(3);
  nodes.append(1, 1, "entry");
  nodes.run(kMoment);
  nodes.step(2, TakeSnapshot{});
  nodes.run(kMoment);
  ASSERT_NE(nodes.at(2).snapshots.newest(), nullptr);
  for (std::uint64_t entry = 2; entry < 5; ++entry) {
    nodes.append(1, entry, "entry");
    nodes.run(std::chrono::seconds(1));  // Its commit is recorded.
  }
  for (int restart = 0; restart < 3; ++restart) {
    nodes.crash(2);
    nodes.start(2);
    nodes.run(kMoment);
  }
  EXPECT_EQ(std::ranges::count_if(
                nodes.at(2).disk,
                [](const Record& each) { return std::holds_alternative<GenesisRecord>(each); }),
            1);
}

}  // namespace
}  // namespace synod::protocol::testing

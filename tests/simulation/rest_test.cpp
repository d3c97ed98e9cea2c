// When nodes rest, and what wakes them.
#include <synod/probe.hpp>

#include "simulation/resting_cluster.hpp"

namespace synod::simulation {
namespace {

TEST(Rest, IsOffByDefault) {
  ComponentCluster<Locked> cluster(3);
  cluster.begin();
  EXPECT_FALSE(cluster.run_until(10s, [&] { return cluster.node(2).view().is_resting; }));
}

TEST(Rest, CostsNoMessageTimerOrSync) {
  for (const std::uint64_t size : {1, 3, 5}) {
    RestingCluster cluster(size);
    const std::uint64_t steps = cluster.world.scheduler.steps();
    cluster.run(1h);
    EXPECT_EQ(cluster.world.scheduler.steps(), steps) << size << " nodes";
  }
}

TEST(Rest, WorkCompletesAtOnceAndKeepsTheLeader) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  std::uint64_t alarms = 0;
  cluster.world.watcher = [&alarms](NodeId /*node*/, const Event& event) {
    alarms += std::holds_alternative<LeaderChanged>(event) ||
              std::holds_alternative<SilenceChanged>(event) ||
              std::holds_alternative<Warning>(event);
  };
  for (const std::uint64_t id : {1, 2, 3}) {
    const std::uint64_t before = cluster.sent();
    EXPECT_LT(cluster.time_of_append(id), 30ms) << "at node " << id;
    EXPECT_TRUE(cluster.falls_silent());
    // Each follower gets the proposal, the leader's vote and the roll with the commit, and accepts.
    // The first append of a node opens its row, and a follower forwards both.
    EXPECT_LE(cluster.sent() - before, 24u);
    EXPECT_LT(cluster.time_of_read(id), 30ms) << "at node " << id;
    EXPECT_TRUE(cluster.falls_silent());
  }
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
  EXPECT_EQ(alarms, 0u);
  cluster.world.watcher = nullptr;
}

TEST(Rest, ALoneAppendCostsFourMessagesForEachFollower) {
  for (const std::uint64_t size : {3, 5}) {
    RestingCluster cluster(size);
    ASSERT_TRUE(cluster.count_at(1));
    ASSERT_TRUE(cluster.falls_silent());
    const std::uint64_t before = cluster.sent();
    ASSERT_TRUE(cluster.count_at(1));
    EXPECT_TRUE(cluster.falls_silent());
    EXPECT_EQ(cluster.sent() - before, 4 * (size - 1));
  }
}

TEST(Rest, ComparingTheOutcomesOfALoneAppendCostsOneNoteOnEachLink) {
  bool compares = false;
  for (const auto& each : recommended_decorations()) compares |= each->name() == "outcome_check";
  if (!compares) GTEST_SKIP() << "that decoration is not built";
  RestingCluster cluster(3, 0, [](DecorationList& /*list*/) {});
  ASSERT_TRUE(cluster.count_at(1));
  ASSERT_TRUE(cluster.falls_silent());
  const std::uint64_t before = cluster.sent();
  ASSERT_TRUE(cluster.count_at(1));
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.sent() - before, 8u + 6u);
}

// The delays stand for the queues of a machine with many busy groups.
TEST(Rest, AppendsThatFollowEachOtherInLongQueuesCostTwoMessagesForEachFollower) {
  RestingCluster cluster;
  cluster.world.network.set_conditions({.delay_min = 10ms, .delay_mean = 0ms});
  ASSERT_TRUE(cluster.count_at(1));
  cluster.run(5ms);
  cluster.count_kinds();
  const std::uint64_t before = cluster.sent();
  for (int append = 0; append < 100; ++append) {
    ASSERT_TRUE(cluster.count_at(1));
    cluster.run(5ms);
  }
  EXPECT_EQ(cluster.kinds["propose"], 200u);
  EXPECT_EQ(cluster.kinds["commit"], 0u);
  EXPECT_GT(cluster.kinds["vote-report"], 0u) << "no follower could notice the leader's rollback";
  EXPECT_LE(cluster.sent() - before, 500u);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(3).applied(), cluster.node(1).applied());
}

TEST(Rest, ACommitWaitsAtMostFiftyTimesTheUsualDelay) {
  RestingCluster cluster;
  ASSERT_TRUE(cluster.count_at(1));
  cluster.world.network.set_conditions({.delay_min = 40ms, .delay_mean = 0ms});
  ASSERT_TRUE(cluster.count_at(1));
  cluster.run(40ms + 51 * cluster.options.replica.commit_delay);
  EXPECT_EQ(cluster.node(2).applied(), cluster.node(1).applied());
}

TEST(Rest, AFollowersReadEndsTheWaitOfACommit) {
  RestingCluster cluster;
  ASSERT_TRUE(cluster.count_at(1));
  cluster.world.network.set_conditions({.delay_min = 20ms, .delay_mean = 0ms});
  cluster.count_later(1, [](bool /*ok*/) {});
  cluster.run(30ms);
  EXPECT_LT(cluster.time_of_read(2), 45ms);  // One round trip.
}

TEST(Rest, FollowersAskIfTheRollIsLost) {
  RestingCluster cluster;
  cluster.lose([](NodeId /*from*/, NodeId /*to*/, const Message& message) {
    const auto* const propose = std::get_if<protocol::Propose>(&message);
    return propose != nullptr && propose->entries.empty();
  });
  ASSERT_TRUE(cluster.count_at(1));
  cluster.run(100ms);
  EXPECT_FALSE(cluster.rests(2));
  EXPECT_TRUE(cluster.falls_silent());
}

TEST(Rest, TheRollOmitsAMemberThatTheLeaderDoesNotReach) {
  RestingCluster cluster;
  cluster.cut(1, 3);
  ASSERT_TRUE(cluster.count_at(1));
  cluster.run(5s);
  EXPECT_EQ(cluster.node(3).applied(), cluster.node(1).applied());
}

// No node sends a beat meanwhile, so all echoes are old.
TEST(Rest, TheLeadCanBeHandedOverBetweenLoneAppends) {
  RestingCluster cluster;
  for (int append = 0; append < 200; ++append) {
    if (append == 180) cluster.node(3).transfer_leadership(NodeId(2));
    ASSERT_TRUE(cluster.count_at(1));
    cluster.run(50ms);
  }
  EXPECT_EQ(cluster.leader(), 2u);
}

TEST(Rest, ALeaderOnASlowNetworkSoonSendsNoCopyAndNoBeat) {
  RestingCluster cluster;
  std::uint64_t before = 0;
  for (int append = 0; append < 3; ++append) {
    before = cluster.sent();
    for (const std::uint64_t id : {2, 3}) cluster.world.network.clog(NodeId(id), NodeId(1));
    cluster.count_later(1, [](bool /*ok*/) {});
    cluster.run(300ms);
    for (const std::uint64_t id : {2, 3}) cluster.world.network.clog(NodeId(id), NodeId(1), false);
    cluster.run(5s);
  }
  EXPECT_EQ(cluster.sent() - before, 8u);
}

TEST(Rest, TimeOutsGrowWithTheQueuesAndShrinkAfterwards) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  const NetworkConditions usual = cluster.world.network.conditions();
  for (const Duration delay : {300ms, 1200ms, 1200ms}) {
    cluster.world.network.set_conditions({.delay_min = delay});
    cluster.count_later(2, [](bool /*ok*/) {});
    cluster.run(4 * delay);
  }
  cluster.world.network.set_conditions(usual);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
  ASSERT_TRUE(cluster.count_at(2));
  EXPECT_TRUE(cluster.falls_silent());
  cluster.isolate(1);
  EXPECT_LT(cluster.time_of_append(2), 3s);
}

// The leader stays awake, because one follower does not answer.
TEST(Rest, TimeOutsDoNotShrinkUnderALeadersPause) {
  for (Duration pause = 0ms; pause < 8s; pause += 400ms) {
    RestingCluster cluster;
    const CoordNum mandate = cluster.node(1).view().mandate;
    cluster.stretch_time_outs();
    cluster.run(pause);
    cluster.world.network.cut(NodeId(3), NodeId(1));
    ASSERT_TRUE(cluster.count_at(1));
    cluster.world.network.set_conditions({.delay_min = 20ms});
    cluster.run(10s);
    EXPECT_EQ(cluster.node(1).view().mandate, mandate) << pause.count();
  }
}

// The leader rests without node 3, which misses the proposal, and wakes it with a beat.
TEST(Rest, ALeaderThatWakesDoesNotKeepItsLastPause) {
  for (Duration pause = 0ms; pause < 10s; pause += 200ms) {
    RestingCluster cluster;
    const CoordNum mandate = cluster.node(1).view().mandate;
    cluster.stretch_time_outs();
    cluster.run(pause);
    cluster.node(1).see(NodeId(3), Presence::kUnheard);
    cluster.lose([](NodeId /*from*/, NodeId to, const Message& message) {
      return to == NodeId(3) && std::holds_alternative<protocol::Propose>(message);
    });
    ASSERT_TRUE(cluster.count_at(1));
    cluster.run(10s);
    EXPECT_EQ(cluster.node(1).view().mandate, mandate) << pause.count();
  }
}

// Node 2 stays awake, because it waits for node 3, which the leader has given up.
TEST(Rest, AFollowerRenewsTheTrustOfALeaderWithShorterTimeOuts) {
  RestingCluster cluster;
  cluster.stop(2);
  cluster.options.replica.quorum_timeout *= 6;
  cluster.restart(2);
  ASSERT_TRUE(cluster.falls_silent());
  cluster.node(3).crash();
  cluster.node(1).see(NodeId(3), Presence::kUnheard);
  ASSERT_TRUE(cluster.count_at(1));
  EXPECT_FALSE(cluster.run_until(20s, [&] { return !cluster.node(2).view().leader.is_known(); }));
}

// A node that rests has no later turn, so a simulation must not put off its work.
TEST(Rest, NoBuggifySiteKeepsTheMarkFromARestingNode) {
  std::uint64_t seed = 0;
  while (!Probes(seed).is_active(probe_internal::buggify("learner.mark-a-turn-later"))) ++seed;
  Probes probes(seed);
  const ProbeScope scope(probes);
  RestingCluster cluster(1);
  for (int append = 0; append < 50; ++append) {
    ASSERT_TRUE(cluster.count_at(1));
    const RoundNum applied = cluster.node(1).applied();
    cluster.run(10s);
    ASSERT_GE(cluster.node(1).view().durably_applied, applied);
  }
}

TEST(Rest, TheMarkOfALoneAppendWaitsForTheNextWrite) {
  RestingCluster cluster;
  ASSERT_TRUE(cluster.count_at(1));
  const RoundNum first = cluster.node(1).applied();
  cluster.run(2s);
  EXPECT_LT(cluster.node(2).view().durably_applied, first);
  ASSERT_TRUE(cluster.count_at(1));
  cluster.run(100ms);
  EXPECT_EQ(cluster.node(2).view().durably_applied, first);
  cluster.run(7s);
  EXPECT_EQ(cluster.node(2).view().durably_applied, cluster.node(1).applied());
}

// The node learns the rounds that fill the window after the mark of the change is written.
TEST(Rest, TheMarksThatAChangeOfMembersNeedsDoNotWait) {
  RestingCluster cluster(4);
  cluster.world.network.set_conditions({.delay_min = 10ms, .delay_mean = 0ms});
  const RoundNum before = cluster.node(2).applied();
  const auto changed =
      cluster.call<absl::Status>(1, &MemberControl::change, MemberChange().remove(NodeId(4)));
  const auto has_fewer = [&] { return cluster.node(1).view().cluster->members.size() == 3; };
  ASSERT_TRUE(cluster.run_until(5s, has_fewer));
  cluster.lose([](NodeId /*from*/, NodeId to, const Message&) { return to == NodeId(2); });
  cluster.run(500ms);
  ASSERT_GT(cluster.node(2).view().durably_applied, before);
  ASSERT_LT(cluster.node(2).applied(), cluster.node(1).applied());
  cluster.lose(nullptr);
  ASSERT_TRUE(cluster.run_until(
      3s, [&] { return cluster.node(2).applied() == cluster.node(1).applied(); }));
  cluster.run(500ms);
  EXPECT_EQ(cluster.node(2).view().durably_applied, cluster.node(2).applied());
  EXPECT_EQ(cluster.wait(changed), absl::OkStatus());
}

TEST(Rest, ANodeAnnouncesANewLeaderBeforeItRests) {
  RestingCluster cluster(5);
  std::map<NodeId, NodeId> announced;
  cluster.lose([&announced](NodeId from, NodeId /*to*/, const Message& message) {
    if (const auto* const beat = std::get_if<protocol::Beat>(&message)) {
      announced[from] = beat->report.leader.proposer;
    }
    return false;
  });
  cluster.node(1).transfer_leadership(NodeId(2));
  EXPECT_TRUE(cluster.falls_silent());
  for (std::uint64_t id = 1; id <= 5; ++id) EXPECT_EQ(announced[NodeId(id)], NodeId(2)) << id;
  cluster.lose(nullptr);
}

TEST(Rest, TheStatusTakesTheLinksFromTheHost) {
  RestingCluster cluster;
  cluster.node(3).crash();
  cluster.report(3, Presence::kUnheard);
  EXPECT_TRUE(cluster.falls_silent());
  const std::string members = cluster.command<MemberControl>(1, "members");
  EXPECT_NE(members.find("2=,voter,up 3=,voter,down"), std::string::npos) << members;
}

TEST(Rest, OnlyWorkReplacesADeadLeader) {
  RestingCluster cluster;
  const std::uint64_t before = cluster.sent();
  cluster.node(1).crash();
  cluster.report(1, Presence::kUnheard);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.sent(), before);
  EXPECT_EQ(cluster.leader(), 0u);

  EXPECT_LT(cluster.time_of_append(3), 200ms);
  EXPECT_TRUE(cluster.falls_silent()) << "It rests beside the dead machine.";
}

TEST(Rest, AnElectionDoesNotWaitForTheOneBeforeTheRest) {
  RestingCluster cluster;
  for (const std::uint64_t successor : {2, 3}) {
    cluster.node(1).transfer_leadership(NodeId(successor));
    ASSERT_TRUE(cluster.run_until(1s, [&] { return cluster.leader() == successor; }));
    ASSERT_TRUE(cluster.run_until(1s, [&] { return cluster.rests(1) && cluster.rests(2); }));
  }
  cluster.node(3).crash();
  cluster.world.network.close_connections(NodeId(3), NodeId(3));
  cluster.report(3, Presence::kUnheard);
  EXPECT_LT(cluster.time_of_append(1), 100ms);
}

TEST(Rest, ALeaderThatIsGoneGetsNoTimeOut) {
  RestingCluster cluster;
  cluster.node(1).crash();
  cluster.world.network.close_connections(NodeId(1), NodeId(1));
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_LT(cluster.time_of_append(3), 200ms);
}

TEST(Rest, AnOpenAcceptanceIsSettledAfterTheLeadersDeath) {
  RestingCluster cluster;
  const RoundNum before = cluster.node(2).applied();
  for (const std::uint64_t id : {2, 3}) cluster.world.network.cut(NodeId(id), NodeId(1));
  cluster.count_later(1, [](bool /*ok*/) {});
  cluster.run(20ms);
  cluster.node(1).crash();
  cluster.report(1, Presence::kUnheard);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_GT(cluster.node(2).applied(), before);
}

TEST(Rest, ADeadLeaderOnAMachineThatIsHeardCostsOneTimeOut) {
  RestingCluster cluster;
  cluster.node(1).crash();
  // Each waking of node 2 might renew its trust.
  const auto asked = std::make_shared<std::optional<bool>>();
  cluster.count_later(3, [asked](bool ok) { *asked = ok; });
  for (int read = 0; read < 5; ++read) {
    EXPECT_LT(cluster.time_of_read(2), 1s);
    cluster.run(300ms);
  }
  EXPECT_EQ(*asked, true);
}

TEST(Rest, AFollowerThatIsCutOffFromTheLeaderDoesNotUnseatIt) {
  RestingCluster cluster;
  const CoordNum mandate = cluster.node(1).view().mandate;
  cluster.cut(1, 2);
  EXPECT_LT(cluster.time_of_append(2), 1s);
  EXPECT_EQ(cluster.node(1).view().mandate, mandate);
  EXPECT_FALSE(cluster.run_until(5s, [&] { return cluster.rests(2); })) << "It takes a detour.";
}

TEST(Rest, ALeaderWithoutAQuorumResignsWhenAFollowerNeedsIt) {
  RestingCluster cluster(5);
  for (const std::uint64_t id : {3, 4, 5}) cluster.cut(1, id);
  EXPECT_LT(cluster.time_of_read(2), 30ms);
  EXPECT_TRUE(cluster.run_until(2s, [&] { return cluster.leader() != 1; }));
}

TEST(Rest, AWokenNodeStaysAwakeUntilItHasALeader) {
  RestingCluster cluster;
  for (const std::uint64_t id : {1, 2}) cluster.cut(3, id);
  EXPECT_EQ(cluster.time_of_read(3), Duration::max());
  EXPECT_FALSE(cluster.run_until(1min, [&] { return cluster.rests(3); }));
}

TEST(Rest, APassiveNodeAsksUntilItIsAdmitted) {
  RestingCluster cluster;
  cluster.replace_disk(3);
  cluster.lose([](NodeId /*from*/, NodeId /*to*/, const Message& message) {
    return std::holds_alternative<protocol::Announcement>(message);
  });
  cluster.node(3).start();
  cluster.run(1min);
  EXPECT_FALSE(cluster.votes(cluster.node(3)));
  cluster.lose(nullptr);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_TRUE(cluster.votes(cluster.node(3)));
}

TEST(Rest, AReturningMemberIsLevelled) {
  RestingCluster cluster;
  cluster.isolate(3);
  cluster.report(3, Presence::kUnheard);
  ASSERT_TRUE(cluster.count_at(1));
  EXPECT_TRUE(cluster.falls_silent());
  cluster.isolate(3, false);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_LT(cluster.node(3).applied(), cluster.node(1).applied());

  // Only a follower hears it.
  cluster.node(2).see(NodeId(3), Presence::kHeard);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(3).applied(), cluster.node(1).applied());
}

TEST(Rest, ALossThatTheHostMissesIsMadeUpFor) {
  RestingCluster cluster;
  cluster.isolate(3);
  ASSERT_TRUE(cluster.count_at(1));
  EXPECT_FALSE(cluster.falls_silent());
  cluster.isolate(3, false);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.node(3).applied(), cluster.node(1).applied());
}

TEST(Rest, TheReturnOfALevelMemberWakesNoNode) {
  RestingCluster cluster;
  const std::uint64_t before = cluster.sent();
  cluster.report(3, Presence::kUnheard);
  cluster.run(1min);
  cluster.report(3, Presence::kHeard);
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_EQ(cluster.sent(), before);
}

TEST(Rest, AMachineWithANewJournalIsCalledUntilItAnswers) {
  RestingCluster cluster;
  // An echo of the old member is on its way.
  cluster.world.network.clog(NodeId(3), NodeId(1));
  EXPECT_LT(cluster.time_of_read(1), 30ms);
  cluster.run(1s);
  cluster.replace_disk(3);
  cluster.report(3, Presence::kAnew);
  cluster.run(1s);
  cluster.world.network.clog(NodeId(3), NodeId(1), false);
  cluster.run(1min);
  EXPECT_FALSE(cluster.rests(1));

  cluster.node(3).start();
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_TRUE(cluster.votes(cluster.node(3)));
}

TEST(Rest, AnEmptiedNodeIsAdmittedAlthoughTheLeaderIsDead) {
  RestingCluster cluster(5);
  cluster.node(1).crash();
  cluster.report(1, Presence::kUnheard);
  cluster.replace_disk(5);
  cluster.node(5).start();
  ASSERT_TRUE(cluster.run_until(30s, [&] { return cluster.votes(cluster.node(5)); }));
  cluster.report(1, Presence::kUnheard);
  EXPECT_TRUE(cluster.falls_silent());
}

TEST(Rest, ALeaseExpiresAlthoughItsHolderWasTheLeader) {
  RestingCluster cluster;
  const auto taken = cluster.call<absl::StatusOr<Lease>>(1, &Leaser::take, std::string("till"),
                                                         LeaseOptions(40s), cluster.link(1));
  const Lease lease = cluster.wait(taken).value();
  cluster.run(2s);
  ASSERT_TRUE(cluster.rests(2) && cluster.rests(3));
  cluster.node(1).crash();
  cluster.report(1, Presence::kUnheard);
  const auto has_expired = [&] { return !cluster.state(2).leases.is_held("till", lease.token()); };
  EXPECT_FALSE(cluster.run_until(38s, has_expired));
  EXPECT_TRUE(cluster.run_until(22s, has_expired));
  EXPECT_TRUE(cluster.falls_silent());
}

TEST(Rest, TheLeadCanBeHandedOver) {
  RestingCluster cluster;
  for (const auto& [asker, successor] : {std::pair(1u, 2u), std::pair(3u, 1u), std::pair(3u, 3u)}) {
    cluster.node(asker).transfer_leadership(NodeId(successor));
    cluster.run(500ms);
    EXPECT_EQ(cluster.leader(), successor);
    EXPECT_TRUE(cluster.falls_silent());
  }
}

TEST(Rest, TheMembersCanChange) {
  RestingCluster cluster(3, 1);
  cluster.start_spare(4);
  cluster.run(10s);
  EXPECT_FALSE(cluster.run_until(5s, [&] { return !cluster.rests(1); })) << "4 is no member.";
  const MemberChange adding = MemberChange().add(NodeId(4), "place-4");
  EXPECT_EQ(cluster.wait(cluster.call<absl::Status>(2, &MemberControl::change, adding)),
            absl::OkStatus());
  EXPECT_TRUE(cluster.falls_silent());
  EXPECT_TRUE(cluster.node(1).view().cluster->find(NodeId(4))->roles.accept);
}

TEST(Rest, TheFirstBurstOpensTheWindowInAFewRoundTrips) {
  RestingCluster cluster;
  cluster.world.network.set_conditions({.delay_min = 5ms});
  std::uint64_t done = 0;
  for (int append = 0; append < 2000; ++append) {
    cluster.count_later(1, [&done](bool ok) { done += ok ? 1 : 0; });
  }
  cluster.run(1ms);
  EXPECT_LT(cluster.node(1).view().rounds_in_flight, 16u);
  EXPECT_TRUE(cluster.run_until(150ms, [&done] { return done == 2000; })) << done;
}

TEST(Rest, AMemberCanRemoveItselfOnlyWhileTheOthersRun) {
  RestingCluster cluster;
  const auto leave = [&cluster] {
    const MemberChange leaving = MemberChange().remove(NodeId(3));
    return cluster.wait(cluster.call<absl::Status>(3, &MemberControl::change, leaving));
  };
  cluster.isolate(2);
  cluster.report(2, Presence::kUnheard);
  EXPECT_TRUE(absl::IsFailedPrecondition(leave()));
  cluster.isolate(2, false);
  cluster.report(2, Presence::kHeard);
  EXPECT_TRUE(cluster.falls_silent());
  // A read would overtake the notes that tell which members reach each other.
  cluster.lose([](NodeId from, NodeId /*to*/, const Message& message) {
    return from == NodeId(1) && std::holds_alternative<protocol::Note>(message);
  });
  cluster.world.network.clog(NodeId(2), NodeId(3));
  const auto left =
      cluster.call<absl::Status>(3, &MemberControl::change, MemberChange().remove(NodeId(3)));
  cluster.run(100ms);
  cluster.world.network.clog(NodeId(2), NodeId(3), false);
  EXPECT_EQ(cluster.wait(left), absl::OkStatus());
}

// Each run demands that the members converge and rest once the faults have ended.
TEST(Rest, SurvivesAllFaults) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    SimulationOptions options;
    options.seed = seed;
    options.nodes = seed % 3 == 0 ? 5 : 3;
    options.entries = 40;
    options.replica.rests = true;
    const Report report = simulate(options);
    EXPECT_TRUE(report.ok()) << report.text();
  }
}

// The sender of its last snapshot was removed before the transfer had ended.
TEST(Rest, TheOnlyMemberDoesNotWaitForAFormerPeer) {
  SimulationOptions options;
  options.seed = 1006;
  options.entries = 40;
  options.replica.rests = true;
  const Report report = simulate(options);
  EXPECT_TRUE(report.ok()) << report.text();
}

TEST(Rest, ARecordingReplaysIt) {
  SimulationOptions options;
  options.entries = 40;
  options.buggify = false;
  options.replica.rests = true;
  options.replica.recording_bytes = 1;
  const Report report = simulate(options);
  EXPECT_TRUE(report.ok()) << report.text();
  EXPECT_GT(report.turns_replayed, 0u);
}

}  // namespace
}  // namespace synod::simulation

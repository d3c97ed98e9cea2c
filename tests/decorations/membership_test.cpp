#include <synod/decorations/membership.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "decorations/component_cluster.hpp"
#include "decorations/fake_context.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

struct Staffed : CountingBase {
  auto components() { return std::tie(members); }
  std::uint64_t concurrency() const { return 16; }
  template <class Archive>
  void serialize(Archive& archive) {
    if (Archive::is_loading::value && cannot_load) throw std::runtime_error("cannot load");
    archive(entries);
  }

  static inline bool cannot_load = false;
  Membership members;
};

std::string place_of(std::uint64_t id) { return "place-" + std::to_string(id); }
MemberChange adding(std::uint64_t id) { return MemberChange().add(NodeId(id), place_of(id)); }
MemberChange removing(std::uint64_t id) { return MemberChange().remove(NodeId(id)); }
std::string message_of(const absl::Status& status) { return std::string(status.message()); }

class StaffedCluster : public ComponentCluster<Staffed> {
 public:
  explicit StaffedCluster(std::uint64_t size = 3, std::uint64_t seed = 1)
      : ComponentCluster(size, 3, seed) {}

  Pending<absl::Status> ask(std::uint64_t id, const MemberChange& wanted) {
    return call<absl::Status>(id, &MemberControl::change, wanted);
  }
  absl::Status change(std::uint64_t id, const MemberChange& wanted) {
    return wait(ask(id, wanted));
  }
  std::string say(std::uint64_t id, const std::string& line) {
    return command<MemberControl>(id, line);
  }
  // Those that take part at node `id`: "1 2*3 (4)" has a weight and a learner.
  std::string members_at(std::uint64_t id) {
    std::string text;
    const ReplicaView view = node(id).view();
    for (const Member& member : view.cluster->members) {
      const std::string name = to_string(member.id);
      text += (text.empty() ? "" : " ") + (member.roles.accept ? name : "(" + name + ")");
      if (member.weight != 1) text += "*" + std::to_string(member.weight);
    }
    return text;
  }
};

TEST(Membership, ANewNodeLearnsFirstAndVotesOnceItHasCaughtUp) {
  StaffedCluster cluster;
  cluster.begin();
  const absl::Status waits = cluster.change(2, adding(4).within(5s));
  EXPECT_TRUE(change_goes_on(waits)) << waits;
  EXPECT_THAT(message_of(waits), HasSubstr("node 4 does not answer"));
  EXPECT_EQ(cluster.members_at(1), "1 2 3 (4)");

  // The node that was asked is gone, and a node that is not there costs no fault tolerance.
  cluster.node(2).crash();
  EXPECT_TRUE(cluster.count_at(1));
  cluster.start_spare(4);
  EXPECT_TRUE(cluster.run_until(20s, [&] { return cluster.members_at(1) == "1 2 3 4"; }));
  EXPECT_TRUE(cluster.change(1, adding(4)).ok()) << "A repeat finds it done.";
}

TEST(Membership, ADemotedNodeVotesAgainOnceItHasCaughtUp) {
  StaffedCluster cluster(4);
  cluster.begin();
  cluster.node(4).crash();
  cluster.run(5s);
  EXPECT_EQ(cluster.change(1, MemberChange().demote(NodeId(4))), absl::OkStatus());
  EXPECT_EQ(cluster.members_at(1), "1 2 3 (4)");
  cluster.node(4).start();
  EXPECT_TRUE(cluster.run_until(20s, [&] { return cluster.members_at(1) == "1 2 3 4"; }));
}

TEST(Membership, AConditionIsCheckedAgainIfAnotherChangeComesFirst) {
  StaffedCluster cluster(5);
  cluster.begin();
  cluster.run(2s);
  const auto keeps_four = [](const Roster& /*before*/, const Roster& after) {
    return after.cluster.members.size() >= 4 ? absl::OkStatus() : absl::OutOfRangeError("too few");
  };
  const auto first = cluster.ask(1, removing(4).only_if(keeps_four));
  const auto second = cluster.ask(2, removing(5).only_if(keeps_four));
  EXPECT_THAT((std::vector{cluster.wait(first), cluster.wait(second)}),
              ::testing::UnorderedElementsAre(absl::OkStatus(), absl::OutOfRangeError("too few")));
}

TEST(Membership, ANewNodeStartsFromASnapshot) {
  StaffedCluster cluster;
  Limits limits;
  limits.retained_entries_max = 8;
  for (auto& each : cluster.nodes) each->set_limits(limits);
  cluster.begin();
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(cluster.count_at(1));
  cluster.start_spare(4);
  EXPECT_TRUE(cluster.change(1, adding(4)).ok());
  cluster.run(1s);
  EXPECT_TRUE(cluster.node(4).view().snapshots.saved.has_value());
  EXPECT_EQ(cluster.state(4).members, cluster.state(1).members);
}

TEST(Membership, AReplacementSwapsInOneRound) {
  StaffedCluster cluster;
  cluster.begin();
  std::vector<std::size_t> voters;
  cluster.world.watcher = [&](NodeId at, const Event& event) {
    const auto* const changed = std::get_if<ClusterChanged>(&event);
    if (changed == nullptr || at != NodeId(1)) return;
    voters.push_back(std::ranges::count_if(changed->cluster->members,
                                           [](const Member& each) { return each.roles.accept; }));
  };
  cluster.node(3).crash();
  cluster.start_spare(4);
  EXPECT_TRUE(cluster.change(1, MemberChange().replace(NodeId(3), NodeId(4), place_of(4))).ok());
  EXPECT_EQ(cluster.members_at(1), "1 2 4");
  EXPECT_THAT(voters, ::testing::AllOf(::testing::Not(::testing::IsEmpty()), ::testing::Each(3u)));
}

TEST(Membership, TheLeaderRemovesItselfAndIsToldWhenItMayStop) {
  StaffedCluster cluster;
  cluster.begin();
  bool may_stop = false;
  cluster.world.watcher = [&](NodeId at, const Event& event) {
    may_stop = may_stop || (at == NodeId(1) && std::holds_alternative<RemovalComplete>(event));
  };
  const absl::Status removed = cluster.change(1, removing(1));
  EXPECT_TRUE(removed.ok()) << removed;
  EXPECT_TRUE(cluster.run_until(10s, [&] { return may_stop; }));
  cluster.node(1).crash();
  EXPECT_TRUE(cluster.count_at(2));
  EXPECT_EQ(cluster.members_at(2), "2 3");
}

TEST(Membership, DoesNotPromoteALearnerWhoseDiskIsFull) {
  StaffedCluster cluster(1);
  cluster.begin();
  cluster.start_spare(2);
  ASSERT_TRUE(cluster.change(1, MemberChange().add_learner(NodeId(2), place_of(2))).ok());
  cluster.node(2).disk_faults().capacity = 1;
  for (int i = 0; i < 300; ++i) ASSERT_TRUE(cluster.count_at(1));
  cluster.run(60s);
  EXPECT_THAT(cluster.say(1, "members"), HasSubstr("learner,passive"));
  EXPECT_THAT(message_of(cluster.change(1, MemberChange().promote(NodeId(2)))),
              HasSubstr("node 2 is passive"));
  EXPECT_TRUE(change_goes_on(cluster.change(1, adding(2).within(10s))));
  EXPECT_EQ(cluster.members_at(1), "1 (2)");
  EXPECT_TRUE(cluster.count_at(1));
}

TEST(Membership, DoesNotRelyOnAVoterWithoutAState) {
  StaffedCluster cluster;
  cluster.begin();
  Staffed::cannot_load = true;
  cluster.node(3).eject();
  cluster.run(5s);
  EXPECT_THAT(cluster.say(1, "members"), HasSubstr("3=,voter,behind"));
  EXPECT_THAT(message_of(cluster.change(1, removing(2))), HasSubstr("node 3 has no state"));
  Staffed::cannot_load = false;
  cluster.run(60s);
  EXPECT_TRUE(cluster.change(1, removing(2)).ok());
}

TEST(Membership, ALearnerDoesNotJudgeItselfByItsOwnLinks) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.world.network.cut(NodeId(4), NodeId(3));
  cluster.world.network.cut(NodeId(3), NodeId(4));
  cluster.start_spare(4);
  ASSERT_TRUE(cluster.change(1, MemberChange().add_learner(NodeId(4), place_of(4))).ok());
  cluster.run(5s);
  EXPECT_THAT(message_of(cluster.change(4, MemberChange().promote(NodeId(4)))),
              HasSubstr("node 4 does not reach node 3"));
}

TEST(Membership, ANodeThatDoesNotHearTheLeaderPromotesNoLearner) {
  StaffedCluster cluster(5);
  cluster.begin();
  for (const auto& [a, b] : {std::pair(2u, 1u), {2u, 3u}, {6u, 3u}}) {
    cluster.world.network.cut(NodeId(a), NodeId(b));
    cluster.world.network.cut(NodeId(b), NodeId(a));
  }
  cluster.start_spare(6);
  ASSERT_TRUE(cluster.change(1, MemberChange().add_learner(NodeId(6), place_of(6))).ok());
  cluster.run(15s);
  EXPECT_THAT(message_of(cluster.change(2, MemberChange().promote(NodeId(6)))),
              HasSubstr("without a note from the leader"));
}

TEST(Membership, AChangeMaySetTheWeightOfTheNodeThatItReplaces) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.start_spare(4);
  const absl::Status replaced = cluster.change(
      1, MemberChange().replace(NodeId(3), NodeId(4), place_of(4)).set_weight(NodeId(3), 2));
  EXPECT_TRUE(replaced.ok()) << replaced;
  EXPECT_EQ(cluster.members_at(1), "1 2 4*2");
}

TEST(Membership, AReplacementGetsTheLatestWeightOfTheOldNode) {
  StaffedCluster cluster;
  cluster.begin();
  ASSERT_TRUE(cluster.change(1, MemberChange().set_weight(NodeId(3), 5)).ok());
  const MemberChange replace = MemberChange().replace(NodeId(3), NodeId(4), place_of(4)).within(1s);
  ASSERT_TRUE(change_goes_on(cluster.change(1, replace)));
  ASSERT_TRUE(cluster.change(1, MemberChange().set_weight(NodeId(3), 1)).ok());
  cluster.start_spare(4);
  cluster.run(20s);
  EXPECT_EQ(cluster.members_at(1), "1 2 4");
}

TEST(Membership, AForcedRemovalOfTwoNodesCanBeWithdrawn) {
  StaffedCluster cluster(5);
  cluster.begin();
  cluster.node(4).crash();
  cluster.node(5).crash();
  cluster.run(5s);
  ASSERT_TRUE(change_goes_on(cluster.change(1, removing(2).remove(NodeId(3)).force().within(2s))));
  EXPECT_TRUE(cluster.change(1, MemberChange().add(NodeId(2), "").add(NodeId(3), "")).ok());
  EXPECT_EQ(cluster.members_at(1), "1 4 5 2 3");
}

TEST(Membership, RefusesAChangeThatWouldLeaveTooFewLiveVoters) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.node(3).crash();
  cluster.run(3s);
  const absl::Status refused = cluster.change(1, removing(2));
  EXPECT_THAT(message_of(refused), HasSubstr("2 of 2 votes, node 3 does not answer"));
  EXPECT_FALSE(cluster.change(1, MemberChange().set_weight(NodeId(3), 5)).ok());
  EXPECT_EQ(cluster.state(1).members.version(), 0u);

  // A forced change is recorded, and the cluster works on until it is safe.
  EXPECT_TRUE(change_goes_on(cluster.change(1, removing(2).force().within(5s))));
  EXPECT_TRUE(cluster.count_at(1));
  EXPECT_EQ(cluster.members_at(1), "1 2 3");
  cluster.node(3).start();
  EXPECT_TRUE(cluster.run_until(20s, [&] { return cluster.members_at(1) == "1 3"; }));
}

TEST(Membership, RefusesToRemoveTheOnlyNodeThatReachesAQuorum) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.world.network.cut(NodeId(2), NodeId(3));
  cluster.run(5s);
  EXPECT_THAT(message_of(cluster.change(1, removing(1))), HasSubstr("reach each other"));
  // After a restart it has links before it has the notes of the others.
  cluster.node(1).crash();
  cluster.node(1).start();
  for (int i = 0; i < 20; ++i) {
    cluster.run(100ms);
    EXPECT_FALSE(cluster.change(1, removing(1)).ok());
  }
  cluster.world.network.cut(NodeId(2), NodeId(3), false);
  cluster.run(3s);
  EXPECT_TRUE(cluster.change(1, removing(1)).ok());
}

struct Narrowing : Staffed {
  std::uint64_t concurrency() const { return entries == 0 ? 4096 : 1; }
};

TEST(Membership, AChangeIsQuickAfterTheWindowHasShrunk) {
  ComponentCluster<Narrowing> cluster(3);
  cluster.begin();
  const MemberChange change = removing(3).within(1s);
  EXPECT_EQ(cluster.wait(cluster.call<absl::Status>(1, &MemberControl::change, change)),
            absl::OkStatus());
}

TEST(Membership, ALearnerStaysOneUntilItIsPromoted) {
  StaffedCluster cluster;
  cluster.begin();
  EXPECT_TRUE(cluster.change(1, MemberChange().add_learner(NodeId(4), place_of(4))).ok());
  EXPECT_THAT(message_of(cluster.change(1, MemberChange().promote(NodeId(4)))),
              HasSubstr("node 4 does not answer"));
  cluster.start_spare(4);
  cluster.run(20s);
  EXPECT_EQ(cluster.members_at(4), "1 2 3 (4)");
  EXPECT_EQ(cluster.state(4).entries, 1u);
  EXPECT_TRUE(cluster.change(2, MemberChange().promote(NodeId(4))).ok());
  EXPECT_EQ(cluster.members_at(2), "1 2 3 4");
}

TEST(Membership, ChangesFromSeveralNodesAtOnceAllTakeEffect) {
  StaffedCluster cluster;
  cluster.begin();
  for (const std::uint64_t id : {4, 5}) cluster.start_spare(id);
  const std::vector calls = {cluster.ask(1, adding(4)), cluster.ask(2, adding(5)),
                             cluster.ask(3, MemberChange().set_weight(NodeId(2), 2))};
  for (const auto& each : calls) EXPECT_EQ(cluster.wait(each), absl::OkStatus());
  cluster.run(1s);
  EXPECT_THAT(cluster.members_at(1), ::testing::AnyOf("1 2*2 3 4 5", "1 2*2 3 5 4"));
}

TEST(Membership, ANodeThatIsCutOffDoesNotCallAChangeDone) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.isolate(3);
  EXPECT_TRUE(cluster.change(1, MemberChange().set_weight(NodeId(1), 2)).ok());
  // This is so in the state of node 3.
  EXPECT_FALSE(cluster.change(3, MemberChange().set_weight(NodeId(1), 1)).ok());
}

TEST(Membership, ACallEndsIfALaterChangeUndoesIt) {
  StaffedCluster cluster;
  cluster.begin();
  const auto added = cluster.ask(2, adding(4));
  cluster.run(2s);
  EXPECT_TRUE(cluster.change(1, removing(4)).ok());
  EXPECT_TRUE(absl::IsAborted(cluster.wait(added)));
}

void play_late_node(std::uint64_t seed) {
  SCOPED_TRACE(seed);
  StaffedCluster cluster(5, seed);
  cluster.begin();
  cluster.isolate_at_next_entry<Membership>(2);
  const auto removed = cluster.ask(2, removing(5));
  cluster.run(1s);
  if (removed->has_value()) GTEST_SKIP() << "Without delegation, node 2 applies its entry first.";
  EXPECT_TRUE(cluster.change(1, MemberChange().add(NodeId(5), "")).ok());
  cluster.isolate(2, false);
  EXPECT_TRUE(absl::IsAborted(cluster.wait(removed)));
  cluster.run(3s);
  EXPECT_EQ(cluster.members_at(1), "1 2 3 4 5");
}

// The risk exists only if node 2 applies both changes in one turn, which depends on the seed.
TEST(Membership, ALateNodeDoesNotMakeItsChangeASecondTime) {
  for (std::uint64_t seed = 1; seed <= 36; ++seed) play_late_node(seed);
}

TEST(Membership, TheOldNodeStaysIfItsReplacementIsWithdrawnAfterItsPromotion) {
  StaffedCluster cluster;
  cluster.begin();
  const auto replacement = MemberChange().replace(NodeId(3), NodeId(4), "d").within(5s);
  EXPECT_TRUE(change_goes_on(cluster.change(1, replacement)));
  EXPECT_TRUE(change_goes_on(cluster.change(1, MemberChange().promote(NodeId(4)).force())));
  ASSERT_EQ(cluster.state(1).members.cluster()->find(NodeId(3)), nullptr);
  const auto unrelated = MemberChange().add_learner(NodeId(5), "e").within(1s);
  EXPECT_TRUE(change_goes_on(cluster.change(1, unrelated)));
  EXPECT_TRUE(cluster.change(1, removing(4)).ok());
  EXPECT_EQ(cluster.members_at(1), "1 2 3 (5)");
}

TEST(Membership, ALearnerThatDoesNotReachAVoterIsNotPromoted) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.world.network.cut(NodeId(4), NodeId(3));
  cluster.start_spare(4);
  EXPECT_THAT(message_of(cluster.change(1, adding(4).within(10s))),
              HasSubstr("node 4 does not reach node 3"));
  EXPECT_EQ(cluster.members_at(1), "1 2 3 (4)");
  cluster.world.network.cut(NodeId(4), NodeId(3), false);
  EXPECT_TRUE(cluster.change(1, adding(4)).ok());
}

TEST(Membership, AWipedMemberThatWasAddedIsAdmittedAgain) {
  StaffedCluster cluster;
  cluster.begin();
  cluster.start_spare(4);
  EXPECT_TRUE(cluster.change(1, adding(4)).ok());
  cluster.run(1s);
  const Incarnation before = cluster.node(4).memory();
  cluster.node(4).crash();
  cluster.node(4).expect_memory_loss();
  cluster.node(4).replace_disk({}, NodeId(4));
  cluster.node(4).start();
  EXPECT_TRUE(cluster.run_until(30s, [&] { return cluster.votes(cluster.node(4)); }));
  EXPECT_NE(cluster.node(4).memory(), before);
}

TEST(Membership, TakesCommands) {
  StaffedCluster cluster;
  cluster.begin();
  EXPECT_EQ(cluster.say(1, "member replace 3 4=d weight 2=2"),
            "1=,voter,self,leader 2=,voter,up,weight-2 3=,voter,up 4=d,replacing-3,down "
            "pending: node 4 does not vote yet: node 4 does not answer");
  EXPECT_EQ(cluster.say(1, "member remove 4 address 3=c"),
            "1=,voter,self,leader 2=,voter,up,weight-2 3=c,voter,up");
  for (const char* words : {"", " force", " add", " add 4", " add 4=", " add x=a", " remove 3 4",
                            " weight 2=-1", " quorums 3", "s 1"}) {
    EXPECT_EQ(cluster.say(1, std::string("member") + words), "failed wrong arguments");
  }
}

TEST(MemberChange, SaysWhyItDoesNotFit) {
  const Roster three{ScriptedCluster::founders(3), {}};
  const auto after = [](const Roster& roster, const MemberChange& change) {
    return change.applied_to(roster, false);
  };
  const Roster replacing = *after(three, MemberChange().replace(NodeId(3), NodeId(4), "d"));
  const Roster flexible = *after(three, MemberChange().set_quorums({3, 1}));
  const std::tuple<const Roster&, MemberChange, std::string> cases[] = {
      {three, removing(7), "node 7 is not a member; the members are 1 2 3"},
      {three, adding(0), "start at 1"},
      {three, adding(3), "is a member already"},
      {three, adding(4).remove(NodeId(4)), "names node 4 twice"},
      {three, MemberChange().replace(NodeId(3), NodeId(3), "c"), "empty directory"},
      {three, MemberChange().replace(NodeId(7), NodeId(4), "d"), "node 7 is not a member"},
      {three, removing(1).remove(NodeId(2)).remove(NodeId(3)), "at least one member"},
      {three, MemberChange().set_weight(NodeId(1), 0), "its weight is 0"},
      {three, MemberChange().set_quorums({2, 1}).force(), "no acceptor in common"},
      {three, MemberChange().add(NodeId(4), std::string(257, 'a')), "256 bytes"},
      {flexible, adding(4), "Add it as a learner"},
      {replacing, MemberChange().replace(NodeId(4), NodeId(5), "e"), "node 4 does not vote"},
      {replacing, MemberChange().replace(NodeId(33), NodeId(4), "d"), "node 33 is not a member"},
      {replacing, MemberChange().add(NodeId(5), "d"), "node 4 has the address d"},
      {replacing, MemberChange().replace(NodeId(3), NodeId(5), "e"), "to replace node 3"}};
  const Roster placed = *after(replacing, MemberChange().set_address(NodeId(1), "a"));
  const auto swap = MemberChange().set_address(NodeId(1), "d").set_address(NodeId(4), "a");
  EXPECT_TRUE(after(placed, swap).ok());
  for (const auto& [roster, change, why] : cases) {
    EXPECT_THAT(message_of(after(roster, change).status()), HasSubstr(why));
  }
}

// Node 1 of a cluster whose three members have the address "group".
class MembersInAGroup : public ::testing::Test {
 protected:
  MembersInAGroup() {
    for (const std::uint64_t id : {1, 2, 3}) {
      genesis_.members.push_back({{.id = NodeId(id), .address = "group"}, Incarnation(id)});
    }
    node_.view.genesis = &genesis_;
    node_.view.cluster = std::make_shared<Cluster>(genesis_.cluster());
    node_.machine = &state_;
    control_.on_start(node_);
  }

  void ask(const MemberChange& change) {
    control_.change(change, [this](absl::Status status) { answer_ = std::move(status); });
    node_.reads.back().done(absl::OkStatus());
    control_.on_deadline(node_);
  }

  StateAdapter<Staffed> state_{std::make_unique<Staffed>()};
  testing::FakeContext node_{1};
  GenesisMap genesis_;
  MemberControl control_;
  std::optional<absl::Status> answer_;
};

TEST_F(MembersInAGroup, ANewMemberMayJoinItOnlyIfTheCommunicatorSharesAddresses) {
  ask(MemberChange().add(NodeId(4), "group"));
  EXPECT_THAT(message_of(answer_.value()), HasSubstr("node 1 has the address group"));
  EXPECT_TRUE(node_.appends.empty());
  node_.has_groups = true;
  ask(MemberChange().add(NodeId(4), "group"));
  EXPECT_EQ(node_.appends.size(), 1u);
}

TEST_F(MembersInAGroup, ARecordedChangeDoesNotSeemUndone) {
  node_.has_groups = true;
  ask(MemberChange().set_address(NodeId(3), "group"));
  EXPECT_EQ(answer_, absl::OkStatus());
}

MemberChange any_change(Prng& prng) {
  const std::uint64_t id = 1 + prng.below(6);
  const std::uint64_t other = 1 + prng.below(6);
  const std::string address = id <= 3 && prng.below(2) == 0 ? "" : place_of(id);
  const MemberChange changes[] = {
      MemberChange().add(NodeId(id), address), removing(id), removing(id).force(),
      MemberChange().replace(NodeId(other), NodeId(id), address),
      MemberChange().set_weight(NodeId(id), static_cast<std::uint32_t>(1 + other % 2))};
  return MemberChange(changes[prng.below(5)]).within(10s);
}

// Operators at all nodes ask for anything, while nodes crash and are cut off.
TEST(Membership, AStormOfChangesEndsInTheRosterOfTheState) {
  std::uint64_t done = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    StaffedCluster cluster(3, seed);
    ASSERT_TRUE(cluster.found());
    for (const std::uint64_t id : {4, 5, 6}) cluster.start_spare(id);
    Prng prng(seed);
    std::vector<Pending<absl::Status>> calls;
    for (int strike = 0; strike < 20; ++strike) {
      for (int i = 0; i < 3; ++i) calls.push_back(cluster.ask(1 + prng.below(6), any_change(prng)));
      cluster.run(prng.between(0ms, 100ms));
      const std::uint64_t victim = 1 + prng.below(6);
      const bool crashes = prng.below(2) == 0;
      crashes ? cluster.node(victim).crash() : cluster.isolate(victim);
      cluster.run(prng.between(100ms, 2s));
      crashes ? cluster.node(victim).start() : cluster.isolate(victim, false);
      cluster.run(prng.between(100ms, 2s));
    }
    cluster.run(30s);
    const std::uint64_t voter = cluster.world.checker.newest_cluster().members.front().id.value();
    ASSERT_TRUE(cluster.count_at(voter)) << "seed " << seed;
    const Roster& roster = *cluster.state(voter).members.roster();
    EXPECT_EQ(roster.promotions.size(), 0u) << "seed " << seed;
    EXPECT_TRUE(*cluster.node(voter).view().cluster == roster.cluster) << "seed " << seed;
    done += std::ranges::count_if(calls, [](auto& each) { return *each == absl::OkStatus(); });
  }
  EXPECT_GT(done, 100u);
}

TEST(Membership, AStateWithoutOneChangesItsMembersOnceNoOlderReleaseCanRun) {
  ComponentCluster<CountingBase> cluster(3, 1);
  cluster.offers_members = true;
  cluster.world.program = [](NodeId, VersionRange own) {
    return VersionRange{own.oldest, {kImpliedMembersFormat - 1, 0}};
  };
  cluster.begin();
  const auto add = [&cluster] {
    return cluster.wait(cluster.call<absl::Status>(1, &MemberControl::change, adding(4)));
  };
  EXPECT_THAT(message_of(add()), HasSubstr("update all members first"));

  cluster.world.program = nullptr;
  for (const std::uint64_t id : {1, 2, 3}) {
    cluster.node(id).kill();
    cluster.node(id).start();
    cluster.run(10s);
  }
  cluster.start_spare(4);
  EXPECT_EQ(add(), absl::OkStatus());
  EXPECT_TRUE(cluster.count_at(4));
}

}  // namespace
}  // namespace synod::simulation

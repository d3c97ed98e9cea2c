#include "protocol/members/founding.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

const ClusterId kName = ClusterId::of("test");

Speaker founder(std::uint64_t id, std::optional<Incarnation> memory = {}) {
  return {n(id), memory.value_or(memory_of(id)), kName, true};
}

GenesisNote note_of(const GenesisMap& terms, bool answer_wanted) {
  GenesisNote note;
  note.answer_wanted = answer_wanted;
  note.map = terms;
  return note;
}

// The founding of nodes 1, 2, 3 as seen by node 1, whose disk the test plays.
class FoundingTest : public ::testing::Test {
 protected:
  FoundingTest() { founding_.start(); }

  void hear(std::uint64_t from, std::optional<Incarnation> memory = {}) {
    founding_.on(founder(from, memory), note_of(terms_, false));
  }
  void hear_complete(std::uint64_t from, const GenesisMap& map, bool lives = true) {
    Speaker member = founder(from);
    member.cluster = identity_of(kName, map);
    founding_.on(member, {.answer_wanted = false,
                          .reaches = parts_.shared.options.incarnation,
                          .lives = lives,
                          .map = map});
  }
  // Every record becomes durable at once; what was said.
  std::vector<Outgoing> write() {
    std::vector<Outgoing> said;
    do {
      Output& output = parts_.take();
      for (Outgoing& each : output.after_records) said.push_back(std::move(each));
      founding_.written(output.sequence);
    } while (parts_.shared.outbox.has_records());
    for (Outgoing& each : parts_.take().after_records) said.push_back(std::move(each));
    return said;
  }

  const GenesisMap map_ = genesis_of({1, 2, 3});
  const GenesisMap terms_ = terms_of(map_);
  Parts parts_;
  Founding founding_{parts_.shared};
};

TEST_F(FoundingTest, BidsOnceAllFoundersWereHeardOf) {
  hear(2);
  EXPECT_TRUE(all_of<GenesisPrepare>(write()).empty());
  EXPECT_NE(founding_.detail().find("node 3"), std::string::npos);
  hear(3);
  EXPECT_EQ(all_of<GenesisPrepare>(write()), (std::vector<GenesisPrepare>{{c(1), terms_}}));
}

TEST(GrowingWindow, OnlyTheProposalOfAFounderThatRestsHasOne) {
  for (const bool rests : {true, false}) {
    Parts parts;
    parts.shared.options.rests = rests;
    derive_from_rests(parts.shared.options);
    Founding founding(parts.shared);
    founding.start();
    for (const std::uint64_t id : {2, 3})
      founding.on(founder(id), note_of(terms_of(genesis_of({1, 2, 3})), false));
    const Output& bid = parts.take();
    EXPECT_FALSE(all_of<GenesisPrepare>(bid.after_records).at(0).terms.window_grows);
    founding.written(bid.sequence);
    for (const std::uint64_t id : {2, 3}) founding.on(founder(id), GenesisPromise{c(1), {}, {}});
    const GenesisMap map = all_of<GenesisPropose>(parts.take().after_records).at(0).map;
    EXPECT_EQ(map.window_grows, rests);
    EXPECT_TRUE(same_terms(map, genesis_of({1, 2, 3})));
  }
}

TEST_F(FoundingTest, TheMapNamesTheMemoriesThatWereHeardLast) {
  hear(2);
  hear(3, Incarnation(7));
  hear(3);
  write();
  founding_.on(founder(2), GenesisPromise{c(1), {}, {}});
  founding_.on(founder(3), GenesisPromise{c(1), {}, {}});
  write();
  founding_.on(founder(2), GenesisAcceptance{c(1)});
  EXPECT_EQ(founding_.complete_map(), nullptr);
  founding_.on(founder(3), GenesisAcceptance{c(1)});
  ASSERT_NE(founding_.complete_map(), nullptr);
  EXPECT_EQ(*founding_.complete_map(), map_);
  const auto notes = all_of<GenesisNote>(write());
  ASSERT_FALSE(notes.empty()) << "the others do not have to ask";
  EXPECT_EQ(notes.back().map, map_);
  EXPECT_EQ(founding_.deadline(), Timestamp::max());
}

// H21: founders whose memories are all damaged would found a cluster without what they
// acknowledged.
TEST_F(FoundingTest, AMemoryThatReplacesADamagedOneFoundsNothing) {
  founding_.replaces_a_memory();
  hear(2);
  hear(3);
  founding_.on(founder(2), GenesisPrepare{c(1, 2), terms_});
  founding_.on(founder(2), GenesisPropose{c(1, 2), map_});
  EXPECT_TRUE(parts_.take().records.empty());
  EXPECT_NE(founding_.detail().find("damaged"), std::string::npos);
  hear_complete(3, map_);
  EXPECT_NE(founding_.complete_map(), nullptr) << "it learns of the cluster that there is";
}

// H21: an empty journal takes the complete map over, also where it names another memory of it.
TEST_F(FoundingTest, AnEmptyJournalLearnsThatTheClusterExists) {
  GenesisMap before = map_;
  before.members[0].incarnation = Incarnation(7);
  hear_complete(2, before, false);
  EXPECT_EQ(founding_.complete_map(), nullptr) << "nothing says that it lives";
  EXPECT_NE(founding_.detail().find("node 2 belongs to cluster"), std::string::npos);
  hear_complete(3, before);
  ASSERT_NE(founding_.complete_map(), nullptr);
  EXPECT_EQ(founding_.complete_map()->incarnation_of(n(1)), Incarnation(7));
}

// Two lists that have one address in common would found one cluster of both.
TEST_F(FoundingTest, WhoIsNotReachedHasNoPartInIt) {
  Speaker caller = founder(2);
  caller.reached = false;
  founding_.on(caller, note_of(terms_, true));
  founding_.on(caller, GenesisPrepare{c(1, 2), terms_});
  EXPECT_TRUE(parts_.take().records.empty());
  hear(3);
  EXPECT_TRUE(all_of<GenesisPrepare>(write()).empty());
  EXPECT_NE(founding_.detail().find("from node 2"), std::string::npos);
}

// H26: the cluster is {1, 4, 5} by now. Node 1 lost its disk and was started with the first list,
// and so were the nodes 2 and 3, which had left. They must not found a second cluster.
TEST_F(FoundingTest, ACallFromAMemberOfAClusterForbidsToFoundAnother) {
  GenesisMap before = map_;
  before.members[0].incarnation = Incarnation(7);
  Speaker member = founder(4);
  member.cluster = identity_of(kName, before);
  member.reached = false;
  write();
  founding_.called_by(member);
  founding_.tick();
  const std::vector<Outgoing> asked = write();
  ASSERT_FALSE(asked.empty()) << "the caller is asked for its cluster";
  EXPECT_NE(std::find(asked.back().to.begin(), asked.back().to.end(), n(4)), asked.back().to.end());
  founding_.on(member, {.answer_wanted = false,
                        .reaches = parts_.shared.options.incarnation,
                        .lives = true,
                        .map = before});
  hear(2);
  hear(3);
  founding_.on(founder(2), GenesisPrepare{c(1, 2), terms_});
  EXPECT_TRUE(all_of<GenesisPrepare>(write()).empty());
  EXPECT_TRUE(parts_.take().records.empty());
  EXPECT_EQ(founding_.complete_map(), nullptr)
      << "a call does not prove that it is this node's cluster";
  EXPECT_NE(founding_.detail().find("choose another name"), std::string::npos);
}

TEST_F(FoundingTest, AsksUntilItIsComplete) {
  (void)parts_.take();
  for (int i = 0; i < 5; ++i) {
    ASSERT_GT(founding_.deadline(), parts_.shared.now);
    parts_.shared.now = founding_.deadline();
    founding_.tick();
    const auto notes = all_of<GenesisNote>(parts_.take().after_records);
    ASSERT_EQ(notes.size(), 1u);
    EXPECT_TRUE(notes[0].answer_wanted);
  }
  hear_complete(2, map_);
  EXPECT_EQ(founding_.deadline(), Timestamp::max());
}

TEST_F(FoundingTest, OtherTermsAreRefusedAndNamed) {
  GenesisMap heavier = map_;
  heavier.members[1].member.weight = 2;
  founding_.on(founder(2), GenesisPrepare{c(1, 2), terms_of(heavier)});
  founding_.on(founder(2), GenesisPropose{c(1, 2), heavier});
  EXPECT_NE(founding_.detail().find("other options than this one"), std::string::npos);
  const Output& output = parts_.take();
  EXPECT_TRUE(output.records.empty());
  EXPECT_TRUE(all_of<GenesisPromise>(output.after_records).empty());
  hear(2);
  EXPECT_EQ(founding_.detail().find("other options"), std::string::npos) << "it was corrected";
}

TEST_F(FoundingTest, ARestartResumesTheVote) {
  founding_.on(founder(2), GenesisPropose{c(4, 2), map_});
  const auto votes = all_of<GenesisVoteRecord>(parts_.take().records);
  ASSERT_EQ(votes.size(), 1u);
  Parts parts;
  Founding again(parts.shared);
  again.restore(votes[0]);
  EXPECT_EQ(again.contradiction(), "");
  again.start();
  again.on(founder(3), GenesisPrepare{c(3, 3), terms_});
  EXPECT_EQ(all_of<GenesisConflict>(parts.take().messages).size(), 1u);
  again.on(founder(3), GenesisPrepare{c(5, 3), terms_});
  EXPECT_EQ(all_of<GenesisPromise>(parts.take().after_records),
            (std::vector<GenesisPromise>{{c(5, 3), c(4, 2), map_}}));
}

TEST_F(FoundingTest, OptionsMayDifferOnlyWhereNothingWasAccepted) {
  Parts others({1, 2, 4});
  Founding again(others.shared);
  again.restore(GenesisVoteRecord{c(4, 2), {}, {}});
  EXPECT_EQ(again.contradiction(), "");
  again.restore(GenesisVoteRecord{c(4, 2), c(4, 2), map_});
  EXPECT_NE(again.contradiction(), "");
  again.restore(GenesisRecord{map_});
  EXPECT_EQ(again.contradiction(), "") << "the cluster is what was founded";
}

TEST_F(FoundingTest, TheAdviceOnAnotherClusterIdCanBeReplaced) {
  for (const bool is_replaced : {false, true}) {
    ReplicaOptions options = options_of(1, cluster_of({1, 2, 3}));
    options.cluster_id = ClusterId(77);
    Advice given;
    given.other_history = "move it";
    if (is_replaced) options.advice = std::make_shared<const Advice>(given);
    Shared shared(options);
    Founding again(shared);
    again.restore(GenesisRecord{map_});
    const char* const advice = is_replaced ? "move it" : "correct the cluster id";
    EXPECT_NE(again.contradiction().find(advice), std::string::npos);
  }
}

TEST(FoundingJoiner, NeverVotesAndFindsTheCluster) {
  Parts parts;
  parts.shared.options.founders = {};
  parts.shared.options.peers = {n(2), n(3)};
  Founding founding(parts.shared);
  founding.start();
  const GenesisMap map = genesis_of({2, 3, 4});
  founding.on(founder(2), GenesisPrepare{c(1, 2), terms_of(map)});
  founding.on(founder(2), GenesisPropose{c(1, 2), map});
  EXPECT_TRUE(parts.take().records.empty());
  EXPECT_TRUE(all_of<GenesisPromise>(parts.output.after_records).empty());
  for (const std::uint64_t id : {2u, 3u}) {
    EXPECT_EQ(founding.complete_map(), nullptr);
    Speaker member = founder(id);
    member.cluster = identity_of(kName, map);
    founding.on(member, {.answer_wanted = false, .reaches = {}, .lives = true, .map = map});
  }
  EXPECT_NE(founding.complete_map(), nullptr);
}

TEST(FoundingAlone, NeedsTheFlag) {
  for (const bool flag : {false, true}) {
    Parts parts({1});
    parts.shared.options.found_alone = flag;
    parts.shared.options.founding_delay = std::chrono::seconds(2);
    Founding founding(parts.shared);
    founding.start();
    for (int i = 0; i < 3; ++i) founding.written(parts.take().sequence);
    EXPECT_EQ(founding.complete_map(), nullptr) << "members of a cluster have time to call";
    parts.pass(std::chrono::seconds(2));
    founding.tick();
    for (int i = 0; i < 3; ++i) founding.written(parts.take().sequence);
    EXPECT_EQ(founding.complete_map() != nullptr, flag);
    EXPECT_EQ(founding.detail().empty(), flag);
  }
}

// The cluster has grown since, and the node was started as at first.
TEST(FoundingAlone, IsForbiddenByACallFromAMember) {
  Parts parts({1});
  parts.shared.options.found_alone = true;
  parts.shared.options.founding_delay = std::chrono::seconds(2);
  Founding founding(parts.shared);
  founding.start();
  GenesisMap map = genesis_of({1});
  map.members[0].incarnation = Incarnation(5);
  const Speaker member{n(2), memory_of(2), identity_of(kName, map), false};
  founding.called_by(member);
  founding.on(member, {.answer_wanted = false, .reaches = {}, .lives = true, .map = map});
  parts.pass(std::chrono::minutes(1));
  founding.tick();
  for (int i = 0; i < 3; ++i) founding.written(parts.take().sequence);
  EXPECT_EQ(founding.complete_map(), nullptr);
  EXPECT_NE(founding.detail().find("node 2 belongs to cluster"), std::string::npos);
}

// Node 1 founded a cluster alone, which has grown since, and its disk was replaced.
TEST(FoundingAlone, AsksThoseThatItKnowsFirst) {
  for (const bool is_known : {false, true}) {
    Parts parts({1});
    parts.shared.options.found_alone = true;
    parts.shared.options.peers = {n(2), n(3)};
    parts.shared.options.founding_delay = std::chrono::seconds(2);
    Founding founding(parts.shared);
    founding.start();
    for (int i = 0; i < 3; ++i) founding.written(parts.take().sequence);
    EXPECT_EQ(founding.complete_map(), nullptr);
    if (is_known) {
      GenesisMap map = genesis_of({1});
      map.members[0].incarnation = Incarnation(5);
      Speaker member = founder(2);
      member.cluster = identity_of(kName, map);
      founding.on(member, {.answer_wanted = false, .reaches = {}, .lives = false, .map = map});
    }
    parts.pass(std::chrono::minutes(1));
    founding.tick();
    for (int i = 0; i < 3; ++i) founding.written(parts.take().sequence);
    EXPECT_EQ(founding.complete_map() != nullptr, !is_known);
  }
}

// The whole way, from empty disks to entries, with disks that are replaced on the way.
TEST(FoundingNodes, FoundAndSettleEntriesWhateverMinorityIsWipedMeanwhile) {
  for (int moment = 0; moment < 30; ++moment) {
    Nodes nodes(5, {}, 8, Duration(0));
    for (const std::uint64_t id : {2u, 5u}) {
      for (int i = 0; i < moment; ++i) nodes.deliver_next();
      nodes.wipe(id);
    }
    ASSERT_TRUE(nodes.run_until([&] {
      for (std::uint64_t id = 1; id <= 5; ++id) {
        if (nodes.view(id).participation != Participation::kActive) return false;
      }
      return true;
    })) << moment;
    nodes.append(1, 1, "a");
    EXPECT_TRUE(nodes.run_until([&] { return nodes.has(5, "a"); }));
  }
}

}  // namespace
}  // namespace synod::protocol::testing

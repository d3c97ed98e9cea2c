// What a node does with the notes of the others: Sentinel, and CLIENT LIST.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::AllOf;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::Not;

// This is node 1. Node n serves clients at "h:n".
class StorePeers : public ::testing::Test {
 protected:
  StorePeers() {
    pass(2);
    listener("PSUBSCRIBE +*");
  }

  void pass(int ticks) {
    for (; ticks > 0; --ticks) {
      node.server.sentinel.on_tick(outlook);
      node.server.roll_call.on_tick();
      for (const auto& [id, hello] : hellos) node.server.on_note(id, hello);
    }
  }
  void pass_patience() { pass(node.server.settings.sentinel_patience_ticks + 1); }
  std::string master() { return ann("SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"); }

  LocalNode node;
  Caller ann{node}, listener{node};
  Outlook outlook{1, 3, "h", "1", true, true, {{2, true}, {3, true}}};
  std::map<std::uint64_t, Hello> hellos{{2, {"h", "2", "", true}}, {3, {"h", "3", "", true}}};
};

TEST_F(StorePeers, ANodeNamesTheLeaderUntilThatFails) {
  EXPECT_THAT(master(), EndsWith("h $1 3"));
  outlook.leader = 2;
  pass_patience();
  EXPECT_THAT(master(), EndsWith("h $1 3"));
  EXPECT_EQ(listener(), "");
  hellos.erase(3);
  pass_patience();
  EXPECT_THAT(listener(), AllOf(HasSubstr("+sdown $19 master mymaster h 3"),
                                EndsWith("+switch-master $16 mymaster h 3 h 2")));
  EXPECT_THAT(master(), EndsWith("h $1 2"));
  EXPECT_THAT(ann("SENTINEL SENTINELS mymaster"), EndsWith("s_down,sentinel,disconnected"));
  pass_patience();
  EXPECT_EQ(listener(), "");
}

TEST_F(StorePeers, TheLeaderNamesItselfOnlyIfNoOtherServes) {
  outlook.leader = 1;
  pass(1);
  EXPECT_THAT(master(), EndsWith("h $1 2"));
  hellos[2].is_serving = hellos[3].is_serving = false;
  pass(2);
  EXPECT_THAT(listener(), EndsWith("mymaster h 2 h 1"));
}

TEST_F(StorePeers, OnlyTheFailureOfANodeThatWasNamedAnywhereIsNews) {
  hellos[3].is_serving = false;
  pass(2);
  EXPECT_EQ(listener(), "");
  hellos[3].is_serving = true;
  pass(1);
  hellos[2].named = {3};
  pass(1);
  hellos.erase(3);
  outlook.others[3] = false;  // Its process has ended.
  pass(5);
  EXPECT_THAT(listener(), EndsWith("mymaster h 3 h 2"));
  pass_patience();
  EXPECT_EQ(listener(), "") << "though node 2 still lists it";
}

TEST_F(StorePeers, ANodeThatIsCutOffMovesNoClient) {
  master();
  const auto all = std::exchange(hellos, {});
  outlook.hears_quorum = false;
  pass_patience();
  EXPECT_THAT(master(), EndsWith("h $1 3"));
  outlook.hears_quorum = true;
  pass(2);
  hellos = all;
  pass_patience();
  EXPECT_EQ(listener(), "");
}

TEST_F(StorePeers, ClientListWaitsForTheOthersButNotForEver) {
  EXPECT_EQ(ann("CLIENT LIST;PING"), "");
  node.server.on_note(2, ListPart{1, 2, "name=a\n"});
  node.server.on_note(3, ListPart{1, 1, "name=b\n"});
  EXPECT_EQ(ann(), "");
  node.server.on_note(2, ListPart{1, 2, "name=c\n"});
  EXPECT_THAT(ann(), AllOf(HasSubstr("id=2 "), EndsWith("name=a name=b name=c  +PONG")));
  EXPECT_EQ(ann("CLIENT LIST TYPE pubsub"), "");
  pass(11);
  EXPECT_THAT(ann(), HasSubstr("id=2 "));
  EXPECT_THAT(ann("MULTI;CLIENT LIST;PING;EXEC"), EndsWith("+PONG"));
}

TEST_F(StorePeers, AnotherNodeLearnsOnlyOfTheNamedClientsThatItsUserMaySee) {
  const auto lines_for = [this](const ListRequest& request) {
    node.server.on_note(2, request);
    return std::get<ListPart>(node.told.back()).lines;
  };
  ann("CLIENT SETNAME worker");
  EXPECT_THAT(lines_for({.user = "default"}),
              AllOf(HasSubstr("name=worker"), Not(HasSubstr(" name= ")), Not(HasSubstr("id=1 "))));
  EXPECT_EQ(lines_for({.user = "bob"}), "");
  EXPECT_EQ(lines_for({.sees_all = true, .type = "pubsub"}), "");

  const std::string many = std::string(40'000, 'a') + "\nb\n";
  node.server.roll_call.answer(2, {}, many);
  EXPECT_EQ(std::get<ListPart>(node.told.back()).parts, 2u);
  EXPECT_EQ(std::get<ListPart>(node.told.back()).lines, "b\n");
}

TEST_F(StorePeers, InfoCountsEachCommandOnce) {
  Caller bob(node);
  bob("BLPOP q 0");
  ann("SET k 1;SELECT 0;GET k;MULTI;GET k;PING;EXEC;RPUSH q a;EVAL return(1) 0;SELECT 0");
  const std::string counts = ann("INFO commandstats");
  for (const char* start : {"set:calls=1,", "get:calls=2,", "select:calls=2,", "ping:calls=1,",
                            "exec:calls=1,", "blpop:calls=1,"}) {
    EXPECT_THAT(counts, HasSubstr(std::string("cmdstat_") + start));
  }
  ann("EVAL string.rep(1,2^30) 0");
  EXPECT_THAT(ann("INFO"),
              AllOf(HasSubstr("number_of_cached_scripts:2 "), Not(HasSubstr("cmdstat"))));
}

}  // namespace
}  // namespace store

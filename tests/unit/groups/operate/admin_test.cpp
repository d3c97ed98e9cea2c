// The commands of a host's admin port.
#include <synod/asio_runtime.hpp>

#include "client/admin/admin_commands.hpp"
#include "unit/groups/operate/operated_hosts.hpp"

namespace synod::groups::test {
namespace {

using HostAdminTest = OperatedHosts;

std::uint64_t number_after(const std::string& key, const std::string& line) {
  return std::stoull(line.substr(line.find(key) + key.size()));
}

TEST_F(HostAdminTest, CreatesReachesAndRemovesGroups) {
  start_operated();
  ASSERT_EQ(ask(1, "groups create 5..7 account"), "ok created=3");
  ASSERT_EQ(ask(1, "groups create 9 account on 2,3"), "ok created=1");
  EXPECT_EQ(deposit(1, 7, 4), 4);
  EXPECT_THAT(ask(1, "status"), AllOf(HasSubstr(" cluster=\"hosts\" "), HasSubstr(" groups=4 ")));
  EXPECT_THAT(ask(1, "group 7 status"), HasSubstr(" cluster=\"hosts/7\" "));
  EXPECT_THAT(ask(1, "group 7 snapshot"), StartsWith("ok snapshot round="));
  EXPECT_THAT(ask(1, "group 7 backup \"" + directory_of(1) + " x\""), HasSubstr(" x/backup-"));
  EXPECT_EQ(ask(1, "group 9 status"), "failed group 9 does not run on machine 1, but on: 2 3");
  EXPECT_EQ(ask(1, "group 8 status"), "failed group 8 was never created");
  EXPECT_THAT(ask_until(1, "groups list after 7", "=elsewhere,"),
              StartsWith("ok id=1 group9=elsewhere,kind:account,members:2+3,"));
  EXPECT_THAT(ask(1, "group 7 member remove 3"), ContainsRegex("^failed .*groups move 7 FROM TO"));
  EXPECT_THAT(ask(1, "group 7 found"), ContainsRegex("^failed .*groups create"));
  EXPECT_THAT(ask(1, "help"), ContainsRegex("member add.*groups drain MACHINE.*group ID COMMAND"));

  EXPECT_THAT(ask(1, "groups suspend 7"), ContainsRegex("^failed .*only in memory"));
  EXPECT_THAT(ask(1, "groups remove 7"), ContainsRegex("^failed this would erase .*force"));
  EXPECT_EQ(total(1, 7), 4);
  EXPECT_EQ(ask(1, "groups remove 7 force"), "ok removed=7");
  EXPECT_EQ(ask(1, "group 7 status"), "failed group 7 is removed");
  for (const char* const line : {"group",
                                 "group 5",
                                 "group x status",
                                 "group -1 status",
                                 "group 0 group 0 status",
                                 "group 5 groups",
                                 "groups x",
                                 "groups list sleepy",
                                 "groups list after x",
                                 "groups create 1",
                                 "groups create 0 account",
                                 "groups create 3..2 account",
                                 "groups create 1..65537 account",
                                 "groups create 1 nothing",
                                 "groups create 1 account copies",
                                 "groups create 1 account on 1,,2",
                                 "groups create 1 account at 1",
                                 "groups remove",
                                 "groups remove 5 please",
                                 "groups suspend",
                                 "groups resume 0",
                                 "groups copies 5",
                                 "groups copies 5 0",
                                 "groups copies 7..5 1",
                                 "groups move 5 1",
                                 "groups drain",
                                 "groups drain 9",
                                 "groups drain 1 x",
                                 "groups undrain"}) {
    EXPECT_THAT(ask(1, line), StartsWith("error ")) << line;
  }
  EXPECT_THAT(ask(1, "groups create 1 account copies 0"),
              StartsWith("error a group needs at least one copy"));
  EXPECT_THAT(ask(1, "groups create 1 account on 2,2"), HasSubstr(" is named twice. Usage: "));
  EXPECT_THAT(ask(1, "groups undrain 9"), StartsWith("error node 9 is none of the machines"));
  EXPECT_EQ(ask(1, "groups undrain 2"), "ok undrained=2");
  EXPECT_THAT(ask(1, "status"), HasSubstr(" groups=3 "));
}

TEST_F(HostAdminTest, AFailedGroupOrALostQuorumIsTrouble) {
  start_operated();
  ASSERT_EQ(ask(1, "groups create 1 account"), "ok created=1");
  ASSERT_EQ(ask(1, "groups create 2 account on 1,3"), "ok created=1");
  for (const std::uint64_t group : {1u, 2u}) deposit(1, group, 1);
  ask_until(1, "status", "groups_trouble=none");
  fail_at_machine_1(3);
  stop(3);
  EXPECT_THAT(ask_until(1, "status", "groups_no_quorum=1"),
              ContainsRegex(
                  "groups_trouble=\"[23] of the 3 groups here cannot work: 1 failed, 1 no-quorum"));
  EXPECT_THAT(
      ask_until(1, "groups", "machine3=unheard"),
      ContainsRegex(" group3=failed,kind:<b>[^ ]*,failure:[^ ]* group2=no-quorum,[^ ]* group1="));
  EXPECT_THAT(ask(1, "groups list failed"), AllOf(HasSubstr("group3="), Not(HasSubstr("group2="))));
  EXPECT_THAT(ask(1, "group 3 status"), StartsWith("failed group 3 has failed on machine 1"));
  EXPECT_THAT(ask(3, "groups list"), StartsWith("failed "));
}

TEST_F(HostAdminTest, SuspendsResizesAndShowsWhatIsMissingOrCrowded) {
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  adjust_ = [](HostOptions& options) {
    options.rack = options.machines.id == NodeId(1) ? "a" : "b";
  };
  start_operated();
  ASSERT_EQ(ask(1, "groups create 5 movable on 2"), "ok created=1");
  ask_until(1, "groups list", "group5=");
  ask_until(1, "status", "groups_incomplete=none groups_crowded=none");
  EXPECT_THAT(ask(1, "groups copies 5 1"), HasSubstr("all copies but one of group 5"));
  EXPECT_EQ(ask(1, "groups copies 5 1 force"), "ok changed=1 copies=1");
  EXPECT_EQ(ask(1, "groups copies 5 3"), "ok changed=1 copies=3");
  ask_until(1, "status",
            "groups_incomplete=none groups_crowded=\"group 5 has 2 copies in rack b\"");
  EXPECT_THAT(ask(1, "groups"), ContainsRegex(" machine3=heard,[^ ]*,rack:b "));
  EXPECT_EQ(ask(2, "groups suspend 5"), "ok suspended=5");
  EXPECT_THAT(ask_until(1, "status", " groups_suspended=1 "),
              HasSubstr("groups_incomplete=\"group 5 is suspended\""));
  EXPECT_THAT(ask(1, "backup " + directory_of(9)), ContainsRegex("^failed .*group 5 is suspended"));
  EXPECT_EQ(ask(3, "groups resume 5"), "ok resumed=5");
  ask_until(1, "status", "groups_incomplete=none");
}

TEST_F(HostAdminTest, AGroupWhoseMachinesAreAllDownIsTroubleAtTheOthers) {
  start_operated();
  ASSERT_THAT(ask(1, "groups create 5 account on 3"), StartsWith("ok "));
  ask_until(1, "status", " groups=1 ");
  ask_until(1, "status", "groups_trouble=none");
  stop(3);
  ask_until(1, "status", "groups_trouble=\"groups without a member that is heard: 1\"");
}

TEST_F(HostAdminTest, ABackupIsNeverOfTheCatalogAlone) {
  start_operated();
  const std::string backup = "backup " + directory_of(9);
  create_accounts(7, 7);
  deposit(1, 7, 1);
  for (const std::string& line : {backup, backup + " stale", "group 0 " + backup}) {
    EXPECT_THAT(ask(1, line), ContainsRegex("^ok backup=.*/9/backup-[0-9a-f]+-groups-")) << line;
  }
  EXPECT_THAT(ask(1, "backup relative"), StartsWith("error "));
}

TEST_F(HostAdminTest, LookingWakesNoGroup) {
  adjust_ = [](HostOptions& options) { options.placement.spreads_leaders = false; };
  start_operated();
  create_accounts(7, 7);
  deposit(1, 7, 1);
  for (std::uint64_t id = 1; id <= 3; ++id) ask_until(id, "group 7 status", " resting=yes ");
  const std::uint64_t before = number_after(" messages_sent=", ask(1, "group 7 status"));
  constexpr std::uint64_t kLooks = 50;
  for (std::uint64_t look = 0; look < kLooks; ++look) {
    for (const char* const line :
         {"status", "groups", "groups list", "group 7 status", "group 7 leader"}) {
      ASSERT_THAT(ask(1, line), StartsWith("ok "));
    }
  }
  // The end of the last work may still cause a few messages.
  EXPECT_LT(number_after(" messages_sent=", ask(1, "group 7 status")), before + kLooks);
  EXPECT_THAT(ask(1, "status"), Not(HasSubstr(" resting=")));
}

TEST_F(HostAdminTest, TheHookAnswersOnTheStrandOfGroupZeroAndOutlivesTheHost) {
  start_operated();
  create_accounts(7, 7);
  const asio::any_io_executor strand = host(1).core()->executor();
  const auto administer = admin(1).administer();
  const auto is_on_strand = std::make_shared<std::promise<bool>>();
  administer("group 7 status", [strand, is_on_strand](const std::string& /*answer*/) {
    is_on_strand->set_value(strand.target<Strand>()->running_in_this_thread());
  });
  EXPECT_TRUE(is_on_strand->get_future().get());
  stop(1);
  make(1);
  ask_until(1, "groups", "failed the host has stopped");
}

TEST(RemoteGuard, ItFindsABackupBehindAGroup) {
  for (const char* const line : {"backup /a", "group 7 backup /a", " group\t0  backup /a stale\r\n",
                                 "group 7 backup \"/a b\"", "\xef\xbb\xbfgroup +7 backup /a"}) {
    EXPECT_TRUE(writes_where_it_is_told(line)) << line;
  }
  for (const char* const line :
       {"", "group", "group backup", "group 7 status", "groups create 1 backup"}) {
    EXPECT_FALSE(writes_where_it_is_told(line)) << line;
  }
}

}  // namespace
}  // namespace synod::groups::test

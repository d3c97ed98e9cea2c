// The command `synod` against hosts, through the socket and over TLS.
#include <sys/wait.h>

#include <cstdio>

#include <nlohmann/json.hpp>

#include <synod/groups/group_port.hpp>

#include "support/paths.hpp"
#include "unit/groups/operate/operated_hosts.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::groups::test {
namespace {

// Both streams of `synod ARGUMENTS`, which must end with this exit status.
std::string run_synod(const std::string& arguments, int expected) {
  const auto program = std::filesystem::path(paths::journal_program()).replace_filename("synod");
  FILE* const pipe = ::popen(("'" + program.string() + "' " + arguments + " 2>&1").c_str(), "r");
  std::string output;
  for (int byte = std::fgetc(pipe); byte != EOF; byte = std::fgetc(pipe)) {
    output.push_back(static_cast<char>(byte));
  }
  const int ended = ::pclose(pipe);
  EXPECT_EQ(WIFEXITED(ended) ? WEXITSTATUS(ended) : -1, expected) << arguments << '\n' << output;
  return output;
}

// A base, so that the certificates outlive the hosts.
struct HostsAuthority {
  synod::test::TestAuthority authority{"hosts"};
};

class HostCommandTest : protected HostsAuthority, public OperatedHosts {
 protected:
  HostCommandTest() {
    start_operated([this](std::uint64_t id) {
      if (id != 1) return;
      GroupPortOptions options{.administer = admin(1).administer()};
      options.port.tls = authority.node(1);
      options.port.users = {{{"root", Access::kAdmin}}};
      EXPECT_EQ(clients_.emplace(host(1), std::move(options)).listen("127.0.0.1:0"), ok());
      EXPECT_EQ(admin(1).listen(directory_of(8)), ok());
    });
  }
  std::string local(const std::string& arguments, int expected = 0) {
    return run_synod("--admin " + directory_of(8) + ' ' + arguments, expected);
  }
  std::string remote(const std::string& arguments, int expected = 0) {
    authority.issue({"hosts", {}, "root"});
    return run_synod(
        "--connect " + clients_->address() + " --tls " + authority.path() + "/0root " + arguments,
        expected);
  }

 private:
  std::optional<GroupPort> clients_;
};

TEST_F(HostCommandTest, ShowsTablesAndJsonAndWaitsForTheGroups) {
  local("groups create 1..3 account");
  EXPECT_EQ(local("wait"), "healthy\n");
  ask_until(1, "group 2 status", " resting=yes ");
  EXPECT_EQ(local("--group 2 wait"), "healthy\n");
  EXPECT_THAT(
      local("groups"),
      ContainsRegex("MACHINE +STATE +COPIES +LEADS\n1 +[a-z]+ +3 +[0-3]\n.*in the cluster: 3\n"
                    ".*\n2 +[a-z-]+ +account +1,2,3 "));
  fail_at_machine_1(9);
  EXPECT_THAT(local("status"), HasSubstr("\ngroups_failed=1\n"));
  EXPECT_THAT(local("wait --timeout 1", 1), HasSubstr("not healthy"));
  EXPECT_THAT(local("groups list failed"), HasSubstr("\n9      failed     <b>\"a, b\\\\x0a  1 "));
  auto all = nlohmann::json::parse(local("--json groups"));
  EXPECT_EQ(all["groups"].dump(), "4");
  EXPECT_EQ(all["machines"][1]["copies"].dump(), "3");
  EXPECT_EQ(all["list"][0]["kind"].get<std::string>(), kOddKind);
  EXPECT_EQ(all["list"][1]["members"].dump(), "[1,2,3]");
  EXPECT_THAT(local("groups remove 9", 1), HasSubstr("add `force`"));
  EXPECT_THAT(local("--group x status", 2), HasSubstr("the id of a group"));
  EXPECT_THAT(local("help groups"), HasSubstr("synod groups drain MACHINE"));
}

TEST_F(HostCommandTest, UpgradesTheGroupsOfItsMachineAndNamesThoseThatFail) {
  local("groups create 1..3 account");
  local("groups create 4 account on 2,3");
  EXPECT_EQ(local("wait"), "healthy\n");
  ask_until(1, "group 2 status", " resting=yes ");
  EXPECT_EQ(local("groups upgrade"), "upgraded=3 left=0 elsewhere=1\n");
  fail_at_machine_1(5);
  local("groups create 6 account on 1");
  ASSERT_EQ(try_open(1, 6).status(), ok());
  EXPECT_THAT(local("groups upgrade", 1),
              HasSubstr("upgraded=4 left=1 elsewhere=1\nGROUP  FAILURE\n5 "));
}

TEST_F(HostCommandTest, RemovesAMachineThatAGroupNeedsOnlyWithForce) {
  local("groups create 1 account");
  local("groups create 2 account on 3");
  local("groups create 3 account on 2,3");
  local("wait");
  EXPECT_THAT(local("members remove 3", 1), HasSubstr("group 2 and 1 more would keep no quorum"));
  stop(3);
  ask_until(1, "groups list", " group2=unheard,");
  local("groups remove 2 force");
  EXPECT_THAT(local("members remove 3", 1), HasSubstr("group 3 would keep no quorum"));
  ask_until(1, "member remove 3 force", "ok ");
}

TEST_F(HostCommandTest, KeepsAMachineThatAGroupNeedsWhileAnotherIsDown) {
  local("groups create 1 account");
  local("wait");
  stop(2);
  ask_until(1, "groups", "machine2=unheard");
  ask_until(1, "groups list", " group1=");
  EXPECT_THAT(local("members remove 3", 1), HasSubstr("group 1 would keep no quorum"));
}

TEST_F(HostCommandTest, RemovesAMachineThatNoGroupNeeds) {
  local("groups create 1 account");
  local("groups create 2 account on 1,2");
  local("wait");
  ask_until(1, "member remove 3", "ok ");
}

TEST_F(HostCommandTest, ReplacesAMachineInOneStepOnlyWithForce) {
  const std::string address = synod::test::members_on_free_ports(1).front().address;
  local("wait");
  EXPECT_THAT(local("members replace 3 4=" + address, 1),
              AllOf(HasSubstr("in one step"), HasSubstr("with the same id")));
  EXPECT_THAT(ask(1, "members"), Not(HasSubstr(address)));
  // These reach group 0.
  ask_until(1, "member replace 9 4=" + address + " force", "node 9 is not a member");
  ask_until(1, "member address 9=" + address, "node 9 is not a member");
}

TEST_F(HostCommandTest, DrainsAMachineAndSaysWhatStays) {
  local("groups create 1..3 movable copies 2");
  for (std::uint64_t id = 1; id <= 3; ++id) {
    await(id, [](const HostStatus& status) {
      return status.placement.groups == 3 &&
             std::ranges::all_of(status.groups, &GroupStatus::can_move);
    });
  }
  ask_until(1, "leader transfer 3", "ok ");
  EXPECT_THAT(local("groups drain 3"), HasSubstr("drained=3\n"));
  EXPECT_THAT(local("groups"), ContainsRegex("\n3 +[a-z]+,draining +0 +0\n"));
  EXPECT_NE(local("leader"), "leader=3\n");
  EXPECT_THAT(local("groups drain 2", 1), HasSubstr("machine 2 keeps 3 copies: group 1 "));
  local("groups undrain 2");
  EXPECT_THAT(local("groups"), ContainsRegex("\n2 +[a-z]+ +3 "));
}

TEST_F(HostCommandTest, WorksFromAnotherMachineButWritesNoBackup) {
  remote("groups create 7 movable on 1,2");
  ASSERT_EQ(try_open<MovableAccount>(1, 7).status(), ok());
  await(1, [](const HostStatus& status) { return status.groups.at(0).can_move; });
  EXPECT_THAT(remote("groups move 7 2 3"), HasSubstr("group=7 from=2 to=3\n"));
  EXPECT_THAT(remote("--group 7 status"), HasSubstr("\ncluster=\"hosts/7\"\n"));
  EXPECT_THAT(remote("groups list"), ContainsRegex("movable +1,3 "));
  for (const std::string group : {"", "--group 0 ", "--group 7 "}) {
    EXPECT_THAT(remote(group + "backup " + directory_of(9), 1), HasSubstr("works only there"));
  }
  EXPECT_FALSE(std::filesystem::exists(directory_of(9)));
}

}  // namespace
}  // namespace synod::groups::test

// One group is recovered or restored while the others serve, through the admin port's lines.
#include <atomic>
#include <future>

#include <absl/strings/str_split.h>

#include "groups/admin/groups_commands.hpp"
#include "groups/backup/import_file.hpp"
#include "unit/groups/backup/stored_hosts.hpp"

namespace synod::groups::test {
namespace {

using ::testing::AllOf;
using ::testing::StartsWith;

auto is_refused(const std::string& words) { return AllOf(StartsWith("failed "), HasSubstr(words)); }

std::uint64_t number_in(const std::string& answer, const std::string& key) {
  return std::stoull(answer.substr(answer.find(key + "=") + key.size() + 1));
}

class GroupRecovery : public StoredHosts {
 protected:
  GroupRecovery() {
    adjust_ = [](NodeOptions& options) {
      options.tuning.idle_interval = std::chrono::milliseconds(200);
      options.tuning.storage_retry = std::chrono::milliseconds(20);
    };
    eraser_ = [stubborn = stubborn_](std::uint64_t id, const std::string& folder, GroupId group) {
      if (id == *stubborn) return absl::UnavailableError("the test keeps the database");
      for (const char* const ending : {"", "-wal", "-shm"}) {
        fs::remove(folder + std::to_string(group.value()) + ending);
      }
      return absl::OkStatus();
    };
  }

  std::future<std::string> begin(std::uint64_t id, const std::string& line) {
    std::promise<std::string> answer;
    std::future<std::string> future = answer.get_future();
    const std::string whole = "groups " + line;
    run_groups_command(host(id).host_core(), absl::StrSplit(whole, ' '),
                       [answer = std::move(answer)](std::string text) mutable {
                         answer.set_value(std::move(text));
                       });
    return future;
  }
  std::string ask(std::uint64_t id, const std::string& line) { return begin(id, line).get(); }
  std::string lack(std::uint64_t id) {
    return host(id).async_status(asio::use_future).get().placement.first_incomplete;
  }
  void await_lack(std::uint64_t id, const std::string& words) {
    await([&] {
      return words.empty() ? lack(id).empty() : lack(id).find(words) != std::string::npos;
    });
  }
  void await_unheard(std::uint64_t id, std::uint64_t gone) {
    await([&] {
      const HostStatus status = host(id).async_status(asio::use_future).get();
      return status.placement.machines.size() >= gone &&
             !status.placement.machines[gone - 1].is_heard;
    });
  }
  bool has_recovery_file(std::uint64_t id) {
    return std::ranges::any_of(fs::directory_iterator(data(id) + "/imports"), [](const auto& each) {
      return each.path().filename().string().starts_with(kRecoveryPrefix);
    });
  }
  // Group 1 has "one" in the backup, and more afterwards. Its restore on machine 1 has begun, and
  // waits for machine 2.
  std::future<std::string> begin_a_restore_that_waits(std::string& backup) {
    start_all();
    create(1, "stored", {1, 2});
    add<StoredText>(1, 1, "one");
    backup = back_up(1).value().path;
    add<StoredText>(1, 1, "lost");
    *stubborn_ = 2;
    auto answer = begin(1, "restore 1 " + backup + " force despite-quorum");
    await([&] { return log().find("not erased yet on machine 2") != std::string::npos; });
    return answer;
  }

  // This machine fails to erase its groups.
  std::shared_ptr<std::atomic<std::uint64_t>> stubborn_ =
      std::make_shared<std::atomic<std::uint64_t>>(0);
};

using LongGroupRecovery = GroupRecovery;

TEST_F(LongGroupRecovery, AGroupGoesOnFromItsLastCopyAndAQuorumOfOldCopiesStaysOut) {
  machines_ = synod::test::members_on_free_ports(5);
  start_all();
  create(1, "stored", {1, 4, 5});
  create(2, "fixed", {1, 2, 3});
  add<StoredText>(1, 1, "one");
  await_lack(1, "");
  EXPECT_THAT(ask(1, "recover 1 force"), is_refused("still has a quorum"));
  stop(1);
  add<StoredText>(4, 1, "lost");
  stop(4);
  stop(5);
  start(1);
  const auto serving = node(1, 2);
  node<StoredText>(1, 1);
  await_unheard(1, 4);
  EXPECT_THAT(ask(2, "recover 1 force"), is_refused("no usable copy of group 1"));
  EXPECT_THAT(ask(1, "recover 1"), AllOf(is_refused("machines 4, 5"), HasSubstr("add `force`")));
  EXPECT_THAT(ask(1, "recover 1 force"), StartsWith("ok recovered=1 "));
  EXPECT_EQ(add<StoredText>(1, 1, "!"), 4u);
  EXPECT_EQ(serving->async_append(std::string("two"), asio::use_future).get().value(), 3u);
  EXPECT_FALSE(has_recovery_file(1));

  start(4);
  start(5);
  await_member<StoredText>(4, 1, 3);
  await_member<StoredText>(5, 1, 3);
  await_lack(2, "");
  stop(1);
  EXPECT_EQ(add<StoredText>(5, 1, "!"), 5u);
}

// Machine 1 cannot catch up by itself, because its database does not open.
TEST_F(LongGroupRecovery, ACopyThatIsFurtherByItsDatabaseGivesItsSnapshotInPieces) {
  machines_ = synod::test::members_on_free_ports(5);
  adjust_ = [before = adjust_](NodeOptions& options) {
    before(options);
    options.limits.snapshot_chunk_bytes = 1024;
  };
  start_all();
  create(1, "stored", {1, 2, 4, 5});
  add<StoredText>(1, 1, "one");
  await_lack(1, "");
  stop(1);
  add<StoredText>(2, 1, std::string(20'000, 'x'));
  ASSERT_TRUE(node<StoredText>(2, 1)->async_take_snapshot(asio::use_future).get().ok());
  stop(4);
  stop(5);
  std::ofstream(data(1) + "-databases/1") << std::string(4096, '?');
  start(1);
  await_unheard(1, 4);
  EXPECT_THAT(ask(1, "recover 1 force"),
              AllOf(StartsWith("ok "), HasSubstr(" used=1,2 unreached=4,5 ")));
  EXPECT_EQ(add<StoredText>(1, 1, "!"), 20'004u);
}

TEST_F(LongGroupRecovery, ARepeatedCommandEndsTheSuspensionThatAnInterruptedOneHasLeft) {
  start_all();
  create(1, "fixed", {1, 3});
  add(1, 1, "one");
  stop(3);
  await_unheard(1, 3);
  ASSERT_THAT(ask(1, "suspend 1"), StartsWith("ok "));
  EXPECT_THAT(ask(1, "recover 1"), is_refused("is suspended"));
  EXPECT_THAT(ask(1, "recover 1 force"), StartsWith("ok "));
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(LongGroupRecovery, ARestoreGoesOnAboveAllEarlierRoundsAlsoWithAnOlderHistory) {
  start_all();
  create(1, "fixed", {1, 2, 3});
  add(1, 1, "one");
  const std::string whole = back_up(2).value().path;
  add(1, 1, "two");
  const std::string single =
      node(1, 1)->async_back_up(path(1, "single"), asio::use_future).get().value().path;
  add(1, 1, "lost");
  stop(3);
  const std::string first = ask(1, "restore 1 " + whole + " " + single + " force despite-quorum");
  EXPECT_THAT(first, HasSubstr("This machine has applied round"));
  EXPECT_GT(number_in(first, "next_round"), 1'000'000'000'000u);
  EXPECT_EQ(add(1, 1, "!"), 7u);
  // It serves alone until all its members run, although the catalog has three.
  EXPECT_THAT(ask(1, "restore 1 " + whole + " force"), is_refused("still has a quorum"));
  EXPECT_THAT(ask(1, "recover 1 " + whole + " force"), is_refused("another history of group 1"));

  start(3);
  await_member(3, 1, 3);
  const RoundNum reached = node(3, 1)->async_status(asio::use_future).get().applied;
  const std::string again = "restore 1 " + whole + " force despite-quorum";
  EXPECT_THAT(ask(2, again), is_refused("add `other-history`"));
  const std::string second = ask(2, again + " other-history");
  EXPECT_GT(number_in(second, "next_round"), reached.value() + 1);
  await_member(1, 1, 3);
  EXPECT_EQ(add(1, 1, "!"), 4u);

  const std::string newer = back_up(1).value().path;
  stop_all();
  EXPECT_TRUE(tool_says({"recover", newer, whole, "--only", "1=" + whole}, 0, "hold 1 groups"));
  recover({newer, whole});
  EXPECT_THAT(printed_, HasSubstr(whole + " has group 1 from before its recovery"));
  start(1);
  EXPECT_EQ(add(1, 1, "!"), 5u);
}

TEST_F(GroupRecovery, ARecoveryKeepsTheEntriesBehindTheStateAndARestoreDropsThem) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  const std::string backup = back_up(1).value().path;
  [[maybe_unused]] const auto failing =
      node(1, 1)->async_append(std::string("throw"), asio::use_future);
  await_lack(1, "has failed");
  const RoundNum applied = node(1, 1)->async_status(asio::use_future).get().applied;
  EXPECT_THAT(ask(1, "recover 1"), is_refused("up to round " + to_string(applied.next())));
  EXPECT_THAT(ask(1, "restore 1 " + backup + " force"), StartsWith("ok "));
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(LongGroupRecovery, ItGoesOnAfterAStopAndMeanwhileItsFileStandsForTheGroup) {
  std::string backup;
  std::future<std::string> answer = begin_a_restore_that_waits(backup);
  EXPECT_EQ(lack(3), "group 1 is being recovered on machine 1");
  EXPECT_THAT(ask(3, "restore 1 " + backup + " force"), is_refused("being recovered on machine 1"));
  EXPECT_THAT(back_up(1).status().ToString(), HasSubstr("waits for its recovery"));
  stop(1);
  EXPECT_THAT(answer.get(), is_refused("goes on at the next start"));
  EXPECT_TRUE(tool_says({"recover", data(1), "--cluster", "texts"}, 0, "hold 1 groups"));
  *stubborn_ = 0;
  start(1);
  await_lack(3, "");
  EXPECT_EQ(add<StoredText>(2, 1, "!"), 4u);
  await([&] { return !has_recovery_file(1); });
}

TEST_F(LongGroupRecovery, AnotherMachineTakesOverAndTheFirstOneThenGivesWay) {
  std::string backup;
  [[maybe_unused]] const std::future<std::string> answer = begin_a_restore_that_waits(backup);
  stop(1);
  *stubborn_ = 0;
  await_unheard(3, 1);
  EXPECT_THAT(ask(3, "restore 1 " + backup + " force other-history"), StartsWith("ok "));
  EXPECT_EQ(add<StoredText>(3, 1, "three"), 8u);
  start(1);
  await([&] { return !has_recovery_file(1); });
  await_lack(3, "");
  EXPECT_EQ(add<StoredText>(3, 1, "!"), 9u);
}

// As after a crash between the file and the entry. The group may have served for long since.
TEST_F(GroupRecovery, AFileThatWasLeftBehindBeginsNothing) {
  machines_.resize(1);
  start(1);
  create(1, "fixed", {1});
  add(1, 1, "one");
  stop(1);
  const Recovery left{{GroupId(1), NodeId(1), ClusterId(5)}, 1};
  const ImportFile file{{}, {{IdentityRecord{Incarnation(3)}}, nullptr}, left};
  ASSERT_EQ(write_import(data(1) + "/imports", recovery_name(left), file), absl::OkStatus());
  start(1);
  await([&] { return !has_recovery_file(1); });
  EXPECT_THAT(log(), HasSubstr("the recovery of group 1 does not count"));
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(LongGroupRecovery, AHistoryIsChosenAfterAViolation) {
  start_all();
  create(1, "fixed", {1, 2});
  add(1, 1, "one");
  stop(2);
  std::ofstream(data(2) + "/groups/violation-1") << "rounds differ";
  start(2);
  await_lack(1, "has failed on machine 2");
  EXPECT_THAT(ask(2, "recover 1 force"), is_refused("has had a violation"));
  EXPECT_THAT(ask(1, "recover 1 force"), StartsWith("ok "));
  await_member(2, 1, 2);
  EXPECT_EQ(add(2, 1, "!"), 4u);
}

TEST_F(GroupRecovery, AWrongCallIsRefusedWithItsCause) {
  machines_.resize(2);
  start_all();
  create(1, "fixed", {1});
  add(1, 1, "one");
  const std::string without = back_up(2).value().path;
  const std::string damaged = back_up(1).value().path;
  std::fstream(damaged).seekp(100) << "some damage";
  const auto restore = [this](const std::string& file) {
    return ask(1, "restore 1 " + file + " force despite-quorum");
  };
  EXPECT_THAT(restore(without), is_refused("none of these backups holds group 1"));
  EXPECT_THAT(restore(damaged), is_refused(damaged + ": is damaged"));
  EXPECT_THAT(restore(data(1)), is_refused("is a directory"));
  EXPECT_THAT(restore(data(1) + "/nothing"), is_refused("is no file"));
  EXPECT_THAT(restore(data(1) + "/machines/mark"), is_refused("is no backup"));
  EXPECT_THAT(restore("relative"), StartsWith("error a backup needs an absolute path"));
  EXPECT_THAT(ask(1, "restore 1 force"), StartsWith("error "));
  EXPECT_THAT(ask(1, "recover deferred force"), StartsWith("error "));
  EXPECT_THAT(ask(1, "recover 1 despite-quorum"), is_refused("Nothing was changed"));
  EXPECT_THAT(ask(1, "recover 9 force"), is_refused("never created"));
  EXPECT_THAT(ask(2, "recover 1 force"), is_refused("run the command on machine 1"));
  EXPECT_EQ(add(1, 1, "!"), 4u);
}

TEST_F(GroupRecovery, AMachineWithoutACopyDoesNotRecoverFromABackupAlone) {
  machines_.resize(2);
  start_all();
  create(1, "stored", {1});
  add<StoredText>(1, 1, "one");
  const std::string backup = back_up(1).value().path;
  add<StoredText>(1, 1, "two");
  EXPECT_THAT(ask(2, "recover 1 " + backup + " force despite-quorum"),
              is_refused("no usable copy of group 1, which is on machine 1"));
  EXPECT_EQ(add<StoredText>(1, 1, "!"), 7u);
}

TEST_F(GroupRecovery, ABackupOfAnotherClusterNeedsConsentAndOneOfAnotherKindIsRefused) {
  machines_.resize(1);
  start(1);
  for (const std::uint64_t group : {1u, 2u}) {
    create(group, "fixed", {1});
    add(1, group, "foreign");
  }
  const std::string backup = back_up(1).value().path;
  stop_all();
  fs::remove_all(data(1));
  start(1);
  create(1, "fixed", {1});
  create(2, "stored", {1});
  add(1, 1, "own");
  add<StoredText>(1, 2, "own");
  EXPECT_THAT(ask(1, "restore 1 " + backup + " force despite-quorum"),
              AllOf(is_refused("ANOTHER HISTORY"), HasSubstr("add `other-history`")));
  EXPECT_FALSE(fs::exists(data(1) + "/imports") && has_recovery_file(1));
  EXPECT_EQ(add(1, 1, "!"), 4u);
  EXPECT_THAT(ask(1, "restore 2 " + backup + " force despite-quorum"), is_refused("another kind"));
  EXPECT_EQ(add<StoredText>(1, 2, "!"), 4u);
}

TEST_F(LongGroupRecovery, EachMachineOfARestoredClusterTakesItsOwnBackup) {
  start_all();
  create(1, "fixed", {1, 2});
  create(2, "fixed", {2, 3});
  create(3, "stored", {3});
  for (const std::uint64_t group : {1u, 2u}) add(2, group, "one");
  add<StoredText>(3, 3, "three");
  std::vector<std::string> backups;
  for (const std::uint64_t id : {1u, 2u, 3u}) backups.push_back(back_up(id).value().path);
  stop_all();
  recover({backups[0], "--defer"});
  EXPECT_THAT(printed_, HasSubstr("2 groups are deferred"));
  start_all();
  await_member(2, 1, 2);
  await_lack(1, "group 2 waits for `synod groups restore deferred");
  EXPECT_THAT(ask(3, "restore deferred " + backups[2]), is_refused("hold 2 deferred groups"));
  EXPECT_EQ(ask(2, "restore deferred " + backups[1] + " force"), "ok recovered=1");
  EXPECT_EQ(add(2, 2, "!"), 4u);
  EXPECT_EQ(ask(3, "restore deferred " + backups[2] + " force"), "ok recovered=1");
  await_lack(1, "");
  EXPECT_EQ(add(3, 2, "!"), 5u);
  EXPECT_EQ(add<StoredText>(3, 3, "!"), 6u);
  EXPECT_EQ(host(1).async_status(asio::use_future).get().groups.size(), 1u);
}

TEST_F(LongGroupRecovery, TheRestoreOfDeferredGroupsGoesOnPastBadBackupsAndNamesThem) {
  machines_.resize(2);
  start_all();
  for (const std::uint64_t group : {1u, 2u, 3u}) {
    create(group, "fixed", {2});
    add(2, group, "one");
  }
  const auto kept_backup = [this](const std::string& name) {
    fs::copy_file(back_up(2).value().path, path(9, name));
    return std::string(path(9, name));
  };
  fs::create_directories(fs::path(path(9, "old")).parent_path());
  const std::string old = kept_backup("old");
  ASSERT_THAT(ask(2, "recover 3 force despite-quorum"), StartsWith("ok "));
  await_lack(1, "");
  EXPECT_EQ(add(2, 3, "!"), 4u);
  const std::string good = kept_backup("good");
  const std::string damaged = kept_backup("damaged");
  std::fstream(damaged).seekp(100) << "some damage";
  const std::string first = back_up(1).value().path;
  stop_all();
  recover({first, "--defer"});
  start_all();
  await_lack(2, "waits for `synod groups restore deferred");
  EXPECT_THAT(host(2).async_open<FixedText>(GroupId(1), asio::use_future).get().status().ToString(),
              HasSubstr("group 1 waits for `synod groups restore deferred"));

  const std::string restore = "restore deferred " + damaged + " " + old;
  EXPECT_THAT(ask(2, restore),
              AllOf(is_refused("hold 3 deferred"), HasSubstr(damaged + ": is damaged")));
  EXPECT_THAT(ask(2, restore + " force"),
              AllOf(is_refused("it has restored 2 groups"), HasSubstr(damaged + ": is damaged"),
                    HasSubstr(old + " has another history of group 3")));
  EXPECT_EQ(add(2, 1, "!"), 4u);
  EXPECT_THAT(
      ask(2, "restore deferred " + old + " " + good + " force"),
      AllOf(is_refused("it has restored 1 groups"), HasSubstr(old + " has another history")));
  EXPECT_EQ(add(2, 3, "!"), 5u);
}

// No balancer can part them later.
TEST_F(LongGroupRecovery, AGroupThatCannotMoveServesAloneAndAsksForNoEmptyDirectory) {
  start_all();
  create(1, "fixed", {1, 3});
  add(1, 1, "one");
  stop(3);
  await_unheard(1, 3);
  const auto hears_quorums = [this] {
    return host(1).async_status(asio::use_future).get().groups.at(0).hears_quorums;
  };
  EXPECT_FALSE(hears_quorums());
  ASSERT_THAT(ask(1, "recover 1 force"), StartsWith("ok "));
  EXPECT_EQ(add(1, 1, "!"), 4u);
  await(hears_quorums);
  const auto advice = [this] {
    return node(1, 1)->async_status(asio::use_future).get().members_detail;
  };
  await([&] { return advice().find("one disk") != std::string::npos; });
  EXPECT_THAT(advice(), ::testing::EndsWith("Start the machine of node 3"));
}

TEST_F(LongGroupRecovery, WithoutAQuorumOfTheMachinesTheErrorsNameGroup0AndTheWayOut) {
  start_all();
  create(1, "fixed", {1, 2});
  stop_all();
  adjust_ = [](NodeOptions& options) {
    options.tuning.append_timeout = std::chrono::milliseconds(100);
  };
  start(1);
  EXPECT_THAT(ask(1, "recover 1 force"),
              AllOf(HasSubstr("a quorum of group 0"), HasSubstr("recover all groups")));
  EXPECT_THAT(back_up(1).status().ToString(),
              AllOf(HasSubstr("a quorum of group 0"), HasSubstr("`stale` backup")));
}

TEST_F(LongGroupRecovery, AGroupThatCannotMoveIsRestoredAndImportedIntoDifferentRacks) {
  racks_ = {"a", "a", "b"};
  start_all();
  create(1, "fixed", {3, 2});
  create(2, "fixed", {3, 2});
  create(3, "fixed", {3});
  for (const std::uint64_t group : {1u, 2u, 3u}) add(3, group, "one");
  await([&] {
    const HostStatus status = host(1).async_status(asio::use_future).get();
    return std::ranges::count(status.placement.machines, "", &MachineStatus::rack) == 0;
  });
  const std::string single =
      node(3, 3)->async_back_up(path(3, "single"), asio::use_future).get().value().path;
  const std::string first = back_up(1).value().path;
  const std::string third = back_up(3).value().path;
  stop_all();
  const auto members = [this](std::uint64_t group) {
    return host(1).async_locate(GroupId(group), asio::use_future).get().value().members;
  };
  recover({first, third});
  ASSERT_TRUE(tool_says({"import", single, "--into", data(1), "--group", "9", "--kind", "fixed",
                         "--copies", "2", "--force"},
                        0, "group 9"));
  start(1);
  await([&] { return locate(1, 9).ok(); });
  for (const std::uint64_t group : {1u, 2u, 9u}) {
    EXPECT_EQ(members(group), (std::vector{NodeId(1), NodeId(3)})) << group;
  }
}

}  // namespace
}  // namespace synod::groups::test

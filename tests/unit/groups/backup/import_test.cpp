// A cluster of one group becomes a group of three hosts.
#include <cstdlib>
#include <fstream>

#include "groups/catalog/catalog.hpp"
#include "support/paths.hpp"
#include "unit/groups/backup/stored_hosts.hpp"

namespace synod::groups::test {
namespace {

class HostImport : public StoredHosts {
 protected:
  void SetUp() override {
    start_all();
    create(1, "fixed", {1});
    add(1, 1, "one");
  }

  template <class S, class... More>
  Node<S> old_node(const Member& own, const std::vector<Member>& members, More... more) {
    NodeOptions options = synod::test::options_of(own.id, members);
    options.tuning.append_timeout = std::chrono::seconds(60);
    options.log = [](const LogRecord& /*record*/) {};
    return decorated(Node<S>(threads_.io, std::move(options), tcp(own.address),
                             journal(path(own.id.value(), "old")), std::move(more)...));
  }
  // Nodes 7, 8 and 9 hold the text "old".
  void run_old_cluster() {
    old_ = synod::test::members_on_free_ports(3);
    for (Member& member : old_) member.id = NodeId(member.id.value() + 6);
    std::vector<Node<FixedText>> nodes;
    for (const Member& member : old_) {
      nodes.push_back(old_node<FixedText>(member, old_));
      ASSERT_TRUE(nodes.back().async_start(asio::use_future).get().ok());
    }
    ASSERT_TRUE(nodes[2].async_append(std::string("old"), asio::use_future).get().ok());
    const auto text = [](const FixedText& state) { return state.text; };
    for (auto& each : nodes)
      ASSERT_EQ(each.async_read(text, asio::use_future).get().value(), "old");
    for (auto& each : nodes) ASSERT_TRUE(each.async_shut_down(asio::use_future).get().ok());
  }
  tools::Words import_of(tools::Words sources, const char* group, const char* kind = "fixed") {
    sources.insert(sources.begin(),
                   {"import", "--into", data(1), "--group", group, "--kind", kind});
    return sources;
  }

  std::vector<Member> old_;
};

TEST_F(HostImport, AQuorumOfDirectoriesBecomesAGroupAndIsRetired) {
  run_old_cluster();
  const tools::Words both = {path(7, "old"), path(8, "old")};
  EXPECT_TRUE(tool_says(import_of(both, "5"), 3, "a process uses this directory"));
  stop(1);
  EXPECT_TRUE(tool_says(import_of({both[0]}, "5"), 1, "no quorum"));
  EXPECT_TRUE(tool_says(import_of(both, "1"), 3, "group 1 exists"));
  EXPECT_FALSE(fs::exists(path(7, "old/violation")));
  ASSERT_TRUE(tool_says(import_of(both, "5"), 0, "begins with 3 members"));
  EXPECT_TRUE(tool_says(import_of(both, "5"), 0, "has their data"));
  EXPECT_TRUE(tool_says(import_of(both, "6"), 3, "is retired"));
  EXPECT_FALSE(old_node<FixedText>(old_[0], old_).async_start(asio::use_future).get().ok());

  // As after a crash between the two retirements.
  const std::string file = data(1) + "/imports/group-5";
  fs::remove(file);
  fs::remove(path(8, "old/violation"));
  ASSERT_TRUE(tool_says(import_of(both, "5"), 0, "begins with 3 members"));
  fs::copy_file(file, path(1, "kept"));
  start(1);
  await_member(2, 5, 3);
  await_member(3, 5, 3);
  EXPECT_EQ(add(3, 5, "new"), 6u);
  await([&] { return !fs::exists(file); });

  // As after a crash before the removal of the file. It must not replace the group's memory.
  stop(1);
  fs::copy_file(path(1, "kept"), file);
  stop(2);
  start(1);
  await([&] { return !fs::exists(file); });
  EXPECT_EQ(add(1, 5, "!"), 7u);
}

TEST_F(HostImport, AJournalThatMayHaveLostItsEndNeedsAVoteToSpare) {
  run_old_cluster();
  stop(1);
  const std::string first = path(7, "old");
  EXPECT_FALSE(tool_says({"recover", first, path(8, "old")}, 0, "no quorum"));
  fs::remove(path(8, "old/mark"));
  const std::ofstream sign_of_an_earlier_start(path(9, "old/doubt"));
  for (const std::string& doubtful : {path(8, "old"), path(9, "old")}) {
    EXPECT_TRUE(tool_says(import_of({first, doubtful}, "5"), 1, "may have lost votes"));
    EXPECT_TRUE(tool_says({"recover", first, doubtful}, 0, "no quorum"));
  }
  EXPECT_TRUE(tool_says(import_of({first, path(8, "old"), path(9, "old")}, "5"), 0, "group 5"));
}

TEST_F(HostImport, ADamagedJournalAloneIsNoQuorum) {
  run_old_cluster();
  stop(1);
  std::fstream(path(7, "old/segment-0000000000000001")).seekp(200) << "some damage";
  EXPECT_TRUE(tool_says(import_of({path(7, "old")}, "5"), 1, "no quorum"));
}

TEST_F(HostImport, AnIdThatIsTakenMeanwhileCostsNeitherGroupItsData) {
  run_old_cluster();
  stop(1);
  ASSERT_TRUE(tool_says(import_of({path(7, "old"), path(9, "old")}, "5"), 0, "group 5"));
  create(5, "fixed", {2, 1});
  start(1);
  await([&] { return log().find("this id is in use") != std::string::npos; });
  EXPECT_EQ(add(2, 5, "other"), 5u);
  stop(1);
  fs::rename(data(1) + "/imports/group-5", data(1) + "/imports/group-6");
  start(1);
  await_member(2, 6, 3);
  EXPECT_EQ(add(2, 6, "!"), 4u);
}

TEST_F(HostImport, ADatabaseComesWithABackup) {
  old_ = synod::test::members_on_free_ports(1);
  fs::create_directories(path(1, "old"));
  Node<StoredText> old = old_node<StoredText>(old_[0], old_, sqlite(path(1, "old.db")));
  ASSERT_TRUE(old.async_start(asio::use_future).get().ok());
  ASSERT_TRUE(old.async_append(std::string("old"), asio::use_future).get().ok());
  const Backup backup = old.async_back_up(path(1, "saved"), {}, asio::use_future).get().value();
  ASSERT_TRUE(old.async_append(std::string("er"), asio::use_future).get().ok());
  ASSERT_TRUE(old.async_shut_down(asio::use_future).get().ok());
  stop(1);
  EXPECT_TRUE(tool_says(import_of({backup.path}, "5", "stored"), 1, "no quorum"));
  ASSERT_TRUE(tool_says({"recover", backup.path}, 0, "Nothing was changed"));
  EXPECT_EQ(printed_.find("no quorum"), std::string::npos);
  ASSERT_TRUE(tool_says(import_of({path(1, "old"), backup.path}, "5", "stored"), 0, "group 5"));
  start(1);
  await_member<StoredText>(3, 5, 3);
  EXPECT_EQ(add<StoredText>(3, 5, "!"), 6u);
}

TEST_F(HostImport, TheDirectoriesOfTheLastReleaseAreTaken) {
  stop(1);
  for (const std::string name : {"log-killed", "snapshot-stopped"}) {
    fs::create_directories(path(1, name));
    const std::string unpack = "tar -xJf '" + std::string(paths::source_folder()) +
                               "/tests/released/0.2/data/calculator-" + name + ".tar.xz' -C '" +
                               path(1, name) + "'";
    ASSERT_EQ(std::system(unpack.c_str()), 0);
    const std::string group = std::to_string(name.size());
    EXPECT_TRUE(
        tool_says(import_of({path(1, name + "/data")}, group.c_str()), 0, "has their data"));
    EXPECT_TRUE(tool_says({"verify", data(1) + "/imports/group-" + group}, 0, "whole"));
  }
}

TEST(ImportInTheCatalog, OnlyTheLastAttemptLetsTheGroupStart) {
  Catalog catalog;
  const auto attempt_after = [&catalog](std::uint64_t attempt, bool is_stored) {
    const GroupPlan plan{.kind = "fixed", .copies = 1};
    const Adoption adoption{GroupId(5), NodeId(1), plan,    "",       ClusterId(9),
                            9,          {},        attempt, is_stored};
    EXPECT_TRUE(catalog.change(adoption).ok());
    return catalog.find(GroupId(5))->import_attempt;
  };
  EXPECT_EQ(attempt_after(11, false), 11u);
  EXPECT_EQ(attempt_after(13, false), 13u);
  EXPECT_EQ(attempt_after(11, true), 13u);
  EXPECT_EQ(attempt_after(13, true), 0u);
  EXPECT_EQ(attempt_after(11, false), 0u);
}

}  // namespace
}  // namespace synod::groups::test

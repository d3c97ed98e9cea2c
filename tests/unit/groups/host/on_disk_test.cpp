// Groups whose states keep their data in SQLite.
#include <synod/sqlite.hpp>

#include "groups/process_limits.hpp"
#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

struct Tally {
  using Database = Sqlite;
  using Entry = std::int64_t;
  using Outcome = std::int64_t;

  void create(Sqlite& db) const { db.execute("CREATE TABLE marks (amount INTEGER)"); }
  Outcome apply(const ApplyContext& /*context*/, const Entry& amount, Sqlite& db) {
    db.execute("INSERT INTO marks VALUES (?)", amount);
    return db.first<std::int64_t>("SELECT sum(amount) FROM marks").value_or(0);
  }
  auto components() { return std::tie(members); }

  Membership members;
};

class GroupsOnDiskTest : public ThreeHosts {
 protected:
  GroupsOnDiskTest() {
    storages_ = [](const std::string& directory) { return shared_journal(directory); };
    adjust_ = [](HostOptions& options) {
      options.machines.limits.retained_entries_max = 4;
      options.machines.tuning.storage_retry = std::chrono::milliseconds(10);
    };
    prepare_ = [this](std::uint64_t id, Host& host) {
      host.define("tally", [folder = folder_of(id)](NodeParts parts) {
        std::filesystem::create_directories(folder);
        Node<Tally> node = parts.make<Tally>(sqlite(folder + "/tally.db"));
        decorate_recommended(node);
        return node;
      });
      host.on_erase([folder = folder_of(id), refusals = refusals_](GroupId /*group*/) {
        if (refusals->fetch_sub(1) > 0) return absl::UnavailableError("not now");
        std::filesystem::remove_all(folder);
        return ok();
      });
    };
  }

  // Of the only group.
  [[nodiscard]] std::string folder_of(std::uint64_t id) const {
    return directory_of(id) + "/tally";
  }
  std::int64_t add(std::uint64_t id) {
    return try_open<Tally>(id, 1).value()->async_append(1, asio::use_future).get().value();
  }
  void move_and_expect_erasure(std::uint64_t from, std::uint64_t to) {
    ASSERT_EQ(host(1).async_move(GroupId(1), NodeId(from), NodeId(to), asio::use_future).get(),
              ok());
    expect_erasure(from);
  }
  void expect_erasure(std::uint64_t id) {
    await(id, [](const HostStatus& now) { return now.groups.empty(); });
    EXPECT_FALSE(std::filesystem::exists(folder_of(id)));
  }

  const std::shared_ptr<std::atomic<int>> refusals_ = std::make_shared<std::atomic<int>>(0);
};

TEST_F(GroupsOnDiskTest, only_databases_count_against_the_limits_of_the_process) {
  EXPECT_EQ(disk_groups_within({.descriptors = 1024}), 120u);
  EXPECT_EQ(disk_groups_within({.descriptors = 1024, .threads = 114}), 10u);
  EXPECT_EQ(disk_groups_within({.descriptors = 10}), 0u);
  adjust_ = [](HostOptions& options) { options.disk_groups_max = 1; };
  start_all();
  ASSERT_EQ(create(1, 1, plan_of("tally", {1})), ok());
  EXPECT_THAT(create(1, 2, plan_of("tally", {1})),
              is_error(absl::StatusCode::kResourceExhausted, "room for only 1 groups"));
  EXPECT_EQ(create(1, 2, plan_of("account", {1})), ok());
  EXPECT_EQ(add(1), 1);
}

// The entries of a folder of /proc, whose links lead below `target`.
std::ptrdiff_t count_in(const char* folder, const std::string& target = {}) {
  const auto leads_there = [&](const std::filesystem::path& entry) {
    std::error_code is_no_link;
    return std::filesystem::read_symlink(entry, is_no_link).string().starts_with(target);
  };
  return std::count_if(std::filesystem::directory_iterator(folder), {}, leads_there);
}

TEST_F(GroupsOnDiskTest, LongIdleDatabasesKeepNoThreadsAndFewFiles) {
  constexpr std::uint64_t kGroups = 40;
  prepare_ = [this](std::uint64_t id, Host& host) {
    host.define("tally", [folder = folder_of(id)](NodeParts parts) {
      Node<Tally> node =
          parts.make<Tally>(sqlite(folder + "/" + std::to_string(parts.group.value())));
      decorate_recommended(node);
      return node;
    });
  };
  start_all();
  const std::ptrdiff_t threads = count_in("/proc/self/task");
  const auto add_to = [this](std::uint64_t group) {
    return try_open<Tally>(1, group).value()->async_append(1, asio::use_future).get().value();
  };
  for (std::uint64_t group = 1; group <= kGroups; ++group) {
    ASSERT_EQ(create(1, group, plan_of("tally", {1})), ok());
    EXPECT_EQ(add_to(group), 1);
  }
  const std::string folder = std::filesystem::canonical(folder_of(1));
  await(1, [&](const HostStatus& /*now*/) {
    return count_in("/proc/self/fd", folder) <= 16 * 8 &&
           count_in("/proc/self/task") < threads + 30;
  });
  for (std::uint64_t group = 1; group <= kGroups; ++group) EXPECT_EQ(add_to(group), 2);
}

TEST_F(GroupsOnDiskTest, the_scrub_finds_damage_in_the_database_of_an_idle_group) {
  adjust_ = [](HostOptions& options) {
    options.machines.tuning.idle_interval = std::chrono::milliseconds(200);
    options.machines.tuning.scrub_bytes_per_second = 16u << 20;
  };
  start_all();
  ASSERT_EQ(create(1, 1, plan_of("account")), ok());
  ASSERT_EQ(create(1, 2, plan_of("tally")), ok());
  const std::shared_ptr<Node<Tally>> node = try_open<Tally>(3, 2).value();
  const auto await_scrub = [&](const auto& holds) {
    await(3, [&](const HostStatus& /*now*/) {
      return holds(node->async_status(asio::use_future).get().disk.scrub);
    });
  };
  ASSERT_EQ(node->async_append(5, asio::use_future).get().value(), 5);
  await_scrub([](const ScrubStatus& scrub) { return scrub.bytes > 0; });
  ASSERT_TRUE(std::filesystem::remove(folder_of(3) + "/tally.db"));
  await_scrub([](const ScrubStatus& scrub) { return scrub.damage_repaired == 1; });
  EXPECT_EQ(node->async_append(1, asio::use_future).get().value(), 6);
}

TEST_F(GroupsOnDiskTest, a_database_moves_away_and_back_and_leaves_nothing_behind) {
  start_all();
  ASSERT_EQ(create(1, 1, plan_of("tally", {1})), ok());
  for (int sum = 1; sum <= 20; ++sum) ASSERT_EQ(add(1), sum);
  move_and_expect_erasure(1, 3);
  EXPECT_EQ(add(3), 21);
  stop(3);
  start(3);
  EXPECT_EQ(add(3), 22);
  move_and_expect_erasure(3, 1);
  EXPECT_EQ(add(1), 23);
}

TEST_F(GroupsOnDiskTest,
       a_removal_erases_the_database_after_errors_and_at_a_machine_that_was_down) {
  start_all();
  ASSERT_EQ(create(1, 1, plan_of("tally", {2, 3})), ok());
  ASSERT_EQ(add(2), 1);
  ASSERT_EQ(add(3), 2);
  stop(3);
  *refusals_ = 2;
  ASSERT_EQ(remove(1, 1), ok());
  expect_erasure(2);
  EXPECT_LT(*refusals_, 0);
  EXPECT_TRUE(std::filesystem::exists(folder_of(3)));
  start(3);
  await(3, [this](const HostStatus& /*now*/) { return !std::filesystem::exists(folder_of(3)); });
}

}  // namespace
}  // namespace synod::groups::test

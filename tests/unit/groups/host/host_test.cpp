#include <malloc.h>
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>

#include <synod/groups/shared_journal.hpp>
#include <synod/posix_file_system.hpp>

#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

using absl::StatusCode;
using HostTest = ThreeHosts;

TEST_F(HostTest, groups_of_two_types_and_with_different_members_keep_their_own_states) {
  start_all();
  create_accounts(1, 30);
  ASSERT_EQ(create(1, 31, plan_of("diary", {3, 2})), ok());
  ASSERT_EQ(create(2, 32, plan_of("diary", {1})), ok());
  for (std::uint64_t group = 1; group <= 30; ++group) {
    const auto amount = static_cast<std::int64_t>(group);
    EXPECT_EQ(deposit(1 + group % 3, group, amount), amount);
    EXPECT_EQ(total(1 + (group + 1) % 3, group), amount);
  }
  EXPECT_EQ(write(2, 31, "first"), "empty");
  EXPECT_EQ(write(3, 31, "second"), "first");
  EXPECT_EQ(write(1, 32, "alone"), "empty");
  EXPECT_THAT(try_open<Diary>(1, 31).status(),
              is_error(StatusCode::kFailedPrecondition, "not run on machine 1, but on: 2 3"));
  EXPECT_THAT(try_open<Diary>(1, 1).status(), is_error(StatusCode::kInvalidArgument, "type"));
  EXPECT_THAT(try_open(1, 33).status(), is_error(StatusCode::kNotFound, "never created"));
  EXPECT_EQ(status(1).groups.size(), 31u);
}

#if defined(ASIO_HAS_CO_AWAIT)
asio::awaitable<std::int64_t> live_one_life(Host& host) {
  const GroupPlan plan{"account", {{NodeId(1)}, {NodeId(2)}, {NodeId(3)}}};
  absl::Status status = co_await host.async_start(asio::use_awaitable);
  status.Update(co_await host.async_create(GroupId(7), plan, asio::use_awaitable));
  auto account = co_await host.async_open<Account>(GroupId(7), asio::use_awaitable);
  const auto sum = co_await account.value()->async_append(Deposit{5}, asio::use_awaitable);
  status.Update(co_await host.async_remove(GroupId(7), asio::use_awaitable));
  EXPECT_EQ(status, absl::OkStatus());
  co_return sum.value();
}

TEST_F(HostTest, a_coroutine_creates_uses_and_removes_a_group) {
  start(2);
  start(3);
  Host& first = make(1);
  EXPECT_EQ(asio::co_spawn(first.core()->executor(), live_one_life(first), asio::use_future).get(),
            5);
}
#endif

TEST_F(HostTest, group_0_needs_no_decorations) {
  decorates_machines_ = false;
  start_all();
  create_accounts(1, 6);
  EXPECT_EQ(deposit(2, 4, 5), 5);
}

TEST_F(HostTest, a_machine_joins_takes_its_share_and_is_drained) {
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  founders_ = 2;
  start(1);
  start(2);
  const std::vector groups = {GroupId(1), GroupId(2), GroupId(3)};
  const GroupPlan plan{.kind = "movable", .copies = 2};
  ASSERT_EQ(host(1).async_create_all(groups, plan, asio::use_future).get(), ok());
  const auto add = [this](GroupId group) {
    const auto node = try_open<MovableAccount>(1, group.value()).value();
    return node->async_append(Deposit{1}, asio::use_future).get().value();
  };
  for (const GroupId group : groups) ASSERT_EQ(add(group), 1);
  start(3);
  ASSERT_EQ(add_machine(3), ok());
  await(3, [](const HostStatus& now) { return now.groups.size() == 2; });
  EXPECT_EQ(host(1).async_drain(NodeId(3), asio::use_future).get().value().copies, 0u);
  await(3, [](const HostStatus& now) { return now.groups.empty(); });
  EXPECT_GE(erased_, 2);
  for (const GroupId group : groups) EXPECT_EQ(add(group), 2);
  EXPECT_EQ(host(3).async_list(asio::use_future).get().value().size(), 3u);
  EXPECT_THAT(host(3).async_locate(GroupId(1), asio::use_future).get().value().members,
              ::testing::ElementsAre(NodeId(1), NodeId(2)));
}

TEST_F(HostTest, the_host_stops_with_the_node_of_group_0) {
  start_all();
  create_accounts(1, 1);
  const auto node = try_open(1, 1).value();
  host(1).core()->post(&NodeCore::shut_down, [](const absl::Status& /*status*/) {});
  EXPECT_EQ(host(1).async_wait_stopped(asio::use_future).get(), ok());
  EXPECT_EQ(node->async_wait_stopped(asio::use_future).get(), ok());
}

TEST_F(HostTest, calls_fail_before_the_start_after_a_failed_one_and_after_the_shutdown) {
  adjust_ = [](HostOptions& options) { options.links.window_bytes = 0; };
  make(1);
  EXPECT_THAT(try_open(1, 1).status(), is_error(StatusCode::kUnavailable, "async_start"));
  EXPECT_THAT(host(1).async_start(asio::use_future).get(),
              is_error(StatusCode::kInvalidArgument, "window_bytes"));
  EXPECT_THAT(remove(1, 1), is_error(StatusCode::kUnavailable, "shut down"));
  adjust_ = [](HostOptions& /*options*/) {};
  start_all();
  create_accounts(1, 1);
  const auto node = try_open(1, 1).value();
  stop(1);
  EXPECT_EQ(node->async_wait_stopped(asio::use_future).get(), ok());
  EXPECT_THAT(try_open(1, 1).status(), is_error(StatusCode::kUnavailable, "shut down"));
  stop(1);
}

TEST_F(HostTest, a_removal_stops_the_group_everywhere_and_for_good) {
  start_all();
  create_accounts(1, 2);
  const std::array nodes = {try_open(1, 1).value(), try_open(2, 1).value(), try_open(3, 1).value()};
  ASSERT_EQ(remove(2, 1), ok());
  EXPECT_THAT(try_open(2, 1).status(), is_error(StatusCode::kNotFound, "is removed"));
  for (const auto& node : nodes) EXPECT_EQ(node->async_wait_stopped(asio::use_future).get(), ok());
  EXPECT_THAT(create(3, 1, plan_of("account")),
              is_error(StatusCode::kFailedPrecondition, "was removed"));
  EXPECT_EQ(remove(1, 1), ok());
  EXPECT_EQ(deposit(3, 2, 5), 5);
}

TEST_F(HostTest, a_machine_that_cannot_run_a_group_says_why_and_drops_its_messages) {
  const auto note = [](NodeParts parts) { return parts.make<Account>(); };
  make(1).define("new", note);
  make(2).define("new", [](const NodeParts& /*parts*/) -> Node<Account> {
    throw std::runtime_error("no database");
  });
  start(3);
  for (const std::uint64_t id : {1u, 2u}) {
    ASSERT_EQ(host(id).async_start(asio::use_future).get(), ok());
  }
  ASSERT_EQ(create(1, 7, plan_of("new")), ok());
  EXPECT_THAT(try_open(2, 7).status(), is_error(StatusCode::kUnknown, "no database"));
  EXPECT_THAT(try_open(3, 7).status(),
              is_error(StatusCode::kInvalidArgument, "no kind \"new\". It defines"));
  await(3, [](const HostStatus& now) { return now.links.for_unknown_groups > 0; });
  EXPECT_EQ(status(3).links.last_unknown_group, GroupId(7));
  EXPECT_EQ(status(3).groups.at(0).phase, GroupPhase::kFailed);

  auto waiting = host(1).async_open<Account>(GroupId(7), asio::use_future);
  ASSERT_EQ(remove(1, 7), ok());
  EXPECT_THAT(waiting.get().status(), is_error(StatusCode::kNotFound, "is removed"));
}

TEST_F(HostTest, a_quiet_group_works_beside_one_that_floods_the_links) {
  adjust_ = [](HostOptions& options) { options.links.window_bytes = 64u << 10; };
  start_all();
  create_accounts(1, 1);
  ASSERT_EQ(create(1, 2, plan_of("diary")), ok());
  ASSERT_EQ(deposit(1, 1, 1), 1);
  ASSERT_EQ(write(1, 2, "first"), "empty");
  const auto loud = try_open<Diary>(1, 2).value();
  const std::string line(100'000, 'x');
  std::vector<std::future<absl::StatusOr<std::string>>> flood;
  for (std::int64_t sum = 2; sum <= 10; ++sum) {
    for (int count = 0; count < 30; ++count) {
      flood.push_back(loud->async_append(line, asio::use_future));
    }
    ASSERT_EQ(deposit(1, 1, 1), sum);
  }
  for (auto& each : flood) ASSERT_EQ(each.get().status(), ok());
}

TEST(HostInAContextThatEnds, is_freed_without_another_run) {
  const auto token = std::make_shared<int>();
  {
    asio::io_context io;
    HostOptions options;
    options.machines.id = NodeId(1);
    options.machines.cluster = "alone";
    options.machines.members = synod::test::members_on_free_ports(1);
    options.machines.found_alone = true;
    options.machines.founding_delay = Duration::zero();
    options.machines.found = Found::kAutomatically;
    options.machines.log = [token](const LogRecord& /*record*/) {};
    const std::string address = options.machines.members[0].address;
    Host host(io.get_executor(), std::move(options), tcp(address), memories());
    host.define("account", [token](NodeParts parts) { return parts.make<Account>(); });
    const auto run = [&](auto future) {
      while (future.wait_for(Duration::zero()) != std::future_status::ready) io.run_one();
      return future.get();
    };
    ASSERT_TRUE(run(host.async_start(asio::use_future)).ok());
    ASSERT_TRUE(run(host.async_create(GroupId(1), plan_of("account", {1}), asio::use_future)).ok());
    ASSERT_TRUE(run(host.async_open<Account>(GroupId(1), asio::use_future)).ok());
  }
  EXPECT_EQ(token.use_count(), 1);
}

// --- On disk -------------------------------------------------------------------------------------

struct Layout {
  std::function<std::unique_ptr<GroupStorages>(std::string, Copies)> make;
  std::string folder_of_group_1;
};

class HostOnDisk : public ThreeHosts, public ::testing::WithParamInterface<Layout> {
 protected:
  HostOnDisk() {
    storages_ = [](const std::string& directory) {
      return GetParam().make(directory, Copies::kMayBeOld);
    };
  }

  void stop_all() {
    for (std::uint64_t id = 1; id <= 3; ++id) stop(id);
  }
  void lose_group_1(std::uint64_t id) {
    ASSERT_GT(std::filesystem::remove_all(directory_of(id) + "/" + GetParam().folder_of_group_1),
              0u);
  }
};

TEST_P(HostOnDisk, a_machine_that_restarts_runs_its_groups_again_and_catches_up) {
  start_all();
  create_accounts(1, 3);
  for (std::uint64_t group = 1; group <= 3; ++group) ASSERT_EQ(deposit(group, group, 1), 1);
  ASSERT_TRUE(try_open(3, 1).value()->async_take_snapshot(asio::use_future).get().ok());
  stop(3);
  for (std::uint64_t group = 1; group <= 3; ++group) ASSERT_EQ(deposit(1, group, 2), 3);
  start(3);
  for (std::uint64_t group = 1; group <= 3; ++group) EXPECT_EQ(total(3, group), 3);
  stop_all();
  start_all();
  for (std::uint64_t group = 1; group <= 3; ++group) EXPECT_EQ(deposit(2, group, 4), 7);
}

class HostOnSharedJournal : public HostOnDisk {};

TEST_P(HostOnSharedJournal,
       groups_rest_beside_a_stopped_machine_and_it_catches_up_without_any_work) {
  start_all();
  create_accounts(1, 1);
  ASSERT_EQ(deposit(3, 1, 1), 1);
  const auto await_node = [this](std::uint64_t id, const auto& holds) {
    const auto node = try_open(id, 1).value();
    await(id, [&](const HostStatus& /*now*/) {
      return holds(node->async_status(asio::use_future).get());
    });
  };
  const auto rests = [](const NodeStatus& now) { return now.is_resting; };
  for (const std::uint64_t id : {1u, 2u, 3u}) await_node(id, rests);
  stop(3);
  ASSERT_EQ(deposit(1, 1, 2), 3);
  for (const std::uint64_t id : {1u, 2u}) await_node(id, rests);
  EXPECT_FALSE(status(1).machines.is_resting);
  start(3);
  await_node(3, [](const NodeStatus& now) { return now.is_resting && now.state_digest == 3u; });
}

TEST_P(HostOnSharedJournal, a_member_that_has_lost_its_storage_joins_the_group_and_founds_none) {
  start_all();
  create_accounts(1, 1);
  ASSERT_EQ(deposit(1, 1, 5), 5);
  const ClusterId identity =
      try_open(1, 1).value()->async_status(asio::use_future).get().cluster_id;
  stop(1);
  lose_group_1(1);
  start(1);
  EXPECT_EQ(total(1, 1), 5);
  EXPECT_EQ(made(1, 1).back(), identity);
}

TEST_P(HostOnSharedJournal, a_machine_with_an_empty_disk_gets_the_catalog_from_a_snapshot) {
  start_all();
  create_accounts(1, 2);
  ASSERT_EQ(deposit(1, 2, 5), 5);
  ASSERT_EQ(remove(1, 1), ok());
  stop(3);
  std::filesystem::remove_all(directory_of(3));
  for (const std::uint64_t id : {1u, 2u}) {
    ASSERT_EQ(remove(id, 1), ok());
    save_catalog(id);
    stop(id);
    start(id);
  }
  start(3);
  EXPECT_EQ(total(3, 2), 5);
  EXPECT_EQ(made(3, 1).size(), 1u);
}

INSTANTIATE_TEST_SUITE_P(Journals, HostOnDisk, ::testing::Values(Layout{journals, "1"}));
INSTANTIATE_TEST_SUITE_P(Shared, HostOnSharedJournal,
                         ::testing::Values(Layout{shared_journal, "groups"}));
INSTANTIATE_TEST_SUITE_P(Shared, HostOnDisk, ::testing::Values(Layout{shared_journal, "groups"}));

TEST_F(HostTest, a_removal_takes_the_group_out_of_the_shared_journal) {
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  start_all();
  create_accounts(1, 2);
  ASSERT_EQ(remove(1, 1), ok());
  await(1, [](const HostStatus& now) { return now.groups.size() == 1; });
  stop(1);

  asio::io_context io;
  const auto work = asio::make_work_guard(io);
  const auto post = std::bind_front(post_to, io.get_executor());
  PosixFileSystem files(directory_of(1) + "/groups", post);
  SharedJournal journal(
      files, post, {.journal = {ClusterId::of("hosts"), NodeId(1)}, .incarnation = Incarnation(1)});
  journal.load([&](const absl::StatusOr<Loaded>& loaded) {
    EXPECT_TRUE(loaded.ok() && loaded->was_closed) << loaded.status();
    io.stop();
  });
  io.run();
  EXPECT_THAT(journal.groups(), ::testing::ElementsAre(2));
}

TEST_F(HostTest, a_removal_erases_the_storage_also_if_a_crash_has_left_it_behind) {
  storages_ = [](const std::string& directory) { return journals(directory); };
  start_all();
  create_accounts(1, 1);
  const std::string folder = directory_of(1) + "/1";
  ASSERT_TRUE(std::filesystem::exists(folder));
  ASSERT_EQ(remove(1, 1), ok());
  await(1, [](const HostStatus& now) { return now.groups.empty(); });
  EXPECT_FALSE(std::filesystem::exists(folder));
  save_catalog(1);  // So that the start does not apply the removal again.
  stop(1);
  std::filesystem::create_directories(folder);
  std::filesystem::create_directories(directory_of(1) + "/9");
  start(1);
  await(1, [&](const HostStatus& /*now*/) { return !std::filesystem::exists(folder); });
  stop(1);
  EXPECT_TRUE(std::filesystem::exists(directory_of(1) + "/9")) << "no removal of it is recorded";
}

// --- Costs ---------------------------------------------------------------------------------------

std::ptrdiff_t files_in(const char* folder) {
  return std::distance(std::filesystem::directory_iterator(folder), {});
}

TEST_F(HostTest, more_groups_take_no_threads_and_no_descriptors_and_little_memory) {
  constexpr std::uint64_t kMore = 100;
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  start_all();
  create_accounts(1, 10);
  const std::ptrdiff_t threads = files_in("/proc/self/task");
  const std::ptrdiff_t descriptors = files_in("/proc/self/fd");
  const std::size_t before = mallinfo2().uordblks;
  create_accounts(11, 10 + kMore);
  const std::size_t each = (std::max(before, mallinfo2().uordblks) - before) / (3 * kMore);
  std::cout << "bytes for each empty group and machine: " << each << "\n";
  EXPECT_LE(each, 80u << 10);  // With room for buffers, and for messages that are under way.
  // The six journals open some files, and the kernel starts their workers, only at the first use.
  EXPECT_LT(files_in("/proc/self/task"), threads + 30);
  EXPECT_LT(files_in("/proc/self/fd"), descriptors + 30);
}

}  // namespace
}  // namespace synod::groups::test

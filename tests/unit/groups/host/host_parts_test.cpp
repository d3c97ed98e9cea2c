// What a host does with the parts that it is given: its journal, its communicator and its log.
#include <fcntl.h>
#include <unistd.h>

#include <fstream>

#include <synod/communicator.hpp>
#include <synod/in_process_communicator.hpp>

#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

using HostPartsTest = ThreeHosts;

// Replaces each descriptor of this process for such a file by one that cannot be written.
int break_files_that_begin_with(const std::string& path) {
  int broken = 0;
  const int useless = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  for (const auto& each : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code closed;
    if (!std::filesystem::read_symlink(each, closed).string().starts_with(path)) continue;
    broken += ::dup2(useless, std::stoi(each.path().filename())) >= 0 ? 1 : 0;
  }
  ::close(useless);
  return broken;
}

TEST_F(HostPartsTest, a_failed_shared_journal_stops_its_host_and_loses_nothing) {
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  adjust_ = [](HostOptions& options) { options.machines.write_path = WritePath::kBuffered; };
  start_all();
  create_accounts(1, 2);
  ASSERT_EQ(deposit(1, 1, 5), 5);
  const auto idle = try_open(3, 2).value();
  const std::string journal = std::filesystem::canonical(directory_of(3)) / "groups";
  ASSERT_GT(break_files_that_begin_with(journal + "/segment-"), 0);

  EXPECT_EQ(deposit(1, 1, 1), 6);
  EXPECT_THAT(std::string(host(3).async_wait_stopped(asio::use_future).get().message()),
              ::testing::HasSubstr("has failed, so no group can go on here"));
  EXPECT_FALSE(idle->async_append(Deposit{1}, asio::use_future).get().ok());
  start(3);
  EXPECT_EQ(total(3, 1), 6);
}

TEST_F(HostPartsTest, a_host_refuses_the_directory_of_a_single_node) {
  synod::test::Threads threads;
  auto node = synod::test::make_node(threads.io, NodeId(1), synod::test::members_on_free_ports(1),
                                     journal(directory_of(1)));
  ASSERT_EQ(node->async_start(asio::use_future).get(), ok());
  ASSERT_TRUE(node->async_append(Deposit{1}, asio::use_future).get().ok());
  ASSERT_EQ(node->async_shut_down(asio::use_future).get(), ok());
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  EXPECT_THAT(make(1).async_start(asio::use_future).get(),
              is_error(absl::StatusCode::kFailedPrecondition, "journal of a single node"));
  EXPECT_FALSE(std::filesystem::exists(directory_of(1) + "/machines"));
}

TEST_F(HostPartsTest, a_node_scrubs_unless_the_storages_do) {
  storages_ = [this](const std::string& directory) {
    return directory == directory_of(1) ? journals(directory) : shared_journal(directory);
  };
  const auto rates = std::make_shared<std::array<std::atomic<std::uint64_t>, 3>>();
  prepare_ = [rates](std::uint64_t id, Host& made) {
    made.define("watched", [rates, id](NodeParts parts) {
      rates->at(id - 1) = parts.options.tuning.scrub_bytes_per_second;
      return parts.make<Account>();
    });
  };
  start_all();
  ASSERT_EQ(create(1, 1, plan_of("watched", {1, 2})), ok());
  for (const std::uint64_t id : {1u, 2u}) ASSERT_EQ(try_open(id, 1).status(), ok());
  EXPECT_EQ(rates->at(0).load(), Tuning().scrub_bytes_per_second);
  EXPECT_EQ(rates->at(1).load(), 0u);
}

TEST_F(HostPartsTest, groups_work_while_the_eraser_blocks) {
  founders_ = 1;
  adjust_ = [](HostOptions& options) { options.machines.found_alone = true; };
  const auto entered = std::make_shared<std::promise<void>>();
  std::future<void> is_erasing = entered->get_future();
  std::promise<void> released;
  make(1).on_erase([entered, release = released.get_future()](GroupId /*group*/) {
    entered->set_value();
    release.wait();
    return ok();
  });
  ASSERT_EQ(host(1).async_start(asio::use_future).get(), ok());
  for (const std::uint64_t group : {1u, 2u})
    ASSERT_EQ(create(1, group, plan_of("account", {1})), ok());
  ASSERT_EQ(deposit(1, 1, 1), 1);
  auto removed = host(1).async_remove(GroupId(1), asio::use_future);
  is_erasing.wait();
  EXPECT_EQ(deposit(1, 2, 5), 5);
  released.set_value();
  EXPECT_EQ(removed.get(), ok());
}

// Its hosts erase nothing, until they start again after allow_erasures().
class HostErasureTest : public ThreeHosts {
 protected:
  HostErasureTest() {
    storages_ = [](const std::string& directory) { return shared_journal(directory); };
    adjust_ = [this](HostOptions& options) {
      options.machines.found_alone = founders_ == 1;
      options.machines.tuning.storage_retry = std::chrono::milliseconds(10);
      options.machines.log = std::bind_front(&count_complaint, complaints_);
    };
    prepare_ = [](std::uint64_t /*id*/, Host& prepared) { prepared.on_erase(&refuse_erasure); };
  }

  void allow_erasures() {
    prepare_ = [](std::uint64_t /*id*/, Host& /*host*/) {};
  }
  // `note` is the file of group 1's violation on machine 2.
  void expect_kept_until_removal(const std::string& note) {
    start_all();
    ASSERT_EQ(create(1, 1, plan_of("movable", {1, 2})), ok());
    ASSERT_EQ(try_open<MovableAccount>(2, 1).status(), ok());
    ASSERT_EQ(host(2).async_move(GroupId(1), NodeId(2), NodeId(3), asio::use_future).get(), ok());
    stop(2);
    std::ofstream(note) << "rounds differ";
    allow_erasures();
    start(2);
    await(2, [this](const HostStatus& /*now*/) { return *complaints_ > 0 || erased_ > 0; });
    EXPECT_EQ(erased_.load(), 0);
    EXPECT_TRUE(std::filesystem::exists(note));
    await(2, [](const HostStatus& now) {
      return !now.groups.empty() && now.groups[0].phase == GroupPhase::kFailed;
    });

    ASSERT_EQ(remove(1, 1), ok());
    await(2, [&note](const HostStatus& /*now*/) { return !std::filesystem::exists(note); });
    EXPECT_EQ(erased_.load(), 1);
  }

 private:
  using Counter = std::shared_ptr<std::atomic<int>>;

  static absl::Status refuse_erasure(GroupId /*group*/) {
    return absl::UnavailableError("not now");
  }
  static void count_complaint(const Counter& count, const LogRecord& record) {
    if (record.text.find("has had a violation") != std::string::npos) ++*count;
  }

  const Counter complaints_ = std::make_shared<std::atomic<int>>(0);
};

TEST_F(HostErasureTest, a_move_keeps_a_copy_with_a_violation_in_the_shared_journal) {
  expect_kept_until_removal(directory_of(2) + "/groups/violation-1");
}

TEST_F(HostErasureTest, a_move_keeps_a_copy_with_a_violation_in_a_journal_of_its_own) {
  storages_ = [](const std::string& directory) { return journals(directory); };
  expect_kept_until_removal(directory_of(2) + "/1/violation");
}

TEST_F(HostErasureTest, a_shutdown_leaves_queued_erasures_to_the_next_start) {
  founders_ = 1;
  start(1);
  for (const std::uint64_t group : {1u, 2u}) {
    ASSERT_EQ(create(1, group, plan_of("account", {1})), ok());
    ASSERT_EQ(deposit(1, group, 1), 1);
    ASSERT_EQ(remove(1, group), ok());
  }
  stop(1);

  allow_erasures();
  const auto entered = std::make_shared<std::promise<void>>();
  std::future<void> is_erasing = entered->get_future();
  std::promise<void> released;
  make(1).on_erase([this, entered, release = released.get_future()](GroupId /*group*/) {
    if (++erased_ == 1) entered->set_value();
    release.wait();
    return ok();
  });
  ASSERT_EQ(host(1).async_start(asio::use_future).get(), ok());
  is_erasing.wait();
  // This read of the catalog ends after those that precede the two erasures.
  EXPECT_TRUE(host(1).async_list(asio::use_future).get().ok());
  auto stopped = host(1).async_shut_down(asio::use_future);
  released.set_value();
  EXPECT_EQ(stopped.get(), ok());
  ASSERT_EQ(erased_.load(), 1);

  start(1);
  await(1, [this](const HostStatus& /*now*/) { return erased_ == 2; });
}

TEST(HostDeathTest, a_decoration_after_the_start_is_always_caught) {
  asio::io_context io;
  Host host(io.get_executor(), {}, tcp("127.0.0.1:0"), memories());
  host.async_start([](const absl::Status& /*status*/) {});
  EXPECT_DEATH(host.decorate(std::make_unique<MemberControl>()), "before the host starts");
}

// It has only the calls that every communicator must have, and loses each seventh message.
class ForgetfulCourier final : public Communicator {
 public:
  explicit ForgetfulCourier(std::unique_ptr<Communicator> inner) : inner_(std::move(inner)) {}

  void start(const LocalIdentity& self, Receiver& receiver) override {
    inner_->start(self, receiver);
  }
  void belong(ClusterId cluster) override { inner_->belong(cluster); }
  void send(std::span<const Outgoing> turn) override {
    for (const Outgoing& each : turn) {
      if (++sent_ % 7 != 0) inner_->send({&each, 1});
    }
  }
  void reach(const std::vector<Member>& members) override { inner_->reach(members); }
  void stop() override { inner_->stop(); }

 private:
  std::unique_ptr<Communicator> inner_;
  std::uint64_t sent_ = 0;
};

TEST_F(HostPartsTest, groups_run_and_move_over_a_communicator_of_the_user) {
  communicator_ = [network = std::make_shared<InProcessNetwork>()](const std::string& /*address*/) {
    return [network](const HostContext& node) -> absl::StatusOr<std::unique_ptr<Communicator>> {
      return std::make_unique<ForgetfulCourier>(network->connect(node.strand));
    };
  };
  start_all();
  create_accounts(1, 6);
  for (std::uint64_t group = 1; group <= 6; ++group) EXPECT_EQ(deposit(1 + group % 3, group, 4), 4);
  ASSERT_EQ(create(1, 7, plan_of("movable", {1, 2})), ok());
  ASSERT_EQ(try_open<MovableAccount>(1, 7).status(), ok());
  EXPECT_EQ(host(1).async_move(GroupId(7), NodeId(1), NodeId(3), asio::use_future).get(), ok());
  EXPECT_EQ(try_open<MovableAccount>(3, 7).status(), ok());
}

void count_installed_snapshots(Node<MovableAccount>& node,
                               const std::shared_ptr<std::atomic<int>>& count) {
  node.on_event([count](const Event& event) {
    if (std::holds_alternative<Installed>(event)) ++*count;
  });
}

TEST_F(HostPartsTest, a_group_moves_by_a_snapshot_if_its_entries_are_gone) {
  storages_ = [](const std::string& directory) { return shared_journal(directory); };
  adjust_ = [](HostOptions& options) { options.machines.limits.retained_entries_max = 4; };
  const auto installed = std::make_shared<std::atomic<int>>(0);
  prepare_ = [installed](std::uint64_t /*id*/, Host& host) {
    host.define("watched", [installed](NodeParts parts) {
      Node<MovableAccount> node = parts.make<MovableAccount>();
      decorate_recommended(node);
      count_installed_snapshots(node, installed);
      return node;
    });
  };
  start_all();
  const auto add = [this](std::uint64_t id) {
    const auto node = try_open<MovableAccount>(id, 1).value();
    return node->async_append(Deposit{1}, asio::use_future).get().value();
  };
  ASSERT_EQ(create(1, 1, plan_of("watched", {1})), ok());
  for (int sum = 1; sum <= 20; ++sum) ASSERT_EQ(add(1), sum);
  ASSERT_EQ(host(1).async_move(GroupId(1), NodeId(1), NodeId(3), asio::use_future).get(), ok());
  EXPECT_GT(*installed, 0);
  stop(3);
  start(3);
  EXPECT_EQ(add(3), 21);
}

TEST_F(HostPartsTest, a_failure_of_many_groups_takes_few_lines_of_the_log) {
  const auto lines = std::make_shared<std::atomic<int>>(0);
  adjust_ = [lines](HostOptions& options) {
    options.machines.log = [lines](const LogRecord& record) {
      if (record.text.find("no luck") != std::string::npos) ++*lines;
    };
  };
  prepare_ = [](std::uint64_t /*id*/, Host& host) {
    host.define("unlucky", [](const NodeParts& /*parts*/) -> Node<Account> {
      throw std::runtime_error("no luck");
    });
  };
  start_all();
  std::vector<GroupId> groups;
  for (std::uint64_t group = 1; group <= 200; ++group) groups.emplace_back(group);
  ASSERT_EQ(host(1).async_create_all(groups, plan_of("unlucky", {1}), asio::use_future).get(),
            ok());
  await(1, [](const HostStatus& now) {
    return now.groups.size() == 200 && now.groups.back().phase == GroupPhase::kFailed;
  });
  EXPECT_GE(*lines, 5);
  EXPECT_LT(*lines, 20);
}

}  // namespace
}  // namespace synod::groups::test

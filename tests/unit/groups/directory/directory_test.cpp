// Three hosts in real directories, whose groups keep their state in SQLite. One machine is struck.
#include <array>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include <synod/groups/host.hpp>
#include <synod/log.hpp>
#include <synod/sqlite.hpp>

#include "integration/accounts.hpp"
#include "tools/journal/synod_journal.hpp"

namespace synod::groups {
namespace {

namespace fs = std::filesystem;

struct Rows {
  using Database = Sqlite;
  using Entry = std::int64_t;
  using Outcome = std::int64_t;

  void create(Sqlite& db) const { db.execute("CREATE TABLE numbers (number INTEGER)"); }
  Outcome apply(const ApplyContext& /*context*/, const Entry& number, Sqlite& db) {
    db.execute("INSERT INTO numbers VALUES (?)", number);
    return db.first<std::int64_t>("SELECT count(*) FROM numbers").value_or(0);
  }
};

// Whether synod-journal ends with this status, and prints these words.
::testing::AssertionResult tool_says(const tools::Words& command, int status, const char* words) {
  struct Collector final : tools::Output {
    void write(Stream /*stream*/, std::string_view more) override { text += more; }
    void set(tools::Fields /*fields*/) override {}
    void add(const char* /*list*/, tools::Fields /*fields*/) override {}
    std::string text;
  } output;
  const bool holds =
      tools::run_journal(command, output) == status && output.text.find(words) != std::string::npos;
  return ::testing::AssertionResult(holds) << output.text;
}

class HostDirectories : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kGroups = 2;

  // Each group has a stub of a snapshot, and an entry above it.
  void SetUp() override {
    for (std::uint64_t id = 1; id <= 3; ++id) start(id);
    GroupPlan plan{"rows"};
    for (std::uint64_t id = 1; id <= 3; ++id) plan.members.push_back({NodeId(id)});
    for (std::uint64_t group = 1; group <= kGroups; ++group) {
      ASSERT_EQ(host(1).async_create(GroupId(group), plan, asio::use_future).get(),
                absl::OkStatus());
    }
    for (std::uint64_t id = 1; id <= 3; ++id) {
      append_to_all(id);
      for (std::uint64_t group = 1; group <= kGroups; ++group) {
        ASSERT_TRUE(node(id, group)->async_take_snapshot(asio::use_future).get().ok());
      }
    }
    append_to_all(3);
  }
  void TearDown() override {
    for (auto& each : hosts_) each = nullptr;
    threads_.finish();
  }

  Host& host(std::uint64_t id) { return *hosts_.at(id - 1); }
  [[nodiscard]] std::string folder(std::uint64_t id, const std::string& name) const {
    return directory_.part(NodeId(id)) + "/" + name;
  }
  void start(std::uint64_t id) {
    HostOptions options;
    options.machines.id = NodeId(id);
    options.machines.cluster = "directories";
    options.machines.members = machines_;
    options.machines.founding_delay = Duration::zero();
    options.machines.found = Found::kAutomatically;
    options.machines.tuning.append_timeout = std::chrono::seconds(60);
    options.machines.log = [](const LogRecord& /*record*/) {};
    fs::create_directories(folder(id, "databases"));
    hosts_.at(id - 1) = std::make_unique<Host>(threads_.io.get_executor(), std::move(options),
                                               tcp(machines_.at(id - 1).address),
                                               shared_journal(folder(id, "data")));
    decorate_recommended(host(id));
    host(id).define("rows", [databases = folder(id, "databases/")](NodeParts parts) {
      Node<Rows> made = parts.make<Rows>(sqlite(databases + std::to_string(parts.group.value())));
      decorate_recommended(made);
      return made;
    });
    ASSERT_EQ(host(id).async_start(asio::use_future).get(), absl::OkStatus());
  }
  void stop(std::uint64_t id) {
    ASSERT_EQ(host(id).async_shut_down(asio::use_future).get(), absl::OkStatus());
  }
  std::shared_ptr<Node<Rows>> node(std::uint64_t id, std::uint64_t group) {
    return host(id).async_open<Rows>(GroupId(group), asio::use_future).get().value();
  }
  void append_to_all(std::uint64_t id) {
    ++rows_;
    for (std::uint64_t group = 1; group <= kGroups; ++group) {
      EXPECT_EQ(node(id, group)->async_append(rows_, asio::use_future).get().value(), rows_);
    }
  }
  // Without machine 1, nothing succeeds unless machine 3 has all rows and votes again.
  void expect_machine_3_to_heal() {
    start(3);
    for (std::uint64_t group = 1; group <= kGroups; ++group) {
      const auto healing = node(3, group);
      const auto give_up = std::chrono::steady_clock::now() + std::chrono::minutes(1);
      while (healing->async_status(asio::use_future).get().participation !=
             Participation::kActive) {
        ASSERT_LT(std::chrono::steady_clock::now(), give_up);
      }
    }
    append_to_all(3);
    stop(1);
    append_to_all(3);
  }

 private:
  synod::test::TemporaryDirectory directory_;
  std::vector<Member> machines_ = synod::test::members_on_free_ports(3);
  synod::test::Threads threads_;
  std::array<std::unique_ptr<Host>, 3> hosts_;
  std::int64_t rows_ = 0;
};

TEST_F(HostDirectories, StatesOnDiskGoOnAfterARestartOfAll) {
  for (std::uint64_t id = 1; id <= 3; ++id) stop(id);
  for (std::uint64_t id = 1; id <= 3; ++id) start(id);
  append_to_all(2);
}

TEST_F(HostDirectories, AMachineHealsAfterDamageToItsSharedJournal) {
  stop(3);
  const std::string journal = folder(3, "data/groups");
  EXPECT_TRUE(tool_says({"verify", journal}, 0, "shared journal of the groups of machine 3"));
  EXPECT_TRUE(tool_says({"verify", folder(3, "data/machines")}, 0, "journal of node 3"));
  EXPECT_TRUE(tool_says({"verify", folder(3, "data")}, 0, "shared journal of the groups"));
  std::fstream(journal + "/segment-0000000000000001").seekp(200) << "some damage";
  EXPECT_TRUE(tool_says({"inspect", journal}, 1, "all its groups learn"));
  EXPECT_TRUE(tool_says({"recover", journal}, 3, "the groups of a machine share"));
  expect_machine_3_to_heal();
  EXPECT_TRUE(fs::exists(folder(3, "data/groups/damaged-1-mark")));
}

TEST_F(HostDirectories, AMachineHealsAfterTheLossOfItsSharedJournal) {
  stop(3);
  fs::remove_all(folder(3, "data/groups"));
  expect_machine_3_to_heal();
}

TEST_F(HostDirectories, AMachineThatKeptOnlyItsGroupsFoundsNothingAndHeals) {
  stop(3);
  fs::remove_all(folder(3, "data/machines"));
  {
    asio::io_context io;
    AsioRuntime runtime(io.get_executor());
    const Limits limits;
    const auto storages = shared_journal(folder(3, "data"));
    const HostContext context{runtime.strand(), runtime, NodeId(3), ClusterId::of("directories"),
                              limits};
    const std::unique_ptr<Storage> storage = storages->of_machines()(context).value();
    const auto work = asio::make_work_guard(io);
    std::optional<MemoryKind> memory;
    storage->load_in_parts(
        [&](const absl::StatusOr<Loaded>& loaded) { memory = loaded.value().memory; });
    while (!memory.has_value()) io.run_one();
    EXPECT_EQ(memory, MemoryKind::kDamaged);
  }
  expect_machine_3_to_heal();
}

}  // namespace
}  // namespace synod::groups

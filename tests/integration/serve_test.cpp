// synod::serve() with its defaults. The chat's tests cover its hooks and several servers.
#include <synod/serve.hpp>

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <functional>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <asio/use_future.hpp>

#include <synod/client.hpp>
#include <synod/communicator.hpp>
#include <synod/roster.hpp>
#include <synod/storage.hpp>

#include "docs/my_state.hpp"
#include "support/shelves.hpp"

namespace synod::test {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

// Keeps nothing. Its writes fail once `is_broken` is set.
class BrokenStorage final : public Storage {
 public:
  BrokenStorage(Runtime& runtime, const bool& is_broken)
      : runtime_(runtime), is_broken_(is_broken) {}

  void load(LoadDone done) override {
    runtime_.post([done = std::move(done)]() mutable { done(Loaded{}); });
  }
  WriteStart write(const WriteBatch&, WriteDone done) override {
    if (!is_broken_) return WriteStart::kWritten;
    runtime_.post([done = std::move(done)]() mutable { done(absl::DataLossError("a bad disk")); });
    return WriteStart::kPending;
  }
  void save(const SnapshotPart&, WriteDone) override {}
  void read(const SnapshotRange&, SnapshotReadDone) override {}
  void hold(const std::set<RoundNum>&) override {}
  std::uint64_t size() const override { return 0; }

 private:
  Runtime& runtime_;
  const bool& is_broken_;
};

class ServeTest : public ::testing::Test {
 protected:
  ServeTest() {
    options.node = {.id = NodeId(1), .cluster = "served", .members = members_at({"127.0.0.1:0"})};
    options.node.found_alone = true;
    options.node.founding_delay = Duration::zero();
    options.node.found = Found::kAutomatically;
    options.clients = "127.0.0.1:0";
    options.directory = directory;
    options.log = [this](const std::string& line) { log.push_back(line); };
  }
  ~ServeTest() override { std::filesystem::remove_all(directory); }

  // The disk breaks once the node is active, and the node then appends.
  void fail_the_first_append(bool& is_broken) {
    options.storage = [&is_broken](const HostContext& context) -> std::unique_ptr<Storage> {
      return std::make_unique<BrokenStorage>(context.runtime, is_broken);
    };
    hooks.before_start = [&is_broken](Node<MyState>& node) {
      node.on_event([&](const Event& event) {
        if (is_activation(event) && !std::exchange(is_broken, true))
          node.async_append(MyEntry{7}, [](const auto&) {});
      });
      return absl::OkStatus();
    };
  }

  void expect_refusal(const std::string& reason) {
    int stops = 0;
    hooks.after_stop = [&stops] { ++stops; };
    EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerCannotStart);
    EXPECT_THAT(log, Contains(HasSubstr(reason)));
    EXPECT_EQ(stops, 1);
  }

  // Shuts the node down at the first event for which `is_due` holds.
  void shut_down_when(std::function<bool(const Event&)> is_due) {
    hooks.before_start = [is_due](Node<MyState>& node) {
      node.on_event([&node, is_due](const Event& event) {
        if (is_due(event)) node.async_shut_down([](const absl::Status&) {});
      });
      return absl::OkStatus();
    };
  }
  static bool is_activation(const Event& event) {
    const auto* const change = std::get_if<ParticipationChanged>(&event);
    return change != nullptr && change->after == Participation::kActive;
  }

  std::string directory = ::testing::TempDir() + "synod-serve-" + std::to_string(::getpid());
  std::vector<std::string> log;
  ServeOptions options;
  ServeHooks<MyState> hooks;
};

TEST_F(ServeTest, ServesAClientUntilASignalComes) {
  asio::any_io_executor executor;
  std::optional<Client<MyState>> client;
  absl::StatusOr<int> outcome;
  options.admin = directory + "/admin";
  options.log = [&](const std::string& line) {
    if (!line.starts_with("serving clients at ")) return;
    EXPECT_TRUE(std::filesystem::is_socket(directory + "/admin"));
    client.emplace(executor,
                   ClientOptions{.nodes = {line.substr(line.rfind(' ') + 1)}, .cluster = "served"});
    client->async_append(MyEntry{7}, [&](absl::StatusOr<int> result) {
      outcome = std::move(result);
      client->async_close([](const absl::Status&) { std::raise(SIGTERM); });
    });
  };
  hooks.before_start = [&](Node<MyState>& node) {
    executor = node.get_executor();
    return absl::OkStatus();
  };
  hooks.after_stop = [&] {
    client.reset();
    executor = nullptr;
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_EQ(outcome.value_or(0), 7) << outcome.status();
  EXPECT_TRUE(std::filesystem::exists(directory + "/mark"));
}

TEST_F(ServeTest, RefusesNewEntriesOfCallersAndClientsUntilTheUpgrade) {
  using namespace shelves;
  ServeOptions next = {
      .node = {.id = NodeId(1), .cluster = "served", .members = options.node.members},
      .clients = options.clients,
      .directory = directory};
  shut_down_when(is_activation);
  ASSERT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);  // Founds at version 0.
  Node<Second>* node = nullptr;
  std::future<void> caller;
  const auto call = [&node](const std::string& address) {
    const asio::any_io_executor executor = node->get_executor();
    Client<Second> client(executor, {.nodes = {address}, .cluster = "served"});
    const Second::Entry lend = Lend{};
    EXPECT_THAT(node->async_append(lend, asio::use_future).get().status().ToString(),
                HasSubstr("needs version 1"));
    EXPECT_THAT(client.async_append(lend, asio::use_future).get().status().ToString(),
                HasSubstr("needs version 1"));
    EXPECT_EQ(node->async_upgrade(asio::use_future).get().value().cluster.state, 1);
    EXPECT_EQ(client.async_append(lend, asio::use_future).get().value(), -1);
    EXPECT_TRUE(client.async_close(asio::use_future).get().ok());
    node->async_shut_down([](const absl::Status&) {});
  };
  next.log = [&](const std::string& line) {
    if (line.starts_with("serving clients at "))
      caller = std::async(std::launch::async, call, line.substr(line.rfind(' ') + 1));
  };
  const auto keep = [&node](Node<Second>& made) {
    node = &made;
    return absl::OkStatus();
  };
  EXPECT_EQ(serve<Second>(std::move(next), {keep, [&caller] { caller.get(); }}), kServerStopped);
}

TEST_F(ServeTest, GivesTheLinesAboutBackupsToTheLogOfTheProgram) {
  hooks.before_start = [this](Node<MyState>& node) {
    node.on_event([&node, this](const Event& event) {
      if (!is_activation(event)) return;
      node.async_back_up(directory + "/saved", [&node](const absl::StatusOr<Backup>& backup) {
        EXPECT_TRUE(backup.ok()) << backup.status();
        node.async_shut_down([](const absl::Status&) {});
      });
    });
    return absl::OkStatus();
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_THAT(log, Contains(HasSubstr("backed up round")));
}

TEST_F(ServeTest, SavesItsRecordingIfAnErrorStopsIt) {
  bool is_broken = false;
  options.node.recording_directory = directory;
  fail_the_first_append(is_broken);
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerFailed);
  EXPECT_THAT(log, Contains(HasSubstr("last inputs are in " + directory)));
}

TEST_F(ServeTest, OpensThePortOfTheProgramInsteadOfItsOwn) {
  options.clients = "a place";
  hooks.open_port = [](const std::string& address) { return address + " of its own"; };
  shut_down_when(is_activation);
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_THAT(log, Contains("serving clients at a place of its own"));
}

TEST_F(ServeTest, AnnouncesAStopOnceWhileTheNodeStillRuns) {
  Node<MyState>* served = nullptr;
  std::string order;
  hooks.before_start = [&](Node<MyState>& node) {
    served = &node;
    return absl::OkStatus();
  };
  hooks.open_port = [](const std::string& address) {
    std::raise(SIGTERM);
    return address;
  };
  hooks.before_stop = [&](const absl::Status& why) {
    order += why.ToString() + ", ";
    served->async_status([](const NodeStatus& status) { EXPECT_TRUE(status.running); });
  };
  hooks.after_stop = [&] { order += "stopped"; };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_EQ(order, "OK, stopped");
}

TEST_F(ServeTest, SaysWhyItCannotStartEvenIfTheProgramLogsForTheNode) {
  absl::Status reason;
  options.logs_node = false;
  hooks.before_start = [](Node<MyState>&) { return absl::UnavailableError("no start"); };
  hooks.before_stop = [&](const absl::Status& why) { reason = why; };
  expect_refusal("cannot start: no start");
  EXPECT_EQ(reason, absl::UnavailableError("no start"));
}

TEST_F(ServeTest, LeavesEventsAndTheFailureToAProgramThatLogsForTheNode) {
  bool is_broken = false;
  absl::Status reason;
  options.logs_node = false;
  fail_the_first_append(is_broken);
  hooks.before_stop = [&](const absl::Status& why) { reason = why; };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerFailed);
  EXPECT_THAT(reason.ToString(), HasSubstr("a bad disk"));
  EXPECT_THAT(log, ::testing::ElementsAre(HasSubstr("listening for nodes at "),
                                          HasSubstr("serving clients at ")));
}

TEST_F(ServeTest, CallsTheLastHookWhenNoHandlerIsLeft) {
  std::string order;
  Node<MyState>* served = nullptr;
  hooks.before_start = [&](Node<MyState>& node) {
    served = &node;
    return absl::UnavailableError("no start");
  };
  hooks.after_stop = [&] {
    served->async_status([&](const NodeStatus&) { order += "handler, "; });
  };
  hooks.at_end = [&] { order += "end"; };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerCannotStart);
  EXPECT_EQ(order, "handler, end");
}

TEST_F(ServeTest, StopsAtASignalDuringTheStart) {
  hooks.before_start = [](Node<MyState>&) {
    std::raise(SIGINT);
    return absl::OkStatus();
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
}

TEST_F(ServeTest, CannotStartIfAFactoryThrows) {
  options.communicator = [](const HostContext&) -> absl::StatusOr<std::unique_ptr<Communicator>> {
    throw std::runtime_error("the port is taken");
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerCannotStart);
  EXPECT_THAT(log, Contains(HasSubstr("cannot make its communicator: the port is taken")));
}

TEST_F(ServeTest, EndsIfAHookShutsTheNodeDown) {
  int stops = 0;
  shut_down_when(is_activation);
  hooks.after_stop = [&stops] { ++stops; };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_EQ(stops, 1);
}

TEST_F(ServeTest, EndsIfAHookShutsTheNodeDownAsItStarts) {
  options.admin = directory + "/admin";
  shut_down_when([](const Event& event) { return std::holds_alternative<Started>(event); });
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
}

TEST_F(ServeTest, DoesNotLogTheUsualWaitForTheFounding) {
  options.node.founding_delay = NodeOptions().founding_delay;
  shut_down_when(is_activation);
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
  EXPECT_THAT(log, Not(Contains(HasSubstr("no cluster yet"))));
}

TEST_F(ServeTest, LogsWhyALongWaitLasts) {
  options.node.found_alone = false;
  options.log = [](const std::string& line) {
    if (line.starts_with("no cluster yet: this node is the only founder")) std::raise(SIGTERM);
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
}

TEST_F(ServeTest, FailsIfAnErrorStopsTheNode) {
  bool is_broken = false;
  hooks.before_start = [&](Node<MyState>& node) {
    // The first entry succeeds, and the second one meets the broken disk.
    node.on_event([&](const Event& event) {
      if (!std::holds_alternative<Started>(event)) return;
      node.async_append(MyEntry{1}, [&](const absl::StatusOr<int>&) {
        is_broken = true;
        node.async_append(MyEntry{2}, [](const absl::StatusOr<int>&) {});
      });
    });
    return absl::OkStatus();
  };
  options.storage = [&](const HostContext& context) -> std::unique_ptr<Storage> {
    return std::make_unique<BrokenStorage>(context.runtime, is_broken);
  };
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerFailed);
  EXPECT_THAT(log, Contains(HasSubstr("a bad disk")));
}

class WithUnlistedMembers : public MyState {
  Membership members_;
};

TEST_F(ServeTest, CannotStartIfTheStateOmitsAComponent) {
  EXPECT_EQ(serve<WithUnlistedMembers>(std::move(options)), kServerCannotStart);
  EXPECT_THAT(log, Contains(HasSubstr("components() does not list it")));
}

TEST_F(ServeTest, KeepsTheMembersFixedForAFoundingByAQuorum) {
  options.node.found_by_quorum = true;
  shut_down_when([](const Event& event) { return std::holds_alternative<Started>(event); });
  EXPECT_EQ(serve<MyState>(std::move(options), hooks), kServerStopped);
}

TEST_F(ServeTest, NeedsADirectory) {
  options.directory.clear();
  expect_refusal("ServeOptions::directory");
}

TEST_F(ServeTest, NeedsItsOwnAddress) {
  options.node.members.clear();
  expect_refusal("no address for this node");
}

TEST_F(ServeTest, NeedsAnAddressForClients) {
  options.clients = "nowhere";
  expect_refusal("cannot listen for clients at nowhere");
}

TEST_F(ServeTest, AHookCanRefuseTheStart) {
  hooks.before_start = [](Node<MyState>&) { return absl::InternalError("not today"); };
  expect_refusal("cannot start: not today");
}

}  // namespace
}  // namespace synod::test

// How a client begins and ends, at a port without a node behind it.
#include <sys/wait.h>
#include <unistd.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

// What the clients of a port asked for.
struct Asked {
  int opened = 0;
  std::vector<SessionId> ended;
};

// Answers all at once, and counts.
class CountingService final : public ClientService {
 public:
  explicit CountingService(Asked& asked) : asked_(asked) {}

  const std::string& name() const override { return name_; }
  ClusterId cluster() const override { return ClusterId(5); }
  void open_session(SessionOptions /*options*/,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override {
    ++asked_.opened;
    done(SessionId{ClusterId(5), {RoundNum(12), 3}});
  }
  void end_session(SessionId session, const Caller& /*caller*/,
                   absl::AnyInvocable<void(absl::Status)> done) override {
    asked_.ended.push_back(session);
    done(absl::OkStatus());
  }
  void append(const Payload& /*entry*/, AppendOptions /*options*/, Done done) override {
    Bytes outcome;
    EXPECT_TRUE(encode_value(std::int64_t{1}, outcome));
    done(Payload::copy_of(outcome));
  }
  void ask(const Payload& query, ReadOptions /*options*/, Done done) override { done(query); }

 private:
  Asked& asked_;
  std::string name_ = "counted";
};

class ClientLifeTest : public ::testing::Test {
 protected:
  ClientLifeTest() {
    EXPECT_TRUE(port.listen("127.0.0.1:0").ok());
    options.nodes = {port.address()};
    options.cluster = "counted";
  }

  // An append of a client that is there for nothing else.
  void append(Client<Sum>& client) {
    bool done = false;
    client.async_append(Payment{1, "tea"}, [&](const absl::StatusOr<std::int64_t>& sum) {
      EXPECT_TRUE(sum.ok()) << sum.status();
      done = true;
    });
    run_until([&] { return done; });
  }
  template <class Condition>
  void run_until(Condition condition) {
    while (!condition()) io.run_one();
  }

  asio::io_context io;
  Asked asked;
  ClientPort port{io.get_executor(), std::make_unique<CountingService>(asked)};
  ClientOptions options;
};

// The second call closed the port that was serving.
TEST_F(ClientLifeTest, APortListensAtOneAddress) {
  const absl::Status second = port.listen("127.0.0.1:0");
  EXPECT_NE(second.message().find("already serves at " + port.address()), std::string::npos)
      << second;
  Client<Sum> client(io, options);
  append(client);
}

TEST_F(ClientLifeTest, TheTraceTellsEachRequestAndAnswerAndEachNodeLeft) {
  using ::testing::StartsWith;
  const std::string node = port.address();
  std::vector<std::string> lines;
  options.nodes = {"127.0.0.1:1", node};
  options.trace = [&lines](const std::string& line) { lines.push_back(line); };
  Client<Sum> client(io, options);
  append(client);
  EXPECT_THAT(lines,
              ::testing::ElementsAre(
                  StartsWith("leaving 127.0.0.1:1: "), "request 2 to " + node + ": open a session",
                  StartsWith("answer 2 from " + node + ": done, "),
                  StartsWith("request 1 to " + node + ": append entry 1 of the session, "),
                  "answer 1 from " + node + ": done, 8 bytes"));
}

TEST_F(ClientLifeTest, WhoClosesAClientHearsOfItsEndAlsoOnceItIsDestroyed) {
  std::optional<absl::Status> closed;
  {
    Client<Sum> client(io, options);
    append(client);
    client.async_close([&](absl::Status status) { closed = std::move(status); });
  }
  run_until([&] { return closed.has_value(); });
  EXPECT_TRUE(closed->ok()) << *closed;
  EXPECT_EQ(asked.ended.size(), 1u);
}

// Parent and child shared the session: an entry of the one was taken for a repeat of the other's,
// and its append was acknowledged without an effect.
TEST_F(ClientLifeTest, AClientIsOfNoUseAfterAFork) {
  Client<Sum> client(io, options);
  append(client);
  io.notify_fork(asio::execution_context::fork_prepare);
  const pid_t child = ::fork();
  if (child == 0) {
    io.notify_fork(asio::execution_context::fork_child);
    std::optional<absl::Status> told;
    client.async_append(Payment{1, "tea"},
                        [&](const absl::StatusOr<std::int64_t>& sum) { told = sum.status(); });
    while (!told.has_value() && io.run_one_for(std::chrono::seconds(5)) > 0) {
    }
    const bool is_refused = told.has_value() && told->message().find("a fork") != std::string::npos;
    ::_exit(is_refused ? 0 : 1);
  }
  io.notify_fork(asio::execution_context::fork_parent);
  int status = -1;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
  append(client);
}

// Otherwise the sessions of many short-lived clients fill the cluster's table.
TEST_F(ClientLifeTest, AClientThatIsDestroyedEndsItsSession) {
  {
    Client<Sum> client(io, options);
    append(client);
  }
  run_until([&] { return !asked.ended.empty(); });
  EXPECT_EQ(asked.ended.front(), (SessionId{ClusterId(5), {RoundNum(12), 3}}));
}

}  // namespace
}  // namespace synod::test

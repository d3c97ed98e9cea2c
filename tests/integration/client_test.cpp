// Clients in processes of their own, as it were: they share nothing with the nodes but TCP.
#include <array>
#include <atomic>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <asio/co_spawn.hpp>
#include <asio/connect.hpp>
#include <asio/detached.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>

#include <synod/blocking_client.hpp>
#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

// Hands on what a client says, and cuts the connection when the first answers come, `cuts` times.
class Cutter {
 public:
  Cutter(asio::io_context& io, std::string to, int cuts)
      : acceptor_(io, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), 0)),
        port_(to.substr(to.rfind(':') + 1)),
        cuts_(cuts) {
    accept();
  }

  [[nodiscard]] std::string address() const {
    return "127.0.0.1:" + std::to_string(acceptor_.local_endpoint().port());
  }
  [[nodiscard]] int cuts_left() const { return cuts_; }
  void close() { acceptor_.close(); }

 private:
  struct Pair : std::enable_shared_from_this<Pair> {
    Pair(asio::ip::tcp::socket from, Cutter& its)
        : client(std::move(from)), node(client.get_executor()), owner(its) {}

    void pass(asio::ip::tcp::socket& from, asio::ip::tcp::socket& to,
              std::array<char, 4096>& bytes) {
      from.async_read_some(
          asio::buffer(bytes),
          [&, self = shared_from_this()](const asio::error_code& error, std::size_t size) {
            const bool cut = !error && &from == &node && owner.cuts_ > 0 && owner.cuts_-- > 0;
            if (error || cut) {
              client.close();
              node.close();
              return;
            }
            asio::error_code ignored;
            asio::write(to, asio::buffer(bytes, size), ignored);
            pass(from, to, bytes);
          });
    }

    asio::ip::tcp::socket client;
    asio::ip::tcp::socket node;
    Cutter& owner;
    std::array<char, 4096> asked;
    std::array<char, 4096> answered;
  };

  void accept() {
    acceptor_.async_accept([this](const asio::error_code& error, asio::ip::tcp::socket client) {
      if (error) return;
      const auto pair = std::make_shared<Pair>(std::move(client), *this);
      pair->node.connect(
          {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(port_))});
      pair->pass(pair->client, pair->node, pair->asked);
      pair->pass(pair->node, pair->client, pair->answered);
      accept();
    });
  }

  asio::ip::tcp::acceptor acceptor_;
  std::string port_;
  std::atomic<int> cuts_;
};

class ClientTest : public ::testing::Test {
 protected:
  ClientTest() {
    for (const auto& node : cluster_.nodes) {
      ports_.push_back(std::make_unique<ClientPort>(*node));
      const absl::Status listening = ports_.back()->listen("127.0.0.1:0");
      EXPECT_TRUE(listening.ok()) << listening;
      addresses_.push_back(ports_.back()->address());
    }
  }
  ~ClientTest() override {
    ports_.clear();
    cluster_.shut_down();
  }

  Threads threads_;
  Cluster3 cluster_{threads_.io};
  std::vector<std::unique_ptr<ClientPort>> ports_;
  std::vector<std::string> addresses_;
};

TEST_F(ClientTest, AppendsAndAsks) {
  Client<Account> client(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  EXPECT_EQ(client.async_append(Deposit{10}, asio::use_future).get().value_or(-1), 10);
  EXPECT_EQ(client.async_append(Save{5}, asio::use_future).get().value_or("?"), "now 15");
  EXPECT_EQ(client.async_ask(AtLeast{15}, asio::use_future).get().value_or(false), true);
  EXPECT_EQ(client.async_ask(AtLeast{16}, asio::use_future).get().value_or(true), false);
  const absl::Status closed = client.async_close(asio::use_future).get();
  EXPECT_TRUE(closed.ok()) << closed;
  const auto late = client.async_append(Deposit{10}, asio::use_future).get();
  EXPECT_EQ(kind_of_error(late.status()), AppendErrorKind::kShutDown);
}

TEST_F(ClientTest, ABlockingClientReturnsWhatItsCallsCompleteWith) {
  BlockingClient<Account> client({.nodes = addresses_, .cluster = "accounts"});
  EXPECT_EQ(client.append(Deposit{10}).value_or(-1), 10);
  EXPECT_EQ(client.append(Save{5}).value_or("?"), "now 15");
  EXPECT_EQ(client.append_all(std::vector(3, Deposit{1})).size(), 3U);
  EXPECT_EQ(client.ask({18}).value_or(false), true);
  EXPECT_EQ(client.ask_with_round(AtLeast{19}).value().value, false);
  EXPECT_EQ(client.close(), absl::OkStatus());
  EXPECT_EQ(kind_of_error(client.append(Deposit{1}).status()), AppendErrorKind::kShutDown);
}

TEST_F(ClientTest, AnotherClientRepeatsAnAppendByItsKey) {
  const ClientRequestOptions how{.key = make_dated_key()};
  for (const std::string& address : addresses_) {
    BlockingClient<Account> client({.nodes = {address}, .cluster = "accounts"});
    EXPECT_EQ(client.append(Deposit{10}, how).value_or(-1), 10);
    const std::optional<AppendError> other = append_error(client.append(Deposit{7}, how).status());
    ASSERT_TRUE(other.has_value());
    EXPECT_EQ(other->kind, AppendErrorKind::kReused);
    EXPECT_EQ(other->fate, Fate::kDidNotHappen);
    EXPECT_EQ(client.ask(AtLeast{11}).value_or(true), false);
  }
}

TEST_F(ClientTest, NoRefusalOfARepeatSaysThatItDidNotHappen) {
  const auto fate_with_key = [](ClientOptions options, const auto& request) {
    BlockingClient<Account> client(std::move(options));
    const absl::Status status = client.append(request, {.key = make_dated_key()}).status();
    return append_error(status).value().fate;
  };
  ClientPort narrow(*cluster_.nodes[0], {.request_bytes_max = 50});
  ASSERT_TRUE(narrow.listen("127.0.0.1:0").ok());
  for (const ClientOptions& options :
       {ClientOptions{.nodes = {narrow.address()}, .cluster = "accounts"},
        ClientOptions{.nodes = addresses_, .cluster = "accounts", .requests_max = 0},
        ClientOptions{.nodes = {"no address"}, .cluster = "accounts"}}) {
    EXPECT_EQ(fate_with_key(options, Deposit{1}), Fate::kUnknown);
  }
}

TEST_F(ClientTest, ManyAtOnceTakeEffectOnceEach) {
  // All time-outs begin at once, so one that can end would test the machine's speed.
  Client<Account> client(
      threads_.io, {.nodes = addresses_, .cluster = "accounts", .timeout = std::chrono::hours(1)});
  constexpr int kDeposits = 5000;  // The table does not hold the outcomes of all.
  std::vector<std::future<absl::StatusOr<std::int64_t>>> totals;
  for (int i = 0; i < kDeposits; ++i) {
    totals.push_back(client.async_append(Deposit{1}, asio::use_future));
  }
  for (auto& total : totals) {
    const absl::StatusOr<std::int64_t> told = total.get();
    ASSERT_TRUE(told.ok()) << told.status();
  }
  const auto total = cluster_.nodes[1]->async_read(kLinearizable, total_of, asio::use_future).get();
  EXPECT_EQ(total.value_or(-1), kDeposits);
}

// The node appended it, and the client did not hear of it.
TEST_F(ClientTest, AnAnswerThatGetsLostDoublesNothing) {
  asio::io_context io;
  Cutter first(io, addresses_[0], 3);
  Cutter second(io, addresses_[1], 3);
  std::thread cutting([&io] { io.run(); });
  {
    Client<Account> client(threads_.io,
                           {.nodes = {first.address(), second.address()}, .cluster = "accounts"});
    for (std::int64_t total = 1; total <= 20; ++total) {
      const auto told = client.async_append(Deposit{1}, asio::use_future).get();
      ASSERT_TRUE(told.ok()) << told.status();
      EXPECT_EQ(*told, total);
    }
    EXPECT_EQ(first.cuts_left() + second.cuts_left(), 0);
  }
  io.stop();
  cutting.join();
}

TEST_F(ClientTest, GoesOnWithTheNextNodeWhereOneIsGone) {
  const std::vector<std::string> nodes = {"127.0.0.1:1", addresses_[0], addresses_[1]};
  Client<Account> client(threads_.io, {.nodes = nodes, .cluster = "accounts"});
  EXPECT_EQ(client.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 1);
  ports_[0].reset();
  EXPECT_EQ(client.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 2);
}

TEST_F(ClientTest, SaysThatNothingHappenedWhereNoNodeWasReached) {
  Client<Account> client(
      threads_.io,
      {.nodes = {"127.0.0.1:1"}, .cluster = "accounts", .timeout = std::chrono::milliseconds(50)});
  const auto told = client.async_append(Deposit{1}, asio::use_future).get();
  const std::optional<AppendError> error = append_error(told.status());
  ASSERT_TRUE(error.has_value());
  EXPECT_EQ(error->kind, AppendErrorKind::kDeadline);
  EXPECT_EQ(error->fate, Fate::kDidNotHappen);
  EXPECT_NE(error->detail.find("127.0.0.1:1"), std::string::npos) << error->detail;
}

TEST_F(ClientTest, RefusesMoreThanItMayHold) {
  Client<Account> client(threads_.io,
                         {.nodes = {"127.0.0.1:1"}, .cluster = "accounts", .requests_max = 1});
  auto waiting = client.async_ask(AtLeast{1}, asio::use_future);
  const auto refused = client.async_ask(AtLeast{1}, asio::use_future).get();
  EXPECT_EQ(kind_of_error(refused.status()), AppendErrorKind::kOverloaded);
  client.async_close(asio::use_future).get().IgnoreError();
  EXPECT_EQ(kind_of_error(waiting.get().status()), AppendErrorKind::kShutDown);
}

// A list of addresses may contain a node that was given to another cluster.
TEST_F(ClientTest, AsksOnlyNodesOfTheClusterThatItNames) {
  const std::vector<Member> members = members_on_free_ports(1);
  NodeOptions others = options_of(NodeId(1), members);
  others.cluster = "others";
  Node<Account> stranger(threads_.io, std::move(others), tcp(members[0].address), memory());
  ASSERT_TRUE(stranger.async_start(asio::use_future).get().ok());
  ClientPort port(stranger);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());

  const std::vector<std::string> nodes = {port.address(), addresses_[0]};
  Client<Account> by_name(threads_.io, {.nodes = nodes, .cluster = "accounts"});
  EXPECT_EQ(by_name.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 1);
  const ClusterId identity = cluster_.nodes[0]->async_status(asio::use_future).get().cluster_id;
  Client<Account> by_identity(threads_.io, {.nodes = nodes, .cluster_id = identity});
  EXPECT_EQ(by_identity.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 2);

  Client<Account> nameless(threads_.io, {.nodes = nodes});
  const absl::Status refused = nameless.async_append(Deposit{1}, asio::use_future).get().status();
  EXPECT_TRUE(std::string(refused.message()).contains("ClientOptions::cluster is empty"))
      << refused;

  Client<Account> wrong(threads_.io, {.nodes = {port.address()}, .cluster = "accounts"});
  const auto told = wrong.async_append(Deposit{1}, asio::use_future).get();
  EXPECT_EQ(kind_of_error(told.status()), AppendErrorKind::kWrongNode);
  EXPECT_EQ(append_error(told.status())->fate, Fate::kDidNotHappen);
  for (const char* part : {"\"accounts\"", "\"others\"", "correct"}) {
    EXPECT_NE(told.status().message().find(part), std::string::npos) << told.status().message();
  }
  EXPECT_EQ(stranger.async_read(kStale, total_of, asio::use_future).get().value_or(-1), 0);
  ASSERT_TRUE(stranger.async_shut_down(asio::use_future).get().ok());
}

// One entry of several kinds.
struct Ledger {
  using Entry = std::variant<Deposit, std::string>;
  using Outcome = std::int64_t;

  std::int64_t total = 0;
  Outcome apply(const ApplyContext&, const Entry& entry) {
    const auto* const deposit = std::get_if<Deposit>(&entry);
    return total += deposit != nullptr ? deposit->amount : 0;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(total);
  }
};

TEST(Client, AppendsWhatConvertsToAnEntry) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  Node<Ledger> node(threads.io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  ASSERT_TRUE(node.async_start(asio::use_future).get().ok());
  EXPECT_EQ(node.async_append(Deposit{3}, asio::use_future).get().value_or(-1), 3);
  ClientPort port(node);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Ledger> client(threads.io, {.nodes = {port.address()}, .cluster = "accounts"});
  EXPECT_EQ(client.async_append(Deposit{4}, asio::use_future).get().value_or(-1), 7);
  EXPECT_EQ(client.async_append("a note", asio::use_future).get().value_or(-1), 7);
  ASSERT_TRUE(node.async_shut_down(asio::use_future).get().ok());
}

TEST(Client, HearsHowLongAnEntryMayBe) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  NodeOptions options = options_of(NodeId(1), members);
  options.limits.entry_bytes_max = 64;
  Node<Ledger> node(threads.io, std::move(options), tcp(members[0].address), memory());
  ASSERT_TRUE(node.async_start(asio::use_future).get().ok());
  ClientPort port(node);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Ledger> client(threads.io, {.nodes = {port.address()}, .cluster = "accounts"});
  const auto told = client.async_append(std::string(65, 'a'), asio::use_future).get();
  EXPECT_EQ(kind_of_error(told.status()), AppendErrorKind::kTooLarge);
  EXPECT_NE(told.status().message().find("Limits::entry_bytes_max, 64 bytes"), std::string::npos)
      << told.status().message();
  client.async_close(asio::use_future).get().IgnoreError();
  ASSERT_TRUE(node.async_shut_down(asio::use_future).get().ok());
}

struct Throws {
  using Result = int;
  [[nodiscard]] Deposit entry() const { return {1}; }
  static int project(const Account::Outcome& /*total*/) { throw std::runtime_error("no"); }
};

TEST_F(ClientTest, ACommandThatThrowsEndsItsOwnAppendOnly) {
  Client<Account> client(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  const auto told = client.async_append(Throws{}, asio::use_future).get();
  EXPECT_EQ(kind_of_error(told.status()), AppendErrorKind::kAlreadyApplied);
  EXPECT_EQ(client.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 2);
}

struct NoEntry {
  using Result = int;
  [[nodiscard]] Deposit entry() const { throw std::runtime_error("no"); }
  static int project(const Account::Outcome& /*total*/) { return 0; }
};

// A caller may look at the fate of whatever failed.
TEST_F(ClientTest, WhatCannotBeAppendedHasAFateToo) {
  Client<Account> client(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  Client<Account> lost(threads_.io, {.nodes = {"nowhere"}, .cluster = "accounts"});
  for (const absl::Status& status :
       {client.async_append(NoEntry{}, asio::use_future).get().status(),
        lost.async_append(Deposit{1}, asio::use_future).get().status(),
        cluster_.nodes[0]->async_append(NoEntry{}, asio::use_future).get().status()}) {
    const std::optional<AppendError> error = append_error(status);
    ASSERT_TRUE(error.has_value()) << status;
    EXPECT_EQ(error->fate, Fate::kDidNotHappen) << status;
    EXPECT_EQ(status.code(), absl::StatusCode::kInvalidArgument) << status;
  }
}

TEST_F(ClientTest, ATooLongRequestIsRefusedAndTheOthersGoOn) {
  // Enough for a query, and too little for an entry.
  ClientPort narrow(*cluster_.nodes[0], {.request_bytes_max = 38});
  ASSERT_TRUE(narrow.listen("127.0.0.1:0").ok());
  Client<Account> client(threads_.io, {.nodes = {narrow.address()}, .cluster = "accounts"});
  const auto told = client.async_append(Deposit{1}, asio::use_future).get();
  EXPECT_EQ(kind_of_error(told.status()), AppendErrorKind::kTooLarge);
  EXPECT_NE(told.status().message().find("request_bytes_max"), std::string::npos);
  EXPECT_EQ(client.async_ask(AtLeast{1}, asio::use_future).get().value_or(true), false);
}

// Otherwise a program whose node has stopped would never end.
TEST(ClientPort, ClosesWithItsNode) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  const auto node = make_node(threads.io, NodeId(1), members, memory());
  ASSERT_TRUE(node->async_start(asio::use_future).get().ok());
  ClientPort port(*node);
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  ASSERT_TRUE(node->async_shut_down(asio::use_future).get().ok());
  threads.finish();  // Returns, since nothing is left to do.
}

TEST(Client, NamesWhatIsWrongWithItsOptions) {
  Threads threads;
  for (const std::vector<std::string>& nodes : {std::vector<std::string>{}, {"nowhere"}}) {
    Client<Account> client(threads.io, {.nodes = nodes, .cluster = "accounts"});
    const auto told = client.async_append(Deposit{1}, asio::use_future).get();
    EXPECT_EQ(told.status().code(), absl::StatusCode::kInvalidArgument);
    EXPECT_NE(told.status().message().find("ClientOptions::nodes"), std::string::npos);
  }
}

asio::awaitable<void> wait_in_an_append(asio::io_context& io, std::shared_ptr<int> /*held*/) {
  const ClientOptions options{.nodes = {"127.0.0.1:1"}, .cluster = "accounts"};
  Client<Account> client(io, options);
  const Deposit deposit{1};
  (void)co_await client.async_append(deposit, asio::use_awaitable);
}

// The coroutine owns the client, and the client has the handler that owns the coroutine.
TEST(Client, ACoroutineThatWaitsInACallEndsWithItsContext) {
  const auto held = std::make_shared<int>();
  {
    asio::io_context io;
    asio::co_spawn(io, wait_in_an_append(io, held), asio::detached);
    io.poll();
    EXPECT_GT(held.use_count(), 1);
  }
  EXPECT_EQ(held.use_count(), 1);
}

// Nothing is left to do between two requests, so that a program may end.
TEST_F(ClientTest, KeepsNoContextAtWorkWhileNothingIsAsked) {
  asio::io_context io;
  Client<Account> client(io, {.nodes = addresses_, .cluster = "accounts"});
  for (std::int64_t expected = 1; expected <= 2; ++expected) {
    std::int64_t total = 0;
    client.async_append(Deposit{1},
                        [&](absl::StatusOr<std::int64_t> told) { total = told.value_or(-1); });
    io.restart();
    io.run();
    EXPECT_EQ(total, expected);
  }
}

TEST_F(ClientTest, APortEndsWhatSpeaksOtherwise) {
  asio::io_context io;
  for (const std::string& said :
       {std::string("GET / HTTP/1.1\r\n\r\n"), std::string("\0synod\0\1\xff\xff\xff\xff____", 16),
        std::string("\0synod\0\1\1\0\0\0\0\0\0\0x", 17)}) {
    asio::ip::tcp::socket stranger(io);
    const std::string port = addresses_[0].substr(addresses_[0].rfind(':') + 1);
    stranger.connect(
        {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(port))});
    asio::write(stranger, asio::buffer(said));
    char answer = 0;
    asio::error_code error;
    (void)stranger.read_some(asio::buffer(&answer, 1), error);
    EXPECT_TRUE(error);
  }
}

}  // namespace
}  // namespace synod::test

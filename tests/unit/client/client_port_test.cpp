// What clients can make a port hold.
#include <synod/client_port.hpp>

#include <netinet/tcp.h>
#include <sys/resource.h>

#include <gtest/gtest.h>

#include "client/client_link.hpp"
#include "requests/client_messages.hpp"
#include "unit/host/tcp/tcp_test_support.hpp"

namespace synod::test {
namespace {

// Notes the sizes of queries, and leaves the answers to the test.
class SilentService final : public ClientService {
 public:
  SilentService(std::vector<std::size_t>& sizes, std::vector<Done>& answers,
                RefusalCounts& refusals)
      : sizes_(sizes), answers_(answers), refusals_(refusals) {}

  const std::string& name() const override { return name_; }
  ClusterId cluster() const override { return kCluster; }
  void open_session(SessionOptions, absl::AnyInvocable<void(absl::StatusOr<SessionId>)>) override {}
  void end_session(SessionId, const Caller&, absl::AnyInvocable<void(absl::Status)>) override {}
  void append(const Payload&, AppendOptions, Done) override {}
  void on_refused(RefusalReason reason, std::string /*text*/) override { ++refusals_[reason]; }
  void ask(const Payload& query, ReadOptions options, Done done) override {
    EXPECT_EQ(options.timeout, std::chrono::minutes(1)) << "the client asked for an hour";
    sizes_.push_back(query.size());
    answers_.push_back(std::move(done));
  }

 private:
  std::string name_ = "test";
  std::vector<std::size_t>& sizes_;
  std::vector<Done>& answers_;
  RefusalCounts& refusals_;
};

class ClientPortTest : public ::testing::Test {
 protected:
  using Socket = asio::ip::tcp::socket;

  void open(const ClientPortOptions& options) {
    port_.emplace(io_.get_executor(), std::make_unique<SilentService>(sizes_, answers_, refusals_),
                  options);
    ASSERT_TRUE(port_->listen("127.0.0.1:0").ok());
  }
  // Connects, and sends a query of `size` bytes without its last `missing` ones.
  Socket ask(std::size_t size, std::size_t missing = 0) {
    const std::string address = port_->address();
    const auto number =
        static_cast<std::uint16_t>(std::stoi(address.substr(address.find(':') + 1)));
    Socket socket(io_);
    socket.connect({asio::ip::address_v4::loopback(), number});
    socket.set_option(asio::ip::tcp::no_delay(true));
    client_detail::Request request;
    request.within = std::chrono::hours(1);
    request.what = client_detail::AskRequest{false, Payload::copy_of(std::string(size, 'x'))};
    const Bytes frame = client_detail::frame_of(request);
    asio::write(socket, asio::buffer(client_detail::kGreeting));
    asio::write(socket, asio::buffer(frame, frame.size() - missing));
    socket.non_blocking(true);
    return socket;
  }
  static bool is_closed(Socket& socket) {
    char byte = 0;
    asio::error_code error;
    socket.read_some(asio::buffer(&byte, 1), error);
    return error != asio::error::would_block;
  }
  // The answer that comes next.
  client_detail::Answer answer_on(Socket& socket) {
    Bytes bytes(client_detail::kFrameHeadBytes);
    EXPECT_TRUE(run_until(io_, [&] { return socket.available() >= bytes.size(); }));
    asio::read(socket, asio::buffer(bytes));
    bytes.resize(client_detail::decode_head(bytes).bytes);
    asio::read(socket, asio::buffer(bytes));
    client_detail::Answer answer;
    EXPECT_TRUE(client_detail::decode(bytes, answer));
    return answer;
  }
  [[nodiscard]] bool serves(std::size_t count) {
    return run_until(io_, [&] { return sizes_.size() == count; });
  }

  std::vector<std::size_t> sizes_;
  std::vector<ClientService::Done> answers_;
  RefusalCounts refusals_;
  asio::io_context io_;
  std::optional<ClientPort> port_;
};

TEST_F(ClientPortTest, LargeRequestsTakeTurns) {
  open({.large_requests_max = 1, .large_request_timeout = std::chrono::hours(1)});
  std::vector<Socket> clients;
  for (int i = 0; i < 10; ++i) clients.push_back(ask(60'000));
  EXPECT_TRUE(serves(10));
}

TEST_F(ClientPortTest, IncompleteRequestsBeyondTheLimitAreClosed) {
  open({.large_requests_max = 2, .large_request_timeout = Duration::zero()});
  std::vector<Socket> clients;
  for (int i = 0; i < 10; ++i) clients.push_back(ask(40'000, 1));
  EXPECT_TRUE(run_until(io_, [&] { return std::ranges::count_if(clients, is_closed) == 8; }));
  const Socket small = ask(10);
  EXPECT_TRUE(serves(1));
}

TEST_F(ClientPortTest, RequestsOfClientsThatLeftStillCount) {
  open({.busy_bytes_max = 2500});
  for (std::size_t count = 1; count <= 3; ++count) {
    const Socket leaving = ask(1000);
    ASSERT_TRUE(serves(count));
  }
  const Socket refused = ask(1000);
  ASSERT_TRUE(run_until(io_, [&] { return refused.available() > 0; }));
  const Socket small = ask(10);
  ASSERT_TRUE(serves(4));
  EXPECT_EQ(sizes_.back(), 10u);
  EXPECT_EQ(refusals_[RefusalReason::kOverloaded], 1u);
}

// With TCP_USER_TIMEOUT, the kernel would end a steady reader whose window is often closed.
TEST_F(ClientPortTest, GivesTheKernelNoTimeLimitForASlowReader) {
  open({});
  asio::ip::tcp::acceptor acceptor(io_, {asio::ip::address_v4::loopback(), 0});
  Socket client(io_);
  client.connect(acceptor.local_endpoint());
  Socket accepted = acceptor.accept();
  const int descriptor = accepted.native_handle();
  port_->serve(std::move(accepted));
  client_detail::Request request;
  request.within = std::chrono::hours(1);
  request.what = client_detail::AskRequest();
  asio::write(client, asio::buffer(client_detail::kGreeting));
  asio::write(client, asio::buffer(client_detail::frame_of(request)));
  ASSERT_TRUE(serves(1));
  int milliseconds = -1;
  socklen_t size = sizeof(milliseconds);
  ASSERT_EQ(getsockopt(descriptor, IPPROTO_TCP, TCP_USER_TIMEOUT, &milliseconds, &size), 0);
  EXPECT_EQ(milliseconds, 0);
}

TEST_F(ClientPortTest, LeavesHalfOfTheDescriptorsToTheNode) {
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit low{100, usual.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &low), 0);
  open({});
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
  std::vector<Socket> clients;
  for (int i = 0; i < 60; ++i) clients.push_back(ask(10, 1));
  EXPECT_TRUE(run_until(io_, [&] { return std::ranges::count_if(clients, is_closed) == 10; }));
}

TEST_F(ClientPortTest, RefusesAClientIfAllOthersAreBusy) {
  open({.clients_max = 1});
  Socket first = ask(10);
  ASSERT_TRUE(serves(1));
  Socket second = ask(20);
  EXPECT_EQ(answer_on(second).number, client_detail::kFullNumber);
  EXPECT_TRUE(run_until(io_, [&] { return is_closed(second); }));
  EXPECT_FALSE(is_closed(first));
  EXPECT_EQ(refusals_[RefusalReason::kFull], 1u);
  EXPECT_EQ(sizes_, std::vector<std::size_t>{10});
}

}  // namespace
}  // namespace synod::test

#include <synod/listener.hpp>

#include <stdlib.h>
#include <sys/fsuid.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <asio/post.hpp>

namespace synod::listener_test {
namespace {

using asio::ip::tcp;
using Unix = asio::local::stream_protocol;
using ::testing::HasSubstr;

tcp::endpoint endpoint_of(int descriptor) {
  tcp::endpoint endpoint;
  auto size = static_cast<socklen_t>(endpoint.capacity());
  return getsockname(descriptor, endpoint.data(), &size) == 0 ? endpoint : tcp::endpoint();
}

// Makes each accept fail until ::listen() is called for the returned descriptor. A real lack of
// descriptors would break UndefinedBehaviorSanitizer, which needs a pipe to check a type.
int make_accepts_fail(const TcpListener& listener) {
  int descriptor = 0;
  while (descriptor < 65'536 && endpoint_of(descriptor) != listener.endpoint()) ++descriptor;
  EXPECT_EQ(shutdown(descriptor, SHUT_RD), 0);
  return descriptor;
}

class TcpListenerTest : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_EQ(listener_.listen("127.0.0.1:0"), absl::OkStatus()); }

  tcp::socket call() {
    tcp::socket caller(io_);
    caller.connect(listener_.endpoint());
    return caller;
  }

  asio::io_context io_;
  TcpListener listener_{io_.get_executor()};
};

TEST_F(TcpListenerTest, AnEmptyHostShowsACallerOverIpv4AsSuch) {
  TcpListener wide(io_.get_executor(), Callers::kAnyone);
  ASSERT_EQ(wide.listen(":0"), absl::OkStatus());
  tcp::socket caller(io_);
  caller.connect({asio::ip::address_v4::loopback(), wide.endpoint().port()});
  std::string seen;
  wide.start([&](const tcp::socket& socket) { seen = address_text(socket.remote_endpoint()); });
  while (seen.empty()) io_.run_one();
  EXPECT_EQ(seen, "127.0.0.1:" + std::to_string(caller.local_endpoint().port()));
}

TEST_F(TcpListenerTest, RefusesAnAddressBeyondLoopback) {
  listener_.close();
  for (const char* const address : {":0", "0.0.0.0:0"}) {
    const absl::Status status = listener_.listen(address);
    EXPECT_EQ(status.code(), absl::StatusCode::kPermissionDenied) << address;
    EXPECT_EQ(status.message(), refusal_to_listen(address));
    EXPECT_FALSE(listener_.is_open());
  }
  for (const char* const address : {"127.0.0.2:0", "[::1]:0", "[::ffff:127.0.0.1]:0"})
    EXPECT_EQ(refusal_to_listen(address), "") << address;
}

TEST_F(TcpListenerTest, DropsACallerThatHasClosedButNotOneThatHasOnlyFinishedSending) {
  call().close();
  tcp::socket finished = call();
  finished.shutdown(tcp::socket::shutdown_send);
  listener_.start(
      [&](tcp::socket socket) {
        EXPECT_EQ(socket.remote_endpoint(), finished.local_endpoint());
        EXPECT_EQ(refusal_of_caller(socket.native_handle()), "");
        listener_.close();
      },
      nullptr, [](const std::string& why) { ADD_FAILURE() << why; });
  io_.run();
}

TEST_F(TcpListenerTest, RefusesAnotherUserInEachFamily) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can make a socket for another user";
  for (const char* const address : {"127.0.0.1:0", "[::1]:0", "[::ffff:127.0.0.1]:0"}) {
    listener_.close();
    if (!listener_.listen(address).ok()) continue;  // The machine may lack IPv6.
    ::setfsuid(4711);
    const tcp::socket caller = call();
    if (::setfsuid(0) != 4711) GTEST_SKIP() << "this user namespace has only one user";
    std::string verdict;
    listener_.start([&](tcp::socket) { verdict = "accepted"; }, nullptr,
                    [&](const std::string& why) { verdict = why; });
    while (verdict.empty()) io_.run_one();
    EXPECT_THAT(verdict, HasSubstr("it runs as user 4711")) << address;
  }
}

TEST_F(TcpListenerTest, AcceptsCallersThatCameBeforeAndAfterTheStart) {
  std::vector<tcp::socket> callers;
  std::vector<tcp::socket> accepted;
  callers.push_back(call());
  listener_.start([&](tcp::socket socket) {
    accepted.push_back(std::move(socket));
    if (accepted.size() == 2) return listener_.close();
    callers.push_back(call());
  });
  EXPECT_TRUE(accepted.empty()) << "never inside the call";
  io_.run();
  ASSERT_EQ(accepted.size(), 2u);
  EXPECT_EQ(accepted[0].remote_endpoint(), callers[0].local_endpoint());
  EXPECT_EQ(accepted[1].remote_endpoint(), callers[1].local_endpoint());
}

TEST_F(TcpListenerTest, GoesOnAfterAnException) {
  const tcp::socket first = call();
  const tcp::socket second = call();
  int accepted = 0;
  listener_.start([&](tcp::socket /*socket*/) {
    if (++accepted == 1) throw std::runtime_error("the program's own");
    listener_.close();
  });
  EXPECT_THROW(io_.run(), std::runtime_error);
  io_.run();
  EXPECT_EQ(accepted, 2);
}

TEST_F(TcpListenerTest, SaysThatAnAddressIsInUseAndCanTryAnother) {
  TcpListener second(io_.get_executor());
  const absl::Status status = second.listen(address_text(listener_.endpoint()));
  EXPECT_EQ(status.code(), absl::StatusCode::kUnavailable);
  EXPECT_EQ(status.message(), "Address already in use");
  EXPECT_FALSE(second.is_open());
  EXPECT_EQ(second.listen("127.0.0.1:0"), absl::OkStatus());
}

TEST_F(TcpListenerTest, RefusesAMalformedAddress) {
  listener_.close();
  for (const char* const address : {"", "127.0.0.1", "127.0.0.1:65536", "::1:80"}) {
    EXPECT_EQ(listener_.listen(address).code(), absl::StatusCode::kInvalidArgument) << address;
  }
}

TEST_F(TcpListenerTest, TakesAnyHostInBrackets) {
  listener_.close();
  EXPECT_EQ(listener_.listen("[127.0.0.1]:0"), absl::OkStatus());
  EXPECT_EQ(listener_.endpoint().address().to_string(), "127.0.0.1");
}

TEST_F(TcpListenerTest, KeepsItsAddressIfItIsToldToListenAgain) {
  const tcp::endpoint first = listener_.endpoint();
  EXPECT_EQ(listener_.listen("127.0.0.1:0").code(), absl::StatusCode::kFailedPrecondition);
  EXPECT_TRUE(listener_.is_open());
  EXPECT_EQ(listener_.endpoint(), first);
}

TEST_F(TcpListenerTest, FreesItsAddressAtOnceAlthoughAConnectionStays) {
  const tcp::socket caller = call();
  std::optional<tcp::socket> accepted;
  listener_.start([&](tcp::socket socket) { accepted = std::move(socket); });
  while (!accepted.has_value()) io_.run_one();
  listener_.close();
  EXPECT_EQ(listener_.listen(address_text(listener_.endpoint())), absl::OkStatus());
}

TEST_F(TcpListenerTest, DeliversNothingAfterItClosedEvenIfItListensAgain) {
  const tcp::socket caller = call();
  int calls = 0;
  listener_.start([&](tcp::socket) { ++calls; }, [&] { ++calls; });
  listener_.close();
  ASSERT_EQ(listener_.listen("127.0.0.1:0"), absl::OkStatus());
  io_.run();
  EXPECT_EQ(calls, 0);
}

TEST_F(TcpListenerTest, DoesNotStartAfterItClosed) {
  listener_.close();
  listener_.start([](tcp::socket) {});
  EXPECT_EQ(io_.run(), 0u);
}

TEST_F(TcpListenerTest, MayBeDestroyedByItsOwnFunction) {
  auto own = std::make_unique<TcpListener>(io_.get_executor());
  ASSERT_EQ(own->listen("127.0.0.1:0"), absl::OkStatus());
  tcp::socket caller(io_);
  caller.connect(own->endpoint());
  own->start([&](tcp::socket) { own.reset(); });
  io_.run();
  EXPECT_EQ(own, nullptr);
}

TEST_F(TcpListenerTest, PausesAfterEachFailureAndThenAccepts) {
  const int descriptor = make_accepts_fail(listener_);
  tcp::socket caller(io_);
  int shortages = 0;
  int accepted = 0;
  const auto began = std::chrono::steady_clock::now();
  listener_.start(
      [&](tcp::socket) {
        ++accepted;
        listener_.close();
      },
      [&] {
        if (++shortages != 2) return;
        ASSERT_EQ(::listen(descriptor, 1), 0);
        caller.connect(endpoint_of(descriptor));
      });
  io_.run();
  EXPECT_EQ(shortages, 2);
  EXPECT_EQ(accepted, 1);
  EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(100));
}

TEST_F(TcpListenerTest, ClosesDuringAPause) {
  make_accepts_fail(listener_);
  int accepted = 0;
  listener_.start([&](tcp::socket) { ++accepted; },
                  [this] { asio::post(io_, [this] { listener_.close(); }); });
  while (listener_.is_open()) io_.run_one();
  io_.poll();
  EXPECT_TRUE(io_.stopped()) << "no work is left";
  EXPECT_EQ(accepted, 0);
}

TEST(TcpListenerLife, EndsWithItsContextIfItsFunctionOwnsIt) {
  std::weak_ptr<TcpListener> watched;
  {
    asio::io_context io;
    const auto listener = std::make_shared<TcpListener>(io.get_executor());
    ASSERT_EQ(listener->listen("127.0.0.1:0"), absl::OkStatus());
    listener->start([listener](tcp::socket) { listener->close(); });
    watched = listener;
  }
  EXPECT_TRUE(watched.expired());
}

TEST(AddressText, PutsAnIpv6AddressInBrackets) {
  EXPECT_EQ(address_text({asio::ip::address_v4::loopback(), 80}), "127.0.0.1:80");
  EXPECT_EQ(address_text({asio::ip::address_v6::loopback(), 80}), "[::1]:80");
}

class UnixListenerTest : public ::testing::Test {
 protected:
  UnixListenerTest() {
    EXPECT_NE(mkdtemp(directory_.data()), nullptr);
    path_ = directory_ + "/socket";
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  std::string directory_ = ::testing::TempDir() + "synod-listener-XXXXXX";
  std::string path_;
  asio::io_context io_;
  UnixListener listener_{io_.get_executor()};
};

TEST_F(UnixListenerTest, AcceptsAtAPrivateFileAndRemovesIt) {
  using std::filesystem::perms;
  ASSERT_EQ(listener_.listen(path_), absl::OkStatus());
  EXPECT_EQ(std::filesystem::status(path_).permissions(), perms::owner_read | perms::owner_write);
  Unix::socket caller(io_);
  caller.connect(listener_.endpoint());
  listener_.start([this](Unix::socket) { listener_.close(); });
  io_.run();
  EXPECT_FALSE(std::filesystem::exists(path_));
}

TEST_F(UnixListenerTest, ReplacesAnAbandonedSocket) {
  Unix::acceptor(io_, Unix::endpoint(path_)).close();
  ASSERT_TRUE(std::filesystem::is_socket(path_));
  EXPECT_EQ(listener_.listen(path_), absl::OkStatus());
}

TEST_F(UnixListenerTest, LeavesTheSocketOfAnotherListener) {
  const Unix::acceptor other(io_, Unix::endpoint(path_));
  EXPECT_THAT(listener_.listen(path_).ToString(), HasSubstr("another process listens there"));
  listener_.close();
  EXPECT_TRUE(std::filesystem::is_socket(path_));
}

TEST_F(UnixListenerTest, LeavesAFileThatIsNoSocket) {
  std::ofstream(path_) << "kept";
  EXPECT_EQ(listener_.listen(path_).code(), absl::StatusCode::kUnavailable);
  listener_.close();
  EXPECT_TRUE(std::filesystem::is_regular_file(path_));
}

TEST_F(UnixListenerTest, RefusesAPathThatDoesNotFit) {
  EXPECT_EQ(listener_.listen("").code(), absl::StatusCode::kInvalidArgument);
  EXPECT_EQ(listener_.listen(path_ + std::string(107, 'x')).code(),
            absl::StatusCode::kInvalidArgument);
}

}  // namespace
}  // namespace synod::listener_test

// Names need a name server: tests/integration/machines_test.py has those cases.
#include <synod/destinations.hpp>

#include <fcntl.h>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <synod/listener.hpp>
#include <synod/tcp_communicator.hpp>

namespace synod {
namespace {

TEST(Destinations, GoesRoundTheListAndSaysWhatIsWrongWithAnAddress) {
  Destinations list({"127.0.0.1:1", "no port", "[::1]:2"});
  EXPECT_EQ(address_text(list.wait_for_current().value()), "127.0.0.1:1");
  EXPECT_FALSE(list.pass());
  EXPECT_EQ(list.wait_for_current().status().code(), absl::StatusCode::kInvalidArgument);
  EXPECT_EQ(list.text(), "no port");
  EXPECT_FALSE(list.pass());
  EXPECT_EQ(address_text(list.wait_for_current().value()), "[::1]:2");
  EXPECT_TRUE(list.pass());
  EXPECT_EQ(list.index(), 0U);
}

TEST(OpenSocket, IsClosedOnExec) {
  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  ASSERT_FALSE(open_socket(socket, asio::ip::tcp::v4()));
  EXPECT_EQ(::fcntl(socket.native_handle(), F_GETFD), FD_CLOEXEC);
}

TEST(TcpListenOption, ReplacesTheAddressThatOthersDial) {
  asio::io_context io;
  TcpCommunicator node(Strand(io.get_executor()), "198.51.100.1:7101", {.listen = "127.0.0.1:0"});
  ASSERT_TRUE(node.listen().ok());
  EXPECT_EQ(node.status().listens_at, "127.0.0.1:" + std::to_string(node.port()));
}

}  // namespace
}  // namespace synod

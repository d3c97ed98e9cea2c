// Clients and their users over TLS.
#include <gmock/gmock.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "integration/accounts.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::test {
namespace {

using ::testing::HasSubstr;

class ClientTlsTest : public ::testing::Test {
 protected:
  ClientTlsTest() {
    EXPECT_TRUE(node_.async_start(asio::use_future).get().ok());
    EXPECT_TRUE(port_.listen("127.0.0.1:0").ok());
  }
  ClientOptions as(const std::string& user) {
    return {.nodes = {port_.address()}, .tls = authority_.user(user)};
  }

  TestAuthority authority_{"accounts"};
  Threads threads_;
  const std::shared_ptr<Tls> own_ = authority_.node(1);
  const std::vector<Member> members_ = members_on_free_ports(1);
  AccountNode node_{threads_.io, options_of(NodeId(1), members_), tls(members_[0].address, own_),
                    memory()};
  ClientPort port_{node_,
                   {.clients_max = 8,
                    .tls = own_,
                    .users = {{{"ann", Access::kReadWrite}, {"bob", Access::kRead}}}}};
};

TEST_F(ClientTlsTest, EachUserHasTheListedAccess) {
  Client<Account> ann(threads_.io, as("ann")), bob(threads_.io, as("bob"));
  std::vector<std::future<absl::StatusOr<std::int64_t>>> totals;
  for (int i = 0; i < 1000; ++i) totals.push_back(ann.async_append(Deposit{1}, asio::use_future));
  for (auto& total : totals) ASSERT_TRUE(total.get().ok());
  EXPECT_TRUE(
      absl::IsPermissionDenied(bob.async_append(Deposit{1}, asio::use_future).get().status()));
  EXPECT_TRUE(bob.async_ask(AtLeast{1000}, asio::use_future).get().value());
  EXPECT_FALSE(bob.async_ask(AtLeast{1001}, asio::use_future).get().value());
}

TEST_F(ClientTlsTest, SilentCallersDisplaceOnlyEachOther) {
  const auto was_dropped = std::make_shared<std::atomic<bool>>(false);
  ClientOptions options = as("ann");
  options.trace = [was_dropped](const std::string& line) {
    if (line.find("closed the connection") != line.npos) *was_dropped = true;
  };
  Client<Account> ann(threads_.io, options);
  ASSERT_TRUE(ann.async_append(Deposit{1}, asio::use_future).get().ok());
  const auto port = static_cast<std::uint16_t>(std::stoi(port_.address().substr(10)));
  std::vector<asio::ip::tcp::socket> callers;
  for (int i = 0; i < 20; ++i)
    callers.emplace_back(threads_.io).connect({asio::ip::address_v4::loopback(), port});
  char byte = 0;
  asio::error_code closed;
  callers.front().read_some(asio::buffer(&byte, 1), closed);
  EXPECT_EQ(closed, asio::error::eof);
  EXPECT_EQ(ann.async_append(Deposit{1}, asio::use_future).get().value(), 2);
  EXPECT_FALSE(*was_dropped);
}

TEST_F(ClientTlsTest, AClientGivesUpAHandshakeThatHangs) {
  asio::io_context io;
  const asio::ip::tcp::acceptor silent(io, {asio::ip::address_v4::loopback(), 0});
  ClientOptions options = as("ann");
  options.nodes = {"127.0.0.1:" + std::to_string(silent.local_endpoint().port())};
  options.timeout = std::chrono::milliseconds(20);
  options.patience = std::chrono::milliseconds(100);
  Client<Account> ann(io, options);
  auto answer = ann.async_ask(AtLeast{1}, asio::use_future);
  io.run();
  EXPECT_TRUE(absl::IsDeadlineExceeded(answer.get().status()));
}

TEST_F(ClientTlsTest, APlainPortMustBeAskedForByName) {
  EXPECT_THAT(ClientPort(node_).listen("127.0.0.1:0").ToString(), HasSubstr("allow_plain"));
  EXPECT_TRUE(ClientPort(node_, {.allow_plain = true}).listen("127.0.0.1:0").ok());
}

TEST_F(ClientTlsTest, APortThatAllowsBothKindsStillChecksItsUsers) {
  ClientPort both(node_,
                  {.tls = own_, .users = Users{{"bob", Access::kRead}}, .allow_plain = true});
  ASSERT_TRUE(both.listen("127.0.0.1:0").ok());
  ClientOptions options = as("bob");
  options.nodes = {both.address()};
  Client<Account> bob(threads_.io, options);
  options.tls = nullptr;
  options.cluster = "accounts";
  Client<Account> plain(threads_.io, options);
  EXPECT_EQ(plain.async_append(Deposit{1}, asio::use_future).get().value(), 1);
  EXPECT_TRUE(bob.async_ask(AtLeast{1}, asio::use_future).get().value());
  EXPECT_TRUE(
      absl::IsPermissionDenied(bob.async_append(Deposit{1}, asio::use_future).get().status()));
}

TEST_F(ClientTlsTest, ANodeDoesNotStartWithTheCertificateOfAnother) {
  const std::vector<Member> members = members_on_free_ports(2);
  AccountNode other(threads_.io, options_of(NodeId(2), members), tls(members[1].address, own_),
                    memory());
  EXPECT_THAT(other.async_start(asio::use_future).get().ToString(), HasSubstr("names node 1"));
}

}  // namespace
}  // namespace synod::test

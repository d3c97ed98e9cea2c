// The rights of users at the port of a host.
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include "client/client_link.hpp"
#include "host/tcp/tcp_address.hpp"
#include "unit/groups/client/served_hosts.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::groups::test {
namespace {

// A base, so that the certificates outlive the hosts.
struct ShopAuthority {
  synod::test::TestAuthority authority{"shop"};
};

class GroupUsersTest : protected ShopAuthority, public ServedHosts {
 protected:
  GroupUsersTest() {
    adjust_ = [this](std::uint64_t id, GroupPortOptions& options) {
      options.port.tls = authority.node(id);
      options.port.users = {
          {{"root", Access::kAdmin}, {"ann", Access::kReadWrite}, {"bob", Access::kRead}}};
      options.clients_change_groups = true;  // The list of users overrules it.
      if (id != 2) return;
      options.administer = [](const std::string& line, auto done) {
        done("ok " + line.substr(0, 6));
      };
    };
    start_all();
  }
  ClientOptions as(const std::string& user) {
    ClientOptions options = client_options();
    options.tls = authority.user(user);
    return options;
  }
  // As `synod --connect` does it.
  std::string administer(std::uint64_t id, const std::string& line) {
    asio::io_context io;
    tcp_detail::Socket socket(Strand(io.get_executor()));
    socket.connect(*tcp_detail::numeric_endpoint(*tcp_detail::parse_address(address(id))));
    const auto stream = std::make_shared<tcp_detail::Stream>(std::move(socket));
    const auto finish = [&io] {
      io.run();
      io.restart();
    };
    const auto ignore = [](const asio::error_code& /*error*/, std::size_t /*bytes*/) {};
    const std::shared_ptr<Tls> root = authority.user("root");
    stream->secure(root->begin(TlsRole::kDialsAdmin), 4096,
                   [](const asio::error_code& /*error*/) {});
    finish();
    std::string greeting;
    asio::async_read_until(*stream, asio::dynamic_buffer(greeting), '\n', ignore);
    finish();
    std::string answer;
    asio::async_write(*stream, std::vector<asio::const_buffer>{asio::buffer(line)}, ignore);
    asio::async_read_until(*stream, asio::dynamic_buffer(answer), '\n', ignore);
    finish();
    return answer;
  }
};

TEST_F(GroupUsersTest, EachUserHasTheListedAccessInAllGroups) {
  GroupClient root(executor(), as("root"));
  const GroupClient bob(executor(), as("bob"));
  const GroupClient eve(executor(), as("eve"));
  GroupClient& ann = connect(as("ann"));
  EXPECT_TRUE(
      absl::IsPermissionDenied(ann.async_create(GroupId(7), plan({2, 3}), asio::use_future).get()));
  ASSERT_EQ(root.async_create(GroupId(7), plan({2, 3}), asio::use_future).get(), absl::OkStatus());
  EXPECT_EQ(deposit(ann, 7).get().value(), 1);
  EXPECT_TRUE(bob.group<Account>(GroupId(7)).async_ask(AtLeast{1}, asio::use_future).get().value());
  EXPECT_THAT(message_of(deposit(bob, 7).get().status()), HasSubstr("may only read"));
  const absl::Status unlisted = deposit(eve, 7).get().status();
  EXPECT_TRUE(absl::IsPermissionDenied(unlisted)) << unlisted;
}

TEST_F(GroupUsersTest, AnAdministratorReachesGroupZeroOrTheHook) {
  EXPECT_THAT(administer(1, "help\n"), ::testing::StartsWith("ok commands: "));
  EXPECT_EQ(administer(2, "groups\n"), "ok groups\n");
}

}  // namespace
}  // namespace synod::groups::test

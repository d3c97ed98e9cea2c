// Nodes over TLS. tests/integration/tls_test.py adds peers that Synod itself cannot play.
#include <gmock/gmock.h>

#include "unit/host/tcp/tcp_test_support.hpp"
#include "unit/host/tcp/tcp_world.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::test {
namespace {

using synod::testing::CommunicatorContract;
using ::testing::HasSubstr;

class TlsWorld final : public TcpWorld {
  TcpOptions options_for(NodeId id) override { return {.tls = authority_.node(id.value())}; }
  TestAuthority authority_;
};
INSTANTIATE_TEST_SUITE_P(Tls, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<TlsWorld>(); }));

class TlsCommunicatorTest : public ::testing::Test {
 protected:
  void expect_refusal(const TcpEnd& at, RefusalReason reason, const std::string& text) {
    ASSERT_TRUE(run_until(io_, [&] { return !at.warnings().empty(); }));
    EXPECT_THAT(at.warnings().front(), HasSubstr(text));
    EXPECT_THAT(at.warnings().front(), HasSubstr("127.0.0.1"));
    EXPECT_GT(at.stats().refusals[reason], 0u);
    EXPECT_EQ(at.stats().handshakes_completed, 0u);
  }

  asio::io_context io_;
  TestAuthority authority_;
  TcpEnd one_{io_, 1, {.tls = authority_.node(1)}};
};

TEST_F(TlsCommunicatorTest, CarriesMoreThanTheSocketTakesAtOnce) {
  TcpEnd two(io_, 2, {.tls = authority_.node(2)});
  two.reach({&one_});
  ASSERT_TRUE(run_until(io_, [&] { return two.is_connected(1); }));
  const Message large = protocol::Note{"n", Payload::copy_of(std::string(50'000, 'x'))};
  two.send({NodeId(1)}, {protocol::Note{"it passes the queue", {}}});
  for (int turn = 1; turn < 400; ++turn) two.send({NodeId(1)}, {large});
  EXPECT_GT(two.communicator().status().peers.at(0).queued, 0u);
  ASSERT_TRUE(run_until(io_, [&] { return one_.received().size() == 400; }));
  EXPECT_EQ(two.communicator().status().peers.at(0).sent, one_.stats().bytes_received);
  EXPECT_EQ(one_.stats().closed, 0u);
}

TEST_F(TlsCommunicatorTest, RefusesACallerWithTheCertificateOfAnotherNode) {
  TcpEnd two(io_, 2, {.tls = authority_.node(3)});
  two.reach({&one_});
  expect_refusal(one_, RefusalReason::kWrongName, "calls itself node 2");
}

TEST_F(TlsCommunicatorTest, RefusesAnAddressWithTheCertificateOfAnotherNode) {
  TcpEnd two(io_, 2, {.tls = authority_.node(3)});
  one_.reach({&two});
  expect_refusal(one_, RefusalReason::kWrongName, "names node 3");
  EXPECT_EQ(two.stats().handshakes_completed, 0u);
}

TEST_F(TlsCommunicatorTest, RefusesAUser) {
  TcpEnd two(io_, 2, {.tls = authority_.user("2")});
  two.reach({&one_});
  expect_refusal(one_, RefusalReason::kWrongName, "client port");
  expect_refusal(two, RefusalReason::kByPeer, "refuses the name");
}

TEST_F(TlsCommunicatorTest, RefusesAnotherClusterOfTheSameAuthority) {
  TcpEnd two(io_, 2, {.tls = load_tls(authority_.issue({"other", NodeId(2)})).value()});
  one_.reach({&two});
  expect_refusal(one_, RefusalReason::kWrongName, "cluster \"other\"");
}

TEST_F(TlsCommunicatorTest, RefusesAnotherAuthority) {
  const TestAuthority foreign;
  TcpEnd two(io_, 2, {.tls = foreign.node(2)});
  one_.reach({&two});
  expect_refusal(one_, RefusalReason::kForeignCertificate, "not from a trusted authority");
  expect_refusal(two, RefusalReason::kByPeer, "does not trust");
}

TEST_F(TlsCommunicatorTest, NeverFallsBackToPlainTcp) {
  TcpEnd two(io_, 2);
  one_.reach({&two});
  two.reach({&one_});
  expect_refusal(one_, RefusalReason::kStranger, "configure TLS on both sides");
  expect_refusal(two, RefusalReason::kStranger, "it uses TLS, and this node does not");
}

}  // namespace
}  // namespace synod::test

// What a node answers to clients without asking its cluster.
#include <synod/client_port.hpp>

#include <map>
#include <optional>
#include <string>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>

#include "requests/serve.hpp"
#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

// During an upgrade, a client may send an entry that the node is too old for. A newer node may have
// appended it before the client came here.
TEST(ClientService, OfARepeatThatItCannotReadANodeDoesNotKnowTheFate) {
  asio::io_context io;
  const Node<Sum> node(io, {}, tcp("127.0.0.1:0"), memory());
  NodeService<Sum> service(node);
  for (const bool is_first : {true, false}) {
    AppendOptions options;
    options.session = SessionEntry{{ClusterId(5), {RoundNum(12), 0}}, 1, 1, is_first};
    std::optional<AppendError> error;
    service.append(Payload::copy_of("?"), options, [&](const absl::StatusOr<Payload>& outcome) {
      error = append_error(outcome.status());
    });
    ASSERT_TRUE(error.has_value());
    EXPECT_EQ(error->kind, AppendErrorKind::kInvalid);
    EXPECT_EQ(error->fate, is_first ? Fate::kDidNotHappen : Fate::kUnknown);
  }
}

// Reads version 1, and writes version 0.
struct Loan {
  std::int64_t lent = 0;
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t version) {
    if (version >= 1) archive(lent);
  }
};

struct Loans {
  using Entry = Loan;
  using Outcome = std::int64_t;
  std::int64_t lent = 0;
  std::int64_t apply(const ApplyContext& /*context*/, const Loan& loan) {
    return lent += loan.lent;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(lent);
  }
};

TEST(ClientService, ANodeThatWritesAnOlderVersionKeepsTheFieldsOfANewerEntry) {
  asio::io_context io;
  NodeOptions options;
  options.id = NodeId(1);
  options.cluster = "loans";
  options.members = {{.id = NodeId(1), .address = "127.0.0.1:1"}};
  options.found_alone = true;
  options.founding_delay = Duration::zero();
  Node<Loans> node(io, std::move(options), tcp("127.0.0.1:0"), memory());
  NodeService<Loans> service(node);
  Bytes newer;
  ASSERT_TRUE(encode_value(std::uint32_t{1}, newer) && encode_value(std::int64_t{5}, newer));
  std::int64_t lent = 0;
  node.async_start([&](const absl::Status& started) {
    ASSERT_TRUE(started.ok()) << started;
    service.append(Payload::copy_of(newer), {}, [&](const absl::StatusOr<Payload>& outcome) {
      EXPECT_EQ(outcome.ok() ? decode_value(outcome->bytes(), lent) : outcome.status().ToString(),
                "");
      node.async_shut_down([](const absl::Status& /*stopped*/) {});
    });
  });
  io.run();
  EXPECT_EQ(lent, 5);
}

// It answers no queries: each tenant learns their own balance from the outcome.
struct Tenants {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  std::map<std::string, std::int64_t> balances;
  std::int64_t apply(const CallContext& context, const Entry& amount) {
    return balances[context.caller.user] += amount;
  }
  void serialize(auto& archive) { archive(balances); }
};

using client_detail::FollowRight;

// The node never runs, so only a refusal arrives.
template <class S>
bool refuses_to_follow(FollowRight right) {
  bool is_refused = false;
  asio::io_context io;
  const Node<S> node(io, {}, tcp("127.0.0.1:0"), memory());
  NodeService<S> service(node);
  client_detail::Request request;
  request.what = client_detail::FollowRequest();
  request.follow_right = right;
  client_detail::serve(service, request, [&](const absl::StatusOr<Payload>& page) {
    is_refused = std::string(page.status().message()).contains("--followers");
  });
  return is_refused;
}

TEST(ClientService, NotAllUsersFollowTheLogIfOnlyApplyTakesACaller) {
  EXPECT_TRUE(refuses_to_follow<Tenants>(FollowRight::kUnlessUsersAreToldApart));
  EXPECT_FALSE(refuses_to_follow<Loans>(FollowRight::kUnlessUsersAreToldApart));
}

TEST(ClientService, TheListOfFollowersHoldsForEveryState) {
  EXPECT_FALSE(refuses_to_follow<Tenants>(FollowRight::kGranted));
  EXPECT_TRUE(refuses_to_follow<Loans>(FollowRight::kDenied));
}

}  // namespace
}  // namespace synod::test

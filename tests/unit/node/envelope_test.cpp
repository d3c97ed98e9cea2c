// The callers of entries and the users of sessions, in a cluster.
#include <gmock/gmock.h>

#include "support/small_cluster.hpp"

namespace synod::testing::envelope_test {
namespace {

// Returns the payload that the states have got.
std::string append_as_ann(SmallCluster& cluster) {
  AppendRequest request = SmallCluster::request_for("hello");
  request.entry.enclose(Caller::client("ann"));
  std::optional<absl::Status> result;
  request.done = [&result](const auto& receipt) { result = receipt.status(); };
  cluster.node(1).upgrades.append(std::move(request));
  EXPECT_TRUE(cluster.wait([&result] { return result.has_value(); }));
  EXPECT_EQ(result, absl::OkStatus());
  return cluster.effects.empty() ? "" : cluster.effects.begin()->second;
}

TEST(EnvelopeTest, NoneEntersTheLogWhileTheProgramsHaveAnOlderFormat) {
  SmallCluster cluster(1);
  cluster.versions.newest.format = kEnvelopeFormat - 1;
  cluster.start_all();
  EXPECT_EQ(append_as_ann(cluster), "hello");
}

TEST(EnvelopeTest, AnEntryKeepsItEvenIfItComesBeforeTheFounding) {
  SmallCluster cluster(1);
  for (const std::uint64_t id : {1, 2, 3}) cluster.start(id);
  ASSERT_EQ(cluster.node(1).runner.cluster_id(), ClusterId());
  EXPECT_EQ(append_as_ann(cluster), "\2\3annhello");
}

TEST(EnvelopeTest, NoNodeLetsAnotherUserIntoASessionHoweverFarItLags) {
  SmallCluster cluster(1);
  cluster.start_all();
  cluster.end(3, /*cuts_power=*/false);
  SessionId session;
  cluster.node(1).sessions.open({.nonce = 7, .user = "ann"}, Timestamp::max(),
                                [&session](const auto& opened) { session = opened.value(); });
  ASSERT_TRUE(cluster.wait([&session] { return !session.is_nil(); }));
  const auto refusal = [&](std::uint64_t id, const Caller& caller) {
    return cluster.node(id).sessions.refusal_of(caller, session).transform([](const auto& error) {
      return error.kind;
    });
  };
  EXPECT_EQ(refusal(1, Caller::client("ann")), std::nullopt);
  EXPECT_EQ(refusal(1, Caller::server()), std::nullopt);
  EXPECT_EQ(refusal(1, Caller::client("bob")), AppendErrorKind::kInvalid);
  EXPECT_EQ(refusal(1, Caller::client("")), AppendErrorKind::kInvalid);

  cluster.start(3);
  ASSERT_TRUE(cluster.wait([&] { return cluster.node(3).runner.cluster_id() != ClusterId(); }));
  ASSERT_LT(cluster.node(3).runner.applied(), session.origin.round);
  EXPECT_EQ(refusal(3, Caller::client("bob")), AppendErrorKind::kNoState);
}

}  // namespace
}  // namespace synod::testing::envelope_test

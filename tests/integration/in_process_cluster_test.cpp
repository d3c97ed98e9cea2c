// InProcessCluster, and fit_into_packets() on such a cluster.
#include <synod/in_process_cluster.hpp>

#include <atomic>
#include <string>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <cereal/types/string.hpp>

#include <synod/decorations/packet_size.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/log.hpp>
#include <synod/tracer.hpp>
#include <synod/wire.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

TEST(InProcessClusterTest, ItServesWithoutAWarning) {
  std::vector<std::string> lines;
  const auto keep_log = [&lines](InProcessParts& parts) {
    parts.options.log = [&lines](const LogRecord& record) { lines.push_back(record.text); };
  };
  for (const std::uint64_t nodes : {1u, 3u, 5u}) {
    {
      InProcessCluster<Account> cluster({.nodes = nodes, .adjust = keep_log});
      EXPECT_EQ(cluster.append(Deposit{5}).value(), 5);
      EXPECT_EQ(cluster.read(&total_of).value(), 5);
    }
    EXPECT_THAT(lines, ::testing::IsEmpty()) << nodes << " nodes";
  }
}

TEST(InProcessClusterTest, AKeyGivesTheFirstOutcomeAtEveryNode) {
  InProcessCluster<Account> cluster;
  const auto deposit = [&cluster](std::uint64_t id, const Deposit& entry, const char* key) {
    return cluster.node(id).async_append(entry, AppendOptions{.key = key}, asio::use_future).get();
  };
  constexpr const char* kKey = "017f22e2-79b0-7cc3-98c4-dc0c0c07398f";
  for (const std::uint64_t id : {1u, 2u, 3u}) EXPECT_EQ(deposit(id, {5}, kKey).value(), 5);
  const AppendError reused = append_error(deposit(2, {6}, kKey).status()).value();
  EXPECT_EQ(reused.kind, AppendErrorKind::kReused);
  EXPECT_EQ(reused.fate, Fate::kDidNotHappen);
  const AppendError ahead =
      append_error(deposit(3, {7}, "ff7f22e2-79b0-7cc3-98c4-dc0c0c07398f").status()).value();
  EXPECT_EQ(ahead.kind, AppendErrorKind::kKeyOutOfDate);
  EXPECT_EQ(ahead.fate, Fate::kUnknown);
  EXPECT_EQ(cluster.read(&total_of).value(), 5);
}

TEST(InProcessClusterTest, ItGoesOnWithoutItsLeaderAndTakesItBack) {
  InProcessCluster<Account> cluster;
  const std::uint64_t first = cluster.leader();
  cluster.stop(first);
  EXPECT_EQ(cluster.append(Deposit{1}).value(), 1);
  ASSERT_EQ(cluster.start(first), absl::OkStatus());

  const std::uint64_t second = cluster.leader();
  cluster.cut_off(second);
  EXPECT_NE(cluster.leader(), second);
  EXPECT_EQ(cluster.append(Deposit{1}).value(), 2);
  cluster.reconnect(second);
  EXPECT_EQ(cluster.node(second).async_read(&total_of, asio::use_future).get().value(), 2);
}

TEST(InProcessClusterTest, EachCallNamesWhyItHasNotStarted) {
  InProcessCluster<Account> cluster(
      {.adjust = [](InProcessParts& parts) { parts.options.database_readers = 0; }});
  EXPECT_THAT(std::string(cluster.status().message()), ::testing::HasSubstr("database_readers"));
  EXPECT_EQ(cluster.append(Deposit{1}).status(), cluster.status());
  EXPECT_EQ(cluster.leader(), 0u);
  EXPECT_TRUE(absl::IsInvalidArgument(InProcessCluster<Account>({.nodes = 0}).status()));
}

// Each node adds its own bias, which no snapshot has.
struct Biased : Account {
  Outcome apply(const ApplyContext& /*context*/, const Deposit& deposit) {
    total += bias;
    return deposit.amount;
  }

  mutable std::int64_t bias = 0;
};

std::unique_ptr<Decoration> own_verification() {
  return std::make_unique<Verification>(Verification::Options{.entries = 1});
}

TEST(InProcessClusterTest, AProgramsOwnVerificationReplacesTheRecommendedOneAndRepairsAState) {
  InProcessCluster<Biased> cluster(
      {.adjust = [](InProcessParts& parts) { parts.options.log = [](const LogRecord&) {}; },
       .before_start = [](Node<Biased>& node) { node.decorate(own_verification()); }});
  ASSERT_EQ(cluster.status(), absl::OkStatus());
  const auto read_at_3 = [&](auto function) {
    return cluster.node(3).async_read(function, asio::use_future).get();
  };
  ASSERT_TRUE(read_at_3([](const Biased& state) { return state.bias = 7; }).ok());
  ASSERT_TRUE(cluster.append(Deposit{1}).ok());
  // Only the program's own instance appends a marker within a minute.
  for (int tries = 0; tries < 3000 && read_at_3(&total_of).value_or(-1) != 0; ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_EQ(read_at_3(&total_of).value_or(-1), 0);
}

struct Scroll {
  using Entry = std::string;
  using Outcome = std::size_t;

  explicit Scroll(std::string title) : text(std::move(title)) {}
  Outcome apply(const ApplyContext& /*context*/, const Entry& line) {
    return text.append(line).size();
  }
  void serialize(auto& archive) { archive(text); }

  std::string text;
};

class PacketSizeTest : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  void adjust(InProcessParts& parts) {
    ASSERT_EQ(fit_into_packets(GetParam(), parts.options.limits, parts.decorations),
              absl::OkStatus());
    entry_bytes_max_ = parts.options.limits.entry_bytes_max;
    parts.options.log = [](const LogRecord& /*record*/) {};
    parts.options.tuning.append_timeout = std::chrono::minutes(1);
    parts.communicator = with_tracer(std::move(parts.communicator), [this](const Traffic& each) {
      Bytes frame;
      encode_frame({}, each.message, frame);
      longest_ = std::max<std::size_t>(longest_, frame.size());
    });
  }
  // Long runs of the smallest entries, with some of the largest between them.
  [[nodiscard]] std::vector<std::string> burst() const {
    std::vector<std::string> lines(5000);
    for (std::size_t i = 0; i < lines.size(); i += 211) lines[i].resize(entry_bytes_max_ - 16);
    return lines;
  }

  std::size_t entry_bytes_max_ = 0;
  std::atomic<std::size_t> longest_ = 0;
};

TEST_P(PacketSizeTest, ProposalsForwardsAndFetchesFit) {
  constexpr std::size_t kAddressBytes = 1026;  // The longest, with its length.
  InProcessCluster<Scroll> cluster({.adjust = [this](InProcessParts& parts) { adjust(parts); }},
                                   arguments(""));
  const std::uint64_t follower = cluster.leader() % 3 + 1;
  const std::uint64_t third = follower % 3 + 1;
  const auto size_at = [&cluster](std::uint64_t id) {
    const auto size = [](const Scroll& scroll) { return scroll.text.size(); };
    return cluster.node(id).async_read(size, asio::use_future).get().value();
  };
  cluster.cut_off(third);
  for (const auto& each : cluster.node(follower).async_append_all(burst(), asio::use_future).get())
    ASSERT_EQ(each.status(), absl::OkStatus());
  cluster.reconnect(third);
  EXPECT_EQ(size_at(third), size_at(follower));

  EXPECT_LE(longest_ + kAddressBytes, GetParam());
  EXPECT_GT(longest_, entry_bytes_max_ - 16) << "the tracer has missed the largest entry";
}
INSTANTIATE_TEST_SUITE_P(Sizes, PacketSizeTest, ::testing::Values(kPacketBytesMin, 65'507));

TEST(PacketSize, ATinyPacketIsRefusedAndALargeOneRaisesNothing) {
  Limits limits;
  DecorationList none;
  EXPECT_TRUE(absl::IsInvalidArgument(fit_into_packets(1500, limits, none)));
  EXPECT_EQ(fit_into_packets(~0u, limits, none), absl::OkStatus());
  EXPECT_EQ(limits.entry_bytes_max, Limits().entry_bytes_max);
  EXPECT_EQ(limits.window_max, Limits().window_max);
}

}  // namespace
}  // namespace synod::test

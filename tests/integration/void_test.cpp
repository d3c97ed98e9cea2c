// Outcomes, results, reads and answers that are void: their calls complete with an absl::Status.
#include <optional>
#include <stdexcept>
#include <vector>

#include <gmock/gmock.h>

#include <synod/feed.hpp>

#include "integration/items.hpp"
#include "integration/served.hpp"
#include "integration/tally.hpp"

namespace synod::test::void_test {
namespace {

using ::testing::HasSubstr;

std::int64_t sum_at(Node<Tally>& node) {
  const auto sum = [](const Tally& tally) { return tally.sum; };
  return node.async_read(sum, asio::use_future).get().value();
}

TEST(Void, ANodeAppendsAndReads) {
  while_serving<Tally>({}, [](Node<Tally>& node, Client<Tally>& /*client*/) {
    const absl::Status one = node.async_append(std::int64_t{1}, asio::use_future).get();
    const absl::Status converted = node.async_append(2, asio::use_future).get();
    const std::vector<std::int64_t> amounts = {3, 4};
    const std::vector<absl::Status> all = node.async_append_all(amounts, asio::use_future).get();
    EXPECT_THAT((std::vector{one, converted, all.at(0), all.at(1)}),
                ::testing::Each(absl::OkStatus()));

    std::int64_t seen = 0;
    const auto look = [&seen](const Tally& tally) { seen = tally.sum; };
    EXPECT_EQ(node.async_read(look, asio::use_future).get(), absl::OkStatus());
    EXPECT_EQ(seen, 10);
    const auto with_round = async_read_with_round(node, {}, look, asio::use_future).get();
    EXPECT_GT(with_round.value().round, RoundNum(3));
  });
}

TEST(Void, AFailureKeepsItsReason) {
  while_serving<Tally>({}, [](Node<Tally>& node, Client<Tally>& /*client*/) {
    ASSERT_TRUE(node.async_append(1, asio::use_future).get().ok());
    AppendOptions too_late;
    too_late.rounds = {RoundNum(1), RoundNum(1)};
    const absl::Status appended = node.async_append(1, too_late, asio::use_future).get();
    EXPECT_EQ(append_error(appended).value().kind, AppendErrorKind::kRangeFull);
    const auto fail = [](const Tally& /*tally*/) { throw std::runtime_error("no look"); };
    EXPECT_THAT(node.async_read(fail, asio::use_future).get().ToString(), HasSubstr("no look"));
  });
}

TEST(Void, AClientAppendsAndAsks) {
  while_serving<Tally>({}, [](Node<Tally>& node, Client<Tally>& client) {
    EXPECT_EQ(client.async_append(5, asio::use_future).get(), absl::OkStatus());
    const std::vector<std::int64_t> amounts = {3, 4};
    EXPECT_EQ(client.async_append_all(amounts, asio::use_future).get(),
              std::vector(2, absl::OkStatus()));
    EXPECT_EQ(sum_at(node), 12);
    EXPECT_EQ(client.async_ask(std::int64_t{12}, asio::use_future).get(), absl::OkStatus());
    EXPECT_TRUE(client.async_ask_with_round(std::int64_t{12}, {}, asio::use_future).get().ok());
    ClientRequestOptions briefly;
    briefly.timeout = std::chrono::milliseconds(200);
    EXPECT_FALSE(client.async_ask(std::int64_t{13}, briefly, asio::use_future).get().ok());
  });
}

TEST(Void, ASessionsRepeatSucceedsWithoutASecondEffect) {
  while_serving<Tally>({}, [](Node<Tally>& node, Client<Tally>& /*client*/) {
    AppendOptions options;
    options.session = SessionEntry{node.async_open_session(asio::use_future).get().value(), 1};
    EXPECT_EQ(node.async_append(7, options, asio::use_future).get(), absl::OkStatus());
    EXPECT_EQ(node.async_append(7, options, asio::use_future).get(), absl::OkStatus());
    EXPECT_EQ(sum_at(node), 7);
  });
}

struct Forget {
  using Result = void;
  [[nodiscard]] Put entry() const { return {"key", ""}; }
  static void project(const std::string& before) {
    if (before.empty()) throw std::runtime_error("it was not there");
  }
};

TEST(Void, ACommandNeedsNoResult) {
  while_serving<Items>({}, [](Node<Items>& node, Client<Items>& /*client*/) {
    ASSERT_TRUE(node.async_append(Put{"key", "value"}, asio::use_future).get().ok());
    EXPECT_EQ(node.async_append(Forget(), asio::use_future).get(), absl::OkStatus());
    const absl::Status again = node.async_append(Forget(), asio::use_future).get();
    EXPECT_EQ(append_error(again).value().fate, Fate::kHappened);
  });
}

struct Fragile : Tally {
  std::optional<Eject> apply(const ApplyContext& context, const Entry& amount) {
    if (amount < 0) return Eject{"it is negative"};
    Tally::apply(context, amount);
    return std::nullopt;
  }
};

TEST(Void, ApplyCanEject) {
  StateAdapter<Fragile> adapter(std::make_unique<Fragile>());
  const auto apply = [&adapter](std::uint64_t round, std::int64_t amount) {
    Entry entry;
    EXPECT_EQ((append_request::encode<std::int64_t, Fragile>(amount, entry)), "");
    return adapter.apply(RoundNum(round), entry);
  };
  EXPECT_FALSE(apply(1, 2).ejected);
  EXPECT_EQ(adapter.state()->sum, 2);
  EXPECT_EQ(apply(2, -1).reason, "it is negative");
}

}  // namespace
}  // namespace synod::test::void_test

// A client of a new release at the ports of nodes whose programs differ. The new kinds are
// enumerators, which an old program reads without an error.
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "support/orders.hpp"
#include "support/shelves.hpp"
#include "unit/journal/posix_support.hpp"

namespace synod::client_versions_test {
namespace {

using ::testing::HasSubstr;

enum class Action : std::uint8_t { kBuy, kClear };
enum class Question : std::uint8_t { kBooks, kClearings };

struct OldShelf {
  using Entry = Action;
  using Outcome = std::int64_t;
  using Query = Question;
  Outcome apply(const ApplyContext& /*context*/, Action action) {
    return books += action == Action::kBuy ? 1 : 0;
  }
  [[nodiscard]] std::int64_t answer(Question /*question*/) const { return books; }
  void serialize(auto& archive) { archive(books); }
  std::int64_t books = 0;
};

struct NewShelf : OldShelf {
  static constexpr StateVersion kVersion = 1;
  static StateVersion version_of(Action action) { return action == Action::kClear ? 1 : 0; }
  static StateVersion version_of_query(Question asked) { return asked == Question::kBooks ? 0 : 1; }
  Outcome apply(const ApplyContext& context, Action action) {
    if (action != Action::kClear) return OldShelf::apply(context, action);
    ++clearings;
    return books = 0;
  }
  [[nodiscard]] std::int64_t answer(Question question) const {
    return question == Question::kBooks ? books : clearings;
  }
  void serialize(auto& archive) {
    archive(books);
    if (snapshot_version(archive) >= 1) archive(clearings);
  }
  std::int64_t clearings = 0;
};

// Sends the new kinds without their version, like a client of Synod 0.2.
struct UnversionedShelf : OldShelf {};

class ClientVersions : public ::testing::Test {
 protected:
  // Runs the executor until the call that `begin` makes has completed.
  template <class Result>
  Result await(auto begin) {
    std::optional<Result> result;
    io_.restart();
    begin([&result](Result ended) { result = std::move(ended); });
    while (!result.has_value()) io_.run_one();
    return *std::move(result);
  }
  // Runs `test` with the node of a cluster of one. Its directory stays for the next one.
  template <class S>
  void with_node(auto test) {
    NodeOptions options{.id = NodeId(1), .cluster = "shelf"};
    options.members = {{.id = NodeId(1), .address = "127.0.0.1:1"}};
    options.found_alone = true;
    options.founding_delay = Duration::zero();
    options.found = Found::kAutomatically;
    Node<S> node(io_, std::move(options), tcp("127.0.0.1:0"), journal(directory_.path()));
    ASSERT_EQ(await<absl::Status>([&](auto done) { node.async_start(done); }), absl::OkStatus());
    ClientPort port(node);
    ASSERT_EQ(port.listen("127.0.0.1:0"), absl::OkStatus());
    address_ = port.address();
    test(node);
    EXPECT_EQ(await<absl::Status>([&](auto done) { node.async_shut_down(done); }),
              absl::OkStatus());
  }
  template <class S>
  Client<S> connect() {
    return {io_, {.nodes = {address_}, .cluster = "shelf", .timeout = std::chrono::minutes(1)}};
  }
  std::string append(auto& client, auto entry) {
    return text_of(await<Number>([&](auto done) { client.async_append(entry, done); }));
  }
  std::string ask(auto& client, Question question, bool stale = false) {
    ClientRequestOptions options;
    options.stale = stale;
    return text_of(await<Number>([&](auto done) { client.async_ask(question, options, done); }));
  }
  template <class S>
  auto order(Client<S>& client, const S::Entry& entry) {
    using Result = absl::StatusOr<typename S::Outcome>;
    return await<Result>([&](auto done) { client.async_append(entry, done); });
  }
  template <class S>
  auto quote(Client<S>& client, const S::Query& query) {
    using Result = absl::StatusOr<typename S::Query>;
    return await<Result>([&](auto done) { client.async_ask(query, done); });
  }

 private:
  using Number = absl::StatusOr<std::int64_t>;

  static std::string text_of(const Number& result) {
    if (result.ok()) return std::to_string(*result);
    const AppendError error = append_error(result.status()).value();
    EXPECT_EQ(error.kind, AppendErrorKind::kInvalid);
    EXPECT_EQ(error.fate, Fate::kDidNotHappen);
    return error.detail;
  }

  synod::testing::TemporaryDirectory directory_;
  asio::io_context io_;
  std::string address_;
};

constexpr char kNodeIsOld[] =
    "needs version 1 of the state, but the cluster has version 0, and this node's program "
    "supports at most 0: run `synod upgrade`";
constexpr char kClusterIsOld[] = "but the cluster has version 0: run `synod upgrade`";

TEST_F(ClientVersions, AnOldNodeServesOnlyTheOldKinds) {
  with_node<OldShelf>([&](auto& /*node*/) {
    Client<NewShelf> client = connect<NewShelf>();
    EXPECT_EQ(append(client, Action::kBuy), "1");
    EXPECT_THAT(append(client, Action::kClear), HasSubstr(kNodeIsOld));
    EXPECT_THAT(ask(client, Question::kClearings), HasSubstr(kNodeIsOld));
    EXPECT_THAT(ask(client, Question::kClearings, true), HasSubstr(kNodeIsOld));
    EXPECT_EQ(ask(client, Question::kBooks), "1");
  });
}

TEST_F(ClientVersions, AnOldNodeNamesTheVersionOfAnEntryThatItCannotRead) {
  with_node<shelves::First>([&](auto& /*node*/) {
    Client<shelves::Second> client = connect<shelves::Second>();
    EXPECT_THAT(append(client, shelves::Second::Entry(shelves::Lend{})), HasSubstr(kNodeIsOld));
  });
}

TEST_F(ClientVersions, ANewNodeServesTheNewKindsFromTheUpgradeOn) {
  with_node<OldShelf>([&](auto& /*node*/) {
    Client<OldShelf> client = connect<OldShelf>();
    EXPECT_EQ(append(client, Action::kBuy), "1");
  });
  with_node<NewShelf>([&](Node<NewShelf>& node) {
    Client<NewShelf> client = connect<NewShelf>();
    Client<UnversionedShelf> unversioned = connect<UnversionedShelf>();
    EXPECT_THAT(append(client, Action::kClear), HasSubstr(kClusterIsOld));
    EXPECT_THAT(append(unversioned, Action::kClear), HasSubstr(kClusterIsOld));
    EXPECT_THAT(ask(client, Question::kClearings), HasSubstr(kClusterIsOld));
    EXPECT_THAT(ask(unversioned, Question::kClearings), HasSubstr(kClusterIsOld));
    EXPECT_EQ(ask(client, Question::kBooks), "1");
    ASSERT_TRUE(
        await<absl::StatusOr<VersionReport>>([&](auto done) { node.async_upgrade(done); }).ok());
    EXPECT_EQ(append(client, Action::kClear), "0");
    EXPECT_EQ(append(unversioned, Action::kClear), "0");
    EXPECT_EQ(ask(client, Question::kClearings, true), "2");
  });
}

TEST_F(ClientVersions, AnOldNodeRefusesAnAddedFieldUnlessItIsAtItsDefault) {
  with_node<orders::OldShop>([&](auto& /*node*/) {
    Client<orders::Shop> client = connect<orders::Shop>();
    EXPECT_EQ(order(client, {3}).value(), orders::Order{3});
    EXPECT_EQ(quote(client, {}).value(), orders::Order{3});
    EXPECT_THAT(order(client, {3, 7}).status().ToString(), HasSubstr(kNodeIsOld));
    EXPECT_THAT(quote(client, {0, 7}).status().ToString(), HasSubstr(kNodeIsOld));
  });
}

// Sends bytes without their version, as the port for HTTP does.
struct RawShop {
  using Entry = Payload;
  using Outcome = Payload;
  using Query = Payload;
  [[nodiscard]] static Payload answer(const Query& query) { return query; }
};

TEST_F(ClientVersions, ANewNodeTakesAnAddedFieldFromTheUpgradeOnAndServesOldClients) {
  with_node<orders::OldShop>([&](auto& /*node*/) {
    Client<orders::OldShop> client = connect<orders::OldShop>();
    EXPECT_EQ(order(client, {1}).value().books, 1);
  });
  with_node<orders::Shop>([&](Node<orders::Shop>& node) {
    Client<orders::Shop> client = connect<orders::Shop>();
    Client<RawShop> raw = connect<RawShop>();
    const orders::Order dear{1, 7};
    Bytes bytes;
    write_value(dear, bytes);
    const auto own =
        await<absl::StatusOr<orders::Order>>([&](auto done) { node.async_append(dear, done); });
    for (const absl::Status& refusal :
         {own.status(), order(client, dear).status(), quote(client, dear).status(),
          order(raw, Payload::copy_of(bytes)).status(),
          quote(raw, Payload::copy_of(bytes)).status()}) {
      EXPECT_THAT(refusal.ToString(), HasSubstr(kClusterIsOld));
    }
    ASSERT_TRUE(
        await<absl::StatusOr<VersionReport>>([&](auto done) { node.async_upgrade(done); }).ok());
    EXPECT_EQ(order(client, dear).value(), (orders::Order{2, 14}));
    EXPECT_EQ(quote(client, dear).value(), (orders::Order{2, 14}));
    Client<orders::OldShop> old_client = connect<orders::OldShop>();
    EXPECT_EQ(order(old_client, {1}).value().books, 3);
    EXPECT_EQ(quote(old_client, {}).value().books, 3);
  });
}

}  // namespace
}  // namespace synod::client_versions_test

// Callers that race and repeat their keys at all nodes of a cluster.
#include <format>
#include <set>

#include <gtest/gtest.h>

#include <synod/status.hpp>

#include "support/small_cluster.hpp"

namespace synod::testing::keyed_appends_test {
namespace {

// The entries name their keys, so the checks need only what states have seen and callers were told.
class KeyedAppendsTest : public ::testing::Test {
 protected:
  struct Told {
    std::string text;  // "<key/content>".
    absl::StatusOr<AppendReceipt> result;
  };

  static std::string uuid(std::uint64_t date) {
    return std::format("00000000-{:04x}-7000-8000-000000000000", date);
  }
  void append(std::uint64_t node, const std::string& key, std::uint64_t content) {
    append_as({}, node, std::format("<{}/{}>", key, content), key);
  }
  void append_as(const EntryId& id, std::uint64_t node, const std::string& text,
                 const std::string& key = "") {
    AppendRequest request = SmallCluster::request_for(text);
    request.entry.id = id;
    request.copies_may_differ = copies_may_differ_;
    if (!key.empty()) request.entry.enclose(Caller::server(), EntryKey::of("", key));
    request.done = [this, text](absl::StatusOr<AppendReceipt> result) {
      told_.push_back({text, std::move(result)});
    };
    cluster_.node(node).upgrades.append(std::move(request));
  }
  [[nodiscard]] OriginId open_session(bool is_ordered = false) {
    SessionId session;
    cluster_.node(1).sessions.open({.nonce = 7, .ordered = is_ordered}, Timestamp::max(),
                                   [&session](const auto& opened) { session = opened.value(); });
    EXPECT_TRUE(cluster_.wait([&session] { return !session.is_nil(); }));
    return session.origin;
  }
  [[nodiscard]] bool wait_for(std::size_t count) {
    return cluster_.wait([this, count] { return told_.size() >= count; });
  }
  [[nodiscard]] AppendError last_error() const {
    return append_error(told_.back().result.status()).value();
  }
  void check_effects() const {
    std::set<std::string> keys;
    std::set<std::string> texts;
    for (const auto& [round, payload] : cluster_.effects) {
      const std::string text = payload.substr(payload.rfind('<'));
      EXPECT_TRUE(keys.insert(text.substr(0, text.find('/'))).second) << text << " is the second";
      texts.insert(text);
    }
    for (const auto& [text, result] : told_) {
      if (result.ok()) {
        EXPECT_TRUE(texts.contains(text)) << text << " was acknowledged";
      } else if (append_error(result.status()).value().kind == AppendErrorKind::kReused) {
        EXPECT_FALSE(texts.contains(text)) << text << " was refused";
      }
    }
  }

  bool copies_may_differ_ = false;
  std::vector<Told> told_;
  SmallCluster cluster_{1};
};

TEST_F(KeyedAppendsTest, ARepeatInTheMiddleOfARunIsAnsweredLikeTheFirstAppend) {
  cluster_.start_all();
  append(1, "first", 0);
  ASSERT_TRUE(wait_for(1));
  for (const char* key : {"a", "b", "a", "c"}) append(1, key, 0);
  append(1, "b", 1);
  ASSERT_TRUE(wait_for(6));
  EXPECT_EQ(cluster_.effects.size(), 4u);
  EXPECT_TRUE(told_[3].result.value().repeat);
  EXPECT_TRUE(told_[3].result.value().kept_outcome.has_value());
  EXPECT_TRUE(told_[4].result.ok());
  EXPECT_EQ(last_error().kind, AppendErrorKind::kReused);
  EXPECT_EQ(last_error().fate, Fate::kDidNotHappen);
  check_effects();
}

TEST_F(KeyedAppendsTest, NoKeyTakesEffectTwiceThroughRacesCrashesAndForgetting) {
  cluster_.options.replica.origins_max = 8;  // That is room for 4,096 dated keys.
  cluster_.options.replica.snapshot_every_bytes = 64u << 10;
  cluster_.start_all();
  Prng prng(2);
  for (std::uint64_t first = 1; first < 6000; first += 200) {
    const std::size_t before = told_.size();
    for (std::uint64_t date = first; date < first + 200; ++date) {
      append(1 + prng.below(3), uuid(date), prng.below(2));
      append(1 + prng.below(3), uuid(prng.chance(0.5) ? date : prng.below(date)), prng.below(2));
    }
    ASSERT_TRUE(wait_for(before + 400));
    cluster_.end(1 + prng.below(3), /*cuts_power=*/true);
    cluster_.start_all();
  }
  append(1, uuid(1), 0);
  ASSERT_TRUE(wait_for(told_.size() + 1));
  EXPECT_EQ(last_error().kind, AppendErrorKind::kKeyOutOfDate);
  EXPECT_EQ(last_error().fate, Fate::kUnknown);
  EXPECT_EQ(cluster_.node(1).runner.view().keys, 4096u);
  check_effects();
}

TEST_F(KeyedAppendsTest, AnOlderFormatRefusesAKey) {
  cluster_.versions.newest.format = kEnvelopeFormat - 1;
  cluster_.start_all();
  append(1, "k", 0);
  ASSERT_TRUE(wait_for(1));
  EXPECT_EQ(last_error().kind, AppendErrorKind::kOverloaded);
  EXPECT_EQ(last_error().fate, Fate::kUnknown);
  EXPECT_TRUE(cluster_.effects.empty());
}

TEST_F(KeyedAppendsTest, OfTwoEntriesThatRaceForANumberOfASessionOneIsRefused) {
  cluster_.start_all();
  const OriginId session = open_session();
  for (const std::uint64_t node : {1, 2}) {
    append_as({session, node}, 1, std::format("<{}/a>", node));
    append_as({session, node}, node, std::format("<{}/b>", node));
    ASSERT_TRUE(wait_for(2 * node));
    const auto& refused = told_[told_.size() - (told_.back().result.ok() ? 2 : 1)].result;
    EXPECT_EQ(append_error(refused.status()).value().kind, AppendErrorKind::kReused);
  }
  EXPECT_EQ(cluster_.effects.size(), 2u);
  check_effects();
}

TEST_F(KeyedAppendsTest, CopiesThatMayDifferAreAllAcknowledgedAndOneTakesEffect) {
  copies_may_differ_ = true;
  cluster_.start_all();
  const OriginId session = open_session();
  append_as({session, 1}, 1, "<1/a>");
  append_as({session, 1}, 1, "<1/b>");
  append_as({session, 1}, 2, "<1/c>");
  ASSERT_TRUE(wait_for(3));
  append_as({session, 1}, 3, "<1/late>");
  ASSERT_TRUE(wait_for(4));
  for (const Told& each : told_) EXPECT_TRUE(each.result.ok()) << each.text;
  EXPECT_TRUE(told_.back().result.value().kept_outcome.has_value());
  EXPECT_EQ(cluster_.effects.size(), 1u);
}

// The second and the third come from copies of the first one's process.
TEST_F(KeyedAppendsTest, AnEqualEntryWithAnotherKeyDoesNotGetTheOutcomeOfItsNumber) {
  cluster_.start_all();
  const EntryId id{open_session(), 1};
  append_as(id, 1, "<same/>", "first");
  append_as(id, 1, "<same/>", "at once");
  ASSERT_TRUE(wait_for(2));
  append_as(id, 1, "<same/>", "later");
  ASSERT_TRUE(wait_for(3));
  EXPECT_TRUE(told_[1].result.ok());
  for (const std::size_t place : {0, 2}) {
    const AppendError error = append_error(told_[place].result.status()).value();
    EXPECT_EQ(error.kind, AppendErrorKind::kReleased);
    EXPECT_EQ(error.fate, Fate::kUnknown);
  }
}

TEST_F(KeyedAppendsTest, AnEntryThatCameTooEarlyGoesOnAfterARepeat) {
  cluster_.start_all();
  append(1, "k", 0);
  const OriginId session = open_session(/*is_ordered=*/true);
  append_as({session, 2}, 1, "<second/>");
  cluster_.world.run_for(std::chrono::milliseconds(500));
  ASSERT_EQ(told_.size(), 1u);
  append_as({session, 1}, 1, "<k/0>", "k");
  ASSERT_TRUE(wait_for(3));
  EXPECT_TRUE(told_[1].result.value().repeat);
  EXPECT_TRUE(told_[2].result.ok()) << told_[2].result.status();
}

}  // namespace
}  // namespace synod::testing::keyed_appends_test

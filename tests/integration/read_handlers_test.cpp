// How a node calls the handlers of reads that have no executor of their own.
#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/detail/service/node_handles.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

using ::testing::ElementsAre;
using ReadTotal = absl::StatusOr<std::int64_t>;

// Takes every read that is not stale. It fails those that are left when it is destroyed.
class ReadKeeper final : public Decoration {
 public:
  ReadKeeper() = default;
  ~ReadKeeper() override { end_all(absl::AbortedError("the keeper has gone")); }
  ReadKeeper(const ReadKeeper&) = delete;
  ReadKeeper& operator=(const ReadKeeper&) = delete;

  [[nodiscard]] std::string_view name() const override { return "read_keeper"; }
  ReadVerdict on_read(DecorationContext& /*context*/, ReadRequest& request) override {
    reads_.push_back(std::move(request));
    return ReadVerdict::kTaken;
  }
  [[nodiscard]] std::size_t kept() const { return reads_.size(); }
  [[nodiscard]] std::vector<ReadRequest> give_up() { return std::exchange(reads_, {}); }
  void end_all(const absl::Status& status) {
    for (ReadRequest& read : give_up()) read.done(status);
  }

 private:
  std::vector<ReadRequest> reads_;
};

// A cluster of one node that holds a total of 10. The test's thread runs it.
class ReadHandlers : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::vector<Member> members = members_on_free_ports(1);
    node_ = std::make_unique<AccountNode>(*io_, options_of(NodeId(1), members),
                                          tcp(members[0].address), memory());
    keeper_ = &node_->decorate<ReadKeeper>();
    node_->async_start([](const absl::Status& status) { EXPECT_TRUE(status.ok()) << status; });
    std::optional<ReadTotal> total;
    node_->async_append(Deposit{10}, [&](const ReadTotal& result) { total = result; });
    run_until([&] { return total.has_value(); });
    ASSERT_EQ(total, ReadTotal(10));
  }

  template <class Condition>
  void run_until(Condition holds) {
    while (!holds()) ASSERT_GT(io_->run_one(), 0U);
  }
  // The handler notes `name` and the total, or -1 for an error.
  auto noting(std::string name) {
    return [this, name = std::move(name)](const ReadTotal& total) {
      heard_.push_back(name + " " + std::to_string(total.value_or(-1)));
    };
  }
  void begin_kept_read() {
    node_->async_read(&total_of, noting("kept"));
    run_until([this] { return keeper_->kept() == 1; });
  }

  std::vector<std::string> heard_;
  std::unique_ptr<asio::io_context> io_ = std::make_unique<asio::io_context>();
  std::unique_ptr<AccountNode> node_;
  ReadKeeper* keeper_ = nullptr;
};

TEST_F(ReadHandlers, TheWatchdogKnowsThatAHandlerRuns) {
  const WatchedNode& watched = *NodeHandles::adapter_of(*node_)->watched();
  std::optional<StallPlace> place;
  node_->async_read(kStale, &total_of, [&](const ReadTotal& /*total*/) {
    place = Whereabouts::kind_of(watched.whereabouts.load()->places[Whereabouts::kStrand]);
  });
  run_until([&] { return place.has_value(); });
  EXPECT_EQ(place, StallPlace::kHandler);
}

TEST_F(ReadHandlers, OneThatThrowsTakesNothingFromLaterReadsAndAppends) {
  const auto throwing = [this](const ReadTotal& total) {
    noting("throws")(total);
    throw std::runtime_error("from a handler");
  };
  node_->async_read(kStale, &total_of, throwing);
  node_->async_read(kStale, &total_of, throwing);
  node_->async_read(kStale, &total_of, noting("read"));
  node_->async_append(Deposit{5}, noting("append"));
  int thrown = 0;
  while (heard_.size() < 4) {
    try {
      ASSERT_GT(io_->run_one(), 0U);
    } catch (const std::runtime_error&) {
      ++thrown;
    }
  }
  EXPECT_EQ(thrown, 2);
  EXPECT_THAT(heard_, ElementsAre("throws 10", "throws 10", "read 10", "append 15"));
}

TEST_F(ReadHandlers, AReadThatEndsInsideAHandlerCompletesAfterIt) {
  begin_kept_read();
  node_->async_append(Deposit{5}, [this](const ReadTotal& total) {
    keeper_->end_all(absl::OkStatus());
    noting("append")(total);
  });
  run_until([this] { return heard_.size() == 2; });
  EXPECT_THAT(heard_, ElementsAre("append 15", "kept 15"));
}

TEST_F(ReadHandlers, AnEndlessChainOfReadsLetsAnAppendComplete) {
  const auto read_on = [this](const auto& self) -> void {
    node_->async_read(kStale, &total_of, [this, self](const ReadTotal& total) {
      total.value_or(-1) == 10 ? self(self) : noting("read")(total);
    });
  };
  read_on(read_on);
  asio::post(*io_, [this] { node_->async_append(Deposit{5}, noting("append")); });
  run_until([this] { return heard_.size() == 2; });
  EXPECT_THAT(heard_, ElementsAre("append 15", "read 15"));
}

TEST_F(ReadHandlers, APendingReadKeepsTheContextRunningUntilItsHandlerHasRun) {
  begin_kept_read();
  bool is_shut_down = false;
  node_->async_shut_down([&](const absl::Status& /*status*/) { is_shut_down = true; });
  run_until([&] { return is_shut_down; });
  io_->poll();
  EXPECT_FALSE(io_->stopped());

  node_.reset();
  io_->run();
  EXPECT_THAT(heard_, ElementsAre("kept -1"));
}

TEST_F(ReadHandlers, ADecorationMayFailAReadWhenTheNodeHasGone) {
  const asio::any_io_executor strand = node_->get_executor();
  node_->async_read(&total_of, [&](const ReadTotal& total) {
    const bool is_on_strand = strand.target<Strand>()->running_in_this_thread();
    noting(is_on_strand ? "on the strand" : "elsewhere")(total);
  });
  run_until([this] { return keeper_->kept() == 1; });
  std::vector<ReadRequest> reads = keeper_->give_up();
  const std::weak_ptr<NodeCore> core = node_->core();
  node_.reset();
  run_until([&] { return core.expired(); });
  reads.front().done(absl::AbortedError("late"));
  EXPECT_THAT(heard_, ElementsAre());
  io_->run();
  EXPECT_THAT(heard_, ElementsAre("on the strand -1"));
}

// ThreadSanitizer sees it if the other thread touches what belongs to the strand.
TEST_F(ReadHandlers, ADecorationMayFailAReadFromAnotherThread) {
  begin_kept_read();
  const std::jthread other([reads = keeper_->give_up()]() mutable {
    reads.front().done(absl::AbortedError("from afar"));
  });
  node_->async_read(kStale, &total_of, noting("read"));
  run_until([this] { return heard_.size() == 2; });
  EXPECT_THAT(heard_, ::testing::UnorderedElementsAre("kept -1", "read 10"));
}

TEST_F(ReadHandlers, AContextThatEndsDestroysAHandlerWithoutACall) {
  const auto owned = std::make_shared<int>();
  node_->async_read(&total_of, [this, owned](const ReadTotal& total) { noting("kept")(total); });
  run_until([this] { return keeper_->kept() == 1; });
  node_.reset();
  io_.reset();
  EXPECT_THAT(heard_, ElementsAre());
  EXPECT_EQ(owned.use_count(), 1);
}

}  // namespace
}  // namespace synod::test

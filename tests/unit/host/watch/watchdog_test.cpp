// The watchdog of real nodes. Each test blocks a thread until the watchdog has named it.
#include <condition_variable>
#include <future>
#include <mutex>
#include <thread>

#include <gmock/gmock.h>
#include <asio/executor_work_guard.hpp>
#include <asio/use_future.hpp>

#include <synod/decoration.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/node.hpp>

#include "host/watch/node_watch.hpp"

namespace synod::watch {
namespace {

// Entry 1 computes until it is released.
struct Spinner {
  using Entry = int;
  using Outcome = std::uint64_t;

  explicit Spinner(const std::atomic<bool>* flag) : is_released(flag) {}
  [[nodiscard]] Outcome apply(const ApplyContext& context, const int& entry) const {
    while (entry == 1 && !*is_released) continue;
    return context.round.value();
  }
  void serialize(auto& /*archive*/) {}

  const std::atomic<bool>* is_released;
};

class WaitingHook final : public Decoration {
 public:
  WaitingHook(std::string name, const std::atomic<bool>& is_released)
      : name_(std::move(name)), is_released_(is_released) {}
  [[nodiscard]] std::string_view name() const override { return name_; }
  ReadVerdict on_read(DecorationContext& /*context*/, ReadRequest& /*request*/) override {
    if (name_ == "waiter") is_released_.wait(false);
    return ReadVerdict::kProceed;
  }

 private:
  std::string name_;
  const std::atomic<bool>& is_released_;
};

class WatchdogTest : public ::testing::Test {
 protected:
  WatchdogTest() {
    for (const char* const name : {"first", "waiter", "last"}) {
      node_.decorate<WaitingHook>(name, is_released_);
    }
    EXPECT_TRUE(node_.async_start(asio::use_future).get().ok());
    last_round_ = node_.async_append(0, asio::use_future).get().value();
  }
  void TearDown() override {
    release();
    EXPECT_TRUE(node_.async_shut_down(asio::use_future).get().ok());
    EXPECT_FALSE(node_.stall().has_value());
    at_work_.reset();
    thread_.join();
  }

  NodeOptions options() {
    NodeOptions made{.id = NodeId(1), .cluster = "watched", .members = {{.id = NodeId(1)}}};
    made.found_alone = true;
    made.founding_delay = {};
    made.found = Found::kAutomatically;
    made.watch.stall_after = Duration(1);
    made.watch.group = 9;
    made.watch.on_stall = [this](const Stall* stall) {
      const std::lock_guard lock(mutex_);
      reported_ = stall != nullptr ? std::optional(*stall) : std::nullopt;
      changed_.notify_all();
    };
    return made;
  }
  // The cause may be seen a look later than the place.
  Stall wait_for(StallPlace place, StallCause cause) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return reported_.has_value() && reported_->place == place; });
    lock.unlock();
    while (node_.stall().value().cause != cause) std::this_thread::yield();
    return node_.stall().value();
  }
  void wait_for_end() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return !reported_.has_value(); });
  }
  void release() {
    is_released_ = true;
    is_released_.notify_all();
  }
  void call_and_wait() {
    node_.async_status([](const NodeStatus&) {});
    is_released_.wait(false);
  }

  std::atomic<bool> is_released_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<Stall> reported_;
  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> at_work_{io_.get_executor()};
  std::thread thread_{[this] { io_.run(); }};
  Node<Spinner> node_{
      io_, options(),
      [](const HostContext& host) { return InProcessNetwork().connect(host.strand); }, memory(),
      arguments(&is_released_)};
  std::uint64_t last_round_ = 0;
};

TEST_F(WatchdogTest, NamesTheRoundOfASlowEntryUntilItEnds) {
  auto appended = node_.async_append(1, asio::use_future);
  const Stall stall = wait_for(StallPlace::kApply, StallCause::kComputes);
  EXPECT_EQ(stall.round, RoundNum(last_round_ + 1));
  EXPECT_THAT(stall.text,
              ::testing::HasSubstr("`synod --group 9 skip " + to_string(stall.round) + '`'));
  EXPECT_THAT(node_.async_skip(stall.round, asio::use_future).get().ToString(),
              ::testing::HasSubstr("cannot note that"));
  release();
  wait_for_end();
  EXPECT_TRUE(appended.get().ok());
}

TEST_F(WatchdogTest, NamesTheDecoration) {
  node_.async_read([](const Spinner&) { return 0; }, [](const absl::StatusOr<int>&) {});
  EXPECT_EQ(wait_for(StallPlace::kHook, StallCause::kBlocked).decoration, "waiter");
}

TEST_F(WatchdogTest, TellsAWaitForTheOwnNodeFromAnyOther) {
  node_.async_append(0, [this](const auto&) { call_and_wait(); });
  EXPECT_THAT(wait_for(StallPlace::kHandler, StallCause::kOwnCall).text,
              ::testing::HasSubstr("use_future"));
}

TEST_F(WatchdogTest, DoesNotBlameAHandlerForTheCallsOfOtherThreads) {
  std::promise<void> entered;
  node_.async_append(0, [&](const auto&) {
    entered.set_value();
    is_released_.wait(false);
  });
  entered.get_future().wait();
  node_.async_status([](const NodeStatus&) {});
  EXPECT_THAT(wait_for(StallPlace::kHandler, StallCause::kBlocked).text,
              ::testing::Not(::testing::HasSubstr("use_future")));
}

TEST_F(WatchdogTest, FindsAHandlerThatTheNodeHasNotCalled) {
  asio::post(io_, [this] { call_and_wait(); });
  EXPECT_TRUE(wait_for(StallPlace::kOther, StallCause::kOwnCall).stops_node);
  EXPECT_EQ(node_.core()->last_status().cluster_name, "watched");
}

TEST_F(WatchdogTest, NamesTheFunctionOfARead) {
  const auto spin = [this](const Spinner&) {
    while (!is_released_) continue;
    return 0;
  };
  node_.async_read(Consistency::kStale, spin, [](const absl::StatusOr<int>&) {});
  EXPECT_THAT(wait_for(StallPlace::kAnswer, StallCause::kComputes).text,
              ::testing::HasSubstr("answer()"));
}

TEST(LaneWatch, OnlyLooksWithoutAStoreBetweenThemCount) {
  const NodeOptions options;
  NodeWatch node(options);
  LaneWatch lanes;
  const auto looks = [&] {
    std::uint64_t found = 0;
    lanes.look_at(node, [&found](const Stay& stay) { found = stay.looks; });
    return found;
  };
  for (int repeat = 0; repeat < 2; ++repeat) {
    const ThreadMark mark(&node, StallPlace::kHandler);
    EXPECT_EQ(looks(), 0u);
    EXPECT_EQ(looks(), 1u);
    EXPECT_EQ(looks(), 2u);
  }
  EXPECT_EQ(looks() + looks(), 0u);
}

}  // namespace
}  // namespace synod::watch

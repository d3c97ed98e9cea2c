#include "host/inbox.hpp"

#include <memory>
#include <string>
#include <thread>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

namespace synod {
namespace {

class InboxTest : public ::testing::Test {
 protected:
  bool put(char name) {
    return inbox_.put([this, name] { done_ += name; });
  }
  bool drain() {
    return inbox_.drain([](std::vector<Inbox::Item>& items) {
      for (Inbox::Item& item : items) std::get<Inbox::Work>(item)();
    });
  }

  Inbox inbox_;
  std::string done_;
};

TEST_F(InboxTest, OneDrainServesAllItemsInTheirOrder) {
  EXPECT_TRUE(put('a'));
  EXPECT_FALSE(put('b'));
  EXPECT_TRUE(drain());
  EXPECT_FALSE(drain());
  EXPECT_FALSE(drain());
  EXPECT_EQ(done_, "ab");
}

TEST_F(InboxTest, AnItemThatArrivesDuringADrainAsksForTheNext) {
  EXPECT_TRUE(inbox_.put([this] { EXPECT_TRUE(put('a')); }));
  EXPECT_TRUE(drain());
  EXPECT_EQ(done_, "");
  EXPECT_TRUE(drain());
  EXPECT_EQ(done_, "a");
}

TEST_F(InboxTest, AfterHandlersNobodyAsksForTheNextDrain) {
  {
    const Inbox::Handling handling(inbox_);
  }
  EXPECT_FALSE(put('a'));
  EXPECT_TRUE(drain());
  {
    const Inbox::Handling handling(inbox_);
  }
  EXPECT_FALSE(drain());
  EXPECT_TRUE(put('b'));
}

TEST_F(InboxTest, HandlersAndOtherThreadsKeepTheirOrder) {
  {
    const Inbox::Handling handling(inbox_);
    EXPECT_FALSE(put('a'));
    std::thread([this] { EXPECT_FALSE(put('b')); }).join();
    EXPECT_FALSE(put('c'));
  }
  EXPECT_TRUE(drain());
  EXPECT_EQ(done_, "abc");
  EXPECT_FALSE(drain());
}

TEST_F(InboxTest, AnAppendOfAHandlerJoinsOnlyTheLastItem) {
  struct Appends final : PendingAppends {
    bool complete(std::size_t /*place*/, const RunResult& /*result*/) override { return false; }
    void deliver(std::size_t /*place*/) override {}
  };
  const auto joins = [this] { return inbox_.join(this, {}, [](PendingAppends&, std::size_t) {}); };
  auto appends = std::make_unique<Appends>();
  appends->kind = this;
  const Inbox::Handling handling(inbox_);
  EXPECT_FALSE(inbox_.put(Inbox::Appends(std::move(appends))));
  EXPECT_TRUE(joins());
  std::thread([&] {
    EXPECT_FALSE(joins());
    EXPECT_FALSE(put('a'));
  }).join();
  EXPECT_FALSE(joins());
}

TEST_F(InboxTest, AHandlerOfAnotherNodeAsksForADrain) {
  Inbox other;
  const Inbox::Handling handling(other);
  EXPECT_TRUE(put('a'));
}

TEST_F(InboxTest, ClearDestroysWorkWithoutRunningIt) {
  const auto runs = std::make_shared<int>(0);
  EXPECT_TRUE(inbox_.put([runs] { ++*runs; }));
  inbox_.clear();
  EXPECT_EQ(runs.use_count(), 1);
  EXPECT_EQ(*runs, 0);
}

}  // namespace
}  // namespace synod

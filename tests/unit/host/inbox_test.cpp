#include "host/inbox.hpp"

#include <memory>
#include <string>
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

TEST_F(InboxTest, APromiseLastsUntilTheNextDrain) {
  inbox_.promise_drain();
  EXPECT_FALSE(put('a'));
  EXPECT_TRUE(drain());
  inbox_.promise_drain();
  EXPECT_FALSE(drain());
  EXPECT_TRUE(put('b'));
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

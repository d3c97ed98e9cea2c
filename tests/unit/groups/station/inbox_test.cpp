#include <deque>
#include <memory>
#include <new>
#include <string>

#include <gtest/gtest.h>

#include "groups/station/station_inbox.hpp"

namespace synod::groups {
namespace {

class StationInboxTest : public ::testing::Test {
 protected:
  void put(char name) {
    inbox_->put([this, name] { order_ += name; });
  }
  void run_one_post() {
    StationInbox::Work work = std::move(posts_.front());
    posts_.pop_front();
    work();
  }

  std::deque<StationInbox::Work> posts_;
  std::shared_ptr<StationInbox> inbox_ = std::make_shared<StationInbox>(
      [this](StationInbox::Work work) { posts_.push_back(std::move(work)); });
  std::string order_;
};

TEST_F(StationInboxTest, one_post_runs_all_calls_in_their_order) {
  for (const char name : std::string("abcdefghij")) put(name);
  ASSERT_EQ(posts_.size(), 1u);
  EXPECT_EQ(order_, "");
  run_one_post();
  EXPECT_EQ(order_, "abcdefghij");
  EXPECT_TRUE(posts_.empty());
}

TEST_F(StationInboxTest, the_station_hears_when_the_calls_of_a_post_have_run) {
  inbox_ = std::make_shared<StationInbox>(
      [this](StationInbox::Work work) { posts_.push_back(std::move(work)); },
      [this] { order_ += '.'; });
  put('a');
  put('b');
  run_one_post();
  EXPECT_EQ(order_, "ab.");
}

TEST_F(StationInboxTest, a_call_that_comes_while_others_run_gets_the_next_post) {
  inbox_->put([this] { put('b'); });
  put('a');
  run_one_post();
  EXPECT_EQ(order_, "a");
  ASSERT_EQ(posts_.size(), 1u);
  run_one_post();
  EXPECT_EQ(order_, "ab");
}

TEST_F(StationInboxTest, a_call_that_throws_does_not_drop_the_later_ones) {
  inbox_->put([] { throw std::bad_alloc(); });
  bool has_run = false;
  inbox_->put([&] { has_run = true; });
  run_one_post();
  EXPECT_TRUE(has_run);
  ASSERT_EQ(posts_.size(), 1u);
  EXPECT_THROW(run_one_post(), std::bad_alloc);
}

TEST_F(StationInboxTest, a_dropped_post_frees_its_calls_even_if_they_own_the_inbox) {
  const std::weak_ptr<StationInbox> seen = inbox_;
  inbox_->put([own = inbox_] { ADD_FAILURE(); });
  inbox_.reset();
  EXPECT_FALSE(seen.expired());
  posts_.clear();
  EXPECT_TRUE(seen.expired());
}

}  // namespace
}  // namespace synod::groups

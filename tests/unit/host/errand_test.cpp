#include "host/posix/errand.hpp"

#include <chrono>
#include <future>
#include <memory>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include "host/log/log_queue.hpp"
#include "host/posix/side_thread.hpp"
#include "host/posix/start_thread.hpp"
#include "host/shared/context_member.hpp"

namespace synod::posix {
namespace {

class ErrandTest : public ::testing::Test {
 protected:
  ErrandTest() { await_errands({}); }

  std::promise<void> release_;
  std::shared_future<void> released_ = release_.get_future();
};

TEST_F(ErrandTest, AWaitEndsWithTheWork) {
  bool has_worked = false;
  ASSERT_TRUE(start_errand([&has_worked] { has_worked = true; }).ok());
  ASSERT_TRUE(await_errands(std::chrono::minutes(1)));
  EXPECT_TRUE(has_worked);
}

TEST_F(ErrandTest, OneThatHangsIsAwaitedOnlyOnce) {
  ASSERT_TRUE(start_errand([released = released_] { released.wait(); }).ok());
  EXPECT_FALSE(await_errands({}));
  EXPECT_TRUE(await_errands({}));
}

TEST_F(ErrandTest, AnUnwrittenRecordIsOne) {
  const auto write = [released = released_](const LogRecord& record) {
    if (record.text == "hangs") released.wait();
    return true;
  };
  const auto queue = std::make_shared<LogQueue>(write, 1u << 20);
  queue->put({.text = "passes"});
  EXPECT_TRUE(await_errands(std::chrono::minutes(1)));
  queue->put({.text = "hangs"});
  EXPECT_FALSE(await_errands({}));
}

TEST_F(ErrandTest, AJobThatOutlivesItsSideThreadIsOne) {
  const auto has_begun = std::make_shared<std::promise<void>>();
  auto side = std::make_unique<SideThread>();
  ASSERT_TRUE(side->add([has_begun, released = released_] {
    has_begun->set_value();
    released.wait();
    return [] {};
  }));
  has_begun->get_future().wait();
  side.reset();
  EXPECT_FALSE(await_errands({}));
}

TEST_F(ErrandTest, TheEndOfAContextAwaitsThem) {
  struct IdleMember final : ContextMember {
    using ContextMember::ContextMember;
    void drop() override {}
  };
  const Errand hanging = begin_errand();
  {
    asio::io_context context;
    const IdleMember member(context.get_executor());
  }
  EXPECT_TRUE(await_errands({})) << "the context has not used up the one wait";
}

}  // namespace
}  // namespace synod::posix

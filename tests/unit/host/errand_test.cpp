#include "host/posix/errand.hpp"

#include <chrono>
#include <functional>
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

  // Work that hangs until the test ends.
  [[nodiscard]] std::function<void()> hanging_work() const {
    return [has_begun = has_begun_, released = released_] {
      has_begun->set_value();
      released.wait();
    };
  }
  // To LeakSanitizer, a thread that is still starting at the end of the process looks like a leak.
  void await_hang() const { has_begun_->get_future().wait(); }

  std::shared_ptr<std::promise<void>> has_begun_ = std::make_shared<std::promise<void>>();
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
  ASSERT_TRUE(start_errand(hanging_work()).ok());
  EXPECT_FALSE(await_errands({}));
  EXPECT_TRUE(await_errands({}));
  await_hang();
}

TEST_F(ErrandTest, AnUnwrittenRecordIsOne) {
  const auto write = [hang = hanging_work()](const LogRecord& record) {
    if (record.text == "hangs") hang();
    return true;
  };
  const auto queue = std::make_shared<LogQueue>(write, 1u << 20);
  queue->put({.text = "passes"});
  EXPECT_TRUE(await_errands(std::chrono::minutes(1)));
  queue->put({.text = "hangs"});
  EXPECT_FALSE(await_errands({}));
  await_hang();
}

TEST_F(ErrandTest, AJobThatOutlivesItsSideThreadIsOne) {
  auto side = std::make_unique<SideThread>();
  ASSERT_TRUE(side->add([hang = hanging_work()] {
    hang();
    return [] {};
  }));
  await_hang();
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

#include <synod/log.hpp>

#include <chrono>
#include <future>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "host/activity_record.hpp"
#include "host/log/log_queue.hpp"

namespace synod {
namespace {

using ::testing::ElementsAre;
using ::testing::StartsWith;

constexpr std::chrono::minutes kLogPatience(1);

TEST(LogQueueTest, DropsAndCountsWhileTheWriterHangsAndThenSaysHowMany) {
  std::promise<void> entered;
  std::promise<void> released;
  std::vector<std::string> written;
  const auto write = [&](const LogRecord& record) {
    if (record.text == "0") {
      entered.set_value();
      released.get_future().wait();
    }
    written.push_back(record.text);
    return true;
  };
  const auto queue = std::make_shared<LogQueue>(write, 2 * (sizeof(LogRecord) + 1));
  queue->put({.text = "0"});
  entered.get_future().wait();
  for (const char* text : {"1", "2", "3", "4", "5"}) queue->put({.text = text});
  EXPECT_EQ(queue->dropped(), 3u);
  EXPECT_FALSE(queue->flush(Duration::zero()));
  released.set_value();
  ASSERT_TRUE(queue->flush(kLogPatience));
  EXPECT_THAT(written, ElementsAre("0", StartsWith("the log has dropped 3 lines"), "1", "2"));
}

TEST(LogQueueTest, GoesOnAfterWritesThatFailOrThrow) {
  bool is_full = true;
  std::vector<std::string> written;
  const auto write = [&](const LogRecord& record) {
    if (record.text == "thrown") throw std::runtime_error("a bug");
    if (!is_full) written.push_back(record.text);
    return !is_full;
  };
  const auto queue = std::make_shared<LogQueue>(write, 1u << 20);
  for (const char* text : {"lost", "thrown"}) queue->put({.text = text});
  ASSERT_TRUE(queue->flush(kLogPatience));
  is_full = false;
  queue->put({.text = "kept"});
  ASSERT_TRUE(queue->flush(kLogPatience));
  EXPECT_THAT(written, ElementsAre(StartsWith("the log has dropped 2 lines"), "kept"));
  EXPECT_EQ(queue->dropped(), 2u);
}

TEST(LogRecordTest, ALineNamesTheLevelOfAnError) {
  EXPECT_EQ(describe(LogRecord{.level = LogLevel::kError, .source = "node 1", .text = "no space"}),
            "node 1: error: no space");
}

TEST(LogRecordTest, TheEndOfAProblemIsNoWarning) {
  const Event bad = Warning{"this node's storage is damaged"};
  const Event good = Warning{"this node has repaired its storage"};
  EXPECT_EQ(describe(log_record(NodeId(2), bad)),
            "node 2: warning: this node's storage is damaged");
  EXPECT_EQ(describe(log_record(NodeId(2), good)), "node 2: this node has repaired its storage");
  EXPECT_EQ(level_of(SilenceChanged{NodeId(3), true}), LogLevel::kWarning);
  EXPECT_EQ(level_of(SilenceChanged{NodeId(3), false}), LogLevel::kInfo);
  EXPECT_EQ(level_of(Violation{"two values"}), LogLevel::kError);

  ActivityRecord record;
  record.on(bad);
  record.on(good);
  EXPECT_EQ(record.activity().warnings, 1u);
  EXPECT_EQ(record.activity().history->back().text, "this node has repaired its storage");
}

TEST(ActivityRecordTest, NeverChangesAHistoryThatItHasHandedOut) {
  ActivityRecord record;
  record.on(Warning{"first"});
  const NodeActivity earlier = record.activity();
  record.on(Warning{"second"});
  record.on(Warning{"third"});
  EXPECT_EQ(earlier.history->size(), 1u);
  EXPECT_EQ(record.activity().history->size(), 3u);
}

TEST(LogRecordTest, IsOneLineAndKeepsOtherText) {
  EXPECT_EQ(describe(LogRecord{.text = "大阪\n{} %n\xff"}), "大阪 {} %n\\xff");
}

}  // namespace
}  // namespace synod

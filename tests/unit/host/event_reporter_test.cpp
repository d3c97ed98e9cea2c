#include "host/event_reporter.hpp"

#include <chrono>
#include <exception>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace synod {
namespace {

class EventReporterTest : public ::testing::Test {
 protected:
  void observe() {
    reporter_.add([this](const Event& event) { seen_.push_back(event); });
  }

  std::string printed_;
  std::vector<Event> seen_;
  std::vector<std::exception_ptr> thrown_;
  EventReporter reporter_{NodeId(7),
                          [this](const std::exception_ptr& thrown) { thrown_.push_back(thrown); },
                          [this](const LogRecord& record) { printed_ += describe(record) + "\n"; }};
};

TEST_F(EventReporterTest, WithoutAnObserverItPrintsOnlyWhatAPersonMustSee) {
  reporter_.add(nullptr);
  reporter_.report(Started{});
  reporter_.report(Warning{"the disk is slow"});
  EXPECT_EQ(printed_, "synod: node 7: warning: the disk is slow\n");
}

TEST_F(EventReporterTest, AnObserverGetsAWarningWithItsTimeAndNothingIsPrinted) {
  observe();
  reporter_.report(Warning{"the disk is slow"});
  ASSERT_EQ(seen_.size(), 1u);
  EXPECT_EQ(std::get<Warning>(seen_[0]).text, "the disk is slow");
  EXPECT_NE(std::get<Warning>(seen_[0]).time, Warning{}.time);
  EXPECT_EQ(printed_, "");
}

TEST_F(EventReporterTest, AnObserverThatThrowsKeepsNoEventFromTheOthers) {
  reporter_.add([](const Event&) { throw std::runtime_error("a bug"); });
  observe();
  reporter_.report(Started{});
  EXPECT_EQ(seen_.size(), 1u);
  ASSERT_EQ(thrown_.size(), 1u);
  EXPECT_THROW(std::rethrow_exception(thrown_[0]), std::runtime_error);
}

}  // namespace
}  // namespace synod

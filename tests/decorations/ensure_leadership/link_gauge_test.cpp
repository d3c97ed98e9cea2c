#include "link_gauge.hpp"

#include <gtest/gtest.h>

namespace synod::lead_choice {
namespace {

using namespace std::chrono_literals;

class LinkGaugeTest : public ::testing::Test {
 protected:
  // Five probes in each second. The first takes `first`, the others 1 ms.
  void measure(int seconds, Duration first = 1ms) {
    for (int probe = 0; probe < 5 * seconds; ++probe) {
      const Timestamp due = send();
      gauge_.note_reply(due, due.after(probe % 5 == 0 ? first : 1ms));
      if (probe % 5 == 4) gauge_.end_second();
    }
  }
  Timestamp send() {
    now_ = now_.after(200ms);
    gauge_.note_probe(now_);
    return now_;
  }

  LinkGauge gauge_;
  Timestamp now_;
};

TEST_F(LinkGaugeTest, StallsCountOnlyIfMoreThanTwoSecondsHaveOne) {
  measure(3);
  EXPECT_EQ(gauge_.link(), std::nullopt);
  measure(4);
  measure(2, 151ms);
  EXPECT_EQ(gauge_.link(), (Link{1ms, 1ms, 1ms, Duration(67ms) / 7}));
  measure(1, 151ms);
  EXPECT_EQ(gauge_.link(), (Link{1ms, 1ms, 7ms, Duration(97ms) / 7}));
  measure(4, 151ms);
  EXPECT_EQ(gauge_.link(), (Link{1ms, 1ms, 31ms, 31ms}));
}

TEST_F(LinkGaugeTest, ALostProbeTakesUntilTheNextReply) {
  for (int second = 0; second < 4; ++second) {
    const Timestamp lost = send();
    const Timestamp answered = send();
    gauge_.note_reply(answered, answered.after(2ms));
    gauge_.note_reply(lost, answered.after(50ms));
    gauge_.note_reply(answered, answered.after(90ms));
    gauge_.end_second();
  }
  EXPECT_EQ(gauge_.link(), (Link{2ms, 2ms, 102ms, 102ms}));
}

TEST_F(LinkGaugeTest, ASilenceEndsAllButTheUsualRoundTrip) {
  measure(7);
  for (int probe = 0; probe < 17; ++probe) send();
  EXPECT_EQ(gauge_.link(), std::nullopt);
  for (int second = 0; second < 7; ++second) {
    const Timestamp due = send();
    gauge_.note_reply(due, due.after(80ms));
    gauge_.end_second();
  }
  EXPECT_EQ(gauge_.link(), (Link{1ms, 80ms, 80ms, Duration(660ms) / 7}));
}

}  // namespace
}  // namespace synod::lead_choice

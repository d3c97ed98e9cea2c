#include "node/silence_watch.hpp"

#include <chrono>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/communicator_wrapper.hpp>

namespace synod {
namespace {

// Notes each report as "NODE:MILLISECONDS".
class SilenceListener final : public Communicator {
 public:
  explicit SilenceListener(std::vector<std::string>& reports) : reports_(reports) {}
  void start(const LocalIdentity& /*self*/, Receiver& /*receiver*/) override {}
  void belong(ClusterId /*cluster*/) override {}
  void send(std::span<const Outgoing> /*turn*/) override {}
  void reach(const std::vector<Member>& /*members*/) override {}
  void stop() override {}
  void on_silence(NodeId node, Duration silence) override {
    reports_.push_back(to_string(node) + ":" + std::to_string(silence.count() / 1000));
  }

 private:
  std::vector<std::string>& reports_;
};

// The reports pass through a wrapper, as they do at every real node.
class SilenceWatchTest : public ::testing::Test {
 protected:
  void send_at(std::int64_t milliseconds, Message message, std::vector<NodeId> to) {
    const Outgoing turn[] = {{std::move(to), std::move(message)}};
    watch.sent(turn, Timestamp(1000 * milliseconds));
  }
  void beat_at(std::int64_t milliseconds, std::vector<NodeId> to = {NodeId(2), NodeId(3)}) {
    send_at(milliseconds, protocol::Beat{1, {}, {}}, std::move(to));
  }

  std::vector<std::string> reports;
  CommunicatorWrapper communicator{std::make_unique<SilenceListener>(reports)};
  SilenceWatch watch{communicator, std::chrono::seconds(1)};
};

TEST_F(SilenceWatchTest, ReportsWithEachBeatUntilThePeerSpeaks) {
  for (std::int64_t time = 0; time <= 1250; time += 250) {
    beat_at(time);
    watch.heard(NodeId(3));
  }
  watch.heard(NodeId(2));
  beat_at(1500);
  beat_at(1750);
  EXPECT_THAT(reports, ::testing::ElementsAre("2:1000", "2:1250"));
}

TEST_F(SilenceWatchTest, OnlyABeatThatWantsAnEchoBeginsASilence) {
  send_at(0, protocol::ReadQuery{1}, {NodeId(2)});
  send_at(0, protocol::Beat{0, {}, {NodeId(1)}}, {NodeId(2)});
  beat_at(60'000);
  EXPECT_THAT(reports, ::testing::IsEmpty());
}

TEST_F(SilenceWatchTest, ANodeWithoutAClusterReportsTheFoundersThatDoNotAnswer) {
  protocol::GenesisNote note;
  note.answer_wanted = false;
  send_at(0, note, {NodeId(2)});
  note.answer_wanted = true;
  for (const std::int64_t time : {500, 1000, 1500}) send_at(time, note, {NodeId(2)});
  EXPECT_THAT(reports, ::testing::ElementsAre("2:1000"));
}

TEST_F(SilenceWatchTest, ForgetsAMemberThatHasLeft) {
  beat_at(0);
  beat_at(500, {NodeId(3)});
  beat_at(1000);
  EXPECT_THAT(reports, ::testing::ElementsAre("3:1000"));
}

}  // namespace
}  // namespace synod

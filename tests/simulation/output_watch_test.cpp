#include "tools/simulate/output_watch.hpp"

#include <utility>
#include <vector>

#include <gtest/gtest.h>

namespace synod::protocol {
namespace {

// A turn in which a node sends two messages and fails an append.
struct WatchedTurn {
  WatchedTurn() {
    output.messages.push_back({{NodeId(2)}, Prepare{RoundNum(1), {5, NodeId(1), Incarnation(1)}}});
    output.messages.push_back({{NodeId(2)}, Prepare{RoundNum(1), {6, NodeId(1), Incarnation(1)}}});
    output.events.emplace_back(
        AppendFailed{{{}, 1}, {.kind = AppendErrorKind::kLost, .fate = Fate::kUnknown}});
  }
  std::uint64_t digest() {
    OutputWatch watch;
    std::vector<AppliedRun> applied;
    watch.add(NodeId(1), Timestamp(1000), deadline, output, applied);
    return watch.digest();
  }

  Output output;
  Timestamp deadline{2000};
};

TEST(OutputWatch, EqualOutputsHaveOneDigest) {
  EXPECT_EQ(WatchedTurn().digest(), WatchedTurn().digest());
}

TEST(OutputWatch, SeesAWrongFateInAnError) {
  WatchedTurn turn;
  std::get<AppendFailed>(turn.output.events[0]).error.fate = Fate::kDidNotHappen;
  EXPECT_NE(turn.digest(), WatchedTurn().digest());
}

TEST(OutputWatch, SeesTwoSwappedMessages) {
  WatchedTurn turn;
  std::swap(turn.output.messages[0], turn.output.messages[1]);
  EXPECT_NE(turn.digest(), WatchedTurn().digest());
}

TEST(OutputWatch, SeesADeadlineThatIsOneMicrosecondLate) {
  WatchedTurn turn;
  turn.deadline = turn.deadline.after(std::chrono::microseconds(1));
  EXPECT_NE(turn.digest(), WatchedTurn().digest());
}

}  // namespace
}  // namespace synod::protocol

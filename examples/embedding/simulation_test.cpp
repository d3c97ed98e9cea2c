// The board and the roll call in simulated clusters, while nodes crash and messages are lost.
#include <algorithm>

#include <gtest/gtest.h>
#include <synod/simulation/check.hpp>

#include "board.hpp"
#include "roll_call.hpp"

namespace board {
namespace {

std::vector<std::unique_ptr<synod::Decoration>> roll_call(synod::NodeId id) {
  std::vector<std::unique_ptr<synod::Decoration>> decorations;
  decorations.push_back(std::make_unique<RollCall>(RollCall::Options{"node " + to_string(id)}));
  return decorations;
}

TEST(BoardTest, SurvivesFaults) {
  const auto result = synod::simulation::check<Board>({
      .seeds = 20,
      .entries = [](synod::Prng& prng) { return Notice{std::to_string(prng.next())}; },
      .invariant =
          [](const Board& board) {
            return board.shown.size() == std::min<std::uint64_t>(board.posted, Board::kShownMax);
          },
      .decorations = roll_call,
  });
  EXPECT_TRUE(result) << result;
}

}  // namespace
}  // namespace board

#include "protocol/proposer/batcher.hpp"

#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// One batch for the rounds 1 to 5, with three appends for node 2 and then two for node 3. Each has
// one byte of payload.
struct BatchOfFive : Parts {
  BatchOfFive() {
    for (std::uint64_t id = 1; id <= 5; ++id)
      EXPECT_TRUE(enqueue(waiting, {entry(id), {}, {}, Timestamp::max(), n(id <= 3 ? 2 : 3)}));
    batcher.fill(batch, paxos::Phase1(c(9), r(1)), {r(9), r(8), 8, false});
  }
  void refuse(const std::vector<std::uint64_t>& rounds) {
    std::vector<Rejection> rejections;
    rejections.reserve(rounds.size());
    for (const std::uint64_t round : rounds) rejections.push_back({c(9), r(round), {}});
    batcher.replace_refused(batch, rejections);
  }
  // Each stretch in brackets. A round shows the node that it was appended for, or a dash if no
  // append waits for it.
  std::string stretches() {
    std::string text;
    for (const auto& [provenance, rounds] : batcher.stretches()) {
      const char shown = provenance.is_appended_here ? to_string(provenance.tell_at_once)[0] : '-';
      text.append("[").append(rounds, shown).append("]");
    }
    return text;
  }

  Waiting waiting{shared};
  Batcher batcher{shared, learner, waiting, r(1)};
  Batch batch{r(1), {}, electorate_of({1, 2, 3})};
};

TEST(Batcher, EachRefusedRoundBecomesAStretchOfItsOwn) {
  const std::vector<std::pair<std::vector<std::uint64_t>, std::string>> cases = {
      {{}, "[222][33]"},
      {{1}, "[-][22][33]"},
      {{2}, "[2][-][2][33]"},
      {{3}, "[22][-][33]"},
      {{4}, "[222][-][3]"},
      {{5}, "[222][3][-]"},
      {{2, 3, 5}, "[2][-][-][3][-]"},
      {{1, 2, 3, 4, 5}, "[-][-][-][-][-]"}};
  for (const auto& [refused, expected] : cases) {
    BatchOfFive node;
    node.refuse(refused);
    EXPECT_EQ(node.stretches(), expected);
    EXPECT_EQ(node.batcher.open_bytes(), 5 - refused.size());
  }
}

TEST(Batcher, ANoOpTakesTheRoundOfARefusedAppend) {
  BatchOfFive node;
  node.refuse({2});
  const Entry noop = node.batch.entries[1];
  EXPECT_EQ(noop.kind, EntryKind::kNoop);
  EXPECT_FALSE(noop.id.is_nil());
  EXPECT_NE(noop.id, entry(2).id);
  EXPECT_EQ(node.batch.entries, (EntryRun{entry(1), noop, entry(3), entry(4), entry(5)}));

  const auto failed = all_of<AppendFailed>(node.take().events);
  ASSERT_EQ(failed.size(), 1U);
  EXPECT_EQ(failed[0].id, entry(2).id);
  EXPECT_EQ(failed[0].error.kind, AppendErrorKind::kUnacceptable);
  EXPECT_EQ(failed[0].error.fate, Fate::kDidNotHappen);
  EXPECT_EQ(failed[0].error.rejections.size(), 1U);
}

}  // namespace
}  // namespace synod::protocol::testing

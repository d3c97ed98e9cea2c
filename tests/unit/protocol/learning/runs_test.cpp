// The acceptor and the learner decide once for a stretch of rounds. Whatever lies in the way, a run
// must leave a node as its rounds do one by one.
#include <cstdint>
#include <set>
#include <tuple>
#include <vector>

#include <gtest/gtest.h>

#include "protocol/replica/commits.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

constexpr std::uint64_t kRoundsOfRuns = 60;

class RunsNode {
 public:
  RunsNode() {
    node_.shared.options.limits.accepted_ahead_max = 40;
    node_.shared.options.limits.ahead_bytes_max = 2000;
  }

  // Returns false if the acceptor ignores later rounds.
  bool accept(const PlacedRun& run) {
    const AcceptorRole::Accepting answer = node_.acceptor.accept(run.coord, run.first, run.entries);
    for (const Acceptance& each : answer.accepted) {
      for (std::uint32_t place = 0; place < each.count; ++place) {
        votes_.emplace(each.first.plus(place), each.coord);
      }
    }
    EXPECT_EQ(answer.violation, "");
    return !answer.too_far;
  }
  void commit(const PlacedRun& run) { commits_.commit(run, n(2)); }
  void commit_by_id(const PlacedRun& run) {
    CommitRun named{run.first, run.coord, {}};
    for (const Entry& each : run.entries) named.ids.push_back(each.id);
    commits_.commit_by_id(named, n(2));
  }
  void apply_some(std::uint64_t count) {
    for (; count > 0 && node_.learner.next() != RoundNum(0); --count) {
      ASSERT_FALSE(apply_next_round(node_.learner).ejected);
    }
    node_.acceptor.drop_applied(node_.learner.applied());
  }

  // All that it has answered, recorded, accepted and learned.
  [[nodiscard]] auto content() {
    std::vector<PlacedEntry> accepted;
    std::vector<PlacedEntry> learned;
    for (RoundNum round(1); round < r(2 * kRoundsOfRuns); round = round.next()) {
      if (const auto* run = node_.acceptor.accepted(round)) accepted.push_back(run->placed(round));
      if (const auto* run = node_.learner.settled(round)) learned.push_back(run->placed(round));
    }
    const auto recorded = all_of<CommittedRecord>(node_.take().lazy_records);
    return std::tuple(votes_, accepted, learned, recorded, node_.violations.any());
  }

 private:
  FounderParts node_;
  Strangers strangers_{node_.shared, node_.electorates, node_.learner};
  Commits commits_{node_.shared,   node_.voter,   node_.acceptor, node_.learner,
                   node_.proposer, node_.fetcher, strangers_,     node_.violations};
  std::set<std::pair<RoundNum, CoordNum>> votes_;
};

// From the number 3 on, a round has the entry that is chosen. Lower numbers differ in some rounds.
PlacedRun random_run(Prng& prng, std::uint64_t number) {
  const RoundNum first(1 + prng.below(kRoundsOfRuns));
  std::vector<Entry> entries(1 + prng.below(20));
  for (std::uint64_t place = 0; place < entries.size(); ++place) {
    const std::uint64_t round = first.value() + place;
    entries[place] = entry(number < 3 && round % 4 == 0 ? round + 100 * number : round);
  }
  return {first, c(number, 2), entries};
}

// Returns false if the node ignores later rounds.
bool tell_node(RunsNode& node, std::uint64_t action, const PlacedRun& run) {
  if (action < 3) return node.accept(run);
  action == 3 ? node.commit(run) : node.commit_by_id(run);
  return true;
}

void tell_one_by_one(RunsNode& node, std::uint64_t action, const PlacedRun& run) {
  for (const PlacedEntry& one : entries_of(run)) {
    if (!tell_node(node, action, one)) break;
  }
}

TEST(RunsTest, ARunLeavesANodeAsItsRoundsDoOneByOne) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Prng prng(seed);
    RunsNode whole;
    RunsNode single;
    for (std::uint64_t step = 0; step < 40; ++step) {
      const std::uint64_t action = prng.below(5);
      const PlacedRun run = random_run(prng, action < 3 ? 1 + step / 10 : 3);
      tell_node(whole, action, run);
      tell_one_by_one(single, action, run);
      const std::uint64_t applied = prng.below(10);
      whole.apply_some(applied);
      single.apply_some(applied);
      ASSERT_EQ(whole.content(), single.content()) << "seed " << seed << ", step " << step;
    }
  }
}

}  // namespace
}  // namespace synod::protocol::testing

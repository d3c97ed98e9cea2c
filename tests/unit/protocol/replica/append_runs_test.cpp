// A run of appends has the effect of its entries, one by one.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/prng.hpp>

#include "protocol/replica/intake.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// A leader with tiny limits, which the seed draws. It notes all that it proposes and fails.
class TightLeader {
 public:
  explicit TightLeader(std::uint64_t seed) {
    Prng prng(seed);
    Limits& limits = node_.shared.options.limits;
    limits.entry_bytes_max = 40;
    limits.queue_entries_max = 4 + prng.below(30);
    limits.queue_bytes_max = 500 + prng.below(3000);
    limits.batch_entries_max = static_cast<std::uint32_t>(1 + prng.below(12));
    limits.batch_bytes_max = static_cast<std::uint32_t>(1 + prng.below(900));
    limits.window_bytes_max = prng.below(2000);
    node_.proposer.set_rate_max(prng.chance(0.3) ? 5000 : 0);
    node_.electorates.extend(r(1000), nullptr);
    Mandate mandate(c(9), r(1));
    const Promise promise{c(9), r(1), r(1), 0, 1, {}, {}};
    (void)mandate.add(n(1), memory_of(1), promise);
    (void)mandate.add(n(2), memory_of(2), promise);
    node_.proposer.assume(std::move(mandate));
  }

  [[nodiscard]] Timestamp now() const { return node_.shared.now; }
  void take(Append append) { intake_.take(std::move(append), Standing::kLeading, ""); }
  std::string propose(RoundNum window_end) {
    node_.pass(std::chrono::milliseconds(10));
    node_.proposer.expire_queue();
    std::string text;
    while (const auto batch = node_.proposer.next_batch(window_end)) {
      text += "\nr" + to_string(batch->first) + ":";
      for (const Entry& each : batch->entries) text += " " + to_string(each.id);
    }
    for (const AppendFailed& failed : all_of<AppendFailed>(node_.take().events)) {
      text += "\n" + to_string(failed.id) + " " + std::string(to_string(failed.error.kind));
    }
    return text + "\nheld " + std::to_string(node_.proposer.queued()) + " " +
           std::to_string(node_.proposer.held_bytes());
  }

 private:
  FounderParts node_;
  Sources sources_{node_.shared, node_.state, node_.electorates};
  Intake intake_{node_.shared,      node_.electorates, node_.learner,
                 node_.participant, sources_,          node_.proposer};
};

Append draw_run(Prng& prng, Timestamp now, RoundNum window_end, std::uint64_t& last_id) {
  const auto draw_entry = [&] {
    Entry made = entry(++last_id, std::string(prng.chance(0.03) ? 41 : prng.below(40), 'x'));
    if (prng.chance(0.08)) made.kind = EntryKind::kComponent;
    return made;
  };
  std::vector<Entry> entries{draw_entry()};
  while (prng.chance(0.75)) entries.push_back(draw_entry());
  Append run;
  run.run = std::move(entries);
  run.deadline = now.after(std::chrono::milliseconds(prng.below(80)));
  if (prng.chance(0.3)) {
    run.rounds.first = window_end.plus(prng.below(4));
    run.rounds.last = run.rounds.first.plus(prng.below(6));
  }
  return run;
}

void compare_runs_with_single_appends(std::uint64_t seed) {
  TightLeader in_runs(seed);
  TightLeader one_by_one(seed);
  Prng prng(seed);
  RoundNum window_end(1);
  std::uint64_t last_id = 0;
  for (int turn = 0; turn < 20; ++turn) {
    while (prng.chance(0.6)) {
      const Append run = draw_run(prng, in_runs.now(), window_end, last_id);
      in_runs.take(run);
      for (QueuedRun left{run}; left.size() > 0;) one_by_one.take(left.take_append());
    }
    window_end = window_end.plus(prng.below(10));
    ASSERT_EQ(in_runs.propose(window_end), one_by_one.propose(window_end)) << "seed " << seed;
  }
}

TEST(AppendRuns, FareAsTheirEntriesWouldOneByOne) {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) compare_runs_with_single_appends(seed);
}

TEST(GatheredEntries, ShareOnlyARunThatIsAllOfTheBatch) {
  const EntryRun run{entry(1, "a"), entry(2, "b"), entry(3, "c")};
  GatheredEntries gathered;
  gathered.add(run, 0, 3);
  EXPECT_EQ(gathered.take().begin(), run.begin());

  gathered.add(run, 0, 2);
  const EntryRun part = gathered.take();
  EXPECT_EQ(part, run.slice(0, 2));
  EXPECT_NE(part.begin(), run.begin());

  gathered.add(run, 0, 3);
  gathered.add(entry(4, "d"));
  EXPECT_EQ(gathered.take(), (EntryRun{run[0], run[1], run[2], entry(4, "d")}));
  EXPECT_EQ(gathered.size(), 0u);
}

TEST(QueuedRun, FreesItsFrontOnceMostOfItHasLeft) {
  QueuedRun run;
  run.append.run = {entry(1, "a"), entry(2, "b"), entry(3, "c")};
  GatheredEntries gathered;
  run.take(2, gathered);
  EXPECT_EQ(run.append.run, EntryRun{entry(3, "c")});
  run.take(1, gathered);
  EXPECT_EQ(gathered.take(), (EntryRun{entry(1, "a"), entry(2, "b"), entry(3, "c")}));
  EXPECT_EQ(run.size(), 0u);
}

// Node 1 leads, and appends these texts as one run of a new row. Returns the round before them.
RoundNum append_run(Nodes& nodes, const std::vector<std::string>& texts) {
  Append open;
  open.entry = entry_of(OpenOrigin{77});
  nodes.step(1, open);
  nodes.run(kMoment);
  Origin origin(77);
  origin.found(nodes.at(1).replica->origin_of(77).value());
  std::vector<Entry> entries;
  for (const std::string& text : texts) origin.name(entries.emplace_back(entry(0, text)));
  Append run;
  run.run = std::move(entries);
  for (std::uint64_t id = 1; id <= nodes.count(); ++id) nodes.at(id).events.clear();
  const RoundNum before = nodes.view(1).applied;
  nodes.step(1, run);
  nodes.run(kMoment);
  return before;
}

TEST(AppendRuns, GiveAnEventForEachEntryWithTheWindowAfterIt) {
  Nodes nodes(3);
  const RoundNum before = append_run(nodes, {"a", "b", "narrow", "c"});
  for (std::uint64_t id = 1; id <= 3; ++id) {
    std::string seen;
    for (const Applied& each : all_of<Applied>(nodes.at(id).events)) {
      seen += std::to_string(each.placed.round.above(before)) +
              std::string(each.placed.entry.payload.text()) + std::to_string(each.concurrency) +
              " ";
    }
    EXPECT_EQ(seen, "1a64 2b64 3narrow8 4c8 ");
  }
}

TEST(AppendRuns, MoveTheWindowByAllTheirRounds) {
  for (const bool is_fixed : {false, true}) {
    Nodes nodes(3, {}, /*window=*/4);
    for (std::uint64_t id = 1; id <= 3; ++id) nodes.at(id).state.is_window_fixed = is_fixed;
    const RoundNum before = append_run(nodes, {"a", "b", "c", "d"});
    nodes.cut_off(1);
    for (std::uint64_t id = 1; id <= 8; ++id) nodes.append(1, id, "waits");
    nodes.run(kMoment);
    EXPECT_EQ(nodes.view(1).applied, before.plus(4));
    EXPECT_EQ(nodes.view(1).highest_seen, before.plus(8)) << "fixed: " << is_fixed;
  }
}

TEST(AppendRuns, EndBeforeAnEntryThatFails) {
  Nodes nodes(1);
  const RoundNum before = append_run(nodes, {"a", "b", "eject", "c"});
  std::string seen;
  for (const Event& event : nodes.at(1).events) {
    if (const auto* const one = std::get_if<Applied>(&event))
      seen += one->placed.entry.payload.text();
    if (std::holds_alternative<Ejected>(event)) seen += "!";
  }
  EXPECT_EQ(seen, "ab!");
  const OriginId row = nodes.at(1).replica->origin_of(77).value();
  EXPECT_EQ(nodes.view(1).applied, before.plus(2));
  EXPECT_EQ(nodes.at(1).replica->fate_of({row, 2}), EntryFate::kHappened);
  EXPECT_EQ(nodes.at(1).replica->fate_of({row, 3}), EntryFate::kOpen);
}

}  // namespace
}  // namespace synod::protocol::testing

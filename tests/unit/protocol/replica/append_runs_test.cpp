// A run of appends has the effect of its entries, one by one.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/prng.hpp>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

void draw_tiny_limits(Prng& prng, Limits& limits) {
  limits.entry_bytes_max = 40;
  limits.queue_entries_max = 4 + prng.below(30);
  limits.queue_bytes_max = 500 + prng.below(3000);
  limits.batch_entries_max = static_cast<std::uint32_t>(1 + prng.below(12));
  limits.batch_bytes_max = static_cast<std::uint32_t>(1 + prng.below(900));
  limits.window_bytes_max = prng.below(2000);
}

std::string describe_turn(const std::vector<Propose>& proposals, const std::vector<Event>& events) {
  std::string text;
  for (const Propose& proposal : proposals) {
    text += "\nr" + to_string(proposal.first) + ":";
    for (const Entry& each : proposal.entries) text += " " + to_string(each.id);
  }
  for (const AppendFailed& failed : all_of<AppendFailed>(events)) {
    text += "\n" + to_string(failed.id) + " " + std::string(to_string(failed.error.kind));
  }
  return text;
}

// A leader with tiny limits, which the seed draws. It notes all that it proposes and fails.
class TightLeader {
 public:
  explicit TightLeader(std::uint64_t seed) {
    Prng prng(seed);
    draw_tiny_limits(prng, node_.shared.options.limits);
    waiting_.set_rate_max(prng.chance(0.3) ? 5000 : 0);
    node_.electorates.extend(r(1000), nullptr);
    node_.lead();
  }

  [[nodiscard]] Timestamp now() const { return node_.shared.now; }
  // The queue takes a run only if all its entries are of the state, and have room.
  void take(Append append) {
    const auto is_of_state = [](const Entry& each) { return each.kind == EntryKind::kState; };
    QueuedRun run{std::move(append)};
    if (std::ranges::all_of(run.append.run, is_of_state) && waiting_.try_to_enqueue(run)) return;
    while (run.size() > 0) {
      const EntryId id = run[0].id;
      if (!enqueue(waiting_, run.take_append())) refused_ += "\nno room for " + to_string(id);
    }
  }
  std::string propose(RoundNum window_end) {
    node_.pass(std::chrono::milliseconds(10));
    waiting_.expire();
    node_.proposer.propose(window_end, false);
    const Output& output = node_.take();
    const std::uint64_t held = waiting_.appends().bytes() + node_.proposer.leading()->open_bytes();
    return describe_turn(all_of<Propose>(output.messages), output.events) +
           std::exchange(refused_, {}) + "\nheld " + std::to_string(waiting_.appends().size()) +
           " " + std::to_string(held);
  }

 private:
  FounderParts node_;
  Waiting& waiting_ = node_.proposer.waiting();
  std::string refused_;
};

// The same for a whole replica, which also decides when to split a run. It gets no answers, and its
// window stays where it is.
class TightReplica {
 public:
  explicit TightReplica(std::uint64_t seed)
      : nodes_(3, [seed](ReplicaOptions& options) {
          Prng prng(seed);
          draw_tiny_limits(prng, options.limits);
        }) {
    nodes_.append(1, 1'000'000, "first");
    nodes_.run(kMoment);
    EXPECT_NE(nodes_.view(1).mandate, CoordNum());
    nodes_.lost = [this](const Envelope& each) {
      const auto* const proposal = std::get_if<Propose>(&each.message);
      if (proposal != nullptr && each.to == n(2)) proposals_.push_back(*proposal);
      return true;
    };
  }

  [[nodiscard]] Timestamp now() const { return nodes_.now(); }
  void take(Append append) { nodes_.step(1, std::move(append)); }
  std::string propose(RoundNum /*window_end*/) {
    nodes_.run(std::chrono::milliseconds(10));
    return describe_turn(std::exchange(proposals_, {}), std::exchange(nodes_.at(1).events, {})) +
           "\nheld " + std::to_string(nodes_.view(1).queued_appends);
  }

 private:
  Nodes nodes_;
  std::vector<Propose> proposals_;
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

template <class Node>
void compare_runs_with_single_appends(std::uint64_t seed) {
  Node in_runs(seed);
  Node one_by_one(seed);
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
  for (std::uint64_t seed = 1; seed <= 300; ++seed)
    compare_runs_with_single_appends<TightLeader>(seed);
}

TEST(AppendRuns, FareAtAReplicaAsTheirEntriesWouldOneByOne) {
  for (std::uint64_t seed = 1; seed <= 300; ++seed)
    compare_runs_with_single_appends<TightReplica>(seed);
}

TEST(GatheredEntries, ShareOnlyARunThatIsAllOfTheBatch) {
  const EntryRun run = packed({entry(1, "a"), entry(2, "b"), entry(3, "c")});
  GatheredEntries gathered;
  gathered.add(run, 0, 3);
  EXPECT_EQ(gathered.take().begin(), run.begin());

  gathered.add(run, 0, 2);
  const EntryRun part = gathered.take();
  EXPECT_EQ(part, run.slice(0, 2));
  EXPECT_TRUE(part.is_packed());
  EXPECT_NE(part[0].payload.owner(), run[0].payload.owner());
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
  for (const bool is_fixed : {false, true}) {
    SCOPED_TRACE(is_fixed);
    Nodes nodes(1);
    nodes.at(1).state.is_window_fixed = is_fixed;
    const RoundNum before = append_run(nodes, {"a", "b", "c", "eject", "d"});
    std::string seen;
    for (const Event& event : nodes.at(1).events) {
      if (const auto* const one = std::get_if<Applied>(&event))
        seen += one->placed.entry.payload.text();
      if (std::holds_alternative<Ejected>(event)) seen += "!";
    }
    EXPECT_EQ(seen, "abc!");
    const OriginId row = nodes.at(1).replica->origin_of(77).value();
    EXPECT_EQ(nodes.view(1).applied, before.plus(3));
    EXPECT_EQ(nodes.at(1).replica->fate_of({row, 3}), EntryFate::kHappened);
    EXPECT_EQ(nodes.at(1).replica->fate_of({row, 4}), EntryFate::kOpen);
  }
}

}  // namespace
}  // namespace synod::protocol::testing

// Entries that bring their own ids, cluster_at() and components, as release 0.1 had them.
#include <synod/simulation/check.hpp>

#include "nodes.hpp"
#include "tally.hpp"

namespace {

using synod::AppendErrorKind;
using synod::EntryId;
using synod::Fate;
using synod::RoundNum;

TEST(Ids, ARepeatHasNoSecondEffectAtAnyNodeAfterRestartsAndSnapshots) {
  Nodes<Tally> nodes(3, fresh_folder());
  nodes.start_all();
  const Step first{{0, 7}, 5};
  const Step minted{synod::Prng(1).entry_id(), 10};
  EXPECT_EQ(nodes.append(1, first).value(), 5);
  EXPECT_EQ(nodes.append(1, minted).value(), 15);
  for (const bool with_snapshots : {false, true}) {
    for (std::uint64_t id = 1; with_snapshots && id <= 3; ++id) nodes.take_snapshot(id);
    nodes.stop_all();
    nodes.start_all();
    for (std::uint64_t id = 1; id <= 3; ++id) {
      EXPECT_EQ(nodes.append(id, first, of_a_client()).value(), 5);
      EXPECT_EQ(nodes.append(id, minted).value(), 15);
      EXPECT_EQ(nodes.read(id).sum, 15);
    }
  }
}

TEST(Ids, TheNodeGivesEachEntryWithoutOneAnother) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.start_all();
  EXPECT_EQ(nodes.append(1, {{}, 1}).value(), 1);
  EXPECT_EQ(nodes.append(1, {{}, 1}).value(), 2);
  EXPECT_EQ(nodes.read(1).results.size(), 2);
}

TEST(Ids, AreForgottenAfterTheRememberedRoundsAndNoEarlier) {
  synod::StateAdapter<Tally> state(std::make_unique<Tally>());
  synod::Bytes bytes;
  synod::write_value(Step{{1, 2}, 1}, bytes);
  const synod::Entry entry{
      .kind = synod::EntryKind::kState,
      .payload = synod::compat::with_label(bytes, {{1, 2}, RoundNum::max(), 3})};
  for (const auto& [round, sum] : {std::pair(10, 1), {13, 1}, {14, 2}}) {
    EXPECT_FALSE(state.apply(RoundNum(round), entry).ejected);
    EXPECT_EQ(state.state()->sum, sum) << "in round " << round;
  }
}

TEST(Ids, AnEntryHasNoEffectPastItsLastRoundOrIfThatOutlastsTheMemory) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.adjust = [](synod::NodeOptions& options) { options.remembered_rounds = 100; };
  nodes.start_all();
  EXPECT_EQ(nodes.append(1, {{1, 1}, 1}, of_a_client(RoundNum(90))).value(), 1);
  EXPECT_EQ(failure_of(nodes.append(1, {{1, 2}, 1}, of_a_client(RoundNum(1)))),
            std::pair(AppendErrorKind::kExpired, Fate::kUnknown));
  synod::AppendOptions fresh;
  fresh.last_round = RoundNum(1000);
  EXPECT_EQ(failure_of(nodes.append(1, {{}, 1}, fresh)),
            std::pair(AppendErrorKind::kExpired, Fate::kDidNotHappen));
  EXPECT_EQ(nodes.read(1).sum, 1);
}

TEST(Ids, AreWrittenAndReadAsUuids) {
  const EntryId id{0x0123'4567'89ab'cdef, 2};
  EXPECT_EQ(to_string(id), "01234567-89ab-cdef-0000-000000000002");
  for (const EntryId& each : {id, synod::Prng(1).entry_id()}) {
    EntryId read;
    EXPECT_TRUE(synod::parse_entry_id(to_string(each), read));
    EXPECT_EQ(read, each);
  }
  EntryId unchanged = id;
  EXPECT_FALSE(synod::parse_entry_id("01234567-89ab-cdef-0000+000000000002", unchanged));
  EXPECT_FALSE(synod::parse_entry_id("0123456789abcdef000000000000000g", unchanged));
  EXPECT_EQ(unchanged, id);
}

// The same bytes as Tally, after its move to a later release.
struct MovedTally {
  struct Entry {
    std::uint64_t unused[2] = {};
    std::int64_t by = 0;
    void serialize(auto& archive) { archive(unused[0], unused[1], by); }
  };
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext& context, const Entry& entry) {
    if (entry.by == Tally::kGrow) tally.grows_at = context.round.value() + Tally::kWindow;
    return tally.sum += entry.by;
  }
  [[nodiscard]] std::uint64_t concurrency() const { return Tally::kWindow; }
  [[nodiscard]] std::shared_ptr<const synod::Cluster> cluster() const {
    return tally.cluster_at(RoundNum::max());
  }
  void serialize(auto& archive) { tally.serialize(archive); }
  Tally tally;
};

TEST(Ids, AProgramWithoutThemStillSkipsTheRepeatsInItsLog) {
  const std::string folder = fresh_folder();
  Nodes<Tally> before(1, folder);
  before.start_all();
  EXPECT_EQ(before.append(1, {{1, 1}, 5}).value(), 5);
  before.take_snapshot(1);
  EXPECT_EQ(before.append(1, {{1, 1}, 5}).value(), 5);
  EXPECT_EQ(before.append(1, {{1, 2}, 1}).value(), 6);
  before.stop_all();
  Nodes<MovedTally> after(1, folder);
  after.start_all();
  EXPECT_EQ(after.read(1).tally.sum, 6);
}

// Notes whether the state wants other members before it has applied a round of this start.
struct FirstWish final : synod::Decoration {
  [[nodiscard]] std::string_view name() const override { return "first-wish"; }
  void on_start(synod::DecorationContext& context) override { wish = context.state().cluster(); }
  std::shared_ptr<const synod::Cluster> wish;
};

TEST(ClusterAt, WantsTheSameMembersAsTheMovedProgramWhoseSnapshotItLoads) {
  const std::string folder = fresh_folder();
  Nodes<MovedTally> moved(1, folder);
  moved.start_all();
  ASSERT_TRUE(moved.append(1, {.by = Tally::kGrow}).ok());
  moved.take_snapshot(1);
  moved.stop_all();
  Nodes<Tally> unmoved(1, folder);
  FirstWish* first = nullptr;
  unmoved.prepare = [&](synod::Node<Tally>& node) { first = &node.decorate<FirstWish>(); };
  unmoved.start_all();
  ASSERT_NE(first->wish, nullptr);
  EXPECT_EQ(first->wish->members.size(), 4);
}

// Its entries do not serialise their ids, and nothing else in it is of 0.1.
struct Plain {
  struct Entry {
    EntryId number;
    std::int64_t by = 0;
    [[nodiscard]] EntryId id() const { return number; }
    void serialize(auto& archive) { archive(by); }
  };
  using Outcome = std::int64_t;
  static constexpr synod::StateVersion kVersion = 1;
  static synod::StateVersion version_of(const Entry& entry) { return entry.by > 9 ? 1 : 0; }
  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& entry) {
    return sum += entry.by;
  }
  void serialize(auto& archive) { archive(sum); }
  std::int64_t sum = 0;
};

TEST(Ids, AllAreKeptInAProgramThatSetsIdMintedHereAnywhere) {
  EXPECT_TRUE(synod::compat::needs_label<Plain>(synod::Prng(1).entry_id(), {}));
}

TEST(Ids, ALabelledEntryThatCameTooEarlyForItsVersionEjectsTheState) {
  synod::StateAdapter<Plain> state(std::make_unique<Plain>());
  for (const std::uint64_t by : {9, 10}) {
    synod::Bytes bytes;
    synod::write_value(by, bytes);
    const synod::Entry entry{
        .kind = synod::EntryKind::kState,
        .payload = synod::compat::with_label(bytes, {{1, by}, RoundNum::max(), 3})};
    EXPECT_EQ(state.apply(RoundNum(by), entry).reason,
              by == 9 ? "" : synod::adapter::came_too_early(1, 0));
  }
}

TEST(Ids, EqualTheirHalvesUntilThoseChange) {
  const EntryId drawn = synod::Prng(1).entry_id();
  const EntryId given = EntryId{{RoundNum(70'000), 0xfedc'ba98}, 3}.with_halves();
  for (const EntryId& id : {drawn, given}) {
    const EntryId stored{id.high, id.low};
    EXPECT_EQ(stored, id);
    EXPECT_EQ(hash_of(stored), hash_of(id));
    EntryId changed = id;
    ++changed.low;
    EXPECT_GT(changed, id);
    EXPECT_EQ(changed, (EntryId{id.high, id.low + 1}));
    changed.low = id.low;
    ++changed.high;
    EXPECT_GT(changed, id);
  }
  EXPECT_FALSE((EntryId{5, 0}.is_nil()));
  EXPECT_EQ((EntryId{5, 1}.high), 5);
}

TEST(Ids, NoneTakesEffectTwiceHoweverLateItsFirstAppendComes) {
  constexpr std::uint64_t kRemembered = 10;
  for (std::uint64_t delay = 2; delay <= 3 * kRemembered; ++delay) {
    synod::StateAdapter<Tally> state(std::make_unique<Tally>());
    state.set_remembered_rounds(kRemembered);
    synod::Entry first{.kind = synod::EntryKind::kState, .payload = payload_of({{1, 1}, 1})};
    synod::Entry repeat = first;
    synod::compat::attach(first, state.label_for({1, 1}, true));
    synod::compat::attach(repeat, state.label_for({1, 1}, false));
    ASSERT_FALSE(state.apply(RoundNum(1), repeat).ejected);
    for (std::uint64_t round = 2; round < delay; ++round) {
      state.skip(RoundNum(round), {}, synod::SkipReason::kNoop);
    }
    synod::Bytes saved;
    ASSERT_TRUE(state.save(saved) && state.load(saved));
    ASSERT_FALSE(state.apply(RoundNum(delay), first).ejected);
    EXPECT_EQ(state.state()->sum, 1) << "in round " << delay;
    EXPECT_EQ(state.ids().has({1, 1}), delay <= 1 + kRemembered) << "in round " << delay;
  }
}

TEST(Ids, NoneTakesEffectTwiceUnderFaults) {
  const auto result = synod::simulation::check<Tally>({
      .seeds = 8,
      .appends = 100,
      .entries =
          [](synod::Prng& prng) {
            return Step{{prng.below(2), prng.below(30)}, 1};
          },
      .invariant = [](const Tally& tally) { return !tally.has_seen_one_twice; },
  });
  EXPECT_TRUE(result) << result;
}

TEST(ClusterAt, MembersChangeNoEarlierThanItSaysAndStayAfterASnapshot) {
  Nodes<Tally> nodes(3, fresh_folder());
  RoundNum from;
  nodes.prepare = [&from](synod::Node<Tally>& node) {
    node.on_event([&from](const synod::Event& event) {
      const auto* const changed = std::get_if<synod::ClusterChanged>(&event);
      if (changed != nullptr && changed->cluster->members.size() == 4) from = changed->from;
    });
  };
  nodes.start_all();
  nodes.start(4);
  ASSERT_TRUE(nodes.append(1, {{}, Tally::kGrow}).ok());
  nodes.run_until(
      [&] { return nodes.at(4).view().participation == synod::Participation::kActive; });
  EXPECT_GE(from.value(), nodes.read(4).grows_at);

  synod::StateAdapter<Tally> state(std::make_unique<Tally>(nodes.read(1)));
  const RoundNum decided(state.state()->grows_at - Tally::kWindow);
  for (const RoundNum round : {decided.previous(), decided}) {
    state.skip(round, {}, synod::SkipReason::kNoop);
    synod::Bytes saved;
    ASSERT_TRUE(state.save(saved));
    synod::StateAdapter<Tally> loaded(nullptr);
    loaded.set_snapshot_round(round);
    ASSERT_TRUE(loaded.load(saved));
    EXPECT_EQ(loaded.cluster() != nullptr, round == decided);
  }
}

TEST(Components, LoadWhatWasMigratedApplyAndSave) {
  synod::Bytes old;
  synod::ByteWriter out(old);
  for (const std::uint8_t byte : {1, 1, 7, 1, 40}) out.u8(byte);  // One component, with one byte.
  synod::write_value(Tally{.sum = 9}, old);
  const synod::compat::RememberedId ids[] = {{RoundNum(2), {3, 4}}};
  synod::StateAdapter<Marked> state(nullptr);
  ASSERT_TRUE(state.load(synod::compat::migrated_state(100, ids, old)));
  const synod::Entry two{
      .kind = synod::EntryKind::kComponent, .tag = 7, .payload = synod::Payload::copy_of("ab")};
  EXPECT_FALSE(state.apply(RoundNum(6), two).ejected);
  synod::Bytes saved;
  ASSERT_TRUE(state.save(saved));
  ASSERT_TRUE(state.load(saved));
  EXPECT_EQ(state.state()->marks.count, 42);
  EXPECT_EQ(state.state()->sum, 9);
  EXPECT_TRUE(state.ids().has({3, 4}));
  for (std::size_t size = 0; size < saved.size(); ++size) {
    EXPECT_FALSE(state.load(std::span(saved).first(size))) << "cut after " << size << " bytes";
  }
}

}  // namespace

// The balancer as a pure function, on generated sites and on some chosen ones.
#include <gmock/gmock.h>

#include <synod/prng.hpp>

#include "groups/machine/outages.hpp"
#include "unit/groups/machine/paper_site.hpp"

namespace synod::groups::test {
namespace {

// Faults strike twice, the second time while moves are under way.
class GeneratedSite {
 public:
  // With `tangles`, a machine may have several dead links. Whether enough machines still reach each
  // other is then the problem of a clique, which the balancer does not solve.
  GeneratedSite(std::uint64_t seed, bool tangles)
      : prng_(seed), site_(4 + prng_.below(PaperSite::kMachinesMax - 3)), tangles_(tangles) {
    site_.options.replacements_max = draw(1, 3);
    site_.options.moves_max = draw(1, 4);
    const std::uint64_t racks = prng_.below(4);
    for (const NodeId id : site_.machines) {
      if (racks > 0) site_.apply(Siting{id, {"", std::to_string(id.value() % (racks + 1))}});
    }
    for (std::uint64_t group = draw(4, 12); group > 0; --group) {
      site_.create(GroupId(group), prng_.chance(0.5) ? 3 : any_count(), site_.machines);
    }
  }

  void play() {
    strike();
    for (std::uint64_t steps = prng_.below(4); steps > 0; --steps) step();
    strike();
    std::set<GroupId> owed;
    for (const auto& [group, record] : site_.catalog.groups()) {
      if (!record.move.has_value() && can_become_complete(group)) owed.insert(group);
    }
    int steps = 0;
    while (step()) ASSERT_LT(++steps, 1000) << "the balancer never comes to rest";
    for (const auto& [group, record] : site_.catalog.groups()) {
      const PaperCopies copies = site_.copies_of(group);
      if (site_.is_complete(copies, wanted_of(group))) continue;
      (site_.commits(copies) ? waiting : stopped) += 1;
      if (tangles_) continue;
      EXPECT_FALSE(owed.contains(group) || can_become_complete(group)) << describe(group);
    }
  }

  std::uint64_t moves = 0;
  std::uint64_t abandonments = 0;
  std::uint64_t evictions = 0;
  std::uint64_t waiting = 0;  // Incomplete groups with a quorum, at the end.
  std::uint64_t stopped = 0;  // Those without one.

 private:
  std::uint32_t draw(std::uint64_t least, std::uint64_t most) {
    return static_cast<std::uint32_t>(least + prng_.below(most - least + 1));
  }
  std::uint32_t any_count() { return draw(1, std::min<std::size_t>(5, site_.machines.size())); }
  NodeId any_machine() { return site_.machines[prng_.below(site_.machines.size())]; }
  [[nodiscard]] int wanted_of(GroupId group) const {
    const GroupRecord& record = *site_.catalog.find(group);
    return static_cast<int>(record.annex.copies != 0 ? record.annex.copies : record.plan.copies);
  }
  [[nodiscard]] bool can_become_complete(GroupId group) const {
    return site_.can_become_complete(group, wanted_of(group));
  }

  void strike() {
    if (prng_.chance(0.6)) site_.dead |= bit_of(any_machine());
    if (prng_.chance(0.2)) site_.removed = site_.dead;
    if (prng_.chance(0.3)) site_.full |= bit_of(any_machine());
    for (std::uint64_t links = prng_.below(tangles_ ? 4 : 2); links > 0; --links) {
      const NodeId one = any_machine();
      const NodeId other = any_machine();
      const bool are_free = (site_.cut_from[one.value()] | site_.cut_from[other.value()]) == 0;
      if (one != other && (tangles_ || are_free)) site_.cut(one, other);
    }
    const Mask emptied = prng_.chance(0.3) ? bit_of(any_machine()) : 0;
    for (const auto& [group, record] : site_.catalog.groups()) {
      const Mask failed = prng_.chance(0.2) ? bit_of(any_machine()) : 0;
      site_.broken[group] |= (emptied | failed) & site_.copies_of(group).members;
      if (prng_.chance(0.15)) site_.apply(Resizing{{group}, any_count()});
    }
  }

  void check_move(GroupId group, NodeId from, NodeId to) {
    ++moves;
    const PaperCopies before = site_.copies_of(group);
    EXPECT_TRUE(site_.can_move(before, from, to)) << describe(group) << " begins in vain";
    const int owed = std::min(site_.tolerance(before), (wanted_of(group) - 1) / 2);
    const int left = site_.tolerance(before.after(from, to));
    // An operator who wants fewer copies on tangled links may have no choice without a price.
    EXPECT_GE(left, tangles_ && to == NodeId() ? 0 : owed) << describe(group) << " is endangered";
  }

  // Returns whether anything has happened, or still can.
  bool step() {
    const CatalogChanges changes = site_.next_changes(site_.view());
    for (const CatalogChange& change : changes) {
      if (const auto* const move = std::get_if<Departure>(&change)) {
        check_move(move->group, move->from, move->to);
      } else if (const auto* const reduction = std::get_if<Reduction>(&change)) {
        check_move(reduction->group, reduction->from, NodeId());
      } else if (const auto* const eviction = std::get_if<Eviction>(&change)) {
        ++evictions;
        check_move(eviction->group, eviction->from, NodeId());
      }
      abandonments += std::holds_alternative<Abandonment>(change) ? 1 : 0;
      site_.apply(change);
    }
    bool goes_on = !changes.empty();
    for (const GroupId group : std::set(site_.catalog.moving())) {
      const bool lingers = !changes.empty() && prng_.chance(0.5);
      if (!lingers && site_.try_to_end_move(group)) goes_on = true;
    }
    return goes_on;
  }

  Prng prng_;
  PaperSite site_;
  bool tangles_;
};

void play_generated_sites(std::uint64_t count, bool tangles) {
  std::array<std::uint64_t, 5> sums = {};
  for (std::uint64_t seed = 1; seed <= count && !::testing::Test::HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    GeneratedSite site(seed, tangles);
    site.play();
    sums = {sums[0] + site.moves, sums[1] + site.abandonments, sums[2] + site.waiting,
            sums[3] + site.stopped, sums[4] + site.evictions};
  }
  EXPECT_THAT(sums, ::testing::Each(::testing::Gt(count / 10))) << "the sites are too tame";
}

TEST(Balancer, it_completes_each_group_that_can_be_completed_and_endangers_none) {
  play_generated_sites(1000, /*tangles=*/false);
}

TEST(Balancer, among_tangled_dead_links_it_comes_to_rest_and_endangers_no_group) {
  play_generated_sites(500, /*tangles=*/true);
}

TEST(Balancer, an_eviction_that_comes_after_the_rebuild_has_no_effect) {
  const GroupId group(1);
  PaperSite site(3);
  site.create(group, 3, site.machines);
  site.broken[group] = bit_of(NodeId(3));
  const CatalogChanges late = site.next_changes(site.view());
  ASSERT_TRUE(std::holds_alternative<Eviction>(late.at(0)));
  for (const int copies : {2, 3}) {
    site.apply(site.next_changes(site.view()).at(0));
    ASSERT_TRUE(site.try_to_end_move(group));
    ASSERT_EQ(site.copies_of(group).size(), copies);
  }
  site.apply(late.at(0));
  EXPECT_THAT(site.catalog.moving(), ::testing::IsEmpty());
}

// Machine 6 is dead, and one copy is replaced at a time.
class BalancerTurns : public ::testing::Test {
 protected:
  BalancerTurns() {
    site_.options.replacements_max = 1;
    site_.options.spreads_copies = false;
    site_.dead = bit_of(NodeId(6));
  }
  void create_on(std::uint64_t group, const std::vector<std::uint64_t>& ids) {
    site_.create(GroupId(group), static_cast<std::uint32_t>(ids.size()),
                 std::vector<NodeId>(ids.begin(), ids.end()));
  }
  // The groups that begin to move.
  std::vector<std::uint64_t> begin_moves(const Machines& view) {
    std::vector<std::uint64_t> groups;
    for (const CatalogChange& change : site_.next_changes(view)) {
      if (const auto* const move = std::get_if<Departure>(&change)) {
        groups.push_back(move->group.value());
      }
      site_.apply(change);
    }
    return groups;
  }

  PaperSite site_{7};
};

TEST_F(BalancerTurns, the_group_that_can_spare_least_comes_first) {
  create_on(1, {1, 2, 3, 4, 6});
  create_on(2, {1, 2, 6});
  EXPECT_THAT(begin_moves(site_.view()), ::testing::ElementsAre(2));
  EXPECT_THAT(begin_moves(site_.view()), ::testing::IsEmpty());
  ASSERT_TRUE(site_.try_to_end_move(GroupId(2)));
  EXPECT_THAT(begin_moves(site_.view()), ::testing::ElementsAre(1));
}

TEST_F(BalancerTurns, a_group_that_may_have_no_quorum_takes_no_turn_from_one_that_has) {
  const auto view_with_a_vague_machine = [this] {
    Machines view = site_.view();
    view.bulletins.at(NodeId(2)).is_starting = true;
    return view;
  };
  create_on(1, {1, 2, 6});
  EXPECT_THAT(begin_moves(view_with_a_vague_machine()), ::testing::ElementsAre(1));
  create_on(2, {1, 2, 6});
  create_on(3, {1, 3, 6});
  EXPECT_THAT(begin_moves(view_with_a_vague_machine()), ::testing::ElementsAre(3));
}

TEST_F(BalancerTurns, moves_that_hang_for_no_known_cause_give_up_their_turns_ever_more_slowly) {
  for (std::uint64_t group = 1; group <= 4; ++group) create_on(group, {1, 2, 6});
  Outages outages(site_.options);
  std::vector<int> minutes;
  for (int tenth = 0; tenth < 120; ++tenth) {
    Machines view = site_.view();
    outages.judge(std::chrono::seconds(6), &site_.catalog, view);
    if (!begin_moves(view).empty()) minutes.push_back(tenth / 10);
  }
  // The oldest move needs an age of two minutes, the second one of four, and the third of eight.
  EXPECT_THAT(minutes, ::testing::ElementsAre(0, 2, 6));
}

}  // namespace
}  // namespace synod::groups::test

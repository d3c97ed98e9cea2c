#include "lead_rule.hpp"

#include <set>

#include <gtest/gtest.h>
#include <synod/prng.hpp>

namespace synod::lead_choice {
namespace {

using namespace std::chrono_literals;

// Node 1 leads, each link takes 1 ms, and writes take no time.
class LeadRuleTest : public ::testing::Test {
 protected:
  LeadRuleTest() { make_members(3); }

  void make_members(std::uint64_t count) {
    *cluster_ = {};
    survey_ = {cluster_, NodeId(1)};
    for (std::uint64_t id = 1; id <= count; ++id) {
      cluster_->members.push_back({.id = NodeId(id)});
      survey_.members.push_back({.id = NodeId(id)});
      set_links_of(id, {1ms, 1ms, 1ms});
    }
  }
  Link& link(std::uint64_t one, std::uint64_t other) {
    return survey_.links[ends_of(NodeId(one), NodeId(other))];
  }
  // No second of the link is worse than the others.
  void set_link(std::uint64_t one, std::uint64_t other, Link figures) {
    figures.overall = figures.typical;
    link(one, other) = figures;
  }
  void set_links_of(std::uint64_t id, const Link& figures) {
    for (std::uint64_t other = 1; other <= survey_.members.size(); ++other) {
      if (other != id) set_link(id, other, figures);
    }
  }
  void draw_figures(Prng& prng) {
    for (auto& [ends, figures] : survey_.links) {
      figures.usual = prng.between(0ms, prng.chance(0.5) ? 2ms : 100ms);
      figures.shortest = figures.usual + prng.between(0ms, prng.chance(0.8) ? 1ms : 200ms);
      figures.typical = figures.shortest + prng.between(0ms, prng.chance(0.8) ? 1ms : 200ms);
      figures.overall = figures.typical + prng.between(0ms, 1ms);
    }
    for (Profile& each : survey_.members)
      each.write_time = prng.between(0ms, prng.chance(0.8) ? 5ms : 1000ms);
  }
  Profile& member(std::uint64_t id) { return survey_.members.at(id - 1); }
  // 0: the lead stays.
  [[nodiscard]] std::uint64_t successor() const {
    return faster_member(survey_, thresholds_).value_or(Move{}).successor.value();
  }

  std::shared_ptr<Cluster> cluster_ = std::make_shared<Cluster>();
  Survey survey_;
  Thresholds thresholds_{500ms, 10ms};
};

TEST_F(LeadRuleTest, TheGainMustExceedHalfOfTheRivalsTimePlusTheMargin) {
  set_link(2, 3, {20ms, 20ms, 20ms});
  set_links_of(1, {40ms, 40ms, 40ms});
  EXPECT_EQ(successor(), 0U);
  set_links_of(1, {41ms, 41ms, 41ms});
  EXPECT_EQ(successor(), 2U);
}

TEST_F(LeadRuleTest, ASingleStallCountsAgainstARivalButNotAgainstTheLeader) {
  link(1, 2).overall = link(1, 3).overall = 100ms;
  EXPECT_EQ(successor(), 0U);
  link(1, 2).typical = link(1, 3).typical = 30ms;
  EXPECT_EQ(successor(), 2U);
  link(2, 3).overall = 20ms;
  EXPECT_EQ(successor(), 0U);
}

TEST_F(LeadRuleTest, OneSlowLinkCountsOnlyIfTheQuorumNeedsIt) {
  set_link(1, 2, {1ms, 200ms, 200ms});
  EXPECT_EQ(successor(), 0U);
  cluster_->policy = {.phase1 = 1, .phase2 = 3};
  EXPECT_EQ(successor(), 3U);
  cluster_->policy = {};
  cluster_->members[1].weight = 3;
  EXPECT_EQ(successor(), 2U);
}

TEST_F(LeadRuleTest, OnlyAMemberThatCouldLeadAndIsNotOnProbationIsNamed) {
  set_links_of(1, {1ms, 200ms, 200ms});
  member(2).is_on_probation = true;
  EXPECT_EQ(successor(), 3U);
  member(3).could_lead = false;
  EXPECT_EQ(successor(), 0U);
}

TEST_F(LeadRuleTest, ALinkThatIsNotMeasuredSpeaksForTheLeader) {
  set_links_of(1, {1ms, 200ms, 200ms});
  survey_.links.erase(ends_of(NodeId(2), NodeId(3)));
  EXPECT_EQ(successor(), 0U);
  link(2, 3) = {};
  survey_.links.erase(ends_of(NodeId(1), NodeId(3)));
  EXPECT_EQ(successor(), 0U);
}

TEST_F(LeadRuleTest, LoadAndCommonPausesExcuseWaitsButNotASlowLink) {
  set_links_of(1, {1ms, 1ms, 100ms});
  EXPECT_EQ(successor(), 2U);
  member(2).longest_pause = 100ms;
  EXPECT_EQ(successor(), 3U);
  survey_.load.entries = 2000;
  EXPECT_EQ(successor(), 0U);
  set_links_of(1, {1ms, 100ms, 100ms});
  EXPECT_EQ(successor(), 2U);
}

TEST_F(LeadRuleTest, BytesAndAnInheritedDelayExcuseAQueueButNotDistance) {
  set_links_of(1, {1ms, 100ms, 100ms});
  survey_.load.bytes = 1'000'000;
  EXPECT_EQ(successor(), 0U);
  survey_.load = {};
  survey_.inherited_delay = 50ms;
  EXPECT_EQ(successor(), 0U);
  set_links_of(1, {100ms, 100ms, 100ms});
  EXPECT_EQ(successor(), 2U);
}

TEST_F(LeadRuleTest, AVerySlowDiskIsUrgentEvenWithoutMeasuredLinks) {
  survey_.links.clear();
  member(1).write_time = 499ms;
  EXPECT_EQ(successor(), 0U);
  member(1).write_time = 500ms;
  member(3).priority = 1;
  EXPECT_EQ(successor(), 3U);
  EXPECT_TRUE(faster_member(survey_, thresholds_).value_or(Move{}).is_urgent);
  thresholds_.slow_write = 0ms;
  EXPECT_EQ(successor(), 0U);
}

TEST_F(LeadRuleTest, TheOtherDisksMayHaveHungSinceTheirReports) {
  survey_.links.clear();
  member(1).write_time = 500ms;
  member(2).report_age = member(3).report_age = 126ms;
  EXPECT_EQ(successor(), 0U);
}

TEST_F(LeadRuleTest, APreferredMemberLeavesLaterThanItReturns) {
  member(1).priority = 1;
  const auto verdicts_at = [this](Duration typical) {
    set_links_of(1, {70ms, 70ms, typical});
    survey_.leader = NodeId(1);
    const bool stays = successor() == 0;
    survey_.leader = NodeId(2);
    return std::pair(stays, would_keep_the_lead(survey_, member(1), thresholds_));
  };
  EXPECT_EQ(verdicts_at(75ms), std::pair(true, true));
  EXPECT_EQ(verdicts_at(105ms), std::pair(true, false));
  EXPECT_EQ(verdicts_at(120ms), std::pair(false, false));
}

TEST_F(LeadRuleTest, AMemberIsSlowOnlyBesideAFastOne) {
  set_links_of(3, {300ms, 300ms, 300ms});
  EXPECT_FALSE(slowness_of(survey_, member(3)).has_value()) << "It is only far away.";
  set_links_of(3, {1ms, 300ms, 300ms});
  EXPECT_EQ(slowness_of(survey_, member(3)).value_or(Slowness{}).delay, 299ms);
  EXPECT_FALSE(slowness_of(survey_, member(2)).has_value());
  member(1).write_time = member(2).write_time = 60ms;
  EXPECT_FALSE(slowness_of(survey_, member(3)).has_value());
}

TEST_F(LeadRuleTest, OnAnyOneSurveyTheLeadNeverReturnsToAMember) {
  Prng prng(1);
  int moves = 0;
  for (int draw = 0; draw < 2000; ++draw) {
    make_members(3 + prng.below(3));
    draw_figures(prng);
    std::set<std::uint64_t> leaders = {1};
    for (std::uint64_t next = successor(); next != 0; next = successor(), ++moves) {
      ASSERT_TRUE(leaders.insert(next).second) << "draw " << draw;
      survey_.leader = NodeId(next);
    }
  }
  EXPECT_GT(moves, 200);
}

}  // namespace
}  // namespace synod::lead_choice

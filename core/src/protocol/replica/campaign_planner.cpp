#include "protocol/replica/campaign_planner.hpp"

#include <string>

namespace synod::protocol {

bool CampaignPlanner::decide(const Leader& leader) {
  // A leader that waits for its renewal proposes nothing, and rounds that it lacks may be ones that
  // only it can settle.
  if (proposer_.wants_renewal() && !election_.is_running()) {
    // The leader gives up its number with the campaign, so it must be able to win.
    const bool can_win = peers_.heard_quorums(shared_.now.after(-2 * shared_.beat()), false);
    if (backlog_.exists() || !participant_.may_campaign() || !can_win) proposer_.postpone_renewal();
  }
  if (proposer_.wants_mandate() && is_free_to_campaign() && is_cut_off(leader)) {
    proposer_.fail_queue({.kind = AppendErrorKind::kNoQuorum,
                          .fate = Fate::kDidNotHappen,
                          .detail = why_no_leader().detail});
  }
  // An append with kGainLeadership takes the lead even from a leader that works, but only if this
  // node has lately heard enough nodes to elect another one, and does not wait for a snapshot.
  const auto may_take_over = [this] {
    return peers_.heard_quorums(shared_.lately(), false) && !receiver_.is_fetching();
  };
  const bool insists =
      proposer_.wants_mandate() && !proposer_.leads() && (!leader.is_known() || may_take_over());
  if (insists) acceptor_.lessor().yield();
  if (!insists && !proposer_.leads() && acceptor_.promised() > election_.coord()) election_.stop();
  if (election_.awaits_release()) confirm_pre_vote(insists);
  const bool is_free =
      (insists || leadership_.out_of_touch_since().has_value()) && is_free_to_campaign();
  const RoundNum applied = learner_.applied();
  const bool is_due =
      canvass_.take_turn(is_free ? electorates_.at(applied.next()).get() : nullptr, applied);
  const bool renews_now = proposer_.may_renew() && !election_.is_running();
  const bool succeeds = succession_.is_designated() && is_free_to_campaign();
  const bool needs_no_pre_vote = (is_free && insists) || renews_now || succeeds;
  if (!is_due && !needs_no_pre_vote) return false;
  succession_.campaigns();
  election_.hold_next(!needs_no_pre_vote);
  return true;
}

// 1. A quorum lacks a leader for a moment. 2. This node's promise waits for a slow disk, and the
// quorum finds a leader. 3. The Prepare would unseat it.
void CampaignPlanner::confirm_pre_vote(bool insists) {
  const RoundNum applied = learner_.applied();
  const ElectoratePtr& electorate = electorates_.at(applied.next());
  const bool is_needless = !insists && !succession_.is_designated() && electorate != nullptr &&
                           canvass_.is_refuted(*electorate, applied);
  is_needless ? election_.stop() : election_.release();
}

bool CampaignPlanner::is_free_to_campaign() const {
  return !proposer_.leads() && !shared_.state_hangs && election_.may_start() &&
         !promises_.is_busy() && participant_.may_campaign() &&
         acceptor_.lessor().time_left() == Duration::zero();
}

// A node that is cut off cannot win a campaign. But the others may hear it, and each Prepare would
// unseat their leader (H15).
bool CampaignPlanner::is_cut_off(const Leader& leader) const {
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  return !leader.is_known() && peers_.is_cut_off(shared_.lately(), *electorate);
}

AppendError CampaignPlanner::why_no_leader() const {
  AppendError error = election_.error();
  if (const Lessor& lessor = acceptor_.lessor(); lessor.time_left() > Duration::zero()) {
    error.detail = "this node reaches no leader, and waits for the master lease of node " +
                   to_string(lessor.holder()) + " to end in " +
                   std::to_string(lessor.time_left().count() / 1000) + " ms";
    return error;
  }
  error.detail = cluster_id_ == ClusterId() ? participant_.detail()
                 : error.abstentions.empty()
                     ? "this node reaches no leader: check that a quorum of the members runs, "
                       "that `synod status` names no hang or full disk at any of them, and "
                       "that they can connect to each other. If their disks are lost for good, see "
                       "docs/how-to/recover.md"
                     : "this node reaches no leader, and voters refused its last campaign: check "
                       "why they abstain";
  return error;
}

}  // namespace synod::protocol

// When the proposer campaigns, and how a campaign becomes a lead.
#include <string>
#include <utility>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/proposer/proposer_role.hpp"

namespace synod::protocol {
namespace {

std::string two_entries_at(const Ballot& ballot) {
  return "the promises for " + to_string(ballot) + " contain two entries with one number";
}

}  // namespace

// A node campaigns for one of four reasons: its turn has come after the leader was lost, an append
// insists on the lead, its own ballot needs a renewal, or the leader has handed over to it. A node
// that cannot win leaves the leader alone (H15).
void ProposerRole::review_campaign(const Leader& leader, bool awaits_snapshot) {
  const RoundNum applied = learner_.applied();
  const ElectoratePtr& electorate = electorates_.at(applied.next());
  // A leader gives up its ballot with a renewal, so it must be able to win. And it proposes nothing
  // while it waits for one, although the rounds that it lacks may be ones that only it can settle.
  if (state() == State::kLeading && leading_->wants_renewal()) {
    const bool can_win = peers_.heard_quorums(shared_.now.after(-2 * shared_.beat()), false);
    if (lacks_rounds() || !participant_.may_campaign() || !can_win) leading_->postpone_renewal();
  }
  // A node that is cut off cannot win. But the others may hear it, and each of its Prepares would
  // unseat their leader.
  if (!waiting_.appends().empty() && is_free_to_campaign() && !leader.is_known() &&
      peers_.is_cut_off(shared_.lately(), *electorate)) {
    waiting_.fail_all({.kind = AppendErrorKind::kNoQuorum,
                       .fate = Fate::kDidNotHappen,
                       .detail = why_no_leader().detail});
  }
  // An append with kGainLeadership takes the lead even from a leader that works, but only if this
  // node has lately heard enough nodes to elect another one, and does not wait for a snapshot.
  const bool insists =
      !waiting_.appends().empty() && !leads() &&
      (!leader.is_known() || (peers_.heard_quorums(shared_.lately(), false) && !awaits_snapshot));
  if (insists) acceptor_.lessor().yield();
  if (!insists && state() == State::kCampaigning && acceptor_.promised() > campaign_ballot())
    campaigning_.reset();
  if (campaigning_.has_value() && campaigning_->stage() == Campaigning::Stage::kAwaitsRelease)
    confirm_pre_vote(insists);

  const bool is_free =
      (insists || leadership_.out_of_touch_since().has_value()) && is_free_to_campaign();
  const bool has_turn = canvass_.take_turn(is_free ? electorate.get() : nullptr, applied);
  const bool renews = state() == State::kLeading && leading_->may_renew();
  const bool succeeds = succession_.is_designated() && is_free_to_campaign();
  const bool needs_no_pre_vote = (is_free && insists) || renews || succeeds;
  if (!has_turn && !needs_no_pre_vote) return;
  succession_.campaigns();
  campaign(needs_no_pre_vote ? Campaigning::Stage::kAsking : Campaigning::Stage::kAwaitsOwnPromise);
}

bool ProposerRole::is_free_to_campaign() const {
  return state() == State::kFollowing && !shared_.state_hangs &&
         shared_.now >= history_.pauses_until() && !acceptor_.promise_sender().is_busy() &&
         participant_.may_campaign() && acceptor_.lessor().time_left() == Duration::zero();
}

// While this node's own promise has waited for a slow disk, the others may have found a leader. The
// Prepare would then unseat it for nothing.
void ProposerRole::confirm_pre_vote(bool insists) {
  const RoundNum applied = learner_.applied();
  const ElectoratePtr& electorate = electorates_.at(applied.next());
  const bool is_needless = !insists && !succession_.is_designated() && electorate != nullptr &&
                           canvass_.is_refuted(*electorate, applied);
  is_needless ? campaigning_.reset() : campaigning_->release();
}

// Begins phase 1 for all rounds above the applied one. The node first promises the ballot itself,
// even if its promise counts in no quorum, and the Prepare waits for that record. Otherwise the
// node could use the ballot again after a crash, and propose two entries for one round (H7).
void ProposerRole::campaign(Campaigning::Stage stage) {
  SYNOD_CHECK(!campaigning_.has_value(), "a node has one campaign at a time");
  const Prepare prepare{learner_.applied().next(), acceptor_.next_ballot()};
  AcceptorRole::PrepareAnswer own = acceptor_.prepare(prepare);
  auto* const promising = std::get_if<AcceptorRole::Promising>(&own);
  if (promising == nullptr) {
    SYNOD_MARK("replica.own-voter-abstains");
    if (leads()) return leading_->postpone_renewal();
    AppendError error{.kind = AppendErrorKind::kNoQuorum, .fate = Fate::kDidNotHappen};
    if (auto* const abstention = std::get_if<Abstention>(&own))
      error.abstentions.push_back({shared_.options.id, std::move(abstention->vote)});
    history_.lose();
    return waiting_.fail_all(error);
  }
  SYNOD_CHECK(!promising->is_repeated, "a ballot is used for one campaign only");
  campaigning_.emplace(shared_, history_, prepare.coord, prepare.round,
                       electorates_.at(prepare.round));
  campaigning_->begin(stage);
  shared_.report_directive(DirectiveKind::kPrepare, prepare.round, prepare.coord);
  for (Promise& page : acceptor_.pages(prepare, std::move(promising->vote)))
    acceptor_.hold(std::move(page));
}

// The page is for the campaign, or else for the ballot with which the node leads.
void ProposerRole::on(NodeId from, Incarnation incarnation, const Promise& page) {
  const std::optional<std::uint32_t> missed = missing_page(from, page.coord);
  shared_.pace.answered(Pace::Question::kPromise, page.coord, page.round, 1, from, incarnation,
                        shared_.now);
  if (page.page == 0) {
    shared_.outbox.event(
        VoteReceived{from, false, page.coord, page.round, page.vote, history_.began_at()});
  }
  if (leads() && page.coord == ballot()) {
    if (!leading_->take(from, incarnation, page))
      return violations_.report_contradiction(two_entries_at(page.coord));
    // The acceptor has settled the rounds for which it does not speak. The leader must fetch them,
    // or it would ask a new electorate for promises for ever (H17).
    if (page.speaks_from > page.round)
      fetcher_.settled_elsewhere(from, page.speaks_from.previous());
  }
  if (campaigning_.has_value()) conclude(campaigning_->on(from, incarnation, page));

  // An acceptor sends a group of pages for each Prepare, so a complete group calls for the next.
  const std::optional<std::uint32_t> missing = missing_page(from, page.coord);
  if (!missing.has_value() || !missed.has_value() || from == shared_.options.id) return;
  if (*missing / PromiseSender::kPagesAtOnce == *missed / PromiseSender::kPagesAtOnce) return;
  SYNOD_MARK("replica.asks-for-more-of-a-promise");
  shared_.outbox.send(from, Prepare{page.round, page.coord, *missing});
}

// The first missing page of that acceptor's promise for the ballot `asked`, if the node waits for
// it.
std::optional<std::uint32_t> ProposerRole::missing_page(NodeId from, const Ballot& asked) const {
  if (campaigning_.has_value() && asked == campaigning_->ballot())
    return campaigning_->joiner().missing_page_of(from);
  return leads() && asked == ballot() ? leading_->missing_page_of(from) : std::nullopt;
}

void ProposerRole::on(NodeId from, Incarnation incarnation, const Abstention& abstention) {
  if (campaigning_.has_value()) conclude(campaigning_->on(from, incarnation, abstention));
}

void ProposerRole::conclude(Campaigning::Verdict verdict) {
  const Ballot asked = campaign_ballot();
  switch (verdict) {
    case Campaigning::Verdict::kOpen:
      return;
    case Campaigning::Verdict::kWon:
      return win();
    case Campaigning::Verdict::kLost:
      // A leader cannot go on with its old ballot, because its own acceptor has promised the new
      // one.
      history_.lose();
      return step_down(StepDownReason::kCampaignLost, asked);
    case Campaigning::Verdict::kContradiction:
      return violations_.report_contradiction(two_entries_at(asked));
  }
}

// A leader that has renewed its ballot gets a new Leading, and keeps the appends that wait.
void ProposerRole::win() {
  auto [phase1, joiner] = std::move(*campaigning_).win();
  campaigning_.reset();
  // The rounds below those for which the promises speak are settled, so the node fetches them from
  // the acceptor that has said so (H17).
  if (phase1.first() > learner_.applied().next()) {
    SYNOD_MARK("replica.leads-and-lacks-rounds");
    fetcher_.settled_elsewhere(phase1.furthest(), phase1.first().previous());
  }
  const std::uint32_t renewals = leads() ? leading_->renewals() + 1 : 0;
  if (leads()) give_up_ballot_for(phase1.ballot());
  shared_.outbox.event(MandateWon{phase1.ballot(), phase1.first()});
  leading_.emplace(shared_, electorates_, learner_, peers_, waiting_, std::move(phase1),
                   std::move(joiner), renewals);
  leading_->begin();
}

void ProposerRole::give_up_ballot_for(const Ballot& renewed) {
  SYNOD_CHECK(leading_->may_renew(), "a leader renews its ballot only without open proposals");
  SYNOD_CHECK(renewed > ballot(), "a renewal raises the ballot");
  SYNOD_MARK("proposer.renews-its-mandate");
  leading_->end({});
  shared_.outbox.event(MandateLost{ballot(), renewed});
}

AppendError ProposerRole::why_no_leader() const {
  AppendError error = history_.error();
  if (const Lessor& lessor = acceptor_.lessor(); lessor.time_left() > Duration::zero()) {
    error.detail = "this node reaches no leader, and waits for the master lease of node " +
                   to_string(lessor.holder()) + " to end in " +
                   std::to_string(lessor.time_left().count() / 1000) + " ms";
  } else if (!electorates_.genesis().has_value()) {
    error.detail = participant_.detail();
  } else if (error.abstentions.empty()) {
    error.detail =
        "this node reaches no leader: check that a quorum of the members runs, that `synod status` "
        "names no hang or full disk at any of them, and that they can connect to each other. If "
        "their disks are lost for good, see docs/how-to/recover.md";
  } else {
    error.detail =
        "this node reaches no leader, and voters refused its last campaign: check why they abstain";
  }
  return error;
}

}  // namespace synod::protocol

// How the proposer leads, and how it steps down.
#include "protocol/proposer/proposer_role.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/earliest.hpp"

namespace synod::protocol {

ProposerRole::ProposerRole(Shared& shared, const Electorates& electorates, Learner& learner,
                           Peers& peers, const Leadership& leadership, AcceptorRole& acceptor,
                           const Participant& participant, Fetcher& fetcher, Violations& violations)
    : shared_(shared),
      electorates_(electorates),
      learner_(learner),
      peers_(peers),
      leadership_(leadership),
      acceptor_(acceptor),
      participant_(participant),
      fetcher_(fetcher),
      violations_(violations),
      waiting_(shared),
      history_(shared),
      canvass_(shared, peers, leadership),
      succession_(shared, electorates, peers) {}

[[gnu::noinline]] void ProposerRole::step_down(StepDownReason reason, const Ballot& rival,
                                               std::string detail) {
  using enum StepDownEffect::Ends;
  const StepDownEffect effect = effect_of(reason);
  AppendError error = reason == StepDownReason::kCampaignLost
                          ? history_.error()
                          : AppendError{.kind = effect.error, .fate = Fate::kDidNotHappen};
  if (effect.ends != kLead) campaigning_.reset();
  if (effect.ends != kCampaign && leads()) {
    const Ballot given_up = ballot();
    leading_->end(error);
    leading_.reset();
    waiting_.fail_all(error);
    shared_.outbox.event(MandateLost{given_up, rival});
    if (effect.counts_as_loss) history_.lose_lead();
  }
  error.detail = std::move(detail);
  if (effect.ends == kAll) waiting_.fail_all(error);
}

// Phase 2a. The own acceptor votes first, so that its voter can still keep an entry from being
// proposed.
void ProposerRole::propose(RoundNum window_end, bool has_listeners) {
  SYNOD_CHECK(leads(), "only a leader proposes");
  while (std::optional<Batch> batch = leading_->next_batch(window_end)) {
    if (has_listeners) leading_->let_origins_listen(*batch, peers_);
    const std::optional<Ballot> rival = vote_on_own(*batch);
    leading_->propose(*batch);
    if (rival.has_value()) return step_down(StepDownReason::kOutranked, *rival);
    if (violations_.any()) return;
    const RoundNum last = batch->first.plus(batch->entries.size() - 1);
    learner_.saw(last);
    shared_.report_directive(DirectiveKind::kAccept, last, leading_->ballot());
    leading_->send(std::move(*batch));
  }
}

// The own acceptor votes on `batch` like any other, and no-ops replace the entries that it refuses.
// Returns its promise if that outranks the leader.
std::optional<Ballot> ProposerRole::vote_on_own(Batch& batch) {
  if (batch.electorate->bit_of(shared_.options.id, shared_.options.incarnation) == 0)
    return std::nullopt;
  const Ballot& own = leading_->ballot();
  AcceptorRole::Accepting vote = acceptor_.accept(own, batch.first, batch.entries, batch.bound);
  if (!vote.violation.empty()) {
    violations_.report_contradiction(vote.violation);
    return std::nullopt;
  }
  if (vote.conflict.has_value() && vote.conflict->promised > own) {
    SYNOD_MARK("replica.own-acceptor-promised-another");
    return vote.conflict->promised;
  }
  leading_->replace_refused(batch, vote.rejected);
  for (const Rejection& rejection : vote.rejected) {
    const EntryRun noop = batch.entries.slice(rejection.round.above(batch.first), 1);
    AcceptorRole::Accepting again = acceptor_.accept(own, rejection.round, noop);
    std::ranges::move(again.accepted, std::back_inserter(vote.accepted));
  }
  for (Acceptance& acceptance : vote.accepted) {
    if (!batch.listeners.empty()) shared_.outbox.send_after_records(batch.listeners, acceptance);
    acceptor_.hold(std::move(acceptance));
  }
  give_buffer(vote.accepted);
  return std::nullopt;
}

// The round is stuck at this ballot, which proposes only one entry for it. A new campaign finds the
// entry that was accepted there, or finds the round free.
void ProposerRole::on(NodeId from, Incarnation incarnation, const Rejection& rejection) {
  if (leads() && !leading_->survives(from, incarnation, rejection))
    step_down(StepDownReason::kRoundRefused);
}

void ProposerRole::on(NodeId from, Incarnation incarnation, const Conflict& conflict) {
  SYNOD_CHECK(conflict.promised > conflict.coord, "a settled round is an answer, not a refusal");
  if (campaigning_.has_value()) conclude(campaigning_->on(from, incarnation, conflict));
  if (leads() && !leading_->survives(from, incarnation, conflict))
    step_down(StepDownReason::kOutranked, conflict.promised);
}

void ProposerRole::on(const Transit& transit) {
  if (leads()) leading_->on(transit);
  if (campaigning_.has_value() && transit.is_incoming && transit.cargo == Cargo::kPromise)
    campaigning_->promise_arrives(transit.node);
}

bool ProposerRole::is_under_way(EntryKind kind) const {
  return has_entry(waiting_, leads() ? &leading_->proposals() : nullptr,
                   [kind](const Entry& entry) { return entry.kind == kind; });
}

void ProposerRole::presume_quorum() {
  presumed_at_ = shared_.now;
  if (leads()) leading_->presume_quorum();
}

// Whether the node leads, and has yet to fetch settled rounds below its lead (H17).
bool ProposerRole::lacks_rounds() const {
  return leads() && learner_.settled_to().next() < leading_->phase1().first();
}

bool ProposerRole::tick(bool may_be_due) {
  if (may_be_due && campaigning_.has_value()) conclude(campaigning_->tick());
  if (!waiting_.appends().empty()) waiting_.expire();
  const auto [has_quorum, wants_echoes] = leads() ? leading_->tick() : Leading::Ticked{true, false};
  if (!has_quorum) step_down(StepDownReason::kNoQuorum);
  if (!may_be_due) return wants_echoes;

  // The nodes that have settled the missing rounds may be gone. Only another campaign then finds
  // what a quorum still holds of them.
  if (!lacks_rounds() || progress_.settled_to != learner_.settled_to()) {
    progress_ = {learner_.settled_to(), shared_.now};
  } else if (shared_.now.since(progress_.at) >= shared_.options.quorum_timeout) {
    SYNOD_MARK("replica.leader-lacks-rounds-for-too-long");
    step_down(StepDownReason::kNoQuorum);
  }
  return wants_echoes;
}

Timestamp ProposerRole::deadline() const {
  constexpr Duration kExpireInterval = std::chrono::milliseconds(50);
  constexpr Timestamp kNever = Timestamp::max();
  return earliest_of(waiting_.appends().empty() ? kNever : shared_.now.after(kExpireInterval),
                     leads() ? leading_->deadline() : kNever, canvass_.deadline(),
                     history_.pauses_until() > shared_.now ? history_.pauses_until() : kNever);
}

Timestamp ProposerRole::chore_deadline() const {
  constexpr Timestamp kNever = Timestamp::max();
  return earliest_of(campaigning_.has_value() ? campaigning_->deadline() : kNever,
                     lacks_rounds() ? progress_.at.after(shared_.options.quorum_timeout) : kNever);
}

}  // namespace synod::protocol

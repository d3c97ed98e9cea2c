// What a replica reports about itself: its standing and its view.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

Standing Replica::Implementation::standing() const {
  if (!serves()) return Standing::kNoState;
  // A leader that renews its mandate has promised the new number to itself.
  const CoordNum own = std::max(proposer_.campaign_ballot(), proposer_.ballot());
  if (proposer_.leads() && acceptor_.promised() <= own) return Standing::kLeading;
  return lags() ? Standing::kLagging : Standing::kFollowing;
}

bool Replica::Implementation::lags() const {
  const RoundNum applied = learner_.applied();
  if (learner_.highest_seen() == RoundNum(0) && !leader().is_known()) return true;
  // A state on disk works on one window while the next one arrives.
  const std::uint64_t windows = shared_.is_on_disk ? 2 : 1;
  if (learner_.highest_seen().above(applied) > windows * window_.concurrency()) return true;
  // A node that takes a detour, or waits to join, fetches every entry. It is often a little behind.
  const NodeId self = shared_.options.id;
  const bool joins = !may_vote() && !electorates_.has_member(self) && electorates_.welcomes(self);
  return fetcher_.is_behind(
      learner_.settled_to().plus(leader().hops > 1 || joins ? window_.concurrency() : 0));
}

void Replica::Implementation::update_standing() {
  const Standing before = std::exchange(standing_, standing());
  if (standing_ != before) shared_.outbox.event(StandingChanged{before, standing_});
}

// The most urgent problem comes first.
std::string Replica::Implementation::participation_detail() const {
  if (!removal_.notice().empty()) return removal_.notice();
  if (!shared_.skips.pledges.empty()) return why_stuck();
  if (losses_.has_stopped()) return losses_.advice();
  if (failure_ != nullptr) return failure_->detail;
  if (learner_.leap().has_value() && !snapshots_.status().failure.empty()) {
    return "this recovered node must save its state before it serves, and cannot. Mend that, or "
           "recover again with --keep-rounds, after which fencing tokens may repeat";
  }
  if (!doubts_.detail().empty()) return doubts_.detail();
  if (ejected_.empty()) return participant_.detail();
  if (snapshots_.is_loading()) return ejected_;
  if (learner_.is_below_floor()) return ejected_ + "; " + participant_.detail();
  if (fetcher_.has_differed()) {
    return ejected_ +
           (fetcher_.waits() ? ". It fetches no other state by itself"
                             : ". It waits for the state of a node that is not known to be wrong") +
           ". Mend the cause. If no node serves, restart the one whose state you want to keep. To "
           "let this node take any other's state, run `" +
           shared_.options.command + " eject`";
  }
  return ejected_ +
         ". It waits for the state of another node. If no other node is as far, restart this one: "
         "it then reads its own journal";
}

ReplicaView Replica::Implementation::view() const {
  ReplicaView view;
  view.id = shared_.options.id;
  view.incarnation = shared_.options.incarnation;
  view.standing = standing();
  view.participation = participant_.participation();
  view.passive_reason = participant_.reason();
  view.participation_detail = participation_detail();
  view.is_unsure = participant_.is_unsure();
  view.applied = learner_.applied();
  view.is_state_stuck = shared_.is_on_disk && (shared_.state_hangs || feeder_.progress().is_stuck);
  view.is_resting = rest_.is_resting();
  view.is_shut_out = removal_.is_shut_out();
  view.is_on_disk = shared_.is_on_disk;
  view.settled_to = learner_.settled_to();
  view.durably_applied = learner_.journaled_to();
  view.highest_seen = std::max(learner_.highest_seen(), fetcher_.known_settled());
  view.leader = leader();
  view.promised = acceptor_.promised();
  view.mandate = proposer_.ballot();
  view.has_lease = read_server_.may_read_alone(shared_.now);
  if (const Leading* const leading = proposer_.leading()) {
    view.mandate_from = leading->phase1().first();
    view.rounds_in_flight = leading->proposals().rounds();
  }
  view.concurrency = learner_.has_state() ? window_.concurrency() : 1;
  view.queued_appends = proposer_.waiting().appends().size();
  view.write_time = shared_.pace.write_time(shared_.now);
  view.genesis = electorates_.genesis().has_value() ? &*electorates_.genesis() : nullptr;
  view.cluster_id = cluster_id_;
  view.version = learner_.version();
  view.supported = shared_.versions;
  const ElectoratePtr& electorate = electorates_.at_or_newest(learner_.applied().next());
  if (electorate != nullptr) view.cluster = electorate->cluster();
  view.wanted = electorates_.wanted();
  view.awaits_members = electorates_.awaits_members(learner_.applied().next());
  view.members_detail = reconfiguration_.last_objection();
  view.silent.assign(losses_.memories().silent().begin(), losses_.memories().silent().end());
  view.further_losses =
      static_cast<std::uint64_t>(std::max(losses_.memories().further_losses(), 0));
  view.sessions = learner_.origins().sessions().count;
  view.keys = learner_.origins().keys().size();
  view.keys_held_from = learner_.origins().keys().held_from();
  view.log_digest = learner_.digest();
  if (learner_.is_below_floor()) view.floor = shared_.floor;
  view.snapshots = snapshots_.status();
  view.snapshots.rate_max = proposer_.waiting().rate_max();
  view.failure = failure_;
  view.void_rounds = shared_.skips.voids;
  if (!shared_.skips.pledges.empty()) view.pledged = shared_.first_pledged();
  return view;
}

void Replica::Implementation::check_invariants() const {
  SYNOD_CHECK(acceptor_.promised() >= checked_promise_, "the promise fell");
  SYNOD_CHECK(learner_.applied() >= checked_applied_, "the applied round fell");
  SYNOD_CHECK(learner_.durably_applied() <= learner_.applied(), "durable before it is applied");
  for (RoundNum round = learner_.applied().next(); round < acceptor_.accepted_end();
       round = round.next()) {
    const HeldRun* accepted = acceptor_.accepted(round);
    if (accepted == nullptr) continue;
    SYNOD_CHECK(accepted->coord <= acceptor_.promised(), "accepted above the promise");
  }
  checked_promise_ = acceptor_.promised();
  checked_applied_ = learner_.applied();
}

}  // namespace synod::protocol

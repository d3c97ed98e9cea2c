// This node's place in the cluster: genesis, participation, standing; and the view.
#include <algorithm>
#include <utility>

#include <synod/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica_implementation.hpp"

namespace synod::protocol {
namespace {

const std::string kWaitsForState =
    ". It waits for the state of another node. If no other node is as far, restart this one: it "
    "then reads its own journal";

}  // namespace

// --- Whose cluster it is.

// The log may have made the stranger a member, unless the founders are the members for good.
void Replica::Implementation::doubt(NodeId stranger) {
  if (!state_.may_change_members() && !SYNOD_MUTANT("fixed-members-ask-strangers")) return;
  // A node without its state makes no progress, but is not stranded while it knows a leader.
  if (snapshots_.is_installing() || (lacks_state() && leader().is_known()))
    return strangers_.reassure();
  strangers_.called_by(stranger);
  if (!may_vote()) return;
  strangers_.on(shared_.options.id, shared_.options.incarnation,
                ReadAnswer{0, untouched_from(), learner_.applied()});
}

void Replica::Implementation::hear_of_founding(const Speaker& speaker, const Message& message) {
  // A node that asks, or bids, or votes for a map, does not know the one that is complete.
  if (cluster_id_ != ClusterId()) {
    if (speaker.cluster != shared_.options.cluster) return;
    if (speaker.reached) hear({speaker.id, speaker.incarnation}, message);
    return greeter_.tell_of_the_cluster(speaker);
  }
  std::visit(
      [&](const auto& each) {
        if constexpr (kConcernsFounding<std::decay_t<decltype(each)>>) founding_.on(speaker, each);
      },
      message);
  if (!founding_.violation().empty())
    return violations_.report_contradiction(founding_.violation());
  found();
}

void Replica::Implementation::hear(From from, const Message& message) {
  readmission_.heard(from.first, from.second);
  peers_.hear(from.first, from.second, message);
}

// --- Genesis and participation.

void Replica::Implementation::on(From from, const Announcement& announcement) {
  if (may_vote()) readmission_.on(from.first, from.second, announcement);
}

void Replica::Implementation::on(From from, const Challenge& challenge) {
  if (may_vote()) return;
  readmission_.on(from.first, challenge);
  fetcher_.settled_elsewhere(from.first, challenge.settled_to);
}

// A vouch may come late. If the memory that counts has spoken since, it must not be replaced.
void Replica::Implementation::on(From from, const Vouch& vouch) {
  const Timestamp since = shared_.now.after(-3 * shared_.options.idle_interval / 2);
  const bool speaks = peers_.has_heard(vouch.memory.node, vouch.memory.expected, since);
  if (speaks) return;
  if (proposer_.leads()) return readmission_.on(vouch);
  if (leader().hops == 1 && leader().id() != from.first) shared_.outbox.send(leader().id(), vouch);
}

void Replica::Implementation::found() {
  const GenesisMap* map = founding_.complete_map();
  if (map == nullptr || electorates_.genesis().has_value()) return;
  cluster_id_ = identity_of(shared_.options.cluster, *map);
  electorates_.found(*map);
  learner_.found(map->origins_max);
  (void)extend_window(window_.concurrency());
}

void Replica::Implementation::update_participation() {
  found();
  if (!participant_.update()) return;
  if (participant_.participation() == Participation::kPassive) election_.stop();
  // The others learn at once with which memory it runs, and it learns from them what it missed.
  if (may_vote()) greeter_.ask_for_signs_of_life();
}

// --- Standing.

Standing Replica::Implementation::standing() const {
  if (!learner_.has_state()) return Standing::kNoState;
  const bool renews = proposer_.leads() && election_.is_running();
  const CoordNum own = renews ? election_.coord() : proposer_.coord();
  if (proposer_.leads() && acceptor_.promised() <= own) return Standing::kLeading;
  const bool heard_nothing = learner_.highest_seen() == RoundNum(0) && !leader().is_known();
  // A node that takes a detour, or waits to join, fetches every entry. So it is often a little
  // behind.
  const NodeId self = shared_.options.id;
  const bool joins = !may_vote() && !electorates_.has_member(self) && electorates_.welcomes(self);
  const std::uint64_t tolerated = leader().hops > 1 || joins ? window_.concurrency() : 0;
  const bool behind = learner_.highest_seen().above(learner_.applied()) > window_.concurrency() ||
                      fetcher_.is_behind(learner_.applied().plus(tolerated));
  return heard_nothing || behind ? Standing::kLagging : Standing::kFollowing;
}

void Replica::Implementation::update_standing() {
  const Standing now = standing();
  if (now != standing_) {
    shared_.outbox.event(StandingChanged{standing_, now});
    standing_ = now;
  }
  losses_.watch(leader().is_known(), greeter_.asked_for_cluster_at());
}

// --- The view.

ReplicaView Replica::Implementation::view() const {
  ReplicaView view;
  view.id = shared_.options.id;
  view.incarnation = shared_.options.incarnation;
  view.standing = standing();
  view.participation = participant_.participation();
  view.passive_reason = participant_.reason();
  view.participation_detail = losses_.has_stopped() ? LossWatch::advice()
                              : !ejected_.empty()
                                  ? ejected_ + (snapshots_.is_loading() ? "" : kWaitsForState)
                                  : participant_.detail();
  view.applied = learner_.applied();
  view.durably_applied = learner_.durably_applied();
  view.highest_seen = std::max(learner_.highest_seen(), fetcher_.known_settled());
  view.leader = leader();
  view.promised = acceptor_.promised();
  view.mandate = proposer_.coord();
  view.has_lease = may_read_alone(shared_.now);
  view.mandate_from = proposer_.leads_from();
  view.concurrency = learner_.has_state() ? window_.concurrency() : 1;
  view.queued_appends = proposer_.queued();
  view.rounds_in_flight = proposer_.in_flight();
  view.write_time = shared_.pace.write_time(shared_.now);
  view.genesis = electorates_.genesis().has_value() ? &*electorates_.genesis() : nullptr;
  view.cluster_id = cluster_id_;
  const ElectoratePtr& next = electorates_.at(learner_.applied().next());
  const ElectoratePtr& electorate = next != nullptr ? next : electorates_.newest();
  if (electorate != nullptr) view.cluster = electorate->cluster();
  view.wanted = electorates_.wanted();
  view.members_detail = reconfiguration_.last_objection();
  view.silent.assign(losses_.memories().silent().begin(), losses_.memories().silent().end());
  view.further_losses =
      static_cast<std::uint64_t>(std::max(losses_.memories().further_losses(), 0));
  view.sessions = learner_.origins().sessions().count;
  view.log_digest = learner_.digest();
  view.snapshots = snapshots_.status();
  view.snapshots.rate_max = proposer_.rate_max();
  return view;
}

std::string Replica::Implementation::describe() const {
  const ReplicaView now = view();
  std::string text = "node " + to_string(now.id) + " " + std::string(to_string(now.standing)) +
                     " " + std::string(to_string(now.participation));
  text += " applied " + to_string(now.applied) + " promised " + to_string(now.promised);
  if (proposer_.leads()) {
    text += " leads from " + to_string(now.mandate_from) + " at " + to_string(now.mandate);
  }
  text += " accepted " + std::to_string(acceptor_.accepted_count()) + " in flight " +
          std::to_string(now.rounds_in_flight) + " queued " + std::to_string(now.queued_appends);
  if (election_.is_running()) text += " campaigns at " + to_string(election_.coord());
  return text;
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

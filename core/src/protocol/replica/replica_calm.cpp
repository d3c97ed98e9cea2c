// The work on roles: who is a member, who votes and who leads. A calm replica leaves it out of its
// turns, because entries of the state, their votes and their commits change none of this (ADR 61).
// Nor does it look at its chores, such as snapshots: it has none, and these inputs bring none.
// Before its deadline it leaves out the timers too. It is *still* while it has only had votes that
// choose nothing, and then does not settle at all. That could delay work only until the deadline.
#include <tuple>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::review_roles() {
  look_for_a_forgotten_start();
  update_participation();
  doubts_.settle();
  if (participant_.seeks_admission()) readmission_.announce(sources_.all());
  follow_leader();
  pass_on_the_lead();
  admit_others();
  change_members();
}

void Replica::Implementation::campaign_if_due() {
  if (!rest_.is_resting() && (failure_ == nullptr || !learner_.has_state()))
    proposer_.review_campaign(leader(), snapshots_.receiver().is_fetching());
}

void Replica::Implementation::resign_if_unfit() {
  if (proposer_.leads() && !participant_.may_campaign())
    proposer_.step_down(StepDownReason::kMayNotPropose);
}

void Replica::Implementation::report_roles() {
  reconfiguration_.report();
  follow_leader();
}

void Replica::Implementation::leave_if_removed() {
  removal_.settle(fetcher_.is_behind(learner_.applied()));
}

// Any other input ends the calm. So does any other entry than one of the state, and a lost or a new
// state.
bool Replica::Implementation::is_steady(const Input& input) const {
  if (const auto* const deliver = std::get_if<Deliver>(&input)) {
    const Message& message = deliver->message;
    return std::holds_alternative<Propose>(message) ||
           std::holds_alternative<Acceptance>(message) || std::holds_alternative<Commit>(message) ||
           (shared_.options.rests && std::holds_alternative<VoteReport>(message));
  }
  return std::holds_alternative<Append>(input) || std::holds_alternative<Written>(input) ||
         std::holds_alternative<Demand>(input);
}

// Time and steady inputs can change this, so every turn asks.
bool Replica::Implementation::has_stable_leader() const {
  const bool would_campaign = proposer_.leads() ? proposer_.leading()->wants_renewal()
                                                : !proposer_.waiting().appends().empty();
  return !would_campaign && leadership_.stays_in_touch(proposer_.ballot());
}

bool Replica::Implementation::has_chores() const {
  return chore_deadline() != Timestamp::max() || snapshots_.has_work() || repair_.is_under_way();
}

// Requires: this turn has done the work on roles.
void Replica::Implementation::calm_down() {
  const bool campaigns = proposer_.campaign_ballot() != Ballot();
  if (!has_stable_leader() || campaigns || !proposer_.succession().is_idle()) return;
  const bool votes =
      may_vote() && !participant_.is_behind_its_admission() && serves() && !shared_.is_shut_down;
  if (!votes || !electorates_.has_member(shared_.options.id)) return;
  const bool members_stay = electorates_.last_change() <= learner_.applied() &&
                            !reconfiguration_.is_wanted() && readmission_.is_idle();
  if (!members_stay || doubts_.knows_an_unsure_voter(*electorates_.newest())) return;
  if (!has_chores()) calm_ = Calm{peers_.version(), electorates_.wishes()};
}

[[gnu::flatten]] bool Replica::Implementation::stays_calm() {
  if (!calm_.has_value()) return false;
  const bool is_same = calm_->peers == peers_.version() && calm_->wishes == electorates_.wishes();
  // An entry of the state can raise the version, which asks for a snapshot.
  if (!is_same || !has_stable_leader() || snapshots_.is_wanted()) calm_.reset();
  return calm_.has_value();
}

// A simulation does the work after all in a quarter of the calm turns. It must change nothing.
void Replica::Implementation::check_calm() {
  if (probe_internal::current == nullptr) return;
  SYNOD_CHECK(!has_chores(), "a calm replica has no chores");
  if (mix(static_cast<std::uint64_t>(shared_.now.microseconds())) % 4 != 0) return;
  const std::uint64_t before = digest_of_roles();
  review_roles();
  campaign_if_due();
  resign_if_unfit();
  report_roles();
  leave_if_removed();
  SYNOD_CHECK(digest_of_roles() == before, "a calm replica has no work on roles");
}

// To take the records early only puts settle() off, as a further input would.
bool Replica::Implementation::has_votes_before_work() const {
  return calm_.has_value() && learner_.has_pending() && !violations_.any() &&
         shared_.outbox.may_take_records();
}

// A database depends on what is durable, and on more than inputs. Any vote may be the last that a
// node needs to rest, unless a round is still open.
void Replica::Implementation::become_still() {
  if (!calm_.has_value() || shared_.is_on_disk) return;
  calm_->is_still = !shared_.options.rests ||
                    (rest_.is_awake() && acceptor_.accepted_end() > learner_.applied().next());
  calm_->deadline = calm_->is_still ? deadline_awake() : Timestamp();
}

void Replica::Implementation::stir() {
  if (calm_.has_value()) calm_->is_still = false;
}

// The node's own vote counts once it is written.
bool Replica::Implementation::is_vote(const Input& input) {
  const auto* const deliver = std::get_if<Deliver>(&input);
  return deliver != nullptr ? std::holds_alternative<Acceptance>(deliver->message)
                            : std::holds_alternative<Written>(input);
}

[[gnu::flatten]] bool Replica::Implementation::has_reason_to_settle() {
  return learner_.has_pending() || may_be_due() || learner_.marked() < learner_.applied() ||
         !proposer_.is_idle() || !reads_.empty() || !shared_.skips.voids.empty() ||
         violations_.any() || !stays_calm();
}

// A simulation sometimes settles after all.
void Replica::Implementation::check_stillness() {
  if (!SYNOD_BUGGIFY("replica.settles-although-still")) return;
  const auto progress = [this] {
    return std::tuple(learner_.applied(), learner_.marked(),
                      proposer_.leads() ? proposer_.leading()->proposals().rounds() : 0);
  };
  const auto before = progress();
  settle();
  SYNOD_CHECK(progress() == before, "a still replica has nothing to apply, mark or propose");
}

}  // namespace synod::protocol

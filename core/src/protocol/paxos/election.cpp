#include "protocol/paxos/election.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

void Election::start(CoordNum coord, RoundNum round, ElectoratePtr electorate) {
  SYNOD_CHECK(!running_, "two campaigns of one node at a time");
  running_ = true;
  electorate_ = std::move(electorate);
  round_ = round;
  mandate_ = Mandate(coord, round);
  refusals_ = 0;
  outranked_ = false;
  abstentions_.clear();
  attempts_ = 0;
  asked_at_ = shared_.now;
  give_up_at_ = shared_.now.after(shared_.pace.patience(shared_.options.campaign_timeout));
  shared_.pace.asked(Pace::Question::kPromise, coord, round, electorate_, shared_.now);
  has_own_promise_ = false;
  is_held_ = std::exchange(holds_next_, false);
  ask_again_at_ = Timestamp::max();
  if (!is_held_) ask(false);
}

// The Prepare need not wait for later records.
void Election::release() {
  SYNOD_CHECK(awaits_release(), "a Prepare leaves only after the own promise is durable");
  is_held_ = false;
  shared_.outbox.send(others(), Prepare{round_, coord()});
  plan_repeat();
}

std::vector<NodeId> Election::others() const {
  std::vector<NodeId> others = electorate_->acceptors();
  std::erase(others, shared_.options.id);
  return others;
}

void Election::ask(bool again) {
  std::vector<NodeId> to = others();
  std::erase_if(to, [&](NodeId id) { return again && mandate_.has_promise_of(id); });
  mandate_.ask(std::move(to), round_, shared_.outbox);
  plan_repeat();
}

void Election::plan_repeat() {
  const int sooner = SYNOD_BUGGIFY("election.asks-again-early") ? 20 : 1;
  ask_again_at_ =
      shared_.now.after(shared_.backed_off(shared_.wait_for_votes() / sooner, attempts_));
  ++attempts_;
}

Election::Verdict Election::verdict() const {
  const RoundNum round = mandate_.spoken_for_from();
  const Votes promises = mandate_.promises(*electorate_, round);
  if (electorate_->elects(promises, shared_.assurances)) return Verdict::kWon;
  if (electorate_->can_reach_phase1(refusals_)) return Verdict::kOpen;
  SYNOD_MARK("election.lost-to-refusals");
  return Verdict::kLost;
}

Election::Verdict Election::on(NodeId from, Incarnation incarnation, const Promise& promise) {
  if (!running_ || promise.coord != mandate_.coord()) return Verdict::kOpen;
  if (from == shared_.options.id) has_own_promise_ = true;
  const Mandate::Added added = mandate_.add(from, incarnation, promise);
  if (added == Mandate::Added::kContradiction) return Verdict::kContradiction;
  // A node that refused before may have changed its mind since: only its last word counts.
  const AcceptorSet bit = electorate_->bit_of(from, incarnation);
  if ((refusals_ & bit) != 0) SYNOD_MARK("election.refusal-taken-back");
  refusals_ &= ~bit;
  if (added == Mandate::Added::kComplete) return verdict();
  if (added == Mandate::Added::kPart) {
    // A long promise takes its time, and to ask again would only make it longer.
    const Duration patience = shared_.pace.patience(shared_.options.campaign_timeout);
    // The next page may be as large as a batch of proposals, so it gets as much time. A small
    // first page says nothing about the link, so each lost campaign doubles that time.
    const Duration page =
        shared_.options.quorum_timeout * (1 << std::min<std::uint32_t>(losses_, 3));
    give_up_at_ = shared_.now.after(std::max(patience, page));
    ask_again_at_ = std::max(ask_again_at_, shared_.now.after(patience / 2));
  }
  return Verdict::kOpen;
}

Election::Verdict Election::on(NodeId from, Incarnation incarnation, const Conflict& conflict) {
  if (!running_ || conflict.coord != mandate_.coord()) return Verdict::kOpen;
  outranked_ = true;
  return refused(electorate_->bit_of(from, incarnation), from, nullptr);
}

Election::Verdict Election::on(NodeId from, Incarnation incarnation, const Abstention& abstention) {
  if (!running_ || abstention.coord != mandate_.coord()) return Verdict::kOpen;
  return refused(electorate_->bit_of(from, incarnation), from, &abstention);
}

Election::Verdict Election::refused(AcceptorSet by, NodeId from, const Abstention* abstention) {
  if (by == 0 || mandate_.has_promise_of(from)) return Verdict::kOpen;
  if (abstention != nullptr && (refusals_ & by) == 0) {
    abstentions_.push_back({from, abstention->vote});
  }
  refusals_ |= by;
  return verdict();
}

// The promise may be one for an earlier number, and the acceptor must then be asked again.
void Election::promise_arrives(NodeId node) {
  if (!running_ || mandate_.has_promise_of(node)) return;
  const Duration patience =
      shared_.pace.patience(shared_.options.campaign_timeout) + shared_.options.quorum_timeout;
  give_up_at_ = std::max(give_up_at_, shared_.now.after(patience));
}

Election::Verdict Election::tick() {
  if (!running_) return Verdict::kOpen;
  const bool due = shared_.now >= ask_again_at_;
  if (shared_.now >= give_up_at_ || (due && SYNOD_BUGGIFY("election.gives-up-early"))) {
    SYNOD_MARK("election.out-of-time");
    return Verdict::kLost;
  }
  if (due) {
    SYNOD_MARK("election.asks-again");
    ask(true);
  }
  return Verdict::kOpen;
}

Timestamp Election::deadline() const {
  return running_ ? std::min(ask_again_at_, give_up_at_) : Timestamp::max();
}

Mandate Election::take_mandate() {
  running_ = false;
  worked_ = false;
  mandate_.start_where_spoken_for();
  return std::move(mandate_);
}

void Election::lose() {
  running_ = false;
  pause();
}

void Election::overtaken() {
  if (worked_) return;
  SYNOD_MARK("election.mandate-settled-nothing");
  pause();
}

// Two candidates can outbid each other for ever (Lamport, "Paxos Made Simple", section 2.4). A
// random, growing pause lets one of them finish.
void Election::pause() {
  ++losses_;
  if (SYNOD_BUGGIFY("election.no-pause")) {
    not_before_ = shared_.now;
    return;
  }
  const Duration pause = shared_.pace.patience(shared_.options.back_off);
  not_before_ = shared_.now.after(shared_.prng.between(
      Duration(1), std::max(Duration(1), pause * (1 << std::min<std::uint32_t>(losses_ - 1, 3)))));
}

AppendError Election::error() const {
  return {.kind = outranked_ ? AppendErrorKind::kLost : AppendErrorKind::kNoQuorum,
          .fate = Fate::kDidNotHappen,
          .abstentions = abstentions_};
}

}  // namespace synod::protocol

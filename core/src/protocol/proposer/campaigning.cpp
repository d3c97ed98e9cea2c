#include "protocol/proposer/campaigning.hpp"

#include <vector>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

void Campaigning::begin(Stage stage) {
  SYNOD_CHECK(electorate_ != nullptr, "a node campaigns only in a round whose electorate it knows");
  history_.begin();
  give_up_at_ = shared_.now.after(patience());
  shared_.pace.asked(Pace::Question::kPromise, ballot(), phase1_.first(), electorate_, shared_.now);
  stage_ = stage;
  if (stage_ == Stage::kAsking) ask();
}

// The own promise is durable, so the Prepare need not wait for later records.
void Campaigning::release() {
  SYNOD_CHECK(stage_ == Stage::kAwaitsRelease, "a Prepare leaves after the own promise is durable");
  stage_ = Stage::kAsking;
  shared_.outbox.send(shared_.without_self(electorate_->acceptors()),
                      phase1_.prepare(phase1_.first()));
  plan_repeat();
}

void Campaigning::ask() {
  std::vector<NodeId> to = shared_.without_self(electorate_->acceptors());
  std::erase_if(to, [this](NodeId id) { return phase1_.has_promise_of(id); });
  joiner_.ask(std::move(to), phase1_.prepare(phase1_.first()), shared_.outbox);
  plan_repeat();
}

void Campaigning::plan_repeat() {
  const int sooner = SYNOD_BUGGIFY("election.asks-again-early") ? 20 : 1;
  ask_again_at_ =
      shared_.now.after(shared_.backed_off(shared_.wait_for_votes() / sooner, attempts_++));
}

Campaigning::Verdict Campaigning::verdict() const {
  if (phase1_.covers(*electorate_, phase1_.spoken_for_from(), shared_.assurances))
    return Verdict::kWon;
  if (electorate_->can_reach_phase1(refusals_)) return Verdict::kOpen;
  SYNOD_MARK("election.lost-to-refusals");
  return Verdict::kLost;
}

Campaigning::Verdict Campaigning::on(NodeId from, Incarnation incarnation, const Promise& page) {
  using enum PromiseJoiner::Added;
  if (page.coord != ballot()) return Verdict::kOpen;
  if (from == shared_.options.id && stage_ == Stage::kAwaitsOwnPromise)
    stage_ = Stage::kAwaitsRelease;
  const PromiseJoiner::Added added = joiner_.add(phase1_, from, incarnation, page);
  if (added == kContradiction) return Verdict::kContradiction;
  // A node that has refused may have changed its mind since: only its last word counts.
  const AcceptorSet bit = electorate_->bit_of(from, incarnation);
  if ((refusals_ & bit) != 0) SYNOD_MARK("election.refusal-taken-back");
  refusals_ &= ~bit;
  if (added == kWhole) return verdict();
  if (added == kPart) {
    // The next page may be as large as a batch of proposals, so it gets as much time. A small first
    // page says nothing about the link, so each lost campaign doubles that time.
    const Duration for_page =
        shared_.options.quorum_timeout * (1 << std::min<std::uint32_t>(history_.losses(), 3));
    give_up_at_ = shared_.now.after(std::max(patience(), for_page));
    // A long promise takes its time, and to ask again would only make it longer.
    ask_again_at_ = std::max(ask_again_at_, shared_.now.after(patience() / 2));
  }
  return Verdict::kOpen;
}

Campaigning::Verdict Campaigning::on(NodeId from, Incarnation incarnation,
                                     const Conflict& conflict) {
  if (conflict.coord != ballot()) return Verdict::kOpen;
  history_.note_conflict();
  return refused(from, incarnation, nullptr);
}

Campaigning::Verdict Campaigning::on(NodeId from, Incarnation incarnation,
                                     const Abstention& abstention) {
  return abstention.coord == ballot() ? refused(from, incarnation, &abstention) : Verdict::kOpen;
}

Campaigning::Verdict Campaigning::refused(NodeId from, Incarnation incarnation,
                                          const Abstention* abstention) {
  const AcceptorSet bit = electorate_->bit_of(from, incarnation);
  if (bit == 0 || phase1_.has_promise_of(from)) return Verdict::kOpen;
  if (abstention != nullptr && (refusals_ & bit) == 0)
    history_.note_abstention({from, abstention->vote});
  refusals_ |= bit;
  return verdict();
}

// The promise may be one for an earlier ballot, and the acceptor must then be asked again.
void Campaigning::promise_arrives(NodeId node) {
  if (phase1_.has_promise_of(node)) return;
  give_up_at_ =
      std::max(give_up_at_, shared_.now.after(patience() + shared_.options.quorum_timeout));
}

Campaigning::Verdict Campaigning::tick() {
  const bool is_due = shared_.now >= ask_again_at_;
  if (shared_.now >= give_up_at_ || (is_due && SYNOD_BUGGIFY("election.gives-up-early"))) {
    SYNOD_MARK("election.out-of-time");
    return Verdict::kLost;
  }
  if (is_due) {
    SYNOD_MARK("election.asks-again");
    ask();
  }
  return Verdict::kOpen;
}

std::pair<paxos::Phase1, PromiseJoiner> Campaigning::win() && {
  phase1_.win(*electorate_, shared_.assurances);
  history_.win();
  return {std::move(phase1_), std::move(joiner_)};
}

}  // namespace synod::protocol

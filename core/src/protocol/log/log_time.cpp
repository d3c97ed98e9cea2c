#include "protocol/log/log_time.hpp"

#include <algorithm>
#include <bit>
#include <functional>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {

void Timekeeper::follow(RoundNum step) {
  if (step_ == step) return;
  step_ = step;
  since_ = shared_.now;
  rests_until_ = ask_at_ = Timestamp();
  answers_.clear();
  holds_until_.reset();
}

Duration Timekeeper::hold_proposals() {
  if (!holds_until_.has_value()) holds_until_ = shared_.now.after(kClockTick);
  return timeout_for_step(kClockTick);
}

void Timekeeper::on(NodeId from, const TimeQuery& query) {
  if (step_ == query.step) shared_.outbox.send(from, TimeAnswer{query.step, passed()});
}

void Timekeeper::on(NodeId from, Incarnation incarnation, const TimeAnswer& answer) {
  if (step_ != answer.step) return;
  std::erase_if(answers_, [from](const Answer& known) { return known.node == from; });
  if (answers_.size() >= shared_.options.limits.members_max) answers_.clear();
  answers_.push_back({from, incarnation, answer.passed});
}

// The longest duration that a majority of the acceptors has measured. Quorums may be smaller, or
// larger than what is alive.
Duration Timekeeper::measured(const Electorate& electorate) const {
  std::vector<Answer> answers = answers_;
  answers.push_back({shared_.options.id, shared_.options.incarnation, passed()});
  std::ranges::sort(answers, std::greater(), &Answer::passed);
  AcceptorSet reached = 0;
  for (const Answer& answer : answers) {
    reached |= electorate.bit_of(answer.node, answer.incarnation);
    const auto clocks = static_cast<std::size_t>(std::popcount(reached));
    if (2 * clocks > electorate.acceptors().size()) return answer.passed;
  }
  return Duration::zero();
}

std::optional<TimeStep> Timekeeper::due(const Electorate& electorate, Duration shortest_timeout) {
  if (shortest_timeout < std::exchange(shortest_timeout_, shortest_timeout)) {
    rests_until_ = ask_at_ = Timestamp();
  }
  if (shared_.now < due_at(shortest_timeout)) return std::nullopt;
  const Duration step = step_max(shortest_timeout);
  // Wait for a full step: no step counts the time between the query and the next step.
  const Duration reached = measured(electorate);
  if (reached >= step) {
    SYNOD_MARK("timekeeper.time-goes-on");
    // Should the entry get lost, another follows.
    rests_until_ = shared_.now.after(std::max(step, shared_.options.campaign_timeout));
    holds_until_ = shared_.now;
    return TimeStep{*step_, reached};
  }
  const Duration pause = shared_.options.retransmit_after;
  if (shared_.now >= ask_at_) {
    ask_at_ = shared_.now.after(std::max(step / 4, pause));
    shared_.outbox.send(shared_.without_self(electorate.acceptors()), TimeQuery{*step_});
  }
  if (reached > Duration::zero()) {
    // Some acceptors applied the last step a little later than this node.
    ask_at_ = std::min(ask_at_, shared_.now.after(std::max(step - reached, pause / 4)));
  }
  return std::nullopt;
}

Timestamp Timekeeper::due_at(Duration shortest_timeout) const {
  if (!step_.has_value() || shortest_timeout == Duration::max()) return Timestamp::max();
  return std::max(since_.after(step_max(shortest_timeout)), rests_until_);
}

Timestamp Timekeeper::deadline(Duration shortest_timeout) const {
  return std::max(due_at(shortest_timeout), ask_at_);
}

}  // namespace synod::protocol

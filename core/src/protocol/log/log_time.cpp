#include "protocol/log/log_time.hpp"

#include <algorithm>
#include <bit>
#include <chrono>
#include <functional>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {
namespace {

// Four steps must cover a time-out and the overlap, or a Countdown would need a whole fifth one.
Duration length_of_step(Duration timeout, bool may_overlap) {
  const Duration step = step_max(timeout);
  return may_overlap && step > kClockTick ? step + step_max(kClockTick) : step;
}

}  // namespace

// --- This node's reading.

void Timekeeper::begin(RoundNum step, Duration reading) {
  step_ = step;
  since_ = shared_.now.after(-reading);
  answers_.clear();
  questions_ = 0;
  question_at_ = rests_until_ = ask_at_ = Timestamp();
  shortest_timeout_ = Duration::max();
  holds_until_.reset();
}

void Timekeeper::follow(RoundNum step, bool has_past) {
  if (step_ == step) return;
  begin(step, Duration::zero());
  on_entry();
  has_missed_time_ = has_past;
}

// The time that the step took to get here goes into the next one. The last entry saw a time that
// may have been older than after() allows for, and then the excess must never be counted.
void Timekeeper::on_step(RoundNum round, const TimeStep& step) {
  follow(step.after, /*has_past=*/true);
  const Duration reading = std::min(passed(), shared_.now.since(entry_at_) + kTimeResolution);
  const Duration left = reading - step.passed;
  const Duration kept = std::clamp(left, Duration::zero(), step.overlap);
  owes_reminder_ = step.overlap > Duration::zero();
  if (owes_reminder_ && kept != left) has_missed_time_ = true;
  begin(round, kept);
}

// A node still trusts its leader for so long after an outage has begun.
Duration Timekeeper::time_to_notice() const {
  return std::max(shared_.options.quorum_timeout, kTimeResolution);
}

// A usual election is shorter, and counts as service.
bool Timekeeper::is_in_outage() const {
  if (is_served_ && is_resting_) return false;
  return shared_.now.since(served_at_) / 2 > time_to_notice();
}

Duration Timekeeper::passed() const {
  const Timestamp end = is_in_outage() ? served_at_.after(-time_to_notice()) : shared_.now;
  return std::max(end, since_).since(since_);
}

void Timekeeper::observe(bool is_served) {
  // The others may have served without this node, and then they know better.
  if (is_served && is_in_outage()) {
    since_ = shared_.now.after(-passed());
    answers_.clear();
    questions_ = 0;
    has_missed_time_ = true;
  }
  if (is_served || (is_served_ && is_resting_)) served_at_ = shared_.now;
  is_served_ = is_served;
}

// --- The readings of the others.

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

void Timekeeper::keep_up(const Electorate& electorate) {
  // The bound keeps the arithmetic from overflowing, whatever the answers say.
  const Duration reached = std::min<Duration>(measured(electorate), std::chrono::years(100));
  if (reached > passed()) since_ = shared_.now.after(-reached);
  std::vector<NodeId> others = shared_.without_self(electorate.acceptors());
  const std::size_t majority = electorate.acceptors().size() / 2 + 1;
  if (answers_.size() >= std::min(majority, others.size())) has_missed_time_ = false;
  if (!may_ask() || shared_.now < question_at_) return;
  ++questions_;
  question_at_ = shared_.now.after(shared_.beat());
  shared_.outbox.send(std::move(others), TimeQuery{*step_});
}

void Timekeeper::remind(NodeId leader, Duration shortest_timeout) {
  if (shared_.now < due_at(shortest_timeout)) return;
  owes_reminder_ = false;
  if (leader != NodeId()) shared_.outbox.send(leader, TimeAnswer{*step_, passed()});
}

// --- The leader's steps.

Duration Timekeeper::hold_proposals() {
  if (!holds_until_.has_value()) holds_until_ = shared_.now.after(kClockTick);
  return timeout_for_step(kClockTick);
}

std::optional<TimeStep> Timekeeper::due(const Electorate& electorate, Duration shortest_timeout) {
  if (shortest_timeout < std::exchange(shortest_timeout_, shortest_timeout)) {
    rests_until_ = ask_at_ = Timestamp();
    // An old answer may suffice for the shorter step, which would lose the time since then.
    answers_.clear();
  }
  if (shared_.now < due_at(shortest_timeout)) return std::nullopt;
  const Duration step = length_of_step(shortest_timeout, is_read_);
  // Wait for a full step: without an overlap, each step loses the time that it takes to arrive.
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
  return std::max(since_.after(length_of_step(shortest_timeout, is_read_)), rests_until_);
}

Timestamp Timekeeper::deadline(Duration shortest_timeout) const {
  return std::max(due_at(shortest_timeout), ask_at_);
}

}  // namespace synod::protocol

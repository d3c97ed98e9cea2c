// An entry that the state cannot apply: the failed state, and the routes by which the entry becomes
// void (docs/protocol/skipping.md).
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/fields.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

bool may_be_void(const Entry& entry) {
  return entry.kind == EntryKind::kState || entry.kind == EntryKind::kComponent;
}

// Each error carries the cause, so it must be short. The cut falls between two characters of UTF-8.
std::string shortened(const std::string& cause) {
  constexpr std::size_t kCauseBytesMax = 400;
  if (cause.size() <= kCauseBytesMax) return cause;
  std::size_t end = kCauseBytesMax;
  while (end > 0 && (static_cast<unsigned char>(cause[end]) & 0xc0) == 0x80) --end;
  return cause.substr(0, end) + "...";
}

// One VoidNote lists all void rounds, and a node heeds nobody whose note does not reach it. So the
// list may be as long as an entry, which every communicator carries, or else half a UDP datagram.
// Returns why `round` does not fit into the list; empty if it does.
std::string refusal_of_further_void(const std::vector<RoundNum>& voids, RoundNum round,
                                    const Limits& limits) {
  constexpr std::size_t kAlwaysCarriedBytes = 32U << 10;
  Measure list;
  for (const RoundNum each : voids) list.varint(each.value());
  list.varint(round.value());
  if (list.size() <= std::max<std::size_t>(limits.entry_bytes_max, kAlwaysCarriedBytes)) return {};
  return "the cluster has skipped " + std::to_string(voids.size()) +
         " entries, and a longer list of their rounds would not fit into a message: start a "
         "corrected program, or raise Limits::entry_bytes_max at all nodes to more than " +
         std::to_string(list.size()) + " bytes";
}

}  // namespace

// --- The failed state.

[[gnu::noinline]] void Replica::Implementation::fail_at_next(FailureKind kind, std::string cause,
                                                             bool keeps_state) {
  const RoundNum round = learner_.applied().next();
  std::string reason = "round " + to_string(round) + ": " + cause;
  const bool is_new = failure_ == nullptr;
  SYNOD_CHECK(is_new || failure_->round == round, "only the failed entry is tried again");
  if (!is_new) cause = failure_->cause;  // An alert begins anew if its text changes.
  set_failure({round, kind, std::move(cause), is_new ? shared_.now : failure_->since,
               learner_.settled(round)->at(round), keeps_state});
  // A further attempt must not disturb the fetch of another node's state.
  if (is_new || snapshots_.saver().taking().has_value()) stop_serving();
  learner_.note_failure();
  keeps_state ? learner_.keep_state() : learner_.drop_state();
  if (shared_.is_on_disk) feeder_.take_back();
  if (is_new) shared_.outbox.event(Ejected{round, std::move(reason), failure_});
}

void Replica::Implementation::set_failure(StateFailure failure) {
  ejected_ = failure.detail = explain(failure);
  snapshots_.set_failed_round(failure.round);
  failure_ = std::make_shared<const StateFailure>(std::move(failure));
}

void Replica::Implementation::clear_failure() {
  snapshots_.set_failed_round(RoundNum(0));
  failure_.reset();
}

std::string Replica::Implementation::explain(const StateFailure& failure) const {
  const std::string round = to_string(failure.round);
  const std::string what = "the node cannot apply round " + round + ": " + shortened(failure.cause);
  if (shared_.is_void(failure.round)) {
    return what +
           ". That entry is void now, and the node rebuilds its state. If this lasts, restart the "
           "node";
  }
  const bool may_skip = learner_.version().format >= kSkipFormat && may_be_void(failure.entry) &&
                        ever_applied() < failure.round;
  return what +
         ". It waits for the state of another node. If all nodes fail there, restart them, in case "
         "the cause has passed. If that does not help, start a corrected program" +
         (may_skip ? ", or run `" + shared_.options.command + " skip " + round + "`" : "");
}

std::string Replica::Implementation::why_stuck() const {
  if (!shared_.skips.pledges.empty()) {
    const std::string round = to_string(shared_.first_pledged());
    return "the node waits to hear whether round " + round + " is void: make sure that the other " +
           "nodes run. If one is gone for good, run `" + shared_.options.command + " skip " +
           round + "` again";
  }
  const bool has_failed = learner_.health() == StateHealth::kFailed && !serves();
  return has_failed && !snapshots_.is_loading() ? ejected_ : std::string();
}

void Replica::Implementation::on(const StateRebuilt& /*rebuilt*/) {
  SYNOD_CHECK(failure_ != nullptr, "only a failed state is rebuilt");
  SYNOD_CHECK(!learner_.keeps_state(), "a state that was kept is not rebuilt");
  learner_.keep_state();
  StateFailure failure = *failure_;
  failure.keeps_state = true;
  set_failure(std::move(failure));
}

// The failure stays in the status until the entry has succeeded. Another failure would cost a state
// in memory, so the attempt gives way to a snapshot of it, and to a skip.
void Replica::Implementation::on(const RetryEntry& /*retry*/) {
  if (failure_ == nullptr || !failure_->keeps_state || !shared_.skips.pledges.empty()) return;
  if (skip_command_.runs() || snapshots_.is_wanted() || !snapshots_.saver().is_idle()) return;
  learner_.resume();
  learner_.note_failure();
}

// --- Deciding.

RoundNum Replica::Implementation::ever_applied() const {
  return std::max({learner_.applied(), journal_.replayed_mark(), shared_.options.applied_before});
}

void Replica::Implementation::on(const Skip& skip) {
  if (shared_.is_void(skip.round)) return shared_.outbox.event(SkipEnded{skip.round});
  std::string why = refusal_of(skip);
  if (why.empty()) return skip_command_.begin(skip);
  shared_.outbox.event(SkipEnded{skip.round, std::move(why)});
}

std::string Replica::Implementation::refusal_of(const Skip& skip) const {
  const RoundNum next = learner_.applied().next();
  const bool is_stopped = failure_ != nullptr || shared_.first_pledged() == next;
  const PlacedRun* const run = learner_.settled(next);
  if (is_stopped && skip.round != next)
    return "this node has failed at round " + to_string(next) + ", not at that one";
  if (skip.round < next && skip.round > RoundNum(0)) return "this node has applied it";
  // After a restart, a node with a pledge may no longer know that the entry is committed.
  if (skip.round == next && shared_.first_pledged() == next) return {};
  if (!is_stopped || run == nullptr)
    return "this node has not failed at that round: ask one that has, or start this one with "
           "--hold-before " +
           to_string(skip.round) +
           (shared_.options.advice != nullptr ? shared_.options.advice->hold : "");
  if (!may_be_void(run->at(next)))
    return "its entry is one of Synod's own: start a corrected program";
  if (learner_.version().format >= kSkipFormat)
    return refusal_of_further_void(shared_.skips.voids, next, shared_.options.limits);
  return "skipping needs format " + std::to_string(kSkipFormat) + ", but the cluster has version " +
         to_string(learner_.version()) + ": start a corrected program";
}

// A snapshot of the round, or a proposal beyond its window, comes from a node that has applied it.
std::optional<SkipStance> Replica::Implementation::stance_on(const SkipAttempt& attempt) const {
  const RoundNum round = attempt.round;
  const RoundNum reached = std::max(ever_applied(), snapshots_.highest_round());
  const RoundNum touched_end = std::max(learner_.end(), acceptor_.accepted_end());
  if (reached >= round || touched_end.previous() > attempt.window_end) return SkipStance::kApplied;
  if (shared_.is_on_disk && feeder_.is_working() && feeder_.handed_to() >= round)
    return std::nullopt;
  const bool has_proof = shared_.options.knows_all_applied ||
                         std::ranges::contains(shared_.skips.pledges, round, &SkipAttempt::round);
  return has_proof ? SkipStance::kFailed : SkipStance::kBehind;
}

void Replica::Implementation::on(From from, const SkipQuery& query) {
  if (shared_.is_void(query.attempt.round)) return voids_.tell({from.first}, false);
  // The cluster has gone on, so some party has not pledged and never will. This node can say so
  // even if it is no longer the incarnation that the attempt names.
  if (!query.attempt.parties.empty() && learner_.applied() > query.attempt.window_end)
    return voids_.send({from.first}, SkipAnswer{query.attempt.id, SkipStance::kNever});
  const std::optional<SkipAnswer> answer = pledges_.answer(query.attempt, stance_on(query.attempt));
  if (answer.has_value()) voids_.send({from.first}, *answer);
}

void Replica::Implementation::on(From from, const SkipAnswer& answer) {
  skip_command_.on(from.first, from.second, answer);
  pledges_.on(from.first, answer);
}

void Replica::Implementation::on(From from, const VoidNote& note) {
  const NodeId node = from.first;
  const bool is_trusted = knows(node) || electorates_.welcomes(node) || pledges_.has_party(node) ||
                          strangers_.trusts(node);
  voids_.on(node, from.second, note, is_trusted);
}

bool Replica::Implementation::hears_of_skips_from(NodeId stranger, const Message& message) const {
  if (std::holds_alternative<VoidNote>(message)) return true;
  const bool is_about_attempt =
      std::holds_alternative<SkipQuery>(message) || std::holds_alternative<SkipAnswer>(message);
  return is_about_attempt && (electorates_.welcomes(stranger) || pledges_.has_party(stranger));
}

void Replica::Implementation::pursue_skip() {
  if (skip_command_.runs()) skip_command_.settle(stance_on(skip_command_.attempt()));
}

// --- Going on.

void Replica::Implementation::obey_voids() {
  if (!learner_.has_all_voids() && !(shared_.is_on_disk && feeder_.is_working())) {
    learner_.take_voids();
    if (failure_ != nullptr) set_failure(*failure_);
    drop_state_if_misapplied();
  }
  if (failure_ != nullptr && failure_->keeps_state && learner_.is_void(failure_->round))
    leave_failure_behind();
}

[[gnu::noinline]] void Replica::Implementation::leave_failure_behind() {
  const RoundNum before = failure_->round.previous();
  clear_failure();
  ejected_.clear();
  learner_.resume();
  fetcher_.installed();
  if (!learner_.is_replaying()) shared_.outbox.event(Installed{before, true});
}

// An operator has vouched for this node, or it was no member when the round became void.
void Replica::Implementation::drop_state_if_misapplied() {
  const RoundNum round = learner_.misapplied();
  if (round == RoundNum(0)) return;
  if (failure_ != nullptr) learner_.resume();
  eject("it has applied round " + to_string(round) + ", which an operator has skipped. Callers " +
        "of this node may have seen the effect of that entry");
}

}  // namespace synod::protocol

#include "protocol/members/participant.hpp"

#include <algorithm>

#include <synod/probe.hpp>

#include "protocol/values/lineage.hpp"

namespace synod::protocol {

bool Participant::update() {
  Verdict next = judge();
  const bool is_same = next.participation == now_.participation && next.reason == now_.reason &&
                       next.detail == now_.detail;
  if (is_same) return false;
  const Participation before = std::exchange(now_, std::move(next)).participation;
  shared_.outbox.event(
      ParticipationChanged{before, now_.participation, now_.reason, now_.votes_from, now_.detail});
  return true;
}

Participant::Verdict Participant::judge() {
  if (storage_trouble_) return {.reason = PassiveReason::kStorage, .detail = *storage_trouble_};
  if (!electorates_.genesis().has_value()) return {.detail = founding_.detail()};
  if (learner_.is_below_floor()) {
    return {
        .reason = PassiveReason::kRepairing,
        .detail = "this node's journal has lost entries up to round " + to_string(shared_.floor) +
                  ", so it does not vote until it has fetched them: make sure that the other "
                  "nodes run. If none of them has these entries, and they cannot form a quorum, "
                  "delete nothing and follow docs/how-to/recover.md"};
  }
  const auto active_from = [](RoundNum round) {
    return Verdict{Participation::kActive, PassiveReason::kNone, {}, round};
  };
  if (waits_for_restart_) {
    return {.reason = PassiveReason::kMemoryLost,
            .detail = "this node's disk has lost votes. Restart the node: it then votes again"};
  }
  const RoundNum next = learner_.applied().next();
  const Incarnation counts = electorates_.incarnation_at(shared_.options.id, next);
  // A node without its state cannot apply the log up to its journal's admission.
  const bool counted_later = !was_admitted() && next < earlier_admission_;
  if (is_relative(counts, shared_.options.incarnation) || counted_later) {
    is_unsure_ = true;
    if (!objection_.empty()) return {.reason = PassiveReason::kRepairing, .detail = objection_};
    return active_from(RoundNum(1));
  }
  const bool was_unsure = std::exchange(is_unsure_, false);
  const auto from = electorates_.counts_from(shared_.options.id, shared_.options.incarnation,
                                             learner_.applied().next());
  // This memory may have been admitted, replaced and admitted again.
  const bool is_admitted =
      admitted_from_.has_value() && (!from.has_value() || *from <= *admitted_from_);
  if (is_admitted && admission_sequence_ == 0 && !is_superseded()) {
    return active_from(*admitted_from_);
  }
  if (!from.has_value()) {
    if (electorates_.needs_no_memory(shared_.options.id)) return active_from(RoundNum(1));
    return exclusion();
  }
  if (*from == RoundNum(1)) return active_from(*from);
  const bool caught_up = learner_.durably_applied() >= from->previous();
  if (caught_up && !is_admitted) {
    admitted_from_ = *from;
    SYNOD_MARK("replica.new-memory-votes");
    shared_.outbox.record(AdmissionRecord{*from});
    admission_sequence_ = shared_.outbox.sequence();
  }
  // An unsure node has voted all along, and the cluster may need it for the next round.
  is_unsure_ = was_unsure;
  if (is_unsure_) return active_from(*from);
  return {Participation::kPartiallyActive, PassiveReason::kNone, {}, *from};
}

// The log does not name this memory.
Participant::Verdict Participant::exclusion() const {
  const bool never = electorates_.last_chosen(shared_.options.id) == Incarnation(0);
  const auto because = [never](std::string detail) {
    return Verdict{.reason = never ? PassiveReason::kNotMember : PassiveReason::kMemoryLost,
                   .detail = std::move(detail)};
  };
  if (!never && has_counted()) {
    return because(
        "this node has run with a later directory than this one, perhaps with an empty one while "
        "its volume was missing. If the other nodes can form a quorum, they admit this node within "
        "seconds, and you need not do anything. Otherwise stop the node, and start it with the "
        "later directory. If another process runs as this node, stop one of the two");
  }
  if (std::string detail = founding_.detail(); !detail.empty()) return because(std::move(detail));
  if (never && electorates_.has_member(shared_.options.id)) {
    return because(
        "this node is a member, but votes only after a leader has admitted it: make sure that a "
        "proposer and a quorum of the other nodes run");
  }
  if (std::ranges::contains(electorates_.missing(), shared_.options.id)) {
    return because(
        "the state wants this node as a member. It can vote once all new members are running and "
        "have caught up with the log");
  }
  return because(never ? "this node is not a member, so it does not vote. If it should be one and "
                         "was not added yet, add it (docs/how-to/members.md)"
                       : "this node has lost its journal, so it does not vote. It votes again when "
                         "a quorum of the other nodes has admitted it: make sure that they run");
}

// A replaced memory keeps voting until the change takes effect: the earlier rounds may need it.
bool Participant::counts_in_next_round() const {
  const ElectoratePtr& next = electorates_.at(learner_.applied().next());
  return next != nullptr && next->incarnation_of(shared_.options.id) == shared_.options.incarnation;
}

// Whether this memory ever counted.
bool Participant::has_counted() const {
  return admitted_from_.has_value() ||
         electorates_.genesis()->incarnation_of(shared_.options.id) == shared_.options.incarnation;
}

// Another memory of this node was chosen after this one: after a restart the log may not have been
// applied that far yet, so only a log that is far enough can tell.
bool Participant::is_superseded() const {
  return learner_.applied().next() >= *admitted_from_ && !counts_in_next_round() &&
         electorates_.last_chosen(shared_.options.id) != shared_.options.incarnation;
}

bool Participant::may_campaign() const {
  if (shared_.is_shut_down || has_storage_trouble() || !learner_.has_state() || !may_vote())
    return false;
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  if (electorate == nullptr || learner_.leap().has_value()) return false;
  const Member* self = electorate->cluster()->find(shared_.options.id);
  return self != nullptr && self->roles.propose;
}

bool Participant::seeks_admission() const {
  if (waits_for_restart_) return false;
  if (is_unsure_ && may_vote()) {
    const NodeId self = shared_.options.id;
    return is_relative(electorates_.last_chosen(self), shared_.options.incarnation);
  }
  const bool is_excluded =
      now_.reason == PassiveReason::kMemoryLost || now_.reason == PassiveReason::kNotMember;
  return is_excluded && electorates_.welcomes(shared_.options.id);
}

RoundNum Participant::held_before_the_damage() const {
  const std::optional<RoundNum> admission = std::max(admitted_from_, earlier_admission_);
  return learner_.is_below_floor() && admission.has_value() ? admission->previous() : RoundNum(0);
}

void Participant::write_earlier_admission() {
  if (earlier_admission_.has_value()) shared_.outbox.record(AdmissionRecord{*earlier_admission_});
}

void Participant::begin_as_successor() {
  earlier_admission_ = std::max(earlier_admission_, std::exchange(admitted_from_, std::nullopt));
  admission_sequence_ = 0;
}

void Participant::written(std::uint64_t sequence) {
  if (sequence >= admission_sequence_) admission_sequence_ = 0;
}

void Participant::write_anew() {
  if (admitted_from_.has_value()) shared_.outbox.record(AdmissionRecord{*admitted_from_});
}

}  // namespace synod::protocol

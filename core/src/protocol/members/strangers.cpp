#include "protocol/members/strangers.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/hash.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

void Strangers::called_by(NodeId caller) {
  const RoundNum next = learner_.applied().next();
  const ElectoratePtr& electorate = electorates_.at(next);
  if (electorate == nullptr) return;
  if (shared_.now >= ask_at_) ask_voters(*electorate);

  // Each caller gets a question of its own: one that talks much must not drown out a member.
  const Limits& limits = shared_.options.limits;
  const bool was_asked = std::ranges::contains(asked_, caller);
  if (!is_stranded() || was_asked || asked_.size() >= limits.members_max) return;
  SYNOD_MARK("replica.asks-one-it-does-not-know");
  asked_.push_back(caller);
  if (!learner_.has_state()) return;  // The fetcher asks for a snapshot instead.
  shared_.outbox.send(caller, Fetch{nonce_for(caller), next, next.plus(limits.fetch_entries_max)});
}

void Strangers::ask_voters(const Electorate& electorate) {
  if (!is_in_doubt()) doubt_ = Doubt{learner_.applied().next(), shared_.now};
  // The callers determine when the node asks, so one question that is lost must not strand it.
  const Duration waited = shared_.now.since(std::exchange(doubt_->asked_at, shared_.now));
  doubt_->waited += std::min(waited, patience() * 2 / 5);
  ask_at_ = shared_.now.after(shared_.options.retransmit_after);
  asked_.clear();
  shared_.outbox.call(shared_.without_self(electorate.ids(electorate.all() & ~doubt_->untouched)));
}

// A phase-1 quorum shares a voter with every quorum that chose an entry. Unlike a read, this also
// counts answers to earlier questions: they only make the node wait longer.
void Strangers::on(NodeId from, Incarnation incarnation, const ReadAnswer& answer) {
  if (!is_in_doubt() || answer.untouched_from > doubt_->round) return;
  const Electorate& electorate = *electorates_.at(doubt_->round);
  doubt_->untouched |= electorate.bit_of(from, incarnation);
  if (electorate.is_phase1_quorum(doubt_->untouched)) reassure();
}

void Strangers::reassure() {
  doubt_.reset();
  supplier_ = NodeId();
}

bool Strangers::trusts(NodeId caller) const {
  return is_stranded() || (caller == supplier_ && shared_.now.since(supplied_at_) < patience());
}

std::vector<NodeId> Strangers::with_trusted(std::vector<NodeId> known) const {
  if (is_stranded()) known.append_range(asked_);
  return known;
}

void Strangers::supplied_by(NodeId node) {
  supplier_ = node;
  supplied_at_ = shared_.now;
}

// Members call a silent node in each idle_interval. Without callers the node stops asking the
// voters, so their silence no longer means anything.
bool Strangers::is_in_doubt() const {
  if (!doubt_.has_value() || doubt_->round != learner_.applied().next()) return false;
  return shared_.now < ask_at_.after(4 * std::max(shared_.options.idle_interval, patience()));
}

bool Strangers::is_stranded() const { return is_in_doubt() && doubt_->waited >= patience(); }

Duration Strangers::patience() const {
  return shared_.pace.patience(shared_.options.quorum_timeout);
}

// The same for each question to one caller, however long its answers take. It differs between
// callers, because one may overhear a question to another.
std::uint64_t Strangers::nonce_for(NodeId caller) const {
  return mix(mix(shared_.options.seed) ^ caller.value());
}

}  // namespace synod::protocol

#include "protocol/members/memories.hpp"

#include <algorithm>
#include <limits>

#include "protocol/values/lineage.hpp"

namespace synod::protocol {

void Memories::look_for_silent() {
  if (!is_due() || electorates_.newest() == nullptr) return;
  const Duration idle = shared_.options.idle_interval;
  look_at_ = shared_.now.after(idle);
  if (silence_from_ == Timestamp()) silence_from_ = shared_.now;
  const std::vector<NodeId>& voters = electorates_.newest()->acceptors();
  std::erase_if(silent_, [&](NodeId node) { return !std::ranges::contains(voters, node); });
  for (const NodeId voter : voters) {
    if (voter == shared_.options.id) continue;
    const auto known = peers_.rows().find(voter);
    const Timestamp last = known != peers_.rows().end()
                               ? known->second.heard_at
                               : peers_.cleared_at().value_or(silence_from_);
    const bool is_silent = shared_.now.since(last) >= idle * 5;
    const bool was_silent = silent_.contains(voter);
    if (is_silent && peers_.has_rested(shared_.now.after(-idle * 5))) continue;
    if (is_silent == was_silent || (was_silent && known == peers_.rows().end())) continue;
    is_silent ? (void)silent_.insert(voter) : (void)silent_.erase(voter);
    news_.push_back({voter, is_silent});
    is_stale_ = true;
  }
}

bool Memories::is_absent(NodeId voter) const {
  if (voter == shared_.options.id) return !may_vote_;
  const auto row = peers_.rows().find(voter);
  return row == peers_.rows().end() || silent_.contains(voter) || row->second.is_passive();
}

// Requires: the voter is not absent.
bool Memories::is_unsure(NodeId voter, const Electorate& electorate) const {
  const bool is_self = voter == shared_.options.id;
  const Incarnation memory = is_self ? shared_.options.incarnation : peers_.rows().at(voter).memory;
  return is_relative(memory, electorate.incarnation_of(voter));
}

AcceptorSet Memories::absent_in(const Electorate& electorate) const {
  AcceptorSet absent = 0;
  for (const NodeId voter : electorate.acceptors()) {
    if (is_absent(voter) || is_unsure(voter, electorate)) absent |= electorate.bit_of(voter);
  }
  return absent;
}

AcceptorSet Memories::lost_in(const Electorate& electorate) const {
  AcceptorSet lost = 0;
  const auto look_at = [&](NodeId node, Incarnation memory) {
    const Incarnation counts = electorate.incarnation_of(node);
    if (!is_same_journal(memory, counts)) lost |= electorate.bit_of(node, counts);
  };
  for (const auto& [node, last] : peers_.rows()) look_at(node, last.memory);
  look_at(shared_.options.id, shared_.options.incarnation);
  return lost;
}

void Memories::count_anew(RoundNum next, bool may_vote) {
  const ElectoratePtr& first = electorates_.at(next);
  is_stale_ = false;
  may_vote_ = may_vote;
  counted_peers_ = peers_.version();
  counted_version_ = electorates_.version();
  counted_first_ = first;
  further_losses_ = std::numeric_limits<int>::max();
  losses_stood_ = std::numeric_limits<int>::max();
  can_choose_ = true;
  const auto count_in = [this](const Electorate& electorate) {
    const AcceptorSet lost = lost_in(electorate);
    losses_stood_ = std::min(losses_stood_, electorate.losses_stood(lost));
    further_losses_ =
        std::min(further_losses_, electorate.losses_stood(lost | absent_in(electorate)));
    can_choose_ = can_choose_ && electorate.can_reach_phase2(lost);
  };
  count_in(first != nullptr ? *first : *electorates_.newest());
  for (const RoundNum start : electorates_.starts_above(next)) count_in(*electorates_.at(start));
}

bool Memories::has_stopped(RoundNum next, bool in_doubt, Timestamp answered_at) {
  const bool seems_so = lacks_quorum() && !in_doubt;
  if (!seems_so || next != stopped_at_) {
    stopped_at_ = next;
    stopped_since_ = shared_.now;
  }
  return seems_so && answered_at > stopped_since_ &&
         shared_.now >= stopped_since_.after(shared_.options.idle_interval * 4);
}

}  // namespace synod::protocol

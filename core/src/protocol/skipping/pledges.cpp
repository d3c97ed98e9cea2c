#include "protocol/skipping/pledges.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>

namespace synod::protocol {

// The time keeps two starts with one seed from drawing the same ticket.
std::uint64_t Pledges::ticket() {
  const auto now = static_cast<std::uint64_t>(shared_.now.microseconds());
  if (ticket_ == 0) ticket_ = (shared_.prng.next() ^ mix(now)) | 1;
  return ticket_;
}

std::optional<SkipAnswer> Pledges::answer(const SkipAttempt& attempt,
                                          std::optional<SkipStance> own) {
  SYNOD_CHECK(!shared_.is_void(attempt.round), "a void round has no pledges to speak of");
  if (voids_.pledge_to(attempt.id) != nullptr) return SkipAnswer{attempt.id, SkipStance::kPledged};
  if (attempt.parties.empty()) {
    return own.has_value() ? std::optional(SkipAnswer{attempt.id, *own, ticket()}) : std::nullopt;
  }
  const auto party =
      std::ranges::find(attempt.parties, shared_.options.id, &SkipAttempt::Party::node);
  // Another incarnation of this node may have pledged.
  if (party == attempt.parties.end() || party->incarnation != shared_.options.incarnation) {
    return std::nullopt;
  }
  if (own == SkipStance::kApplied) ticket_ = 0;
  if (ticket_ == 0 || party->ticket != ticket_) return SkipAnswer{attempt.id, SkipStance::kNever};
  if (!own.has_value()) return std::nullopt;
  voids_.pledge(attempt);
  ask_at_ = shared_.now;
  return SkipAnswer{attempt.id, SkipStance::kPledged};
}

void Pledges::on(NodeId from, const SkipAnswer& answer) {
  const SkipAttempt* const attempt = voids_.pledge_to(answer.attempt);
  if (attempt == nullptr ||
      !std::ranges::contains(attempt->parties, from, &SkipAttempt::Party::node))
    return;
  if (answer.stance == SkipStance::kPledged) pledged_[answer.attempt].insert(from);
  if (answer.stance != SkipStance::kNever) return;
  ticket_ = 0;
  pledged_.erase(answer.attempt);
  voids_.release(answer.attempt);
}

bool Pledges::has_party(NodeId node) const {
  return std::ranges::any_of(shared_.skips.pledges, [node](const SkipAttempt& attempt) {
    return std::ranges::contains(attempt.parties, node, &SkipAttempt::Party::node);
  });
}

std::vector<NodeId> Pledges::awaited(const SkipAttempt& attempt) const {
  const auto known = pledged_.find(attempt.id);
  std::vector<NodeId> nodes;
  for (const SkipAttempt::Party& party : attempt.parties) {
    const bool has_pledged = known != pledged_.end() && known->second.contains(party.node);
    if (party.node != shared_.options.id && !has_pledged) nodes.push_back(party.node);
  }
  return nodes;
}

void Pledges::settle() {
  const bool asks = shared_.now >= ask_at_;
  if (asks) ask_at_ = shared_.now.after(shared_.jittered(2 * shared_.options.retransmit_after));
  if (!voids_.is_durable()) {
    // The turn in which the record is durable asks.
    if (asks) is_overdue_ = true;
    return;
  }
  const bool is_due = std::exchange(is_overdue_, false) || asks;
  std::vector<RoundNum> decided;
  for (const SkipAttempt& attempt : shared_.skips.pledges) {
    std::vector<NodeId> others;
    for (const SkipAttempt::Party& party : attempt.parties) {
      if (party.node != shared_.options.id) others.push_back(party.node);
    }
    // A party that has pledged may have heard of the end since.
    if (is_due) shared_.outbox.send(std::move(others), SkipQuery{attempt});
    if (awaited(attempt).empty()) decided.push_back(attempt.round);
  }
  if (!decided.empty()) voids_.add(decided);
  std::erase_if(pledged_,
                [this](const auto& each) { return voids_.pledge_to(each.first) == nullptr; });
}

}  // namespace synod::protocol

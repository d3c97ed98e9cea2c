#include "protocol/shared/electorate.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>

#include "protocol/shared/turnout.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

Electorate::Electorate(std::shared_ptr<const Cluster> cluster, const IncarnationOf& incarnation_of,
                       RoundNum from)
    : cluster_(std::move(cluster)), from_(from) {
  const std::size_t count = cluster_->members.size();
  members_.reserve(count);
  memories_.reserve(count);
  acceptors_.reserve(count);
  incarnations_.reserve(count);
  weights_.reserve(count);
  std::vector<const Member*> sorted;
  sorted.reserve(count);
  for (const Member& member : cluster_->members) sorted.push_back(&member);
  std::ranges::sort(sorted, {}, &Member::id);
  std::uint64_t total = 0;
  for (const Member* member : sorted) {
    members_.push_back(member->id);
    memories_.push_back(incarnation_of(member->id));
    if (!member->roles.accept) continue;
    acceptors_.push_back(member->id);
    incarnations_.push_back(memories_.back());
    weights_.push_back(member->weight);
    total += member->weight;
    if (member->weight != 1) equal_weights_ = false;
    if (incarnations_.back() != Incarnation(0))
      living_ |= AcceptorSet{1} << (acceptors_.size() - 1);
  }
  SYNOD_CHECK(acceptors_.size() <= 64, "an electorate of more than 64 acceptors");
  const QuorumPolicy sizes = cluster_->policy.sizes(total);
  phase1_ = sizes.phase1;
  phase2_ = sizes.phase2;
  // Only quorums of different phases must intersect (Howard, Malkhi and Spiegelman, "Flexible
  // Paxos: Quorum Intersection Revisited").
  SYNOD_CHECK(phase1_ + phase2_ > total, "the quorums of the two phases must intersect");
}

// Another journal of the node does not know its votes, and could contradict them.
Votes Electorate::vote_of(NodeId id, Incarnation incarnation) const {
  for (std::size_t i = 0; i < acceptors_.size(); ++i) {
    if (acceptors_[i] != id) continue;
    const AcceptorSet bit = AcceptorSet{1} << i;
    const bool counts = incarnation != Incarnation(0) && incarnations_[i] == incarnation;
    if (counts) return {bit, bit};
    return {is_relative(incarnations_[i], incarnation) ? bit : 0, 0};
  }
  return {};
}

AcceptorSet Electorate::unsure_among(const Votes& votes, const Assurances& assurances) const {
  AcceptorSet unsure = votes.all & ~votes.sure;
  for (const auto& [node, incarnation] : assurances.waived) unsure &= ~bit_of(node, incarnation);
  return unsure;
}

AcceptorSet Electorate::silent_beside(const Votes& votes, const Assurances& assurances) const {
  AcceptorSet silent = living_ & ~votes.all;
  for (const auto& [node, incarnation] : assurances.lost) {
    if (bit_of(node, incarnation) == 0) silent &= ~bit_of(node);
  }
  return silent;
}

bool Electorate::has_spare(const Votes& votes, const Assurances& assurances,
                           std::uint64_t needed) const {
  if (votes.all == votes.sure) return true;
  const AcceptorSet unsure = unsure_among(votes, assurances);
  std::uint64_t heaviest = 0;
  for (std::size_t i = 0; i < weights_.size(); ++i) {
    if ((unsure >> i & 1) != 0) heaviest = std::max<std::uint64_t>(heaviest, weights_[i]);
  }
  const Turnout turnout{weight(votes.all), heaviest, silent_beside(votes, assurances) == 0};
  return turnout.reaches(needed);
}

std::vector<NodeId> Electorate::non_acceptors() const {
  std::vector<NodeId> others = members_;
  std::erase_if(others, [this](NodeId id) { return std::ranges::contains(acceptors_, id); });
  return others;
}

Incarnation Electorate::incarnation_of(NodeId id) const {
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (members_[i] == id) return memories_[i];
  }
  return Incarnation(0);
}

std::uint64_t Electorate::weight(AcceptorSet set) const {
  std::uint64_t sum = 0;
  if (equal_weights_) {
    for (; set != 0; set &= set - 1) ++sum;  // On plain x86-64, std::popcount is a call.
    return sum;
  }
  for (std::size_t i = 0; i < weights_.size(); ++i) {
    if ((set >> i & 1) != 0) sum += weights_[i];
  }
  return sum;
}

int Electorate::losses_stood(AcceptorSet lost) const {
  std::uint64_t sum = weight(living_ & ~lost);
  const std::uint64_t needed = std::max(phase1_, phase2_);
  if (sum < needed) return -1;
  if (equal_weights_) return static_cast<int>(sum - needed);
  std::vector<std::uint32_t> left;
  for (std::size_t i = 0; i < weights_.size(); ++i) {
    if (((living_ & ~lost) >> i & 1) != 0) left.push_back(weights_[i]);
  }
  std::sort(left.rbegin(), left.rend());
  int losses = 0;
  for (const std::uint32_t heaviest : left) {
    if (sum - heaviest < needed) break;
    sum -= heaviest;
    ++losses;
  }
  return losses;
}

std::vector<NodeId> Electorate::ids(AcceptorSet set) const {
  std::vector<NodeId> ids;
  for (std::size_t i = 0; i < acceptors_.size(); ++i) {
    if ((set >> i & 1) != 0) ids.push_back(acceptors_[i]);
  }
  return ids;
}

AcceptorSet Electorate::all() const {
  return acceptors_.size() == 64 ? ~AcceptorSet{0} : (AcceptorSet{1} << acceptors_.size()) - 1;
}

}  // namespace synod::protocol

// Whether the nodes of a roster run and have caught up, as one node sees them.
#include <algorithm>

#include "roster.hpp"

namespace synod::membership {
namespace {

// Why `node` could not vote now; empty if it could.
std::string trouble_of(NodeId node, const ReplicaStatus& self, std::span<const PeerStatus> peers) {
  const bool is_new = !is_voter(*self.cluster, node);
  if (node == self.id) {
    return is_new || self.participation != Participation::kPassive ? "" : "is passive";
  }
  const auto peer = std::ranges::find(peers, node, &PeerStatus::id);
  if (peer == peers.end() || peer->link != PeerLink::kUp) return "does not answer";
  if (!peer->has_caught_up) return "has not caught up";
  return is_new || peer->votes ? "" : "is passive";
}

bool has_same_votes(const Cluster& a, const Cluster& b) {
  const auto is_in = [](const Cluster& from, const Cluster& to) {
    return std::ranges::all_of(from.members, [&to](const Member& member) {
      return !member.roles.accept ||
             (is_voter(to, member.id) && to.find(member.id)->weight == member.weight);
    });
  };
  return a.policy == b.policy && is_in(a, b) && is_in(b, a);
}

}  // namespace

bool is_voter(const Cluster& cluster, NodeId node) {
  const Member* const member = cluster.find(node);
  return member != nullptr && member->roles.accept;
}

std::string why_not_ready(const Cluster& next, const ReplicaStatus& self,
                          std::span<const PeerStatus> peers) {
  if (has_same_votes(next, *self.cluster)) return {};
  std::uint64_t total = 0;
  std::uint64_t ready = 0;
  std::string troubles;
  for (const Member& member : next.members) {
    if (!member.roles.accept) continue;
    total += member.weight;
    const std::string trouble = trouble_of(member.id, self, peers);
    const std::string sentence = "node " + to_string(member.id) + " " + trouble;
    // The core admits a new voter only while it runs.
    if (!trouble.empty() && !is_voter(*self.cluster, member.id)) return sentence;
    if (trouble.empty()) ready += member.weight;
    if (!trouble.empty()) troubles += ", " + sentence;
  }
  const auto size_of = [total](std::uint64_t given) { return given != 0 ? given : total / 2 + 1; };
  const std::uint64_t quorum = std::max(size_of(next.policy.phase1), size_of(next.policy.phase2));
  if (ready >= quorum) return {};
  return "a quorum would need " + std::to_string(quorum) + " of " + std::to_string(total) +
         " votes" + troubles;
}

std::string why_pending(const Roster& roster, std::span<const Promotion> promotions,
                        const DecorationContext& context) {
  const ReplicaView view = context.replica();
  if (view.wanted != nullptr || *view.cluster != roster.cluster) {
    const std::string why = why_not_ready(roster.cluster, view, context.peers());
    if (!why.empty()) return why;
    return view.members_detail.empty() ? "the members are changing" : view.members_detail;
  }
  if (promotions.empty()) return {};
  const Promotion& first = promotions.front();
  const std::string why = why_not_ready(promoted(roster, first).cluster, view, context.peers());
  return "node " + to_string(first.node) + " does not vote yet" + (why.empty() ? "" : ": " + why);
}

}  // namespace synod::membership

#include "readiness.hpp"

#include <algorithm>
#include <utility>

#include <synod/fields.hpp>
#include <synod/limits.hpp>

#include "roster.hpp"

namespace synod::membership {
namespace {

constexpr Duration kLearnerTellsEvery = std::chrono::milliseconds(250);
constexpr Duration kVoterTellsEvery = std::chrono::seconds(1);
constexpr Duration kReachLasts = std::chrono::seconds(2);
constexpr Duration kAskingLasts = std::chrono::milliseconds(250);

// The survivor of a recovery knows nothing of the other voters until it admits them all at once.
bool awaits_recovery(NodeId node, const ReplicaView& view) {
  return view.genesis->survivor.has_value() && view.cluster->find(node) == nullptr &&
         view.wanted != nullptr && is_voter(*view.wanted, node);
}

struct Report {
  bool has_state = false;
  std::vector<NodeId> reached = {};

  static auto fields(auto& m) { return std::tie(m.has_state, m.reached); }
};

}  // namespace

bool is_voter(const Cluster& cluster, NodeId node) {
  const Member* const member = cluster.find(node);
  return member != nullptr && member->roles.accept;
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

Timestamp Readiness::tell_members(bool may_pause) {
  const Timestamp now = context_.now();
  if (now < tell_at_) return tell_at_;
  const ReplicaView view = context_.replica();
  if (view.cluster == nullptr) return Timestamp::max();
  Report report{.has_state = view.standing != Standing::kNoState};
  const bool votes = is_voter(*view.cluster, view.id);
  const bool is_learner =
      report.has_state && !votes && roster_of(context_).cluster.find(view.id) != nullptr;
  if (!votes && !is_learner && report.has_state) return Timestamp::max();
  const bool pauses = may_pause && view.is_resting;
  has_paused_ = has_paused_ || pauses;
  if (!std::exchange(is_asked_, false) && pauses) return Timestamp::max();
  for (const PeerStatus& peer : context_.peers()) {
    if (peer.link == PeerLink::kUp) report.reached.push_back(peer.id);
  }
  context_.send(report.reached, to_payload(report).bytes());
  reaches_[view.id] = {now, report.has_state, std::move(report.reached)};
  tell_at_ = now.after(is_learner ? kLearnerTellsEvery : kVoterTellsEvery);
  return pauses ? Timestamp::max() : tell_at_;
}

void Readiness::ask_members(absl::AnyInvocable<void()> then) {
  askers_.push_back(std::move(then));
  std::vector<NodeId> members;
  for (const PeerStatus& peer : context_.peers()) members.push_back(peer.id);
  context_.send(members, {});
}

Timestamp Readiness::resume() {
  if (!is_asking()) return Timestamp::max();
  // Not in ask_members(): between turns, now() is the time of the last one.
  asks_until_ = std::min(asks_until_, context_.now().after(kAskingLasts));
  const bool lacks_note = std::ranges::any_of(context_.peers(), [this](const PeerStatus& peer) {
    return peer.link == PeerLink::kUp && reach_of(peer.id) == nullptr;
  });
  if (lacks_note && context_.now() < asks_until_) return asks_until_;
  resume_at_once();
  return Timestamp::max();
}

void Readiness::resume_at_once() {
  asks_until_ = Timestamp::max();
  for (auto& then : std::exchange(askers_, {})) then();
}

void Readiness::on_note(NodeId from, std::span<const std::byte> bytes) {
  is_asked_ = is_asked_ || bytes.empty();
  Report report;
  if (!from_bytes(bytes, report) || report.reached.size() > Limits().members_max) return;
  const Timestamp now = context_.now();
  std::erase_if(reaches_,
                [&](auto& each) { return now.since(each.second.heard_at) > kReachLasts; });
  reaches_[from] = {now, report.has_state, std::move(report.reached)};
}

const Readiness::Reach* Readiness::reach_of(NodeId node) const {
  const auto reach = reaches_.find(node);
  const bool is_fresh =
      reach != reaches_.end() && context_.now().since(reach->second.heard_at) <= kReachLasts;
  return is_fresh ? &reach->second : nullptr;
}

bool Readiness::lacks_state(NodeId node) const {
  const Reach* const reach = reach_of(node);
  return reach != nullptr && !reach->has_state;
}

std::string Readiness::trouble_of(NodeId node, const ReplicaView& self,
                                  std::span<const PeerStatus> peers) const {
  if (node == self.id) return self.participation != Participation::kPassive ? "" : "is passive";
  if (awaits_recovery(node, self)) return {};
  const auto peer = std::ranges::find(peers, node, &PeerStatus::id);
  if (peer == peers.end() || peer->link != PeerLink::kUp) return "does not answer";
  if (!peer->has_caught_up) return "has not caught up";
  if (!peer->votes) return "is passive; its status says why";
  return lacks_state(node) ? "has no state; its status says why" : "";
}

// This node reaches all that are ready. A node without a recent note may reach none.
std::uint64_t Readiness::most_votes_among(const std::vector<Member>& ready, NodeId self) const {
  std::uint64_t most = 0;
  for (const Member& leader : ready) {
    if (!leader.roles.propose) continue;
    const Reach* const reach = reach_of(leader.id);
    std::uint64_t votes = 0;
    for (const Member& voter : ready) {
      const bool counts = leader.id == self || voter.id == leader.id ||
                          (reach != nullptr && std::ranges::contains(reach->nodes, voter.id));
      votes += counts ? voter.weight : 0;
    }
    most = std::max(most, votes);
  }
  return most;
}

// A voter that neither this node nor the leader reaches may be down.
std::string Readiness::trouble_of_learner(NodeId learner, const Cluster& next,
                                          std::span<const PeerStatus> peers) const {
  const Reach* const reach = reach_of(learner);
  if (reach == nullptr) {
    return "has not said yet which nodes it reaches; it needs the decoration membership";
  }
  std::vector<NodeId> running;
  for (const PeerStatus& peer : peers) {
    if (peer.link == PeerLink::kUp) running.push_back(peer.id);
  }
  if (const Leader leader = context_.leader(); !leader.is_self()) {
    const Reach* const of_leader = reach_of(leader.id());
    if (of_leader == nullptr) return "cannot be checked here, without a note from the leader";
    running.append_range(of_leader->nodes);
  }
  for (const NodeId node : running) {
    if (node == learner || !is_voter(next, node) || std::ranges::contains(reach->nodes, node)) {
      continue;
    }
    return "does not reach node " + to_string(node) + "; check both addresses and the network";
  }
  return {};
}

std::string Readiness::why_not_ready(const Cluster& next) const {
  const ReplicaView self = context_.replica();
  const std::vector<PeerStatus> peers = context_.peers();
  if (has_same_votes(next, *self.cluster)) return {};
  std::uint64_t total = 0;
  std::vector<Member> ready;
  std::string troubles;
  for (const Member& member : next.members) {
    if (!member.roles.accept) continue;
    total += member.weight;
    const bool is_new = !is_voter(*self.cluster, member.id);
    std::string trouble = trouble_of(member.id, self, peers);
    if (trouble.empty() && is_new && !awaits_recovery(member.id, self)) {
      trouble = trouble_of_learner(member.id, next, peers);
    }
    const std::string sentence = "node " + to_string(member.id) + " " + trouble;
    // The core admits a new voter only while it runs.
    if (!trouble.empty() && is_new) return sentence;
    if (trouble.empty()) ready.push_back(member);
    if (!trouble.empty()) troubles += ", " + sentence;
  }
  const QuorumPolicy sizes = next.policy.sizes(total);
  const std::uint64_t quorum = std::max(sizes.phase1, sizes.phase2);
  const auto is_awaited = [&self](const Member& each) { return awaits_recovery(each.id, self); };
  if (troubles.empty() && std::ranges::any_of(ready, is_awaited)) return {};
  if (most_votes_among(ready, self.id) >= quorum) return {};
  if (troubles.empty()) troubles = ", and too few of these voters say that they reach each other";
  return "a quorum would need " + std::to_string(quorum) + " of " + std::to_string(total) +
         " votes" + troubles;
}

bool Readiness::is_losing_vote(NodeId node, const Cluster& wanted) const {
  const ReplicaView self = context_.replica();
  if (node == self.id || !is_voter(*self.cluster, node)) return false;
  const auto answers = [node](const PeerStatus& peer) {
    return peer.id == node && peer.link == PeerLink::kUp;
  };
  return std::ranges::none_of(context_.peers(), answers) && why_not_ready(wanted).empty();
}

std::string Readiness::why_pending(const Roster& roster,
                                   std::span<const Promotion> promotions) const {
  const ReplicaView view = context_.replica();
  if (view.wanted != nullptr || *view.cluster != roster.cluster) {
    const std::string why = why_not_ready(roster.cluster);
    if (!why.empty()) return why;
    return view.members_detail.empty() ? "the members are changing" : view.members_detail;
  }
  if (promotions.empty()) return {};
  const Promotion& first = promotions.front();
  const std::string why = why_not_ready(promoted(roster, first).cluster);
  return "node " + to_string(first.node) + " does not vote yet" + (why.empty() ? "" : ": " + why);
}

}  // namespace synod::membership

#include "protocol/doubt/growth_check.hpp"

#include <algorithm>

#include <synod/hash.hpp>

#include "base/add_once.hpp"
#include "protocol/shared/list_of_nodes.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {
namespace {

// The upper half of a question's nonce. It tells the question from the fetch of a node that lags.
constexpr std::uint64_t kQuestionTag = 0x67726f77;

}  // namespace

// --- Asking before the first vote.

std::string GrowthCheck::review() {
  if (phase_ == Phase::kOver) return {};
  const Electorate* const electorate = lone_electorate();
  if (electorate == nullptr || !is_unsure_in(*electorate)) {
    phase_ = Phase::kNeedless;
    return {};
  }
  if (phase_ == Phase::kNeedless) began_at_ = ask_at_ = shared_.now;
  phase_ = Phase::kAsking;
  const std::vector<NodeId> nodes = awaited();
  if (nodes.empty() && shared_.now >= listens_until()) {
    phase_ = Phase::kOver;
    return {};
  }
  if (waives()) {
    phase_ = Phase::kOver;
    shared_.outbox.event(
        Warning{"this node may have lost votes, but acts alone without hearing from other nodes, "
                "as it was told. If the cluster has grown, this makes a second cluster"});
    return {};
  }
  if (shared_.now >= ask_at_) {
    ask_at_ = shared_.now.after(shared_.beat());
    for (const NodeId node : nodes) ask(node);
  }
  return explain(nodes);
}

Timestamp GrowthCheck::deadline() const {
  return phase_ == Phase::kAsking ? ask_at_ : Timestamp::max();
}

const Electorate* GrowthCheck::lone_electorate() const {
  const ElectoratePtr& electorate = electorates_.at_or_newest(learner_.applied().next());
  if (electorate == nullptr) return nullptr;
  const AcceptorSet self = electorate->bit_of(shared_.options.id, shared_.options.incarnation);
  if (!electorate->is_quorum_of_both(self)) return nullptr;
  // After a restore or a recovery, even a state with fixed members gets its founders back.
  const bool can_grow = state_.may_change_members() || electorates_.genesis()->survivor.has_value();
  return can_grow ? electorate.get() : nullptr;
}

bool GrowthCheck::is_unsure_in(const Electorate& electorate) const {
  return is_relative(electorate.incarnation_of(shared_.options.id), shared_.options.incarnation);
}

std::vector<NodeId> GrowthCheck::listed() {
  std::vector<NodeId> nodes = sources_.all();
  if (!state_.may_change_members()) return nodes;
  for (const Member& member : shared_.options.founders.members) add_once(nodes, member.id);
  std::erase(nodes, shared_.options.id);
  return nodes;
}

// A list that a person keeps may name nodes that have left for good, and a restored node must be
// able to serve before the other machines exist. A list that follows the members
// (has_current_peers) has no such nodes, and names only this one after a restore.
bool GrowthCheck::needs_answer_of(NodeId node) const {
  if (electorates_.was_dismissed(node)) return false;
  if (shared_.options.has_current_peers && state_.may_change_members()) return true;
  const GenesisMap& genesis = *electorates_.genesis();
  if (!genesis.survivor.has_value()) return true;
  const bool has_ever_voted = acceptor_.promised() != CoordNum();
  const bool was_given_up = genesis.cluster().find(node) != nullptr && !electorates_.welcomes(node);
  return has_ever_voted && !was_given_up;
}

std::vector<NodeId> GrowthCheck::awaited() {
  std::vector<NodeId> nodes = listed();
  if (shared_.now >= gives_up_on_optional_nodes_at())
    std::erase_if(nodes, [this](NodeId node) { return !needs_answer_of(node); });
  for (const auto& [node, claim] : claims_) {
    if (claim.heard_at >= shared_.lately()) add_once(nodes, node);
  }
  for (const auto& [node, settled_to] : answers_) {
    settled_to > learner_.applied() ? add_once(nodes, node) : (void)std::erase(nodes, node);
  }
  return nodes;
}

// Members that this node's list lacks call it every second, as they call an emptied founder (H26).
Timestamp GrowthCheck::listens_until() const {
  return state_.may_change_members() ? began_at_.after(shared_.options.founding_delay) : began_at_;
}

Timestamp GrowthCheck::gives_up_on_optional_nodes_at() const {
  const ReplicaOptions& options = shared_.options;
  return began_at_.after(std::max(options.founding_delay, 2 * options.quorum_timeout));
}

bool GrowthCheck::waives() const {
  const ReplicaOptions& options = shared_.options;
  return options.doubt == Doubt::kNever || shared_.now.since(began_at_) >= options.doubt_patience;
}

std::string GrowthCheck::explain(const std::vector<NodeId>& awaited) const {
  const std::string cause =
      "this node may have lost votes before starting, and its journal shows it as a quorum alone";
  const auto is_further = [this](NodeId node) { return answers_.contains(node); };
  if (const auto further = std::ranges::find_if(awaited, is_further); further != awaited.end()) {
    return cause + ". Node " + to_string(*further) +
           " has later entries, so this node does not vote until it has fetched them: make sure "
           "that the other nodes run";
  }
  std::vector<NodeId> needed = awaited;
  std::erase_if(needed, [this](NodeId node) { return !needs_answer_of(node); });
  if (needed.empty()) {
    return cause + ". It listens for a few seconds whether the cluster has grown, and then votes";
  }
  const std::string wait =
      cause + ". The cluster may have grown since, so this node does not vote until " +
      list_of_nodes(needed, " and ") + (needed.size() == 1 ? " has" : " have") +
      " answered. Start the missing nodes; an empty directory will do for one that has never "
      "joined. A node that has set files aside does not answer, because those may hold later "
      "entries. ";
  if (const auto& advice = shared_.options.advice) return wait + advice->gone_for_good;
  return wait +
         "In that case, recover from all directories (docs/how-to/recover.md). Only if you are "
         "certain that the cluster has not grown, run `synod waive` at this node: "
         "otherwise that makes a second cluster";
}

// The first answer brings the entry that this node has applied last. If the two differ, an earlier
// process has acted alone, and later entries must not be applied on top of its own.
void GrowthCheck::ask(NodeId node) {
  constexpr std::size_t kComparedBytesMax = 16u << 10;
  const RoundNum last = learner_.applied();
  const PlacedRun* const run = learner_.settled(last);
  const bool compares = !answers_.contains(node) && run != nullptr &&
                        run->at(last).payload.size() <= kComparedBytesMax;
  shared_.outbox.send(node, Fetch{nonce_for(node), compares ? last : last.next(), last});
}

// An answer that an earlier process asked for would say nothing about the present.
std::uint64_t GrowthCheck::nonce_for(NodeId node) const {
  return kQuestionTag << 32 | mix(mix(~shared_.options.seed) ^ node.value()) >> 32;
}

bool GrowthCheck::is_question(const Fetch& fetch) { return fetch.nonce >> 32 == kQuestionTag; }

std::vector<NodeId> GrowthCheck::with_further(std::vector<NodeId> sources) const {
  for (const auto& [node, settled_to] : answers_) {
    if (settled_to > learner_.applied()) add_once(sources, node);
  }
  return sources;
}

void GrowthCheck::on(NodeId from, const Entries& entries, bool votes) {
  if (entries.nonce != nonce_for(from)) return;
  if (phase_ == Phase::kAsking) answers_[from] = entries.settled_to;
  for (const PlacedEntry& placed : entries.entries) {
    const PlacedRun* const run = learner_.settled(placed.round);
    if (run == nullptr || run->at(placed.round) == placed.entry) continue;
    return report_second_history("node " + to_string(from) + " has another entry in round " +
                                 to_string(placed.round) + " than this node");
  }
  if (const auto claim = claims_.extract(from)) judge(from, claim.mapped().applied, votes);
}

// --- Standing down.

// One frame from any address must not stop the node, so a caller outside the list has to answer a
// question first (H29).
void GrowthCheck::on(NodeId from, const PeerReport& report, bool votes) {
  // A claimant that has dropped its state since may no longer campaign, but its claim stands.
  if (const auto claim = claims_.find(from); claim != claims_.end() && has_open_claim(from))
    claim->second.heard_at = shared_.now;
  if (!report.may_campaign || lone_electorate() == nullptr) return;
  // A node that has only missed its removal has not applied that far.
  if (!electorates_.is_outside_from(from, report.applied.next())) return;
  if (electorates_.welcomes(from) || std::ranges::contains(listed(), from)) {
    judge(from, report.applied, votes);
    if (phase_ == Phase::kAsking && report.applied > learner_.applied())
      answers_[from] = report.applied;
    return;
  }
  if (!state_.may_change_members()) return;
  std::erase_if(claims_, [&](const auto& each) { return each.second.heard_at < shared_.lately(); });
  if (!claims_.contains(from) && claims_.size() >= shared_.options.limits.members_max) return;
  claims_[from] = {report.applied, shared_.now};
  ask(from);
}

bool GrowthCheck::has_open_claim(NodeId caller) const {
  const auto claim = claims_.find(caller);
  return claim != claims_.end() && claim->second.heard_at >= shared_.lately();
}

// The claimant has applied the entry that made it a member. If this node has applied as much, their
// logs differ. Otherwise the claimant may know of a round that could not be chosen without a vote
// that this node lacks. A node that still asks then catches up, but one that votes may have used
// that round again.
void GrowthCheck::judge(NodeId claimant, RoundNum applied, bool votes) {
  if (!learner_.has_state() || learner_.is_below_floor()) return;
  if (!electorates_.is_outside_from(claimant, applied.next())) return;
  const RoundNum untouched = acceptor_.votes_end();
  const ElectoratePtr& electorate = electorates_.at(untouched);
  const bool has_forgotten =
      applied >= untouched && electorate != nullptr &&
      !electorate->is_phase2_quorum(electorate->all() & ~electorate->bit_of(shared_.options.id));
  if (applied > learner_.applied() && !(has_forgotten && votes)) return;
  report_second_history(
      "node " + to_string(claimant) +
      " is a member of this cluster, but this node's log does not have it as one");
}

void GrowthCheck::report_second_history(const std::string& proof) {
  violations_.report(
      proof +
      ". This node's directory was probably rolled back to a time when it was a quorum alone. The "
      "other nodes keep running, and may lack what this node has acknowledged since. Keep the "
      "directory, and follow docs/how-to/recover.md");
}

}  // namespace synod::protocol

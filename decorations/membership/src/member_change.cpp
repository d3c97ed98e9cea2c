// Applies the steps of a change to a roster.
#include <algorithm>
#include <set>

#include <synod/decorations/membership.hpp>
#include <synod/limits.hpp>

#include "roster.hpp"

namespace synod {
namespace {

constexpr Roles kLearnerRoles{.propose = false, .accept = false, .learn = true};

std::string node_name(NodeId node) { return "node " + to_string(node); }

Member* member_of(Roster& roster, NodeId node) {
  const auto found = std::ranges::find(roster.cluster.members, node, &Member::id);
  return found != roster.cluster.members.end() ? &*found : nullptr;
}

absl::Status no_such_member(const Roster& roster, NodeId node) {
  std::string text = node_name(node) + " is not a member; the members are";
  for (const Member& member : roster.cluster.members) text += " " + to_string(member.id);
  return absl::NotFoundError(text);
}

absl::Status check_address_is_free(const Roster& roster, NodeId node, const std::string& address) {
  for (const Member& member : roster.cluster.members) {
    if (member.id == node || address.empty() || member.address != address) continue;
    return absl::AlreadyExistsError(node_name(member.id) + " has the address " + address +
                                    ": give another address, or remove that node first");
  }
  return absl::OkStatus();
}

void erase_member(Roster& roster, NodeId node) {
  std::erase_if(roster.cluster.members, [node](const Member& each) { return each.id == node; });
  std::erase_if(roster.promotions, [node](const Promotion& each) { return each.node == node; });
  for (Promotion& promotion : roster.promotions) {
    if (promotion.replaces == node) promotion.replaces = NodeId();
  }
}

absl::Status remove_member(Roster& roster, NodeId node, bool is_repeat) {
  const bool is_leaving = std::erase_if(roster.swaps, [node](const Swap& swap) {
                            return swap.replaced.id == node;
                          }) > 0;
  if (member_of(roster, node) == nullptr && !is_leaving && !is_repeat) {
    return no_such_member(roster, node);
  }
  erase_member(roster, node);
  const auto swap = std::ranges::find(roster.swaps, node, &Swap::node);
  if (swap == roster.swaps.end()) return absl::OkStatus();
  erase_member(roster, swap->replaced.id);  // It may have been added again as a learner.
  roster.cluster.members.push_back(swap->replaced);
  std::ranges::sort(roster.cluster.members, {}, &Member::id);
  roster.swaps.erase(swap);
  return absl::OkStatus();
}

absl::Status check_can_be_replaced(Roster& roster, NodeId old, bool is_repeat) {
  if (member_of(roster, old) == nullptr) {
    return is_repeat ? absl::OkStatus() : no_such_member(roster, old);
  }
  if (std::ranges::contains(roster.swaps, old, &Swap::node)) {
    return absl::FailedPreconditionError(node_name(old) +
                                         " is still replacing another node: wait, or remove it");
  }
  if (membership::is_voter(roster.cluster, old)) return absl::OkStatus();
  return absl::FailedPreconditionError(node_name(old) + " does not vote: remove it, and then add " +
                                       "a node, or replace a voter");
}

absl::Status admit_learner(Roster& roster, NodeId node, const std::string& address) {
  if (const Member* const known = member_of(roster, node)) {
    if (known->address == address) return absl::OkStatus();
    return absl::AlreadyExistsError(node_name(node) + " is a member already, at " + known->address +
                                    ": use another id, or set its address");
  }
  roster.cluster.members.push_back({.id = node, .roles = kLearnerRoles, .address = address});
  return absl::OkStatus();
}

absl::Status plan_promotion(Roster& roster, Promotion wanted) {
  if (member_of(roster, wanted.replaces) == nullptr) wanted.replaces = NodeId();
  const bool replaces = wanted.replaces != NodeId();
  if (membership::is_voter(roster.cluster, wanted.node)) {
    if (!replaces) return absl::OkStatus();
    return absl::FailedPreconditionError(node_name(wanted.node) + " is a voter already: remove " +
                                         node_name(wanted.replaces) + " instead");
  }
  for (const Promotion& other : roster.promotions) {
    if (other == wanted) return absl::OkStatus();
    if (other.node != wanted.node && (!replaces || other.replaces != wanted.replaces)) continue;
    return absl::FailedPreconditionError(
        node_name(other.node) + " is joining" +
        (other.replaces == NodeId() ? "" : " to replace " + node_name(other.replaces)) +
        ": wait for that, or remove " + node_name(other.node) + " first");
  }
  if (replaces) member_of(roster, wanted.node)->weight = member_of(roster, wanted.replaces)->weight;
  roster.promotions.push_back(wanted);
  return absl::OkStatus();
}

absl::Status demote_voter(Roster& roster, NodeId node) {
  Member* const member = member_of(roster, node);
  if (member == nullptr) return no_such_member(roster, node);
  if (!member->roles.accept) return absl::OkStatus();
  if (std::ranges::contains(roster.swaps, node, &Swap::node)) {
    return absl::FailedPreconditionError(node_name(node) +
                                         " is still replacing another node: wait, or remove it");
  }
  member->roles = kLearnerRoles;
  roster.promotions.push_back({node, NodeId()});
  return absl::OkStatus();
}

// Fixed quorums may fit the roster and not the one after a promotion.
absl::Status check_quorums(const Roster& wanted) {
  const std::size_t members_max = Limits().members_max;
  if (const std::string why = refusal(wanted.cluster, members_max); !why.empty()) {
    return absl::FailedPreconditionError("the change is refused. " + why);
  }
  Roster roster = wanted;
  while (!roster.promotions.empty()) {
    const Promotion next = roster.promotions.front();
    roster = membership::promoted(std::move(roster), next);
    const std::string why = refusal(roster.cluster, members_max);
    if (why.empty()) continue;
    const bool is_flexible = roster.cluster.policy != QuorumPolicy();
    return absl::FailedPreconditionError(
        "the members could not work once " + node_name(next.node) + " votes. " + why +
        (is_flexible ? " Add it as a learner, then promote it and set the quorums in one change."
                     : ""));
  }
  return absl::OkStatus();
}

}  // namespace

Roster membership::promoted(Roster roster, const Promotion& promotion) {
  const Promotion copy = promotion;
  if (Member* const member = member_of(roster, copy.node)) member->roles = Roles();
  std::erase(roster.promotions, copy);
  if (const Member* const old = member_of(roster, copy.replaces)) {
    roster.swaps.push_back({copy.node, *old});
  }
  erase_member(roster, copy.replaces);
  return roster;
}

MemberChange& MemberChange::add(NodeId node, std::string address) {
  steps_.push_back({Kind::kAdd, node, std::move(address)});
  return *this;
}
MemberChange& MemberChange::add_learner(NodeId node, std::string address) {
  steps_.push_back({Kind::kAddLearner, node, std::move(address)});
  return *this;
}
MemberChange& MemberChange::replace(NodeId old, NodeId node, std::string address) {
  steps_.push_back({Kind::kReplace, node, std::move(address), old});
  return *this;
}
MemberChange& MemberChange::promote(NodeId node) {
  steps_.push_back({Kind::kPromote, node});
  return *this;
}
MemberChange& MemberChange::demote(NodeId node) {
  steps_.push_back({Kind::kDemote, node});
  return *this;
}
MemberChange& MemberChange::remove(NodeId node) {
  steps_.push_back({Kind::kRemove, node});
  return *this;
}
MemberChange& MemberChange::set_address(NodeId node, std::string address) {
  steps_.push_back({Kind::kSetAddress, node, std::move(address)});
  return *this;
}
MemberChange& MemberChange::set_weight(NodeId node, std::uint32_t weight) {
  weights_[node] = weight;
  return *this;
}
MemberChange& MemberChange::set_quorums(QuorumPolicy policy) {
  policy_ = policy;
  return *this;
}
MemberChange& MemberChange::force() {
  is_forced_ = true;
  return *this;
}
MemberChange& MemberChange::only_if(Condition condition) {
  condition_ = std::move(condition);
  return *this;
}
MemberChange& MemberChange::within(Duration wait) {
  wait_ = wait;
  return *this;
}

bool MemberChange::adds(NodeId node) const {
  return std::ranges::any_of(steps_, [node](const Step& step) {
    return step.node == node && (step.kind == Kind::kAdd || step.kind == Kind::kReplace);
  });
}

// Otherwise a second application of the change could differ from the first.
absl::Status MemberChange::check_each_is_named_once() const {
  std::set<NodeId> named;
  for (const Step& step : steps_) {
    std::vector<NodeId> nodes = {step.node};
    if (step.kind == Kind::kReplace) nodes.push_back(step.replaces);
    for (const NodeId node : nodes) {
      if (node == NodeId()) return absl::InvalidArgumentError("the ids of nodes start at 1");
      if (named.insert(node).second) continue;
      return absl::InvalidArgumentError(
          "the change names " + node_name(node) + " twice" +
          (step.replaces == step.node
               ? ". To replace a machine under the same id, start it with an "
                 "empty directory, and set its address if that is new"
               : ": make two changes"));
    }
  }
  return absl::OkStatus();
}

absl::Status MemberChange::take(const Step& step, Roster& roster, bool is_repeat) {
  Member* const member = member_of(roster, step.node);
  const bool votes = membership::is_voter(roster.cluster, step.node);
  switch (step.kind) {
    case Kind::kReplace:
      if (absl::Status may = check_can_be_replaced(roster, step.replaces, is_repeat); !may.ok()) {
        return may;
      }
      [[fallthrough]];
    case Kind::kAdd:
      if (absl::Status added = admit_learner(roster, step.node, step.address); !added.ok()) {
        return added;
      }
      return plan_promotion(roster, {step.node, step.replaces});
    case Kind::kAddLearner:
      if (votes) return absl::AlreadyExistsError(node_name(step.node) + " is a voter already");
      return admit_learner(roster, step.node, step.address);
    case Kind::kPromote: {
      if (member == nullptr) return no_such_member(roster, step.node);
      const auto planned = std::ranges::find(roster.promotions, step.node, &Promotion::node);
      const Promotion promotion =
          planned != roster.promotions.end() ? *planned : Promotion{step.node, NodeId()};
      roster = membership::promoted(std::move(roster), promotion);
      return absl::OkStatus();
    }
    case Kind::kDemote:
      return demote_voter(roster, step.node);
    case Kind::kRemove:
      return remove_member(roster, step.node, is_repeat);
    case Kind::kSetAddress:
      if (member == nullptr) return no_such_member(roster, step.node);
      member->address = step.address;
      return absl::OkStatus();
  }
  return absl::OkStatus();
}

absl::StatusOr<Roster> MemberChange::applied_to(Roster roster, bool is_repeat,
                                                bool shares_addresses) const {
  if (absl::Status once = check_each_is_named_once(); !once.ok()) return once;
  for (const Step& step : steps_) {
    if (absl::Status taken = take(step, roster, is_repeat); !taken.ok()) return taken;
  }
  for (const Step& step : steps_) {
    absl::Status free = check_address_is_free(roster, step.node, step.address);
    if (!free.ok() && !shares_addresses) return free;
  }
  for (const auto& [node, weight] : weights_) {
    Member* const member = member_of(roster, node);
    if (member == nullptr && std::ranges::contains(steps_, node, &Step::replaces)) continue;
    if (member == nullptr) return no_such_member(roster, node);
    member->weight = weight;
    for (const Promotion& promotion : roster.promotions) {
      const bool inherits = promotion.replaces == node && !weights_.contains(promotion.node);
      if (inherits) member_of(roster, promotion.node)->weight = weight;
    }
  }
  if (policy_.has_value()) roster.cluster.policy = *policy_;
  if (absl::Status sound = check_quorums(roster); !sound.ok()) return sound;
  return roster;
}

}  // namespace synod

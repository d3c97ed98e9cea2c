// An operator who changes the members through log entries, even during faults.
#include <algorithm>
#include <string>
#include <vector>

#include <absl/strings/str_split.h>

#include <synod/simulation/list_state.hpp>
#include <synod/status.hpp>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::seconds;

constexpr Duration kAppendMax = seconds(10);
// A change with an unknown fate has happened by then, or hardly ever will.
constexpr Duration kChangeMax = seconds(30);
constexpr Duration kLearnsFor = seconds(2);

void remove(Cluster& cluster, NodeId node) {
  std::erase_if(cluster.members, [&](const Member& member) { return member.id == node; });
}

// A policy that was made for other weights may not fit any more.
Cluster with_majority(Cluster cluster) {
  cluster.policy = {};
  return cluster;
}

// The steps of the command "member" that lead from `present` to `wanted`, as far as it has such
// steps.
std::string member_steps(const Cluster& present, const Cluster& wanted) {
  std::vector<std::string> leaving;
  for (const Member& member : present.members) {
    if (wanted.find(member.id) == nullptr) leaving.push_back(to_string(member.id));
  }
  std::string steps;
  for (const Member& member : wanted.members) {
    const std::string id = to_string(member.id);
    const Member* const known = present.find(member.id);
    if (known == nullptr && leaving.empty()) {
      steps += " add " + id + "=place" + id;
    } else if (known == nullptr) {
      steps += " replace " + leaving.back() + " " + id + "=place" + id;
      leaving.pop_back();
    } else if (known->weight != member.weight) {
      steps += " weight " + id + "=" + std::to_string(member.weight);
    }
  }
  for (const std::string& id : leaving) steps += " remove " + id;
  if (wanted.policy == present.policy) return steps;
  if (wanted.policy == QuorumPolicy()) return steps + " quorums majority";
  return steps + " quorums " + std::to_string(wanted.policy.phase1) + "/" +
         std::to_string(wanted.policy.phase2);
}

// Only the built-in state understands the entries. If the nodes have the decoration "membership",
// runs with an even seed use its commands instead. A removed node is shut down once it says that
// the removal is complete, and may join again later with the memory that it has.
class MembershipFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault < Fault::kJoin || fault > Fault::kWindow) return false;
    fault == Fault::kTwoChanges ? two_changes() : change(fault);
    return true;
  }

  // H20: retire a node only after it reports that its removal is complete.
  void on_event(NodeId node, const Event& event) override {
    if (!std::holds_alternative<RemovalComplete>(event)) return;
    SimulatedNode& removed = *stage_.nodes[node.value() - 1];
    stage_.later(Duration::zero(), [this, &removed, life = removed.lives()] {
      const bool is_needed = stage_.world.checker.is_needed(removed.id());
      if (removed.lives() == life && !is_needed && !removed.paused()) removed.retire();
    });
  }

 private:
  void change(Fault fault) {
    switch (fault) {
      case Fault::kJoin:
        return join();
      case Fault::kLeave:
        return leave(fault, any_member());
      case Fault::kRemoveLeader:
        return leave(fault, stage_.leader().id());
      case Fault::kSwap:
        return swap();
      case Fault::kShrink:
        return shrink();
      case Fault::kGrow:
        return grow();
      case Fault::kQuorums:
        return draw_quorums();
      case Fault::kRoles:
        return draw_roles();
      default:
        return change_window(fault);
    }
  }

  // The state may name the node before it has started.
  void join() {
    SimulatedNode* const node = outsider(false);
    if (node == nullptr) return;
    take_into_service(*node);
    const Duration later = stage_.prng.chance(0.5) ? Duration(0) : kLearnsFor;
    stage_.later(later, [this, id = node->id()] {
      Cluster cluster = with_majority(present());
      if (cluster.find(id) != nullptr) return;
      cluster.members.push_back(Member{.id = id});
      propose(Fault::kJoin, cluster);
    });
  }

  void take_into_service(SimulatedNode& node) {
    if (node.in_service() || node.up()) return;
    node.set_in_service(true);
    // The node's list may be so short that another cluster has most of its addresses.
    if (stage_.plan.faults.has_any(Fault::kNeighbour, Fault::kStrangeDirectory)) {
      node.join(stage_.founded());
    }
    node.start();
  }

  void leave(Fault fault, NodeId node) {
    Cluster cluster = with_majority(present());
    remove(cluster, node);
    if (!cluster.members.empty()) propose(fault, cluster);
  }

  void swap() {
    SimulatedNode* node = outsider(true);
    if (node == nullptr) node = outsider(false);
    if (node == nullptr) return;
    take_into_service(*node);
    Cluster cluster = with_majority(present());
    remove(cluster, any_member());
    cluster.members.push_back(Member{.id = node->id()});
    propose(Fault::kSwap, cluster);
  }

  void shrink() {
    const NodeId left = any_member();
    const SimulatedNode& node = *stage_.nodes[left.value() - 1];
    if (!node.ready() || !is_admitted(node)) return;
    Cluster cluster;
    cluster.members.push_back(Member{.id = left});
    propose(Fault::kShrink, cluster);
  }

  void grow() {
    Cluster cluster = with_majority(present());
    const std::size_t before = cluster.members.size();
    for (const auto& node : stage_.nodes) {
      if (cluster.find(node->id()) != nullptr) continue;
      take_into_service(*node);
      if (stage_.prng.chance(0.75)) cluster.members.push_back(Member{.id = node->id()});
    }
    if (cluster.members.size() > before) propose(Fault::kGrow, cluster);
  }

  void draw_quorums() {
    Cluster cluster = with_majority(present());
    std::uint64_t whole = 0;
    for (Member& member : cluster.members) {
      member.weight = static_cast<std::uint32_t>(1 + stage_.prng.below(3));
      whole += member.weight;
    }
    if (stage_.prng.chance(0.5)) {
      cluster.policy.phase2 = 1 + stage_.prng.below(whole);
      cluster.policy.phase1 = whole + 1 - cluster.policy.phase2;
    }
    propose(Fault::kQuorums, cluster);
  }

  // Some members only accept, only propose or only learn.
  void draw_roles() {
    constexpr Roles kDrawn[] = {
        {}, {}, {true, false, true}, {false, true, true}, {false, false, true}};
    Cluster cluster = with_majority(present());
    for (Member& member : cluster.members) {
      member.roles = kDrawn[stage_.prng.below(std::size(kDrawn))];
    }
    if (refusal(cluster, cluster.members.size()).empty()) propose(Fault::kRoles, cluster);
  }

  void change_window(Fault fault) {
    constexpr std::uint64_t kWindows[] = {1, 2, 8};
    const std::string text = ListState::command(kWindows[stage_.prng.below(std::size(kWindows))]);
    if (SimulatedNode* const node = any_ready_node()) append(fault, *node, text);
  }

  // Both are in the window at the same time, from two nodes that do not know of each other.
  void two_changes() {
    Cluster one = with_majority(present());
    Cluster other = one;
    if (SimulatedNode* const node = outsider(true); node != nullptr) {
      one.members.push_back(Member{.id = node->id()});
    }
    if (other.members.size() > 1) remove(other, any_member());
    propose(Fault::kTwoChanges, one);
    propose(Fault::kTwoChanges, other);
  }

  // The operator does not change to a cluster that the intact memories could not run.
  void propose(Fault fault, const Cluster& cluster) {
    SimulatedNode* const node = stage_.atlas.can_run(cluster) ? any_ready_node() : nullptr;
    if (node == nullptr) return;
    Decoration* const control = node->decoration("membership");
    if (control != nullptr && stage_.world.options.seed % 2 == 0) {
      return command(fault, *node, *control, cluster);
    }
    append(fault, *node, ListState::command(cluster), cluster);
  }

  // A success counts as one strike of `fault`.
  void append(Fault fault, SimulatedNode& node, std::string text,
              std::optional<Cluster> wanted = {}) {
    const std::uint64_t number = begin_change(node, text);
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of(text);
    request.deadline = node.local_now().after(kAppendMax);
    request.done = [this, fault, number, wanted](const absl::StatusOr<AppendReceipt>& result) {
      Checker& checker = stage_.world.checker;
      if (result.ok()) {
        checker.on_acknowledged(result->id, result->round);
        if (wanted.has_value()) stage_.atlas.state_wants(result->round, *wanted);
        stage_.atlas.change_ends(number);
        return stage_.count(fault);
      }
      const std::optional<AppendError> error = append_error(result.status());
      if (!error || error->fate != Fate::kDidNotHappen) return;
      stage_.atlas.change_ends(number);
      if (!error->id.is_nil()) checker.on_failed(error->id, ClientView::kDidNotHappen);
    };
    node.append(std::move(request));
  }

  // The change does not end with its answer: the leader may promote a new member much later.
  void command(Fault fault, SimulatedNode& node, Decoration& control, const Cluster& wanted) {
    const std::string steps = member_steps(present(), wanted);
    if (steps.empty()) return;
    const std::string text = "member" + steps + (stage_.prng.chance(0.25) ? " force" : "");
    (void)begin_change(node, text);
    const auto done = [this, fault, wanted](const absl::StatusOr<std::string>& answer) {
      if (!answer.ok()) return;
      stage_.atlas.state_wants(stage_.world.checker.settled_to(), wanted);
      stage_.count(fault);
    };
    control.on_command({absl::StrSplit(text, ' '), done});
  }

  // Returns the number of the change.
  [[nodiscard]] std::uint64_t begin_change(const SimulatedNode& node, const std::string& text) {
    stage_.world.tell(Happening::kAppendAsked, node.id(), "is told: " + text);
    const std::uint64_t number = ++changes_;
    stage_.atlas.change_begins(number);
    stage_.later(kChangeMax, [this, number] { stage_.atlas.change_ends(number); });
    return number;
  }

  // Null if the node that was drawn takes no requests now.
  [[nodiscard]] SimulatedNode* any_ready_node() {
    SimulatedNode& node = stage_.any_node();
    return node.ready() && !node.paused() ? &node : nullptr;
  }

  [[nodiscard]] Cluster present() const { return stage_.world.checker.newest_cluster(); }

  // Whether the node's memory is the one that was chosen last.
  [[nodiscard]] bool is_admitted(const SimulatedNode& node) const {
    const Incarnation memory = node.memory();
    return memory != Incarnation(0) && stage_.world.checker.last_chosen(node.id()) == memory;
  }

  [[nodiscard]] SimulatedNode* outsider(bool runs) {
    const Cluster cluster = present();
    for (auto& node : stage_.nodes) {
      if (cluster.find(node->id()) != nullptr) continue;
      if (!runs || (node->in_service() && node->up())) return node.get();
    }
    return nullptr;
  }

  [[nodiscard]] NodeId any_member() {
    const Cluster cluster = present();
    return cluster.members[stage_.prng.below(cluster.members.size())].id;
  }

  std::uint64_t changes_ = 0;  // Asked for so far.
};

}  // namespace

std::unique_ptr<FaultFamily> make_membership_faults(FaultStage& stage) {
  return std::make_unique<MembershipFaults>(stage);
}

}  // namespace synod::simulation

#include "simulation/checkers/progress_watch.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "simulation/checkers/health.hpp"

namespace synod::simulation {
namespace {

constexpr Duration kBetweenLooks = std::chrono::milliseconds(100);
// The workload's own appends mostly complete sooner.
constexpr Duration kBeforeOwnAppend = std::chrono::seconds(1);

}  // namespace

NodeSet ProgressWatch::look(std::uint64_t by_others) {
  const Timestamp now = world_.scheduler.now();
  if (now < look_at_) return 0;
  look_at_ = now.after(kBetweenLooks);
  if (std::exchange(progress_, by_others + acknowledged_) != by_others + acknowledged_) {
    well_at_ = now;
    return majority_ = 0;
  }
  follow_majority();
  if (majority_ == 0) return 0;
  well_at_ = now;
  if (now >= append_from_ && (waits_at_ & majority_) == 0) append_at_majority();
  if (now < judge_at_) return 0;
  judge_at_ = now.after(limit_->step());
  const std::uint64_t behind = rounds_behind(majority_, world_, nodes_);
  if (!limit_->is_missed(behind, world_.checker.last_change())) return 0;
  if (!may_have_missed_a_waiver() || std::exchange(is_extended_, true)) return majority_;
  limit_.emplace(length_, world_.checker.last_change());
  return 0;
}

// An old message of a node's earlier incarnation suspends its waiver until its next beat. A
// campaign that counts its promises meanwhile runs into its time-out.
bool ProgressWatch::may_have_missed_a_waiver() const {
  const auto waives = [this](const auto& node) {
    return has(majority_, node->id()) && !node->needs_doubt() && node->view().is_unsure;
  };
  return !world_.is_patient && world_.network.stats().replayed > replayed_before_ &&
         std::ranges::any_of(nodes_, waives);
}

void ProgressWatch::follow_majority() {
  for (const auto& node : nodes_) {
    if (std::exchange(lives_[node->id()], node->lives()) == node->lives()) continue;
    majority_ &= ~set_of(node->id());
    waits_at_ &= ~set_of(node->id());
  }
  majority_ = find_healthy_majority(majority_, world_, nodes_);
  if (majority_ != 0) return;
  majority_ = find_healthy_majority(~NodeSet{0}, world_, nodes_);
  limit_.emplace(length_, world_.checker.last_change());
  judge_at_ = world_.scheduler.now().after(limit_->step());
  is_extended_ = false;
  replayed_before_ = world_.network.stats().replayed;
  append_from_ = world_.scheduler.now().after(kBeforeOwnAppend);
}

// The proposers take turns.
void ProgressWatch::append_at_majority() {
  std::vector<SimulatedNode*> proposers;
  for (const auto& node : nodes_) {
    const Member* const member = world_.checker.next_cluster().find(node->id());
    const bool proposes = member != nullptr && member->roles.propose;
    if (proposes && has(majority_, node->id())) proposers.push_back(node.get());
  }
  if (proposers.empty()) return;
  SimulatedNode& node = *proposers[++attempts_ % proposers.size()];
  waits_at_ = set_of(node.id());
  append_(node, [this, attempt = attempts_](bool ok) {
    if (ok) ++acknowledged_;
    if (attempt == attempts_) waits_at_ = 0;
  });
}

}  // namespace synod::simulation

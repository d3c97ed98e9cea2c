// Gives a cluster a long past before the faults begin (Fault::kOldAge).
#include <algorithm>
#include <memory>
#include <utility>

#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

constexpr std::size_t kVoidRoundsOfOldAge = 200;
// From this round on, a varint takes a second byte.
constexpr RoundNum kFirstVoidOfOldAge{128};
constexpr Duration kAgeingMax = std::chrono::hours(1);
constexpr Duration kAgeingStepMax = std::chrono::seconds(30);

bool has_failed_at_an_entry(const SimulatedNode& node) {
  return node.ready() && node.view().failure != nullptr;
}

bool is_old_and_well(const SimulatedNode& node) {
  if (!node.has_state()) return false;
  const ReplicaView view = node.view();
  return view.failure == nullptr && view.void_rounds.size() >= kVoidRoundsOfOldAge;
}

// Skips the entry at which the node has failed, or else appends one. The result says whether the
// node has answered.
std::shared_ptr<bool> age_by_a_step(SimulatedNode& node, Poison& poison) {
  auto is_answered = std::make_shared<bool>(false);
  const auto done = [is_answered](const auto& /*result*/) { *is_answered = true; };
  const ReplicaView view = node.view();
  if (view.failure != nullptr) {
    node.skip(view.failure->round, {}, done);
    return is_answered;
  }
  if (view.applied >= kFirstVoidOfOldAge) poison.arm(1);
  AppendRequest request;
  request.entry.kind = EntryKind::kState;
  request.entry.payload = Payload::copy_of("old");
  request.done = done;
  node.append(std::move(request));
  return is_answered;
}

}  // namespace

void Simulation::grow_old() {
  if (world_.checker.genesis()->version.format < kSkipFormat) return;
  const auto proposes = [](const Member& member) { return member.roles.propose; };
  const NodeId proposer = std::ranges::find_if(world_.cluster.members, proposes)->id;
  SimulatedNode& node = *nodes_[proposer.value() - 1];
  const Timestamp end = world_.scheduler.now().after(kAgeingMax);
  while (world_.checker.ok() && world_.scheduler.now() < end) {
    const auto takes_a_step = [&node] { return node.has_state() || has_failed_at_an_entry(node); };
    if (!run_until(kAgeingStepMax, takes_a_step) || is_old_and_well(node)) break;
    const bool skips = has_failed_at_an_entry(node);
    const std::shared_ptr<bool> is_answered = age_by_a_step(node, world_.poison);
    // The caller of an entry that fails gets its answer only some seconds later.
    (void)run_until(kAgeingStepMax,
                    [&] { return *is_answered || (!skips && has_failed_at_an_entry(node)); });
  }
  world_.poison.end_the_past();
  const auto are_old = [this] {
    return std::ranges::all_of(
        nodes_, [](const auto& each) { return !each->in_service() || is_old_and_well(*each); });
  };
  if (!run_until(kAgeingStepMax, are_old) && world_.checker.ok()) {
    world_.checker.violation("I16", "a healthy cluster does not skip its entries: " + standings());
  }
}

}  // namespace synod::simulation

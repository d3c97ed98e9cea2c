#include "simulation/faults/usage_faults.hpp"

#include <iterator>

#include <synod/hash.hpp>

namespace synod::simulation {

Cluster draw_founders(Prng& prng, const SimulationOptions& options, const Faults& faults) {
  Cluster cluster;
  for (std::uint64_t i = 1; i <= options.nodes; ++i) {
    cluster.members.push_back(Member{.id = NodeId(i)});
  }
  if (options.replica.found_by_quorum) {
    for (Member& member : cluster.members) member.roles.propose = prng.chance(0.2);
    for (std::uint64_t i = 1; i <= 3; ++i) {
      const Roles roles{.propose = i < 3, .accept = false};
      cluster.members.push_back({.id = NodeId(options.nodes + i), .roles = roles});
    }
  } else if (faults.has(Fault::kLearner) || faults.has(Fault::kAcceptancesToLearners)) {
    cluster.members.push_back(Member{.id = NodeId(options.nodes + 1)});
    cluster.members.back().roles = {.propose = false, .accept = false, .learn = true};
  }
  cluster.policy = options.policy;
  const std::uint64_t phase2 = 1 + prng.below(options.nodes);
  if (faults.has(Fault::kFlexibleQuorums) && options.policy == QuorumPolicy{}) {
    cluster.policy = {options.nodes + 1 - phase2, phase2};
  }
  return cluster;
}

void UsageFaults::before_founding() {
  stage_.world.vary_options = [this](ReplicaOptions& options) { vary(options); };
  if (is_on(Fault::kCrowdedTurns)) stage_.world.network.gather_for(std::chrono::milliseconds(5));
  if (is_on(Fault::kReservations)) stage_.workload.reserve_rounds();
}

// Only shortens time-outs, so the liveness bounds still hold.
void UsageFaults::vary(ReplicaOptions& options) {
  constexpr int kDivisors[] = {1, 1, 2, 5};
  Prng prng(mix(options.seed));
  if (prng.chance(0.8) && is_on(Fault::kAcceptancesToLearners)) {
    options.acceptances_to_learners = true;
  }
  if (!is_on(Fault::kMixedOptions)) return;
  stage_.count(Fault::kMixedOptions);
  for (Duration* time : {&options.retransmit_after, &options.campaign_timeout, &options.back_off,
                         &options.commit_delay, &options.idle_interval, &options.quorum_timeout,
                         &options.lazy_after}) {
    *time /= kDivisors[prng.below(std::size(kDivisors))];
  }
}

void UsageFaults::on_delivery(NodeId to, const Received& received) {
  const auto* const acceptance = std::get_if<protocol::Acceptance>(&received.message);
  if (acceptance == nullptr || acceptance->coord.proposer == to) return;
  if (is_on(Fault::kAcceptancesToLearners)) stage_.count(Fault::kAcceptancesToLearners);
}

void UsageFaults::count_up() {
  stage_.count(Fault::kCrowdedTurns, stage_.world.network.stats().gathered);
  stage_.count(Fault::kReservations, stage_.workload.stats().reserved);
  const std::optional<GenesisMap>& genesis = stage_.world.checker.genesis();
  if (!genesis.has_value()) return;
  if (genesis->policy != stage_.world.options.policy) stage_.count(Fault::kFlexibleQuorums);
  for (const GenesisMember& founder : genesis->members) {
    if (!founder.member.roles.accept) stage_.count(Fault::kLearner);
  }
}

}  // namespace synod::simulation

// Legal but unusual ways to set up and use a cluster. Healing does not undo them.
#include <algorithm>
#include <iterator>

#include <synod/hash.hpp>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class UsageFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override {
    stage_.world.vary_options = [this](ReplicaOptions& options) { vary(options); };
    const bool makes_unsure = is_on(Fault::kDoubt) || is_on(Fault::kTorn) || is_on(Fault::kBadTail);
    stage_.world.is_patient = makes_unsure && mix(stage_.world.options.seed) % 3 == 0;
    if (is_on(Fault::kCrowdedTurns)) stage_.world.network.gather_for(std::chrono::milliseconds(5));
    if (is_on(Fault::kReservations)) stage_.workload.reserve_rounds();
    if (is_on(Fault::kOrderedStreams)) stage_.workload.keep_order();
    if (is_on(Fault::kRuns)) stage_.workload.append_runs();
  }

  bool strike(Fault /*fault*/) override { return false; }

  void on_delivery(NodeId to, const Received& received) override {
    const auto* const acceptance = std::get_if<protocol::Acceptance>(&received.message);
    if (acceptance == nullptr || acceptance->coord.proposer == to) return;
    if (is_on(Fault::kAcceptancesToLearners)) stage_.count(Fault::kAcceptancesToLearners);
  }

  void count_up() override {
    stage_.count(Fault::kCrowdedTurns, stage_.world.network.stats().gathered);
    stage_.count(Fault::kReservations, stage_.workload.stats().reserved);
    stage_.count(Fault::kOrderedStreams, stage_.workload.acknowledged_in_order());
    stage_.count(Fault::kRuns, stage_.workload.acknowledged_in_runs());
    const std::optional<GenesisMap>& genesis = stage_.world.checker.genesis();
    if (!genesis.has_value()) return;
    if (genesis->policy != stage_.world.options.policy) stage_.count(Fault::kFlexibleQuorums);
    for (const GenesisMember& founder : genesis->members) {
      if (!founder.member.roles.accept) stage_.count(Fault::kLearner);
    }
  }

 private:
  // Only shortens time-outs, so the liveness bounds still hold.
  void vary(ReplicaOptions& options) {
    constexpr int kDivisors[] = {1, 1, 2, 5};
    Prng prng(mix(options.seed));
    if (prng.chance(0.8) && is_on(Fault::kAcceptancesToLearners)) {
      options.acceptances_to_learners = true;
    }
    if (is_on(Fault::kDoubt)) {
      stage_.count(Fault::kDoubt);
      options.doubt = static_cast<Doubt>(mix(options.seed + 1) % 3);
    }
    if (!is_on(Fault::kMixedOptions)) return;
    stage_.count(Fault::kMixedOptions);
    for (Duration* time : {&options.retransmit_after, &options.campaign_timeout, &options.back_off,
                           &options.commit_delay, &options.idle_interval, &options.quorum_timeout,
                           &options.lazy_after}) {
      *time /= kDivisors[prng.below(std::size(kDivisors))];
    }
    vary_retention(prng, options.limits);
  }

  // As with a large state, a node that lags gets its entries from the journal, across snapshots.
  static void vary_retention(Prng& prng, Limits& limits) {
    if (prng.chance(0.1)) return;
    limits.retained_entries_max = std::min(limits.retained_entries_max, 1 + prng.below(8));
    limits.journaled_bytes_min = std::uint64_t{4096} << prng.below(7);
    if (prng.chance(0.2)) limits.journaled_bytes_max = limits.journaled_bytes_min;
  }

  [[nodiscard]] bool is_on(Fault fault) const { return stage_.plan.faults.has(fault); }
};

}  // namespace

std::unique_ptr<FaultFamily> make_usage_faults(FaultStage& stage) {
  return std::make_unique<UsageFaults>(stage);
}

}  // namespace synod::simulation

// Checks that the rate of appends returns while a gray fault of the first leader lasts (I16).
//
// Every other node has a client that pauses after each append, as under a light load. The faulty
// node has none, because a real client would leave it.
#include <memory>
#include <string>
#include <vector>

#include "simulation/gray/gray_fault.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

constexpr Duration kSteadyPause = std::chrono::milliseconds(50);
constexpr Duration kSteadyWindow = std::chrono::seconds(20);
// The decorations of synod-simulate change priorities in the first eight seconds of a life, and a
// leader that has just taken over is excused its predecessor's delays for ten.
constexpr Duration kSteadyAfter = std::chrono::seconds(20);
constexpr Duration kRateReturnsAfter = std::chrono::seconds(15);
constexpr Duration kRedialledAfter = std::chrono::seconds(3);
constexpr std::uint64_t kReturnedPercent = 90;

// The gray classes of the plan; none if it has another class, which could lower the rate too.
std::vector<Fault> only_gray_classes(const Faults& faults) {
  std::vector<Fault> gray;
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    if (faults.has(fault) && !is_gray(fault)) return {};
    if (faults.has(fault)) gray.push_back(fault);
  }
  return gray;
}

struct SteadyClients {
  std::function<void(SimulatedNode&, std::function<void(const absl::Status&)>)> append;
  Scheduler* scheduler = nullptr;
  const SimulatedNode* left_out = nullptr;  // Its client ends.
  bool are_over = false;
  std::uint64_t acknowledged = 0;
};

void append_steadily(const std::shared_ptr<SteadyClients>& clients, SimulatedNode& node) {
  if (clients->are_over || clients->left_out == &node) return;
  clients->append(node, [clients, &node](const absl::Status& status) {
    clients->acknowledged += status.ok() ? 1 : 0;
    clients->scheduler->at(clients->scheduler->now().after(kSteadyPause),
                           [clients, &node] { append_steadily(clients, node); });
  });
}

void set_all_links(World& world, const Workload::Nodes& nodes, Duration round_trip) {
  NetworkConditions conditions;
  conditions.delay_min += round_trip / 2;
  for (const auto& from : nodes) {
    for (const auto& to : nodes) world.network.set_conditions(from->id(), to->id(), conditions);
  }
}

}  // namespace

void Simulation::demand_steady_rate(Prng prng) {
  const std::vector<Fault> classes = only_gray_classes(plan_.faults);
  const bool can_move = nodes_.size() >= 3 && world_.cluster.policy == QuorumPolicy() &&
                        !options_.replica.rests && !options_.replica.found_by_quorum;
  if (classes.empty() || !can_move || !world_.has_delegation) return;
  if (nodes_.front()->decoration("ensure_leadership") == nullptr) return;
  const Fault fault = classes[prng.below(classes.size())];
  Probes plain(options_.seed, false);
  const ProbeScope scope(plain);
  const auto clients = std::make_shared<SteadyClients>(
      SteadyClients{std::bind_front(&Simulation::append_at, this), &world_.scheduler});
  const auto appends_in = [this, &clients](Duration length) {
    const std::uint64_t before = clients->acknowledged;
    (void)run_until(length, [] { return false; });
    return clients->acknowledged - before;
  };

  if (fault == Fault::kRegions) set_all_links(world_, nodes_, kNearRoundTrip);
  for (const auto& node : nodes_) append_steadily(clients, *node);
  (void)appends_in(kSteadyAfter);
  SimulatedNode& victim = *nodes_[world_.last_leader.value() - 1];
  clients->left_out = &victim;
  const std::uint64_t healthy = appends_in(kSteadyWindow);

  GrayFault gray(world_, nodes_, victim, fault, prng);
  if (fault == Fault::kSwallowing) {
    for (const auto& node : nodes_) GrayFault(world_, nodes_, *node, fault, prng).end();
  }
  (void)appends_in(fault == Fault::kSwallowing ? kRedialledAfter : kRateReturnsAfter);
  const std::uint64_t suffering = appends_in(kSteadyWindow);
  gray.end();
  set_all_links(world_, nodes_, Duration::zero());
  clients->are_over = true;
  if (healthy > 0 && 100 * suffering >= kReturnedPercent * healthy) return;
  world_.checker.violation("I16", "the rate does not return under " + gray.text() + ": " +
                                      std::to_string(suffering) + " appends instead of " +
                                      std::to_string(healthy) + "; " + standings());
}

}  // namespace synod::simulation

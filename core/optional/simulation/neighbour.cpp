#include "simulation/neighbour.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "simulation/check/factory_observer.hpp"

namespace synod::simulation {
namespace {

constexpr std::uint64_t kEntries = 100;
// As long as the first cluster has for its founding.
constexpr Duration kIdleMax = std::chrono::seconds(60);

// States, voters and decorations of a user's own know nothing of a second cluster.
SimulationOptions options_of(const SimulationOptions& home) {
  SimulationOptions options;
  options.nodes = home.nodes;
  options.entries = kEntries;
  options.concurrency = home.concurrency;
  options.replica = home.replica;
  options.snapshot_every_bytes = home.snapshot_every_bytes;
  options.timeline = home.timeline;
  options.trace = home.trace;
  options.on_disk = home.on_disk;
  return options;
}

}  // namespace

Neighbour::Neighbour(World& home, std::uint64_t seed, Places list)
    : options_(options_of(home.options)),
      home_(home),
      world_(home.surroundings, options_, home.cluster),
      observer_(make_observer(options_, seed)) {
  world_.name = ClusterId::of(home.options.neighbours_name);
  world_.observer = observer_.get();
  observer_->begin(world_.checker);
  world_.checker.listen({.chosen = nullptr, .violation = [&home](const std::string& text) {
                           const std::size_t colon = text.find(':');
                           home.checker.violation(text.substr(0, colon),
                                                  "another cluster:" + text.substr(colon + 1));
                         }});
  Prng prng(seed);
  make_nodes(prng, std::move(list));
  workload_ = std::make_unique<Workload>(world_, nodes_, prng.next(), options_.entries, false);
}

void Neighbour::make_nodes(Prng& prng, Places list) {
  for (const Member& member : world_.cluster.members) {
    if (!list.contains(member.id)) list[member.id] = world_.surroundings.new_place();
  }
  for (const auto& [id, place] : list) {
    nodes_.push_back(std::make_unique<SimulatedNode>(world_, id, prng.next(), ClockDrift{},
                                                     Site{.place = place, .list = list}));
  }
  for (const auto& [from, here] : list) {
    for (const auto& [to, there] : list) world_.network.heal(here, there);
  }
}

void Neighbour::begin(NodeId absent) {
  begun_ = world_.scheduler.now();
  for (auto& node : nodes_) {
    if (node->id() != absent) node->start();
  }
  workload_->begin();
}

void Neighbour::crash(NodeId id) {
  if (!node(id).up()) return;
  node(id).crash();
  workload_->node_died(id);
}

void Neighbour::end() {
  workload_->end();
  for (auto& node : nodes_) crash(node->id());
}

// A founder that the first cluster calls may belong to it, so it may wait if it reports why.
void Neighbour::demand_life() const {
  if (world_.checker.has_effects() || world_.scheduler.now().since(begun_) < kIdleMax) return;
  const bool says_why = std::any_of(nodes_.begin(), nodes_.end(), [](const auto& node) {
    constexpr std::string_view kRemedy = "to found a new cluster, choose another name";
    return node->ready() && node->view().participation_detail.contains(kRemedy);
  });
  if (says_why) return;
  home_.checker.violation("I16", "another cluster gets nothing done, and no node says why");
}

void Neighbour::finish() {
  workload_->end();
  world_.checker.finish();
  observer_->finish();
}

}  // namespace synod::simulation

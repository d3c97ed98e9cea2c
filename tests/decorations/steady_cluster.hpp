// A scripted cluster for tests that measure exact times: each message takes the same time, disks
// take none, and the nodes have the settings of production.
#pragma once

#include <algorithm>
#include <map>
#include <set>

#include <gtest/gtest.h>
#include <synod/simulation/list_state.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {

// Has three founders. The test fails if the checker finds a violation.
class SteadyCluster : public ScriptedCluster {
 public:
  explicit SteadyCluster(std::uint64_t spares = 0) : ScriptedCluster({}, spares) {
    options.concurrency = 64;
    options.snapshot_every_bytes = options.replica.snapshot_every_bytes;
    // A node asks for its state first.
    options.state = [this] {
      auto state = std::make_unique<ListState>(options.concurrency);
      newest_state_ = state.get();
      return state;
    };
    options.decorations = [this](NodeId id) {
      states_[id.value()] = newest_state_;
      std::vector<std::unique_ptr<Decoration>> decorations;
      for (const auto& make : factories_) decorations.push_back(make());
      return decorations;
    };
    for (auto& each : nodes) each->disk_faults().delay_max = Duration::zero();
    set_delay(std::chrono::microseconds(200));
  }
  ~SteadyCluster() { EXPECT_EQ(violations(), ""); }

  // For the nodes that start from now on.
  template <class D, class... Arguments>
  void decorate(Arguments... arguments) {
    factories_.push_back([=] { return std::make_unique<D>(arguments...); });
  }
  void set_delay(Duration delay) {
    world.network.set_conditions({.delay_min = delay, .delay_mean = Duration::zero()});
  }
  // Founds the cluster and appends one entry. True if node 1 leads then.
  bool begin() { return found(kPatience) && settle(*ask(1)) && leads_alone(1); }

  [[nodiscard]] bool leads_alone(std::uint64_t id) const {
    return std::ranges::all_of(nodes, [id](const auto& each) {
      const bool leads = each->ready() && each->view().standing == Standing::kLeading;
      return leads == (each->id() == NodeId(id));
    });
  }
  // The entries that took effect at node `id`. Requires: it is up.
  [[nodiscard]] const std::vector<ListState::Item>& items(std::uint64_t id) const {
    return states_.at(id)->items();
  }
  // Whether the running nodes' lists are prefixes of each other, and none has an entry twice.
  [[nodiscard]] bool agree() {
    std::vector<EntryId> longest;
    for (const auto& [id, state] : states_) {
      for (std::size_t i = 0; node(id).up() && i < state->items().size(); ++i) {
        if (i == longest.size()) longest.push_back(state->items()[i].id);
        if (longest[i] != state->items()[i].id) return false;
      }
    }
    return std::set(longest.begin(), longest.end()).size() == longest.size();
  }

 private:
  std::vector<std::function<std::unique_ptr<Decoration>()>> factories_;
  const ListState* newest_state_ = nullptr;
  std::map<std::uint64_t, const ListState*> states_;
};

}  // namespace synod::simulation

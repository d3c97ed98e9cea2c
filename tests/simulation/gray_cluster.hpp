// A simulated cluster with steady clients, whose machines and links can be slow without failing.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>
#include <synod/decorations/delegation.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {

// As a host runs its node if the user has set no quorum_timeout.
inline SimulationOptions with_short_trust(SimulationOptions options = {}) {
  options.replica.fails_over_early = true;
  return options;
}

// Node 1 leads at first. Each node has delegation, and whatever `more` makes for it.
class GrayCluster : public ScriptedCluster {
 public:
  using Factory = std::function<std::unique_ptr<Decoration>(NodeId)>;

  explicit GrayCluster(SimulationOptions given, Factory more = nullptr)
      : ScriptedCluster(with_decorations(std::move(given), std::move(more))) {
    world.watcher = [this](NodeId /*node*/, const Event& event) {
      if (const auto* const warning = std::get_if<Warning>(&event))
        warnings += warning->text + "\n";
      if (const auto* const ended = std::get_if<TransferEnded>(&event)) transfers.push_back(*ended);
    };
    EXPECT_TRUE(found());
    EXPECT_TRUE(append_now(1));
    EXPECT_EQ(leader(), 1U);
    world.mandates_won = 0;
    warnings.clear();
  }
  GrayCluster(const GrayCluster&) = delete;
  GrayCluster& operator=(const GrayCluster&) = delete;
  ~GrayCluster() {
    is_over_ = true;
    world.watcher = nullptr;
    EXPECT_EQ(violations(), "");
  }

  // It has one append open at node `id`, and pauses after each.
  void add_client(std::uint64_t id, Duration pause) {
    append(node(id), "load", std::chrono::seconds(10), [this, id, pause](bool ok) {
      if (is_over_) return;
      acknowledged_ += ok ? 1 : 0;
      world.scheduler.at(now().after(pause), [this, id, pause] { add_client(id, pause); });
    });
  }
  // Lets that time pass, and counts the appends that succeed in it.
  [[nodiscard]] std::uint64_t appends_in(Duration length) {
    const std::uint64_t before = acknowledged_;
    run(length);
    return acknowledged_ - before;
  }
  [[nodiscard]] std::uint64_t elections() const { return world.mandates_won; }

  void set_link(std::uint64_t one, std::uint64_t other, Duration round_trip, double loss = 0) {
    NetworkConditions conditions;
    conditions.delay_min += round_trip / 2;
    conditions.loss = loss;
    world.network.set_conditions(NodeId(one), NodeId(other), conditions);
    world.network.set_conditions(NodeId(other), NodeId(one), conditions);
  }
  void set_links_of(std::uint64_t id, Duration round_trip, double loss = 0) {
    for (std::uint64_t other = 1; other <= nodes.size(); ++other) {
      if (other != id) set_link(id, other, round_trip, loss);
    }
  }
  // Two nodes are 10 ms apart, and 70 and 80 ms from the third.
  void set_regions(std::uint64_t far) {
    const std::uint64_t first = far % 3 + 1;
    const std::uint64_t second = first % 3 + 1;
    set_link(first, second, std::chrono::milliseconds(10));
    set_link(first, far, std::chrono::milliseconds(70));
    set_link(second, far, std::chrono::milliseconds(80));
  }
  void set_disk(std::uint64_t id, Duration delay) {
    node(id).disk_faults().delay_min = node(id).disk_faults().delay_max = delay;
  }
  // The node stands still for a part of each period, until end_stalls().
  void starve(std::uint64_t id, Duration stall, Duration period) {
    repeat(stall, period,
           [this, id](bool stalls) { stalls ? node(id).pause() : node(id).resume(); });
  }
  // Its links hold all messages back for a part of each period, until end_stalls().
  void blink(std::uint64_t id, Duration stall, Duration period) {
    repeat(stall, period, [this, id](bool stalls) {
      for (const auto& other : nodes) {
        world.network.clog(NodeId(id), other->id(), stalls);
        world.network.clog(other->id(), NodeId(id), stalls);
      }
    });
  }
  // Calls `set(true)` at the beginning of each period, and `set(false)` after `stall`.
  void repeat(Duration stall, Duration period, const std::function<void(bool)>& set) {
    set(true);
    world.scheduler.at(now().after(stall), [set] { set(false); });
    world.scheduler.at(now().after(period), [this, stall, period, set, era = era_] {
      if (era == era_) repeat(stall, period, set);
    });
  }
  void end_stalls() { ++era_; }

  std::string warnings;  // Of all nodes, one in each line.
  std::vector<TransferEnded> transfers;

 private:
  static SimulationOptions with_decorations(SimulationOptions given, Factory more) {
    given.buggify = false;
    given.snapshot_every_bytes = 1U << 20U;
    given.decorations = [more = std::move(more)](NodeId id) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      if (more != nullptr) decorations.push_back(more(id));
      decorations.push_back(std::make_unique<Delegation>());
      return decorations;
    };
    return given;
  }

  std::uint64_t acknowledged_ = 0;
  std::uint64_t era_ = 0;
  bool is_over_ = false;
};

}  // namespace synod::simulation

// A simulated cluster with verification and a typed state that a test can corrupt.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <synod/decorations/verification.hpp>
#include <synod/detail/state_adapter.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::testing {

struct Tally {
  struct Entry {
    std::uint64_t amount = 0;
    std::uint64_t members = 0;  // Not 0: the state wants the nodes up to this one.
    template <class Archive>
    void serialize(Archive& archive) {
      archive(amount, members);
    }
  };
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext&, const Entry& entry) {
    if (entry.members != 0) members = entry.members;
    return sum += entry.amount;
  }
  std::shared_ptr<const Cluster> cluster() const {
    if (members == 0) return nullptr;
    auto wanted = std::make_shared<Cluster>();
    for (std::uint64_t id = 1; id <= members; ++id) wanted->members.push_back({.id = NodeId(id)});
    return wanted;
  }
  std::uint64_t concurrency() const { return 16; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum, members);
  }

  mutable std::uint64_t sum = 0;  // Tests change it behind the log's back.
  std::uint64_t members = 0;
};

struct DigestedTally : Tally {
  std::uint64_t digest() const { return sum; }
};

struct ThrowingTally : Tally {
  std::uint64_t digest() const { throw std::runtime_error("no digest"); }
};

template <class S>
class VerifiedCluster : public ::testing::Test {
 protected:
  struct Machine {
    std::optional<Verification::Options> options;  // Empty: without the decoration.
    std::vector<std::string> ejections;
    std::vector<std::string> warnings;  // Those about digests.
    std::vector<RoundNum> markers;
    int installs = 0;
    std::function<void()> on_install;
    StateAdapter<S>* state = nullptr;  // While the node is up.
  };

  // A corrupt state raises alarms on purpose. The checker must find nothing else.
  ~VerifiedCluster() override {
    if (!cluster.has_value()) return;
    for (const std::string& violation : cluster->world.checker.violations()) {
      const bool is_alarm =
          violation.starts_with("I8: ") && violation.find(" says: ") != std::string::npos;
      EXPECT_TRUE(is_corrupted_ && is_alarm) << violation;
    }
  }

  // Only sets the machines up.
  void plan(std::uint64_t size, const Verification::Options& options = {}) {
    for (std::uint64_t id = 1; id <= size; ++id) {
      machines[id].options = options;
      founders.members.push_back({.id = NodeId(id)});
    }
  }
  // Afterwards node 1 leads, and each sum is 1000.
  void found() {
    cluster.emplace(simulation_options(), founders, 0, std::vector<std::int64_t>());
    cluster->world.watcher = [this](NodeId id, const Event& event) {
      note(machines.at(id.value()), event);
    };
    for (auto& [id, machine] : machines) start(id);
    run(std::chrono::seconds(5));
    append(1, {1000});
    run(std::chrono::seconds(1));
    ASSERT_EQ(node(1).view().standing, Standing::kLeading);
    ASSERT_EQ(sums(), std::vector<std::uint64_t>(machines.size(), 1000));
  }
  void found(std::uint64_t size, const Verification::Options& options = {}) {
    plan(size, options);
    found();
  }

  // Ends the node's process, if it has one, and starts another.
  void start(std::uint64_t id) {
    if (node(id).up()) node(id).kill();
    node(id).start();
  }

  void run(Duration duration) { cluster->run(duration); }
  void append(std::uint64_t id, const Tally::Entry& entry) {
    Bytes bytes;
    ASSERT_TRUE(encode_value(entry, bytes));
    AppendRequest request;
    request.entry.payload = Payload::of(std::move(bytes));
    cluster->ask(id, std::move(request));
  }
  void verify(std::uint64_t id, Duration then = std::chrono::seconds(10)) {
    verification(id).verify_now();
    run(then);
  }
  void save_snapshot(std::uint64_t id) {
    node(id).take_snapshot();
    run(std::chrono::milliseconds(100));
    ASSERT_EQ(node(id).view().snapshots.saved.value().round, node(id).view().applied);
  }
  void corrupt(std::uint64_t id, std::uint64_t by) {
    const S* const state = machines.at(id).state->state();
    ASSERT_NE(state, nullptr);
    state->sum += by;
    is_corrupted_ = true;
  }

  simulation::SimulatedNode& node(std::uint64_t id) { return cluster->node(id); }
  Verification& verification(std::uint64_t id) {
    return cluster->template decoration<Verification>(id);
  }
  Verification::Result result(std::uint64_t id) { return verification(id).last_result().value(); }
  // Of each node; 0 if it has no state. Requires: all nodes are up.
  std::vector<std::uint64_t> sums() {
    return each([](const Machine& machine) {
      const S* const state = machine.state->state();
      return state == nullptr ? 0 : state->sum;
    });
  }
  std::vector<std::uint64_t> ejections() {
    return each([](const Machine& machine) { return machine.ejections.size(); });
  }
  std::vector<std::uint64_t> warnings() {
    return each([](const Machine& machine) { return machine.warnings.size(); });
  }
  std::uint64_t syncs() {
    std::uint64_t sum = 0;
    for (const auto& [id, machine] : machines) sum += node(id).syncs();
    return sum;
  }

  Cluster founders;
  std::map<std::uint64_t, Machine> machines;
  std::optional<simulation::ScriptedCluster> cluster;

 private:
  simulation::SimulationOptions simulation_options() {
    simulation::SimulationOptions options;
    options.nodes = machines.size();
    options.snapshot_every_bytes = 0;
    // A node asks for its state first.
    options.state = [this] {
      auto state = std::make_unique<StateAdapter<S>>(std::make_unique<S>());
      newest_state_ = state.get();
      return state;
    };
    options.decorations = [this](NodeId id) {
      Machine& machine = machines.at(id.value());
      machine.state = newest_state_;
      std::vector<std::unique_ptr<Decoration>> list;
      if (machine.options) list.push_back(std::make_unique<Verification>(*machine.options));
      return list;
    };
    return options;
  }
  static void note(Machine& machine, const Event& event) {
    if (const auto* ejected = std::get_if<Ejected>(&event)) {
      machine.ejections.push_back(ejected->reason);
    } else if (const auto* warning = std::get_if<Warning>(&event)) {
      if (warning->text.find("digest") != std::string::npos) {
        machine.warnings.push_back(warning->text);
      }
    } else if (const auto* applied = std::get_if<Applied>(&event)) {
      if (applied->placed.entry.is_marker()) machine.markers.push_back(applied->placed.round);
    } else if (std::holds_alternative<Installed>(event)) {
      ++machine.installs;
      if (machine.on_install) machine.on_install();
    }
  }
  template <class Function>
  std::vector<std::uint64_t> each(Function function) {
    std::vector<std::uint64_t> values;
    for (const auto& [id, machine] : machines) values.push_back(function(machine));
    return values;
  }

  StateAdapter<S>* newest_state_ = nullptr;
  bool is_corrupted_ = false;
};

}  // namespace synod::testing

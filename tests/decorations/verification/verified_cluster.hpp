// Whole nodes with verification and a typed state, in a small world.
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

#include "node/runner.hpp"
#include "support/small_world.hpp"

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
  struct Process {
    WorldRuntime runtime;
    WorldStorage storage;
    WorldCommunicator communicator;
    StateAdapter<S> state{std::make_unique<S>()};
    Verification* verification = nullptr;
    std::unique_ptr<Runner> runner = nullptr;
  };
  struct Machine {
    Disk disk;
    std::optional<Verification::Options> options;  // Empty: without the decoration.
    std::vector<std::string> ejections;
    std::vector<std::string> warnings;  // Those about digests.
    std::vector<RoundNum> markers;
    int installs = 0;
    std::function<void()> on_install;
    std::unique_ptr<Process> process;
  };

  // Only sets the machines up.
  void plan(std::uint64_t size, const Verification::Options& options = {}) {
    for (std::uint64_t id = 1; id <= size; ++id) {
      machines[id].options = options;
      founders.members.push_back({.id = NodeId(id)});
    }
  }
  // Afterwards node 1 leads, and each sum is 1000.
  void found() {
    for (auto& [id, machine] : machines) start(id);
    run(std::chrono::seconds(5));
    append(1, {1000});
    run(std::chrono::seconds(1));
    ASSERT_EQ(runner(1).view().standing, Standing::kLeading);
    ASSERT_EQ(sums(), std::vector<std::uint64_t>(machines.size(), 1000));
  }
  void found(std::uint64_t size, const Verification::Options& options = {}) {
    plan(size, options);
    found();
  }

  // Ends the node's process, if it has one, and starts another.
  void start(std::uint64_t id) {
    Machine& machine = machines.at(id);
    machine.process.reset();
    machine.process.reset(new Process{WorldRuntime(world), WorldStorage(world, machine.disk),
                                      WorldCommunicator(network)});
    Process& process = *machine.process;
    std::vector<std::unique_ptr<Decoration>> decorations;
    if (machine.options.has_value()) {
      decorations.emplace_back(process.verification = new Verification(*machine.options));
    }
    RunnerOptions options;
    options.replica.cluster = ClusterId::of("verified");
    options.replica.id = NodeId(id);
    options.replica.founders = founders;
    options.replica.seed = ++starts_;
    process.runner =
        std::make_unique<Runner>(options, process.runtime, process.storage, process.communicator,
                                 process.state, nullptr, std::move(decorations));
    process.runner->on_event([&machine](const Event& event) { note(machine, event); });
    process.runner->start([](absl::Status) {});
  }

  void run(Duration duration) { world.run_for(duration); }
  void append(std::uint64_t id, const Tally::Entry& entry) {
    Bytes bytes;
    ASSERT_TRUE(encode_value(entry, bytes));
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::of(std::move(bytes));
    runner(id).append(std::move(request));
  }
  void verify(std::uint64_t id, Duration then = std::chrono::seconds(10)) {
    machines.at(id).process->verification->verify_now();
    run(then);
  }
  void save_snapshot(std::uint64_t id) {
    runner(id).take_snapshot([](const auto&) {});
    run(std::chrono::milliseconds(100));
    ASSERT_EQ(runner(id).view().snapshots.saved.value().round, runner(id).view().applied);
  }
  void corrupt(std::uint64_t id, std::uint64_t by) {
    const S* const state = machines.at(id).process->state.state();
    ASSERT_NE(state, nullptr);
    state->sum += by;
  }

  Runner& runner(std::uint64_t id) { return *machines.at(id).process->runner; }
  Verification::Result result(std::uint64_t id) {
    return machines.at(id).process->verification->last_result().value();
  }
  // Of each node; 0 if it has no state.
  std::vector<std::uint64_t> sums() {
    return each([](const Machine& machine) {
      const S* const state = machine.process->state.state();
      return state == nullptr ? 0 : state->sum;
    });
  }
  std::vector<std::uint64_t> ejections() {
    return each([](const Machine& machine) { return machine.ejections.size(); });
  }
  std::vector<std::uint64_t> warnings() {
    return each([](const Machine& machine) { return machine.warnings.size(); });
  }
  std::vector<std::uint64_t> writes() {
    return each([](const Machine& machine) { return machine.disk.writes; });
  }

  World world;
  Network network{world};
  Cluster founders;
  std::map<std::uint64_t, Machine> machines;

 private:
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

  std::uint64_t starts_ = 0;
};

}  // namespace synod::testing

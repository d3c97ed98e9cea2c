// A simulated cluster that a test plays by hand: it starts, cuts, crashes and asks as it is told.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/simulation/cluster.hpp>
#include <synod/status.hpp>

#include "simulation/check/factory_observer.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

class ScriptedCluster {
 public:
  static constexpr Duration kPatience = std::chrono::seconds(5);

  // What has become of an append.
  struct Asked {
    EntryId id;                                            // Once it has ended.
    std::optional<absl::StatusOr<AppendReceipt>> outcome;  // Empty: it still waits.
  };

  // `drift_ppm` is for the clocks of the first nodes; the others are right.
  explicit ScriptedCluster(SimulationOptions given, std::uint64_t spares = 0,
                           std::vector<std::int64_t> drift_ppm = {})
      : ScriptedCluster(given, founders(given.nodes), spares, std::move(drift_ppm)) {}
  // `members` are the nodes from 1 to `given.nodes`.
  ScriptedCluster(SimulationOptions given, Cluster members, std::uint64_t spares,
                  std::vector<std::int64_t> drift_ppm)
      : options(std::move(given)),
        surroundings(options.seed, options.replica.limits),
        world(surroundings, options, std::move(members)) {
    world.observer = &observer;
    observer.begin(world.checker);
    drift_ppm.resize(options.nodes + spares);
    for (std::uint64_t id = 1; id <= options.nodes + spares; ++id) {
      (void)surroundings.new_place();
      nodes.push_back(
          std::make_unique<SimulatedNode>(world, NodeId(id), options.seed * 64 + id,
                                          ClockDrift{std::chrono::seconds(id), drift_ppm[id - 1]}));
      nodes.back()->disk_faults().delay_max = std::chrono::milliseconds(2);
      nodes.back()->set_in_service(id <= options.nodes);
    }
  }

  // Starts the founders; false where they do not come to vote.
  bool found(Duration limit = std::chrono::seconds(30)) {
    for (auto& node : nodes) {
      if (node->in_service()) node->start();
    }
    return run_until(limit, [this] {
      for (auto& node : nodes) {
        if (node->in_service() && !votes(*node)) return false;
      }
      return true;
    });
  }
  static bool votes(SimulatedNode& node) {
    return node.ready() && node.view().participation == Participation::kActive;
  }

  // True time, which differs from that of each node.
  [[nodiscard]] Timestamp now() const { return world.scheduler.now(); }
  void run(Duration length) { world.scheduler.run_until(now().after(length)); }
  bool run_until(Duration limit, const std::function<bool()>& reached) {
    const Timestamp end = now().after(limit);
    while (!reached()) {
      if (now() >= end) return false;
      run(std::chrono::milliseconds(1));
    }
    return true;
  }
  // Like run_until(), but stops right after the piece of work that makes `reached` true.
  bool step_until(const std::function<bool()>& reached, Duration limit = kPatience) {
    const Timestamp end = now().after(limit);
    while (!reached() && world.scheduler.next_due() <= end) world.scheduler.run_one();
    if (!reached()) world.scheduler.run_until(end);
    return reached();
  }

  // Begins to append an entry for the state at node `id`.
  std::shared_ptr<Asked> ask(std::uint64_t id, AppendRequest request = {}) {
    auto asked = std::make_shared<Asked>();
    request.entry.kind = EntryKind::kState;
    request.done = [this, asked](const absl::StatusOr<AppendReceipt>& result) {
      if (result.ok()) world.checker.on_acknowledged(result->id, result->round);
      asked->id =
          result.ok() ? result->id : append_error(result.status()).value_or(AppendError{}).id;
      asked->outcome = result;
    };
    node(id).append(std::move(request));
    return asked;
  }
  // Lets time pass until it has ended; true if the entry took effect.
  bool settle(const Asked& asked, Duration limit = kPatience) {
    return step_until([&asked] { return asked.outcome.has_value(); }, limit) && asked.outcome->ok();
  }
  // Asks `node`; `done` hears whether it succeeded.
  void append(SimulatedNode& node, std::string text, Duration timeout,
              std::function<void(bool)> done) {
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of(text);
    request.deadline = node.local_now().after(timeout);
    request.done = [this, done = std::move(done)](const absl::StatusOr<AppendReceipt>& result) {
      if (result.ok()) world.checker.on_acknowledged(result->id, result->round);
      done(result.ok());
    };
    node.append(std::move(request));
  }
  // Appends at node `id` and waits; tries again while there is time.
  bool append_now(std::uint64_t id, const std::string& text = "x",
                  Duration timeout = std::chrono::seconds(10)) {
    int answer = 0;
    append(node(id), text, timeout, [&answer](bool ok) { answer = ok ? 1 : 2; });
    return run_until(timeout + timeout, [&answer] { return answer != 0; }) && answer == 1;
  }

  [[nodiscard]] SimulatedNode& node(std::uint64_t id) { return *nodes[id - 1]; }
  // Requires: node `id` is up, and has a D.
  template <class D>
  [[nodiscard]] D& decoration(std::uint64_t id) {
    return static_cast<D&>(*node(id).decoration(D().name()));
  }
  // The running node with the latest mandate; 0: none.
  [[nodiscard]] std::uint64_t leader() {
    CoordNum latest;
    for (auto& each : nodes) {
      if (each->ready()) latest = std::max(latest, each->view().mandate);
    }
    return latest.proposer.value();
  }
  // Cuts, or mends, everything between this node and the others.
  void isolate(std::uint64_t id, bool is_cut = true) {
    for (auto& other : nodes) {
      world.network.cut(NodeId(id), other->id(), is_cut);
      world.network.cut(other->id(), NodeId(id), is_cut);
    }
  }
  // From now on `is_lost` decides on each message that is sent. Null: none is lost.
  void lose(std::function<bool(NodeId from, NodeId to, const Message&)> is_lost) {
    // The network reports a message before it looks at the link, and again when it finds the cut.
    world.network.on_passage([this, is_lost](Happening what, std::uint64_t, NodeId from, NodeId to,
                                             const Message* message) {
      constexpr std::uint8_t kOwnLayer = 7;
      const bool is_cut = what == Happening::kSent && is_lost && is_lost(from, to, *message);
      world.network.cut(from, to, is_cut, kOwnLayer);
    });
  }
  [[nodiscard]] std::string violations() const {
    std::string text;
    for (const std::string& each : world.checker.violations()) text += each + "\n";
    return text;
  }

  static Cluster founders(std::uint64_t count) {
    Cluster cluster;
    for (std::uint64_t id = 1; id <= count; ++id) {
      cluster.members.push_back(Member{.id = NodeId(id)});
    }
    return cluster;
  }

  SimulationOptions options;
  FactoryObserver observer{options};
  Surroundings surroundings;
  World world;
  std::vector<std::unique_ptr<SimulatedNode>> nodes;
  Prng prng{7};
};

}  // namespace synod::simulation

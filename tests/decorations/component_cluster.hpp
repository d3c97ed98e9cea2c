// A simulated cluster of a typed state with components. Its nodes have the recommended decorations
// that are built.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <synod/component_access.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/node_link.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {

// What the states of these tests have besides their components.
struct CountingBase {
  using Entry = std::uint8_t;
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext&, const Entry&) { return ++entries; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(entries);
  }

  std::uint64_t entries = 0;
};

// Where a callback leaves its result.
template <class Result>
using Pending = std::shared_ptr<std::optional<Result>>;

template <class S>
class ComponentCluster : public ScriptedCluster {
 public:
  explicit ComponentCluster(std::uint64_t size, std::uint64_t spares = 0, std::uint64_t seed = 1,
                            std::vector<std::int64_t> drift_ppm = {})
      : ScriptedCluster(options_of(size, seed), spares, std::move(drift_ppm)) {
    // A node asks for its state first.
    options.state = [this] {
      auto state = std::make_unique<StateAdapter<S>>(std::make_unique<S>());
      if (offers_members) state->offer_members();
      newest_state_ = state.get();
      return state;
    };
    options.decorations = [this](NodeId id) {
      DecorationList list = recommended_decorations();
      if (adjust) adjust(list);
      auto link = std::make_shared<Link>(*this, node(id.value()));
      for (const auto& each : list) link->decorations.push_back(each.get());
      processes_[id.value()] = {newest_state_, std::move(link)};
      return list;
    };
  }
  ~ComponentCluster() {
    EXPECT_EQ(violations(), "") << "seed " << options.seed;
    for (auto& [id, process] : processes_) process.link->decorations.clear();
  }

  // Afterwards node 1 leads, and all nodes know their peers.
  void begin() {
    ASSERT_TRUE(found());
    ASSERT_TRUE(count_at(1));
    node(1).transfer_leadership(NodeId(1));
    run(std::chrono::seconds(3));
    ASSERT_EQ(leader(), 1u);
  }
  void start_spare(std::uint64_t id) {
    node(id).set_in_service(true);
    node(id).start();
  }

  void count_later(std::uint64_t id, std::function<void(bool)> done) {
    Bytes bytes;
    EXPECT_TRUE(encode_value(std::uint8_t{1}, bytes));
    append(node(id), std::string(Payload::of(bytes).text()), std::chrono::seconds(10), done);
  }
  bool count_at(std::uint64_t id) {
    const auto answer = std::make_shared<std::optional<bool>>();
    count_later(id, [answer](bool ok) { *answer = ok; });
    return wait(answer);
  }

  // Cuts node `id` off when node 1 applies the next entry of the component C.
  template <class C>
  void isolate_at_next_entry(std::uint64_t id) {
    world.watcher = [this, id, is_cut = false](NodeId at, const Event& event) mutable {
      if (at == NodeId(1) && may_change<C>(event) && !std::exchange(is_cut, true)) isolate(id);
    };
  }

  // Begins a call of a decoration at node `id`.
  template <class Result, class Method, class... Arguments>
  Pending<Result> call(std::uint64_t id, Method method, Arguments... arguments) {
    const auto pending = std::make_shared<std::optional<Result>>();
    link(id)->call(
        method, [pending](Result result) { pending->emplace(std::move(result)); }, arguments...);
    return pending;
  }
  template <class Result>
  Result wait(const Pending<Result>& pending) {
    EXPECT_TRUE(run_until(std::chrono::minutes(2), [&] { return pending->has_value(); }));
    return std::move(pending->value());
  }
  // The answer of the decoration D, or its error after "failed ".
  template <class D>
  std::string command(std::uint64_t id, const std::string& line) {
    const auto pending = std::make_shared<std::optional<std::string>>();
    Command asked{{}, [pending](const absl::StatusOr<std::string>& result) {
                    *pending =
                        result.ok() ? *result : "failed " + std::string(result.status().message());
                  }};
    std::istringstream words(line);
    for (std::string word; words >> word;) asked.words.push_back(word);
    link(id)->run([asked = std::move(asked)](const auto& all) mutable {
      for (Decoration* each : all.value()) {
        if (each->name() == D::kName) each->on_command(std::move(asked));
      }
    });
    return wait(pending);
  }

  [[nodiscard]] std::shared_ptr<NodeLink> link(std::uint64_t id) { return processes_.at(id).link; }
  // Requires: the node is up, and has a state.
  [[nodiscard]] const S& state(std::uint64_t id) { return *processes_.at(id).state->state(); }
  [[nodiscard]] Timestamp true_now() const { return world.scheduler.now(); }

  std::function<void(DecorationList&)> adjust;  // For the nodes that start from now on.
  bool offers_members = false;                  // Likewise, as serve() does.

 private:
  // Leads to one life of a node.
  struct Link final : NodeLink, std::enable_shared_from_this<Link> {
    Link(ComponentCluster& owner, SimulatedNode& to) : cluster(owner), node(to), life(to.lives()) {}
    [[nodiscard]] bool lives() const {
      return !decorations.empty() && node.up() && node.lives() == life;
    }
    Timestamp now() const override { return node.local_now(); }
    void run(absl::AnyInvocable<void(absl::StatusOr<Decorations>)> work) override {
      if (!lives()) return work(absl::CancelledError("the node is down"));
      auto later = [self = this->shared_from_this(), work = std::move(work)]() mutable {
        self->lives() ? work(Decorations(self->decorations)) : work(absl::CancelledError("down"));
      };
      cluster.world.scheduler.at(cluster.true_now(), std::move(later));
    }

    ComponentCluster& cluster;
    SimulatedNode& node;
    std::uint64_t life;
    std::vector<Decoration*> decorations;
  };
  struct Process {
    StateAdapter<S>* state = nullptr;
    std::shared_ptr<Link> link;
  };

  static SimulationOptions options_of(std::uint64_t size, std::uint64_t seed) {
    SimulationOptions made;
    made.seed = seed;
    made.nodes = size;
    return made;
  }

  StateAdapter<S>* newest_state_ = nullptr;
  std::map<std::uint64_t, Process> processes_;
};

}  // namespace synod::simulation

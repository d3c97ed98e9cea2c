// Three runners with journals on simulated disks, in virtual time. Link unit/node/small_world.cpp.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/journal.hpp>
#include <synod/simulation/simulated_disk.hpp>

#include "node/runner.hpp"
#include "node/sessions.hpp"
#include "node/upgrades.hpp"
#include "unit/node/small_world.hpp"

namespace synod::testing {

// Unlike the simulator's cluster, it shows a test the parts of each node. It checks only that all
// states apply the same entries.
class SmallCluster {
 public:
  static constexpr std::uint64_t kNodes = 3;
  static constexpr const char* kPoison = "poison";  // No state can apply this entry.
  using Decorations = std::vector<std::unique_ptr<Decoration>>;

  class State final : public StateMachine {
   public:
    explicit State(SmallCluster& cluster) : cluster_(cluster) {}
    ApplyResult apply(RoundNum round, const Entry& entry) override {
      if (entry.kind != EntryKind::kState) return {};
      const std::string text(entry.payload.text());
      if (text == kPoison) return {.ejected = true, .reason = text, .is_undone = true};
      EXPECT_EQ(cluster_.effects.emplace(round, text).first->second, text);
      return {};
    }
    void skip(RoundNum round, const Entry& /*entry*/, SkipReason reason) override {
      cluster_.skipped[round] = reason;
    }
    [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
    [[nodiscard]] std::uint64_t concurrency() const override { return 256; }
    [[nodiscard]] VersionRange versions() const override { return cluster_.versions; }
    bool save_outcome(Bytes& /*out*/) override { return true; }
    bool save(Bytes& /*out*/) const override { return true; }
    bool load(std::span<const std::byte> /*bytes*/) override { return true; }
    void drop() override {}

   private:
    SmallCluster& cluster_;
  };

  class Link final : public Communicator {
   public:
    explicit Link(SmallCluster& cluster) : cluster_(cluster) {}
    void start(const LocalIdentity& self, Receiver& its) override {
      self_ = self;
      receiver = &its;
    }
    void belong(ClusterId id) override { self_.cluster = id; }
    void send(std::span<const Outgoing> turn) override {
      for (const Outgoing& each : turn) {
        for (const NodeId to : each.to) {
          cluster_.carry(to, {self_.id, self_.incarnation, each.message, self_.cluster, true});
        }
      }
    }
    void reach(const std::vector<Member>& /*members*/) override {}
    void stop() override { receiver = nullptr; }

    Receiver* receiver = nullptr;

   private:
    SmallCluster& cluster_;
    LocalIdentity self_;
  };

  // One process of a node.
  struct Life {
    Life(SmallCluster& cluster, std::uint64_t id)
        : runtime(cluster.world),
          files(cluster.disk(id).make_file_system(
              [&world = cluster.world](Duration delay, absl::AnyInvocable<void()> work) {
                world.at(world.now().after(delay), std::move(work));
              })),
          journal(*files, {cluster.options.replica.cluster, NodeId(id), 4096}),
          state(cluster),
          link(cluster),
          runner(cluster.options_of(id), runtime, journal, link, state, nullptr,
                 cluster.decorate(id, journal)) {}

    WorldRuntime runtime;
    std::unique_ptr<FileSystem> files;
    Journal journal;
    State state;
    Link link;
    Runner runner;
    Sessions sessions{runner};
    Upgrades upgrades{runner};
  };

  explicit SmallCluster(std::uint64_t seed) : prng(seed) {
    options.replica.cluster = ClusterId::of("small");
    options.replica.founding_delay = Duration::zero();
    options.replica.doubt = Doubt::kNever;
    options.replica.scrub_bytes_per_second = 0;
    for (std::uint64_t id = 1; id <= kNodes; ++id) {
      options.replica.founders.members.push_back({.id = NodeId(id)});
      disks_.push_back(std::make_unique<SimulatedDisk>(Prng(prng.next())));
      disks_.back()->faults().delay_max = std::chrono::milliseconds(1);
    }
  }

  void start(std::uint64_t id) {
    lives_[id] = std::make_unique<Life>(*this, id);
    node(id).runner.start([](const absl::Status& status) { EXPECT_TRUE(status.ok()) << status; });
  }
  // Starts the nodes that are down, and waits until all vote.
  void start_all() {
    for (std::uint64_t id = 1; id <= kNodes; ++id) {
      if (!is_up(id)) start(id);
    }
    for (std::uint64_t id = 1; id <= kNodes; ++id) {
      ASSERT_TRUE(
          wait([&] { return node(id).runner.view().participation == Participation::kActive; }));
    }
  }
  void end(std::uint64_t id, bool cuts_power) {
    cuts_power ? disk(id).crash(prng) : disk(id).kill(prng);
    lives_.erase(id);
  }
  [[nodiscard]] bool wait(const std::function<bool()>& condition) {
    return world.run_until(condition, std::chrono::minutes(2));
  }
  [[nodiscard]] bool is_up(std::uint64_t id) const { return lives_.contains(id); }
  [[nodiscard]] Life& node(std::uint64_t id) { return *lives_.at(id); }
  [[nodiscard]] SimulatedDisk& disk(std::uint64_t id) { return *disks_.at(id - 1); }
  [[nodiscard]] static AppendRequest request_for(const std::string& text) {
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of(text);
    return request;
  }

  World world;
  Prng prng;
  RunnerOptions options;
  VersionRange versions;
  std::function<Decorations(std::uint64_t id, Journal&)> decorate = [](std::uint64_t, Journal&) {
    return Decorations();
  };
  std::function<void(Message&)> on_the_way;  // If set, it sees each message that is not lost.
  std::uint64_t loss_percent = 0;
  NodeId isolated;
  // What any state has seen.
  std::map<RoundNum, std::string> effects;
  std::map<RoundNum, SkipReason> skipped;

 private:
  [[nodiscard]] RunnerOptions options_of(std::uint64_t id) {
    RunnerOptions own = options;
    own.replica.id = NodeId(id);
    own.replica.seed = prng.next();
    return own;
  }
  // Messages keep their order, unless they are lost.
  void carry(NodeId to, Received message) {
    if (to == isolated || message.from == isolated || prng.below(100) < loss_percent) return;
    if (on_the_way) on_the_way(message.message);
    world.at(world.now().after(std::chrono::microseconds(200)),
             [this, id = to.value(), message = std::move(message)]() mutable {
               Receiver* const receiver = is_up(id) ? node(id).link.receiver : nullptr;
               if (receiver != nullptr) receiver->receive({&message, 1});
             });
  }

  std::vector<std::unique_ptr<SimulatedDisk>> disks_;
  std::map<std::uint64_t, std::unique_ptr<Life>> lives_;
};

}  // namespace synod::testing

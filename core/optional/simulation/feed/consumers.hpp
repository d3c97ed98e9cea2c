// Gives the nodes feeds, and follows the log there (Fault::kFeed).
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <synod/simulation/faults.hpp>

#include "simulation/feed/feed_checker.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// While faults strike, some consumers roam from node to node, fall behind, and go back. After the
// healing, a *sweep* reads all that one node has. Without the class, it does nothing.
class Consumers {
 public:
  // Before any node starts. The references must outlive it.
  Consumers(World& world, Workload::Nodes& nodes, const Faults& faults, std::uint64_t seed);

  void begin();
  // Replaces all consumers by a sweep at each of these nodes that has a feed.
  void sweep(NodeSet nodes);
  // No consumer calls again.
  void end();

  // Whether each sweep has the entries that its node had applied at its beginning. That needs no
  // other node, and no further write.
  [[nodiscard]] bool have_swept() const;
  // Whether the node's sweep, if it has one, has got an empty page.
  [[nodiscard]] bool has_caught_up(const SimulatedNode& node) const;
  [[nodiscard]] bool waits_at(NodeSet nodes) const;
  // Those with entries.
  [[nodiscard]] std::uint64_t pages() const { return pages_; }

 private:
  enum class Doing : std::uint8_t { kRoaming, kSweeping, kCaughtUp, kNothing };
  struct Consumer {
    Doing doing = Doing::kRoaming;
    SimulatedNode* node = nullptr;  // It has asked this one last.
    RoundNum goal = {};             // Of a sweep.
    RoundNum after = {};
    std::uint64_t waits_in = 0;  // The life of the node that owes it an answer; 0: none does.
  };

  [[nodiscard]] std::unique_ptr<FeedSource> make_feed(NodeId node, std::uint64_t life);
  void add(Consumer consumer);
  void next_after(Consumer& consumer, Duration pause_max);
  void next(Consumer& consumer);
  void roam(Consumer& consumer);
  [[nodiscard]] FeedCall draw_call(const Consumer& consumer);
  void watch_call(Consumer& consumer, std::uint64_t life);
  void on_answer(Consumer& consumer, const FeedCall& call, const PageOrError& answer);
  void pass_gap(Consumer& consumer, RoundNum before_gap);

  World& world_;
  Workload::Nodes& nodes_;
  Prng prng_;
  bool disks_fill_up_;
  bool releases_;
  std::vector<std::unique_ptr<Consumer>> consumers_;
  std::uint64_t pages_ = 0;
};

}  // namespace synod::simulation

// A client that appends many entries in one turn, so that they travel as a run (Fault::kRuns).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include <synod/cancellation.hpp>
#include <synod/origin.hpp>

#include "simulation/simulated_node.hpp"

namespace synod::simulation {

// It gives each run reasons to split: too few rounds, too little time, an entry that is too large,
// a cancellation, copies of some entries. It never retries.
class RunClient {
 public:
  using Nodes = std::vector<std::unique_ptr<SimulatedNode>>;
  // Returns the number of the next entry, or nullopt if the other clients have none left.
  using NextNumber = std::function<std::optional<std::uint64_t>()>;

  // `world` and `nodes` must outlive it.
  RunClient(World& world, Nodes& nodes, std::uint64_t seed, NextNumber next_number);
  void begin() { go_on_later(); }
  void end() { has_ended_ = true; }
  // The appends that these nodes still work on.
  [[nodiscard]] std::uint64_t outstanding_at(NodeSet nodes) const;
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }

 private:
  struct Run {
    AppendTerms terms;
    CancellationPtr cancellation;  // May be null.
    std::vector<std::uint64_t> numbers;
    std::vector<Entry> entries;
    std::vector<bool> has_ended;
  };

  void go_on_later();
  void go_on();
  // Null if the node that it has drawn takes no requests.
  [[nodiscard]] SimulatedNode* pick_node();
  // The token counts as outstanding at the node, for as long as it lives.
  [[nodiscard]] std::shared_ptr<bool> token_of(const SimulatedNode& node);
  void open_session(SimulatedNode& node);
  [[nodiscard]] Run draw_run(const SimulatedNode& node, bool in_session);
  void append(SimulatedNode& node, const std::shared_ptr<Run>& run);
  void cancel_later(SimulatedNode& node, const CancellationPtr& cancellation);
  void append_part(SimulatedNode& node, const Run& run);
  void copy_later(SimulatedNode& first, const std::shared_ptr<const Run>& run);
  void ended(Run& run, std::size_t place, NodeId node, const absl::StatusOr<AppendReceipt>& result);
  [[nodiscard]] bool is_too_large(const Entry& entry) const;

  World& world_;
  Nodes& nodes_;
  Prng prng_;
  NextNumber next_number_;
  Origin session_;
  bool has_ended_ = false;
  std::uint64_t acknowledged_ = 0;
  std::map<NodeId, std::shared_ptr<bool>> tokens_;
};

}  // namespace synod::simulation

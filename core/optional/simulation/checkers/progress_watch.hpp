// I16 while faults strike: as long as a majority is healthy, appends complete.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

#include "simulation/checkers/time_limit.hpp"
#include "simulation/workload.hpp"

namespace synod::simulation {

// Follows one healthy majority from the last acknowledgement on. Nodes may drop out of it as long
// as the rest is one; otherwise the watch starts again with the next majority. The workload may be
// idle or at broken nodes, so after a while the watch appends at the majority itself.
class ProgressWatch {
 public:
  // Appends a new entry at the node, and tells whether it was acknowledged.
  using Append = std::function<void(SimulatedNode&, std::function<void(bool)>)>;

  // `world` and `nodes` must outlive the watch.
  ProgressWatch(const World& world, const Workload::Nodes& nodes, Duration limit, Append append)
      : world_(world), nodes_(nodes), length_(limit), append_(std::move(append)) {}

  // Call it often. `by_others` counts the acknowledgements of other clients that are to count as
  // progress. Returns the majority that has missed the limit, if there is one.
  [[nodiscard]] NodeSet look(std::uint64_t by_others);
  // How many of its own appends were acknowledged.
  [[nodiscard]] std::uint64_t acknowledged() const { return acknowledged_; }
  // When it last saw progress or a healthy majority.
  [[nodiscard]] Timestamp well_at() const { return well_at_; }

 private:
  void follow_majority();
  void append_at_majority();
  [[nodiscard]] bool may_have_missed_a_waiver() const;

  const World& world_;
  const Workload::Nodes& nodes_;
  Duration length_;
  Append append_;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t progress_ = 0;  // All acknowledgements at the last look.
  Timestamp look_at_;
  Timestamp well_at_;

  NodeSet majority_ = 0;
  std::map<NodeId, std::uint64_t> lives_;  // Of the nodes at the last search.
  Timestamp append_from_;
  std::optional<TimeLimit> limit_;
  bool is_extended_ = false;
  std::uint64_t replayed_before_ = 0;  // Messages, when the limit began.
  Timestamp judge_at_;
  std::uint64_t attempts_ = 0;
  NodeSet waits_at_ = 0;  // The node at which the last attempt waits.
};

}  // namespace synod::simulation

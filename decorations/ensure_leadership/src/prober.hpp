// Measures this node's links, its pauses and the load, and shares them with the other members.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <span>
#include <vector>

#include <synod/decoration.hpp>

#include "link_gauge.hpp"
#include "probe_note.hpp"

namespace synod::lead_choice {

// It probes only while the log grows, so an idle cluster pays nothing. Beats would not do instead:
// a follower sends too few of them, and at fixed intervals, which can miss a periodic stall.
class Prober {
 public:
  // Call it for the last entry of each run, at least.
  void note_applied(const PlacedEntry& placed, Timestamp now);
  // For work that is not in this node's log.
  void note_work(const Load& load, Timestamp now);
  [[nodiscard]] Timestamp deadline() const { return std::min(due_, pause_check_); }
  // Call it at the deadline. If it returns true, call probe() or stop().
  [[nodiscard]] bool wake(Timestamp now);
  // It stops if the log has stood still for a while.
  void probe(DecorationContext& context, const std::vector<PeerStatus>& peers);
  // Until the next entry.
  void stop();
  void on_message(DecorationContext& context, NodeId from, std::span<const std::byte> bytes);

  // Adds the links, the pauses and the load to a survey that has its members.
  void complete(Survey& survey, NodeId self, Timestamp now) const;

 private:
  struct Peer {
    LinkGauge gauge;
    Probe last_probe;
    Timestamp probed_at;
  };
  struct Second {
    Load load;
    Duration longest_pause = Duration::zero();
  };

  void end_second(Timestamp now);
  // The highest of each figure in the last seconds.
  [[nodiscard]] Second worst_second() const;
  // Whether this node lately carries far less load than before, and with far longer pauses.
  [[nodiscard]] bool has_lost_capacity() const;
  [[nodiscard]] Probe own_probe() const;

  Timestamp due_ = Timestamp::max();  // Of the next probe.
  Timestamp pause_check_ = Timestamp::max();
  bool may_check_pause_ = false;  // Once after each probe, so that load causes no more turns.
  RoundNum applied_;
  Timestamp worked_at_;
  std::map<NodeId, Peer> peers_;  // The members whose link is up, or was until lately.
  Second present_;
  Timestamp present_since_;
  std::vector<Second> past_;  // The oldest first.
};

}  // namespace synod::lead_choice

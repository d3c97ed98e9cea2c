// Which members a node must still hear from before it may rest (ADR 64).
#pragma once

#include <map>
#include <optional>
#include <vector>

#include <synod/cluster.hpp>

#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A member is *level* if its last echo showed the round that this node has applied, or if it holds
// that round: an acceptance keeps it awake until it has applied the round. Either way it must have
// sent an echo, which shows how old it is, or a summary: a member that starts calls until it is
// level, so an old summary does no harm. No member is level after a start.
class RollCall {
 public:
  RollCall(const Shared& shared, const Peers& peers) : shared_(shared), peers_(peers) {}

  void on(NodeId node, Presence presence);
  void gone(NodeId node);
  // It replaces all that is known of that member's log.
  void on_summary(NodeId node, Incarnation incarnation, RoundNum applied);
  // `node` is starting, and gets time_to_start() to become level by itself.
  void excuse(NodeId node) { reports_[node].excused_until = shared_.now.after(time_to_start()); }
  [[nodiscard]] Duration time_to_start() const { return 3 * shared_.options.quorum_timeout; }
  // When the next excuse ends.
  [[nodiscard]] Timestamp deadline() const;
  // `node` has accepted or applied `round`.
  void holds(NodeId node, RoundNum round);
  // Drops the reports of the nodes that are not `kept`.
  template <class Predicate>
  void keep_only(Predicate kept) {
    std::erase_if(reports_, [&kept](const auto& each) { return !kept(each.first); });
  }

  // Whether the host hears the machine of `node`.
  [[nodiscard]] bool hears(NodeId node) const;
  // When its present process sent a summary; empty if it has not, or may have ended since.
  [[nodiscard]] std::optional<Timestamp> summary_at(NodeId node) const;
  [[nodiscard]] bool is_level(NodeId node, RoundNum applied) const;
  // Whether each of the other `members` is level at `applied`, unheard or excused.
  [[nodiscard]] bool is_complete(const std::vector<NodeId>& members, RoundNum applied) const;
  // The members that the leader's roll names. Empty if it has been called for `applied` before.
  [[nodiscard]] std::vector<NodeId> take_roll(const std::vector<NodeId>& members, RoundNum applied);

 private:
  struct Report {
    bool is_heard = true;
    Timestamp anew_at;  // The echo of an earlier beat may come from a member that is lost.
    std::optional<RoundNum> held = {};
    Incarnation summary_of = {};  // Not 0: that incarnation sent a summary at `anew_at`.
    Timestamp excused_until = {};
  };

  [[nodiscard]] bool is_awaited(NodeId node) const;

  const Shared& shared_;
  const Peers& peers_;
  std::map<NodeId, Report> reports_;
  RoundNum called_for_;

  SYNOD_RECORDED(reports_, called_for_);
};

}  // namespace synod::protocol

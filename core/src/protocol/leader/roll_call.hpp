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
// sent an echo, because only an echo shows how old it is. So no member is level after a start.
class RollCall {
 public:
  RollCall(const Shared& shared, const Peers& peers) : shared_(shared), peers_(peers) {}

  void on(NodeId node, Presence presence);
  // `node` has accepted or applied `round`.
  void holds(NodeId node, RoundNum round);
  // Drops the reports of the nodes that are not `kept`.
  template <class Predicate>
  void keep_only(Predicate kept) {
    std::erase_if(reports_, [&kept](const auto& each) { return !kept(each.first); });
  }

  // Whether the host hears the machine of `node`.
  [[nodiscard]] bool hears(NodeId node) const;
  // Whether each of the other `members` is level at `applied`, or unheard.
  [[nodiscard]] bool is_complete(const std::vector<NodeId>& members, RoundNum applied) const;
  // The members that the leader's roll names. Empty if it has been called for `applied` before.
  [[nodiscard]] std::vector<NodeId> take_roll(const std::vector<NodeId>& members, RoundNum applied);

 private:
  struct Report {
    bool is_heard = true;
    Timestamp anew_at;  // The echo of an earlier beat may come from a member that is lost.
    std::optional<RoundNum> held = {};
  };

  [[nodiscard]] bool is_level(NodeId node, RoundNum applied) const;

  const Shared& shared_;
  const Peers& peers_;
  std::map<NodeId, Report> reports_;
  RoundNum called_for_;

  SYNOD_RECORDED(reports_, called_for_);
};

}  // namespace synod::protocol

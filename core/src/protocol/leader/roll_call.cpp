#include "protocol/leader/roll_call.hpp"

#include <algorithm>

namespace synod::protocol {

void RollCall::on(NodeId node, Presence presence) {
  Report& report = reports_[node];
  report.is_heard = presence != Presence::kUnheard;
  if (presence == Presence::kAnew) report.anew_at = shared_.now;
}

bool RollCall::hears(NodeId node) const {
  const auto report = reports_.find(node);
  return report == reports_.end() || report->second.is_heard;
}

bool RollCall::is_complete(const std::vector<NodeId>& members, RoundNum applied) const {
  return std::ranges::all_of(members, [&](NodeId node) {
    return node == shared_.options.id || is_level(node, applied) || !hears(node);
  });
}

bool RollCall::is_level(NodeId node, RoundNum applied) const {
  const auto row = peers_.rows().find(node);
  if (row == peers_.rows().end() || !row->second.report.has_value()) return false;
  const auto report = reports_.find(node);
  if (report != reports_.end() && row->second.reached_at <= report->second.anew_at) return false;
  return row->second.report->applied == applied;
}

}  // namespace synod::protocol

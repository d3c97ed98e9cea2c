#include "protocol/leader/roll_call.hpp"

#include <algorithm>
#include <utility>

namespace synod::protocol {

void RollCall::on(NodeId node, Presence presence) {
  Report& report = reports_[node];
  report.is_heard = presence != Presence::kUnheard;
  if (presence == Presence::kAnew) report = {.anew_at = shared_.now};
}

void RollCall::holds(NodeId node, RoundNum round) {
  if (!peers_.rows().contains(node)) return;
  std::optional<RoundNum>& held = reports_[node].held;
  held = std::max(held, std::optional(round));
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

std::vector<NodeId> RollCall::take_roll(const std::vector<NodeId>& members, RoundNum applied) {
  if (std::exchange(called_for_, applied) == applied) return {};
  std::vector<NodeId> level = members;
  std::erase_if(level, [&](NodeId node) { return !is_level(node, applied); });
  return level;
}

bool RollCall::is_level(NodeId node, RoundNum applied) const {
  const auto row = peers_.rows().find(node);
  if (row == peers_.rows().end() || !row->second.report.has_value()) return false;
  const auto report = reports_.find(node);
  const bool has_applied = row->second.report->applied == applied;
  if (report == reports_.end()) return has_applied;
  if (row->second.reached_at <= report->second.anew_at) return false;
  return has_applied || report->second.held == applied;
}

}  // namespace synod::protocol

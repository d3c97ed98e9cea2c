#include "protocol/leader/roll_call.hpp"

#include <algorithm>
#include <utility>

namespace synod::protocol {

void RollCall::on(NodeId node, Presence presence) {
  Report& report = reports_[node];
  report.is_heard = presence != Presence::kUnheard;
  if (presence == Presence::kUnheard) report.summary_of = {};
  if (presence == Presence::kAnew) report = {.anew_at = shared_.now};
}

// The host does not report a machine as unheard twice.
void RollCall::gone(NodeId node) {
  if (!hears(node)) on(node, Presence::kUnheard);
}

void RollCall::on_summary(NodeId node, Incarnation incarnation, RoundNum applied) {
  Report& report = reports_[node];
  report = {report.is_heard, shared_.now, applied, incarnation};
}

std::optional<Timestamp> RollCall::summary_at(NodeId node) const {
  const auto report = reports_.find(node);
  if (report == reports_.end() || report->second.summary_of == Incarnation(0)) return std::nullopt;
  const auto row = peers_.rows().find(node);
  const bool is_same =
      row != peers_.rows().end() && row->second.memory == report->second.summary_of;
  return is_same ? std::optional(report->second.anew_at) : std::nullopt;
}

Timestamp RollCall::deadline() const {
  Timestamp deadline = Timestamp::max();
  for (const auto& [node, report] : reports_) {
    if (report.excused_until > shared_.now) deadline = std::min(deadline, report.excused_until);
  }
  return deadline;
}

bool RollCall::is_awaited(NodeId node) const {
  const auto report = reports_.find(node);
  return report == reports_.end() ||
         (report->second.is_heard && shared_.now >= report->second.excused_until);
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
    return node == shared_.options.id || is_level(node, applied) || !is_awaited(node);
  });
}

std::vector<NodeId> RollCall::take_roll(const std::vector<NodeId>& members, RoundNum applied) {
  if (std::exchange(called_for_, applied) == applied) return {};
  std::vector<NodeId> level = members;
  std::erase_if(level, [&](NodeId node) { return !is_level(node, applied); });
  return level;
}

bool RollCall::is_level(NodeId node, RoundNum applied) const {
  if (summary_at(node).has_value() && reports_.at(node).held == applied) return true;
  const auto row = peers_.rows().find(node);
  if (row == peers_.rows().end() || !row->second.report.has_value()) return false;
  const auto report = reports_.find(node);
  const bool has_applied = row->second.report->applied == applied;
  if (report == reports_.end()) return has_applied;
  if (row->second.reached_at <= report->second.anew_at) return false;
  return has_applied || report->second.held == applied;
}

}  // namespace synod::protocol

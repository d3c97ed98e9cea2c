#include "groups/tools/simulate/recovery_audit.hpp"

#include <algorithm>
#include <chrono>

namespace synod::groups::simulated {
namespace {

// The nodes of group 0 beat four times a second.
constexpr Duration kFlowPausesUpTo = std::chrono::milliseconds(400);
constexpr Duration kFlowCountsAfter = std::chrono::seconds(1);

}  // namespace

void RecoveryAudit::on_delivery(NodeId from, NodeId to) {
  const Timestamp now = site_.scheduler.now();
  Flow& flow = flows_[{from, to}];
  if (now.since(std::exchange(flow.last, now)) > kFlowPausesUpTo) flow.since = now;
}

bool RecoveryAudit::has_flowed(NodeId from, NodeId to) const {
  const Timestamp now = site_.scheduler.now();
  const auto flow = flows_.find({from, to});
  return flow != flows_.end() && now.since(flow->second.last) <= kFlowPausesUpTo &&
         flow->second.last.since(flow->second.since) >= kFlowCountsAfter;
}

void RecoveryAudit::on_file(const ImportFile& file) {
  const auto& [group, survivor, identity, members] = file.recovery->restoration;
  site_.audit->on_recovery_file(file);
  reached_[identity] = {survivor};
  for (const auto& machine : machines_) {
    const NodeId id = machine->id();
    if (!machine->is_ready() || !site_.audit->ledger(group).record.has_copy_on(id)) continue;
    if (has_flowed(id, survivor) && has_flowed(survivor, id)) reached_[identity].insert(id);
  }
}

void RecoveryAudit::on_report(const RecoveryReport& report) {
  reached_.at(report.identity).insert(report.used.begin(), report.used.end());
}

static std::set<NodeId>::const_iterator first_holder(const GroupLedger& ledger, RoundNum round,
                                                     const std::set<NodeId>& machines) {
  return std::ranges::find_if(machines, [&](NodeId id) { return ledger.is_held_by(id, round); });
}

void RecoveryAudit::check() {
  for (const auto& [identity, ended] : site_.audit->ended_histories()) {
    const GroupLedger& old = ended.ledger.mapped();
    const GroupLedger& next = *ended.successor;
    // A second recovery has come before any node had applied the log of the first.
    if (next.applied < next.inherited_to) continue;
    const std::set<NodeId>& reached = reached_.at(next.record.identity);
    for (const simulation::ListState::Item& item : old.items) {
      if (!old.acknowledged.contains(item.id) || next.texts.contains(item.text)) continue;
      const auto holder = first_holder(old, item.round, reached);
      if (holder == reached.end()) continue;
      site_.audit->violation(old.group, "I9",
                             "its recovery has lost the acknowledged entry of r" +
                                 to_string(item.round) + ", which " + machine_name(*holder) +
                                 " held");
    }
  }
}

}  // namespace synod::groups::simulated

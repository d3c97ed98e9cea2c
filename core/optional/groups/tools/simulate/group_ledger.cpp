#include "groups/tools/simulate/group_ledger.hpp"

namespace synod::groups::simulated {

void GroupLedger::on_applied(NodeId machine, RoundNum round, const Entry& entry,
                             std::optional<SkipReason> skipped, std::uint64_t concurrency) {
  checker.on_applied(machine, round, entry, skipped, concurrency);
  if (round <= applied) return;
  applied = round;
  if (reference != nullptr) reference->follow(round, entry, skipped);
  if (skipped.has_value() || entry.kind == EntryKind::kComponent || group == GroupId(0)) return;
  const std::string text(entry.payload.text());
  items.push_back({round, entry.id, text});
  const auto complain = [&](const char* invariant, const char* what) {
    checker.violation(invariant, "node " + to_string(machine) + what + describe(entry));
  };
  if (!text.starts_with(label_of(group))) complain("I28", " applied an entry of another group: ");
  if (!texts.insert(text).second) complain("I10", " applied again: ");
}

// To the checker, the survivor has chosen these entries alone.
void GroupLedger::inherit(const GenesisMap& genesis, const std::vector<PlacedEntry>& log) {
  const auto& [survivor, memory] = *genesis.survivor;
  checker.on_genesis(genesis);
  checker.on_cluster(survivor.id, RoundNum(1), std::make_shared<Cluster>(Cluster{{survivor}, {}}));
  checker.on_durable(survivor.id, memory, PromiseRecord{});
  for (const PlacedEntry& placed : log) {
    checker.on_durable(survivor.id, memory, AcceptedRecord{placed});
    on_applied(survivor.id, placed.round, placed.entry, std::nullopt, 1);
    checker.on_acknowledged(placed.entry.id, placed.round);
  }
}

}  // namespace synod::groups::simulated

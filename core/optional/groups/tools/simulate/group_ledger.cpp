#include "groups/tools/simulate/group_ledger.hpp"

#include <variant>

namespace synod::groups::simulated {

void GroupLedger::on_applied(NodeId machine, RoundNum round, const Entry& entry,
                             std::optional<SkipReason> skipped, std::uint64_t concurrency) {
  checker.on_applied(machine, round, entry, skipped, concurrency);
  if (round <= applied) return;
  applied = round;
  log.push_back({entry, skipped});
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

void GroupLedger::begin_alone(const GenesisMap& genesis) {
  const auto& [survivor, memory] = *genesis.survivor;
  checker.on_genesis(genesis);
  checker.on_cluster(survivor.id, RoundNum(1), std::make_shared<Cluster>(Cluster{{survivor}, {}}));
  checker.on_durable(survivor.id, memory, PromiseRecord{});
}

void GroupLedger::choose_alone(const PlacedEntry& placed) {
  const auto& [survivor, memory] = *checker.genesis()->survivor;
  checker.on_durable(survivor.id, memory, AcceptedRecord{placed});
  inherited_to = placed.round;
}

void GroupLedger::inherit(const GenesisMap& genesis, const std::vector<PlacedEntry>& old_log) {
  begin_alone(genesis);
  for (const PlacedEntry& placed : old_log) {
    choose_alone(placed);
    on_applied(genesis.survivor->member.id, placed.round, placed.entry, std::nullopt, 1);
    checker.on_acknowledged(placed.entry.id, placed.round);
    acknowledged.insert(placed.entry.id);
  }
}

// The nodes apply the entries behind the snapshot themselves, and so show which take effect.
void GroupLedger::inherit(const GroupLedger& old, const protocol::Salvage::Memory& recovered) {
  const GenesisMap& genesis = std::get<GenesisRecord>(recovered.records.at(1)).map;
  begin_alone(genesis);
  acknowledged = old.acknowledged;
  const RoundNum base = recovered.snapshot != nullptr ? recovered.snapshot->round : RoundNum();
  for (RoundNum round(1); round <= base; round = round.next()) {
    const auto& [entry, skipped] = old.log.at(round.value() - 1);
    choose_alone({round, CoordNum(), entry});
    on_applied(genesis.survivor->member.id, round, entry, skipped, 1);
  }
  for (const Record& stored : recovered.records) {
    if (const auto* const kept = std::get_if<CommittedRecord>(&stored)) choose_alone(kept->placed);
  }
}

void GroupLedger::on_durable(NodeId machine, const Record& stored) {
  if (const auto* const identity = std::get_if<IdentityRecord>(&stored)) {
    memories[machine] = identity->incarnation;
  } else if (const auto* const accepted = std::get_if<AcceptedRecord>(&stored)) {
    for (const PlacedEntry& placed : entries_of(accepted->run)) {
      holdings[machine].accepted[placed.round] = placed.coord;
    }
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&stored)) {
    holdings[machine].committed.insert(committed->placed.round);
  }
}

// Each vote at or above the number at which the round was chosen is for the chosen entry.
bool GroupLedger::is_held_by(NodeId machine, RoundNum round) const {
  const auto found = holdings.find(machine);
  if (found == holdings.end()) return false;
  const Holding& holding = found->second;
  if (round <= holding.snapshot || holding.committed.contains(round)) return true;
  return holding.accepted.contains(round) && chosen_at.contains(round) &&
         holding.accepted.at(round) >= chosen_at.at(round);
}

}  // namespace synod::groups::simulated

#include "simulation/poison.hpp"

namespace synod::simulation {

bool Poison::kills(NodeId node, RoundNum round, const Entry& entry) {
  if (round > offered_to_) {
    offered_to_ = round;
    if (armed_ > 0 && entry.kind == EntryKind::kState) count_down(node, round);
  }
  const Case* const known = find(round);
  if (known == nullptr) return false;
  return known->is_applied ? known->relapses : !known->corrected.contains(node);
}

void Poison::count_down(NodeId node, RoundNum round) {
  if (sound_ > 0) {
    --sound_;
    return;
  }
  --armed_;
  Case& fresh = cases_[round];
  if (on_new_case) on_new_case(fresh, node);
}

void Poison::on_applied(NodeId node, RoundNum round) {
  Case* const known = find(round);
  if (known == nullptr) return;
  if (known->relapses && !known->is_applied) on_relapse(node);
  known->is_applied = true;
  if (!known->is_void) return;
  checker_.violation(
      "I30", "node " + to_string(node) + " applies r" + to_string(round) + ", which is void");
}

void Poison::on_void(RoundNum round) {
  Case* const known = find(round);
  if (known == nullptr || known->is_applied) {
    const char* const why =
        known == nullptr ? "no state has failed there" : "a node has applied it";
    return checker_.violation("I30", "r" + to_string(round) + " is void, although " + why);
  }
  known->is_void = true;
}

void Poison::take_correction_from(NodeId node) {
  for (auto& [round, each] : cases_) each.corrected.erase(node);
}

Poison::Case* Poison::find(RoundNum round) {
  const auto found = cases_.find(round);
  return found != cases_.end() ? &found->second : nullptr;
}

bool Poison::was_corrected(RoundNum round) const {
  const auto found = cases_.find(round);
  return found != cases_.end() && found->second.was_corrected;
}

}  // namespace synod::simulation

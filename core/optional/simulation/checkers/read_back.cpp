#include "simulation/checkers/read_back.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include <synod/simulation/list_state.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"
#include "protocol/values/text.hpp"
#include "simulation/database/list_database.hpp"
#include "simulation/database/reference_copy.hpp"

namespace synod::simulation {
namespace {

// The content of a state after `round`.
struct StateContent {
  RoundNum round;
  // The texts of the built-in state, by their stamps. Empty for a state of the user's.
  std::optional<std::map<std::uint64_t, std::string>> texts = std::nullopt;
};

StateContent content_of(const ListState& state, RoundNum round) {
  StateContent content{round, std::map<std::uint64_t, std::string>()};
  for (const ListState::Item& item : state.items()) {
    content.texts->emplace(StoredList::stamp_of(item.round, item.id), item.text);
  }
  return content;
}

StateContent content_of(const StoredList& list) {
  StateContent content{round_of(list.rows), std::map<std::uint64_t, std::string>()};
  for (const StoredList::Item& item : list.items()) content.texts->emplace(item.stamp, item.text);
  return content;
}

StateContent content_of(SimulatedNode& node, const SimulationOptions& options) {
  if (const auto* const list = dynamic_cast<const ListState*>(&node.state())) {
    return content_of(*list, node.applied());
  }
  if (!node.is_on_disk() || options.observer != nullptr) return {node.applied()};
  const auto list = std::static_pointer_cast<const StoredList>(node.database().copy().files);
  return list != nullptr ? content_of(*list) : StateContent{};
}

// The pieces of the state are the sections between the first and the last.
StateContent content_of(const Snapshot& snapshot, const SimulationOptions& options) {
  if (options.state || options.observer != nullptr || options.on_disk) return {snapshot.round};
  ByteReader in(snapshot.bytes);
  (void)in.u8();
  (void)in.raw(in.u64());
  ListState state;
  for (auto section = in.raw(in.u64()); in.ok() && in.left() > protocol::kSealBytes;
       section = in.raw(in.u64())) {
    if (!state.load_piece(section)) break;
  }
  return content_of(state, snapshot.round);
}

// The first round whose entry the state should have, and does not.
std::optional<RoundNum> first_missing(const StateContent& content, const World& world) {
  if (!content.texts.has_value()) return std::nullopt;
  for (const auto& [round, applied] : world.log) {
    if (round > content.round) break;
    if (!applied.has_effect || applied.entry.kind == EntryKind::kComponent) continue;
    const auto text = content.texts->find(StoredList::stamp_of(round, applied.entry.id));
    if (text == content.texts->end() || text->second != applied.entry.payload.text()) return round;
  }
  return std::nullopt;
}

std::uint64_t effects_up_to(RoundNum last, const World& world) {
  return static_cast<std::uint64_t>(std::ranges::count_if(world.log, [last](const auto& each) {
    return each.first <= last && each.second.has_effect;
  }));
}

std::map<RoundNum, std::uint64_t> fingerprints_in(const std::vector<Record>& records) {
  std::map<RoundNum, std::uint64_t> fingerprints;
  for (const Record& record : records) {
    if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
      fingerprints[committed->placed.round] = fingerprint(committed->placed.entry);
    }
  }
  return fingerprints;
}

}  // namespace

void ReadBack::miss(RoundNum round, const std::string& where) {
  world_.checker.violation("I9", describe(world_.log.at(round).entry) + " took effect in " +
                                     text::round(round) + ", and is not " + where);
}

void ReadBack::read_nodes(const Workload::Nodes& nodes) {
  for (const auto& node : nodes) {
    if (!node->has_state() || node->view().failure != nullptr) continue;
    const StateContent content = content_of(*node, world_.options);
    if (const std::optional<RoundNum> round = first_missing(content, world_)) {
      return miss(*round, "in the state of node " + to_string(node->id()));
    }
    at_nodes_to_ = std::max(at_nodes_to_, content.round);
  }
  counts_.at_nodes = effects_up_to(at_nodes_to_, world_);
}

bool ReadBack::has_found_all() const {
  return counts_.at_nodes == effects_up_to(RoundNum::max(), world_);
}

void ReadBack::read_recovery(const DiskRecovery& recovery, bool may_destroy) {
  if (recovery.result.has_value() && !recovery.result->refusal.empty()) {
    return world_.checker.violation(
        "I9", "a recovery refuses what is left on the disks: " + recovery.result->refusal);
  }
  read_recovered_log(recovery, may_destroy);
}

// An entry may lose its effect if an earlier one is gone, as the first entry of its session.
void ReadBack::read_recovered_log(const DiskRecovery& recovery, bool may_destroy) {
  const protocol::Salvage::Result result = recovery.result.value_or(protocol::Salvage::Result());
  const SnapshotPtr& snapshot = result.memory.snapshot;
  const StateContent base =
      snapshot != nullptr ? content_of(*snapshot, world_.options) : StateContent{};
  if (const std::optional<RoundNum> round = first_missing(base, world_)) {
    return miss(*round, "in the snapshot of a recovery");
  }
  std::map<RoundNum, std::uint64_t> recovered = fingerprints_in(result.memory.records);
  bool has_all_before = true;
  for (const auto& [round, applied] : world_.log) {
    const std::uint64_t wanted = fingerprint(applied.entry);
    const auto copy = recovery.copies.find(round);
    const bool has_copy =
        round <= std::max(recovery.snapshot, base.round) ||
        (copy != recovery.copies.end() && fingerprint(copy->second.entry) == wanted);
    has_all_before = has_all_before && has_copy;
    if (!applied.has_effect) continue;
    const auto contains_it = [at = round](const RoundRange& range) { return range.contains(at); };
    const bool is_in_log = recovered[round] == wanted;
    const bool has_effect = is_in_log && std::ranges::none_of(result.without_effect, contains_it);
    if (round <= base.round || has_effect) {
      ++counts_.recovered;
    } else if (has_copy && (!is_in_log || has_all_before)) {
      return miss(round, "in the result of a recovery, although it has a sound copy");
    } else if (!may_destroy) {
      return miss(round, "on any disk, although no fault has damaged one");
    } else {
      ++counts_.destroyed;
    }
  }
}

}  // namespace synod::simulation

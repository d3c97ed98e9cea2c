// The state that a runner shares with its parts.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <synod/detail/whereabouts.hpp>
#include <synod/prng.hpp>
#include <synod/replica.hpp>

namespace synod {

// What a start has found in the storage.
struct FoundStorage {
  Incarnation incarnation;  // 0 if the storage is empty or lost.
  bool was_closed = false;
  bool is_fresh = false;

  [[nodiscard]] bool is_new() const { return incarnation == Incarnation(); }
};

// What a host knows of the node's earlier processes. ReplicaOptions describes the fields.
struct EarlierRuns {
  std::optional<EntryHold> hold = std::nullopt;
  RoundNum applied_before = {};
  bool knows_all_applied = false;
};

struct RunnerOptions {
  ReplicaOptions replica;          // `incarnation` is filled in from the storage, or minted.
  std::vector<Member> peers;       // Those of the replica, with their addresses.
  WatchedNode* watched = nullptr;  // For the marks of the hooks; may be null.
  // Runs once the node owns its storage, and before it calls its state. May be null.
  std::function<EarlierRuns(const FoundStorage&)> recall = nullptr;
};

enum class RunnerPhase : std::uint8_t {
  kNew,
  kLoading,
  kRunning,
  kStopping,  // Was told to shut down; a write may be under way.
  kFailed,    // Stopped by itself.
  kStopped,
};

// Behind: more waits for the disk than this node may hold in memory.
enum class DiskLoad : std::uint8_t { kKeepsUp, kBehind, kBehindInTrouble };

// The runner's own part in DecorationContext::held_bytes() and limit_memory().
struct RunnerMemory {
  std::uint64_t unwritten_bytes = 0;
  // For the unwritten records, and once more for the pending appends. The Limits hold as well.
  std::uint64_t bytes_max = std::uint64_t{1} << 61;
};

// The runner owns all of this, and it alone changes the time and the phase. A part may draw random
// numbers and step the replica; the runner takes the output.
struct RunnerShared {
  const RunnerOptions& options;
  const Timestamp& now;  // Of this turn.
  const RunnerPhase& phase;
  const bool& in_turn;
  const std::unique_ptr<protocol::Replica>& replica;  // Null until the node runs.
  Prng& prng;
  bool& stepped;  // Since the output was last taken, by an input that may have some.
  Timestamp& stepped_at;
  mutable RunnerMemory memory = {};
  mutable std::shared_ptr<const Divergence> divergence = {};  // As a decoration has reported it.
  mutable std::vector<NodeId> slow_members = {};              // As a decoration has reported them.

  [[nodiscard]] bool active() const { return phase == RunnerPhase::kRunning; }
  // If true, the storage may be gone.
  [[nodiscard]] bool has_ended() const {
    return phase == RunnerPhase::kFailed || phase == RunnerPhase::kStopped;
  }
  // Does nothing unless the node runs or is stopping.
  template <class... Arguments>
  void step(Arguments&&... input) const {
    if (phase != RunnerPhase::kRunning && phase != RunnerPhase::kStopping) return;
    replica->step(now, protocol::Input(std::forward<Arguments>(input)...));
    stepped = stepped || replica->may_have_output();
    stepped_at = now;
  }
};

}  // namespace synod

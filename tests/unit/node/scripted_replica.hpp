// File: tests/unit/node/scripted_replica.hpp
//
// Stands in for the real Replica, by being linked in its place: it notes what it is stepped with
// and says what the test tells it to.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <synod/replica.hpp>

namespace synod::testing {

struct Script {
  // Called with each input; may add to `output`.
  std::function<void(const protocol::Input&)> on_step;
  std::function<void()> on_take_output;
  std::vector<protocol::Input> inputs;  // With an Append for each entry of a run.
  std::vector<std::size_t> run_sizes;
  Timestamp stepped_at;  // Of the last input.
  Timestamp lease_until;
  protocol::Output output;
  std::optional<protocol::Output> votes;      // For take_votes().
  std::vector<protocol::AppliedRun> applied;  // They come before its events.
  Timestamp deadline = Timestamp::max();
  ReplicaView view;
  std::string violation;
  NodeId stranger;  // The replica knows all other nodes.
  ReplicaOptions options;
  protocol::Recovered recovered;
  std::size_t outputs_taken = 0;
  bool has_listeners = true;
  bool listeners_want_votes = true;
  bool may_have_output = true;
  // The table of origins: what became of entries (open, where nothing is said), and the rows.
  std::map<EntryId, EntryFate> fates;
  std::map<std::uint64_t, OriginId> rows;  // By nonce.

  // How many inputs of this kind came.
  template <class Kind>
  [[nodiscard]] std::size_t count() const {
    std::size_t number = 0;
    for (const protocol::Input& input : inputs) {
      number += std::holds_alternative<Kind>(input) ? 1 : 0;
    }
    return number;
  }
  template <class Kind>
  [[nodiscard]] const Kind* last() const {
    const Kind* found = nullptr;
    for (const protocol::Input& input : inputs) {
      const Kind* kind = std::get_if<Kind>(&input);
      found = kind != nullptr ? kind : found;
    }
    return found;
  }
};

[[nodiscard]] protocol::AppliedRun run_of(const Applied& one, std::size_t events_before = 0);

// The script of the next replica to be made, and of the one that was made with it.
Script& script();
// A new, empty one.
void reset_script();

}  // namespace synod::testing

// File: state_machine.hpp
//
// The state machine as the core sees it: bytes in, ok or eject out. Applications do not implement
// this; they model synod::State (synod/state.hpp), and its adapter implements this interface.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/cluster.hpp>
#include <synod/component.hpp>
#include <synod/detail/outcomes/outcome_sums.hpp>
#include <synod/entry.hpp>
#include <synod/origin.hpp>
#include <synod/types.hpp>

namespace synod {

class StateStore;     // synod/detail/state_store.hpp
class TopicListener;  // synod/detail/service/apply_link.hpp
class WatchedNode;    // synod/detail/whereabouts.hpp

struct ApplyResult {
  bool ejected = false;    // The state could not apply the entry and is of no use any more.
  std::string reason;      // Set if `ejected`.
  bool is_undone = false;  // With `ejected`: the state is as it was before the entry, and of use.
  SYNOD_PRINTED(ejected, reason, is_undone);
};

// Not for applications. What StateMachine::apply_run() has done.
struct RunApplied {
  std::size_t count = 0;  // So many entries have taken effect.
  ApplyResult result;     // If it is `ejected`, that is about the entry after them.
  SYNOD_PRINTED(count, result);
};

// Drops the state: returned by the apply() of a typed state, or an input of the replica.
struct Eject {
  std::string reason;
  // For decorations: the nodes whose states are known to be right, while this one is wrong. If
  // there are any, the node fetches its next state from one of them, and serves no snapshot before.
  std::vector<NodeId> sources = {};
  // For decorations: no majority has found the state wrong, so its database is not marked.
  bool may_be_right = false;
  // For decorations: the node fetches no state, and serves no snapshot, until a further Eject.
  bool waits = false;
  SYNOD_PRINTED(reason, sources, may_be_right, waits);
};

enum class SkipReason : std::uint8_t {
  kNoop,       // A built-in entry.
  kRepeat,     // It took effect in an earlier round.
  kClosed,     // It was closed before it took effect, and never does.
  kReleased,   // Its origin had released it: it took effect before, or never does.
  kNoOrigin,   // The row of its origin is gone.
  kTime,       // A step of replicated time that took effect; the payload is its TimeStep.
  kEarly,      // The entry before it in its ordered stream has not taken effect. A copy still may.
  kVoid,       // No node could apply it, so an operator has skipped it. Its number is closed.
  kKeyRepeat,  // The same entry took effect with its key. Its number counts as one that did.
  kKeyReused,  // Another entry took effect with its key. Its number is closed.
  kKeyOutOfDate,  // Its key is so old that it may be forgotten. Its number is closed.
  kNoRoomForKey,  // Its key has no date, and too many such keys must stay. A copy may take effect.
};

// Not for applications. No session keeps a longer outcome, so each node may cut it differently.
[[nodiscard]] inline std::uint64_t hash_of_outcome(std::span<const std::byte> bytes) {
  return bytes.size() < kOutcomeBytesMax ? hash_in_any_order(bytes) : 0;
}

// The pieces of a state as they were when it was frozen, whatever it has applied since.
class FrozenState {
 public:
  // After kLater the node asks again in its next turn. A state in memory says it only if the
  // function from set_piece_timer() tells it to.
  enum class Next : std::uint8_t { kPiece, kEnd, kFailed, kLater };

  virtual ~FrozenState() = default;
  // Appends the next piece to `out`, if there is one.
  [[nodiscard]] virtual Next save_piece(Bytes& out) = 0;
};

// Called on the node's thread. apply and skip are called once per round, in order, without a hole;
// both are told the round (H24). Everything must be deterministic: the same on every node.
class StateMachine {
 public:
  virtual ~StateMachine() = default;

  virtual ApplyResult apply(RoundNum round, const Entry& entry) = 0;
  virtual void skip(RoundNum round, const Entry& entry, SkipReason reason) = 0;

  // The members that the state wants; null: the founders. They take over at the first round whose
  // members are not settled yet.
  [[nodiscard]] virtual std::shared_ptr<const Cluster> cluster() const = 0;
  // Return false if cluster() always returns null. The node then never learns from a node
  // that is neither a founder nor one of its `peers` (H29).
  [[nodiscard]] virtual bool may_change_members() const { return true; }
  // How many rounds may be under way at once; at least 1.
  [[nodiscard]] virtual std::uint64_t concurrency() const = 0;
  // Why the state is unusable, for instance an exception's text. Empty while it works.
  [[nodiscard]] virtual std::string_view fault() const { return {}; }
  // Equal states have equal digests. Empty if there is no state, or if it gives no digest.
  [[nodiscard]] virtual std::optional<std::uint64_t> digest() const { return std::nullopt; }
  // Whether digest() is meant to give one. The answer never changes.
  [[nodiscard]] virtual bool has_digest() const { return false; }
  // Null if there is no state, or if it has no such component.
  [[nodiscard]] virtual const Component* component(ComponentTag /*tag*/) const { return nullptr; }
  // The shortest time-out of the components' running countdowns, or of the state's clock; max() if
  // there is none. A step of time takes a quarter of it.
  [[nodiscard]] virtual Duration shortest_timeout() const { return Duration::max(); }

  // The versions that this program supports.
  [[nodiscard]] virtual VersionRange versions() const { return {}; }
  // The version in which the state is saved and loaded. The node sets it for the initial state, and
  // before it loads a snapshot. apply() must raise it to version_of() its entry.
  virtual void set_version(StateVersion /*version*/) {}
  [[nodiscard]] virtual StateVersion version() const { return 0; }

  // From now on, keep the outcomes of this origin's entries: the node takes them in log order.
  virtual void keep_outcomes_of(const OriginId& /*origin*/) {}
  // The same for each ordered stream of this node, until it says that it no longer `keeps` them.
  virtual void keep_outcomes_of_stream(const OriginId& /*origin*/, bool /*keeps*/) {}
  // Appends the outcome of the entry that was applied last. False: it cannot be saved.
  virtual bool save_outcome(Bytes& /*out*/) { return false; }

  // Appends the state to `out`, except its pieces. False: the state cannot be saved.
  virtual bool save(Bytes& out) const = 0;
  // Null if the state has no pieces. The node destroys the result before it calls drop().
  [[nodiscard]] virtual std::unique_ptr<FrozenState> freeze() { return nullptr; }
  // To load what some node saved, the node calls drop(), load_piece() for each piece in order, and
  // load() with what save() wrote. False, and no state: the bytes do not decode.
  virtual bool load_piece(std::span<const std::byte> /*bytes*/) { return false; }
  virtual bool load(std::span<const std::byte> bytes) = 0;
  // Why the last attempt to save or load failed, for a person; may be empty.
  [[nodiscard]] virtual std::string_view snapshot_failure() const { return {}; }
  // Drops the state, and any pieces that were loaded.
  virtual void drop() = 0;
  // The node names the round of a snapshot before it loads it.
  virtual void set_snapshot_round(RoundNum /*round*/) {}
  // Replaces the state by an initial one, so that the node can apply its log again up to an entry
  // that has failed. False if that is impossible: the node then needs a restart after a skip.
  virtual bool reset() { return false; }

  // Not for applications. For the marks of the calls of the program; called before the start.
  virtual void set_watched(WatchedNode* /*node*/) {}
  // Return true if cluster() is null, and no entry for the state changes that or concurrency(), or
  // causes a fault() unless its apply() fails. The node then asks once for many such entries.
  [[nodiscard]] virtual bool has_fixed_window() const { return false; }
  // Not for applications. As apply() for the entries of consecutive rounds, until one fails.
  virtual RunApplied apply_run(RoundNum first, std::span<const Entry> entries) {
    for (std::size_t place = 0; place < entries.size(); ++place) {
      if (ApplyResult result = apply(first.plus(place), entries[place]); result.ejected)
        return {place, std::move(result)};
    }
    return {entries.size(), {}};
  }
  // Not for applications. Null unless the state is on disk; the answer never changes.
  [[nodiscard]] virtual StateStore* state_store() { return nullptr; }
  // Not for applications. Whether the time of save() may grow with the entries. The answer never
  // changes.
  [[nodiscard]] virtual bool may_save_slowly() const { return false; }
  // Not for applications. Before each piece, ask `has_time` whether the node can wait for it.
  virtual void set_piece_timer(const std::function<bool()>& /*has_time*/) {}
  // Not for applications. Passes WatchOptions::trial_bytes_max on, before the start.
  virtual void set_trial_bytes_max(std::uint64_t /*bytes*/) {}
  // Not for applications. Whether entries get the replicated time, which must then be recent.
  [[nodiscard]] virtual bool reads_time() const { return false; }
  // Not for applications. Whether the node must append its date. The answer never changes.
  [[nodiscard]] virtual bool reads_date() const { return false; }
  // Not for applications. From now on, tell the listener what the state notifies; null: nobody.
  virtual void set_topic_listener(TopicListener* /*listener*/) {}
  // Not for applications. From now on, add the hash of each round to outcome_sums().
  virtual void sum_outcomes() {}
  // Not for applications. Null before sum_outcomes(), and if the state does not take part.
  [[nodiscard]] virtual const OutcomeSums* outcome_sums() const { return nullptr; }
  // Not for applications. Of the entry that was applied last; 0 if it has none to compare.
  [[nodiscard]] virtual std::uint64_t hash_outcome() {
    Bytes bytes;
    return save_outcome(bytes) ? hash_of_outcome(bytes) : 0;
  }
};

SYNOD_PRINTS_NAMES(SkipReason);
SYNOD_PRINTS_NAMES(FrozenState::Next);

}  // namespace synod

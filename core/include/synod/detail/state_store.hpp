// File: state_store.hpp
//
// A state on disk as the core sees it (ADR 57). Not for applications: they write a state with a
// `Database`, and DiskMachine implements these interfaces.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/head_row.hpp>
#include <synod/state_machine.hpp>

namespace synod {

// The keys of the rows.
inline constexpr std::uint64_t kHeadRow = 0;      // Begins with the round, as a u64.
inline constexpr std::uint64_t kFieldsRow = 1;    // Absent while a snapshot is loaded.
inline constexpr std::uint64_t kDistrustRow = 2;  // Present if a majority found the data wrong.
inline constexpr std::uint64_t kNameRow = 3;      // The seal of all rows follows the name.
inline constexpr std::uint64_t kSilenceRow = 4;   // The sessions' countdowns, from format 11 on.
inline constexpr std::uint64_t kOriginRows = 16;  // Plus the round that names the origin.

// One round, and what StateMachine::apply() or skip() will be called with.
struct StoreStep {
  RoundNum round;
  Entry entry;
  std::optional<SkipReason> skipped;
  bool wants_digest = false;
};

struct StoreProgress {
  RoundNum prepared_to;   // The state machine can apply the rounds up to this one.
  bool is_busy = false;   // Some work is not done yet, apart from freeze() and sync().
  bool is_stuck = false;  // By an error that should pass, and has not.
  bool has_room = true;   // For more pieces.
  bool can_stage = false;
  std::uint64_t staged = 0;  // The pieces beside the database. An error or a drop() leaves none.
  std::uint64_t bytes_kept_for_views = 0;
  bool is_damaged = false;  // StateMachine::fault() names damage, and no failure of the program.
};

// The counts are those of a ScrubStatus.
struct StoreHealth {
  std::string database;  // Database::status_word().
  std::uint64_t scrubbed_bytes = 0;
  std::uint64_t damage_found = 0;
  std::uint64_t damage_repaired = 0;
  std::uint64_t stored_bytes = 0;  // Database::stored_bytes().
};

// What the runner needs of a store. All calls and callbacks are on the node's thread.
class StoreLife {
 public:
  virtual ~StoreLife() = default;

  // Of the cluster. Call it before open().
  virtual void set_name(ClusterId /*name*/) {}
  // Opens and syncs the database. From now on, `on_progress` is called after each piece of work,
  // never inside a call.
  virtual void open(std::function<void()> on_progress) = 0;
  // If so, take_rows() is empty. Requires, as does the next: the store is not busy.
  [[nodiscard]] virtual bool has_damaged_rows() const { return false; }
  // What open() has found.
  [[nodiscard]] virtual std::vector<HeadRow> take_rows() = 0;
  // Continues with the database as it is. False: see StateMachine::snapshot_failure().
  [[nodiscard]] virtual bool resume(RoundNum round, Payload fields) = 0;
  // Why the node must stop: the database did not open, or did not sync. Empty if it works.
  [[nodiscard]] virtual const std::string& failure() const = 0;
  // For the operator. Empty if there is no news.
  [[nodiscard]] virtual std::string take_warning() = 0;
  // The entry to append before the next one for the state, if any.
  [[nodiscard]] virtual std::optional<Entry> take_stamp() { return std::nullopt; }
  // As Database::scrub(). Damage ends the pass, and shows in fault(). False: nothing can be checked
  // now, and `done` is not called.
  using ScrubStepDone = std::function<void(std::uint64_t bytes)>;
  [[nodiscard]] virtual bool scrub(std::uint64_t /*bytes*/, const ScrubStepDone& /*done*/) {
    return false;
  }
  [[nodiscard]] virtual StoreHealth health() const { return {}; }
  // Finishes the work that is under way, closes the database, and calls `done`.
  virtual void close(std::function<void()> done) = 0;
  // Blocks until no thread works any more, and calls nothing afterwards.
  virtual void halt() = 0;
};

// The database works ahead of the replica, on another thread. Its StateMachine then only repeats
// what the state has answered there, so no call blocks. Work is done in the order of the calls;
// StateMachine::drop() discards all that is not committed. A failure shows in fault().
class StateStore {
 public:
  virtual ~StateStore() = default;

  [[nodiscard]] virtual StoreProgress progress() const = 0;
  // Applies the next rounds in a transaction. Requires: the earlier ones have got their commit().
  virtual void prepare(std::vector<StoreStep> steps) = 0;
  // Commits all rounds up to `round`, or the snapshot that was loaded, with the rows that changed.
  virtual void commit(RoundNum round, std::vector<HeadRow> rows) = 0;
  // Empties the database for a snapshot, and leaves only this row.
  virtual void begin_load(HeadRow head) = 0;
  // NOLINTBEGIN(performance-unnecessary-value-param): an override keeps them.
  // Collects pieces beside the database. `first` counts the earlier ones; 0 discards these.
  virtual void stage(std::uint64_t /*first*/, std::vector<Payload> /*pieces*/) {}
  // Like begin_load(), but the staged pieces replace the database, and only with the commit().
  virtual void begin_switch(HeadRow /*head*/) {}
  // NOLINTEND(performance-unnecessary-value-param)
  // Marks the database as wrong, durably. Requires: the state was dropped.
  virtual void distrust() = 0;
  // Has no piece, and ends when a commit of `round` or a later one is durable. Waits for no other
  // work.
  [[nodiscard]] virtual std::unique_ptr<FrozenState> sync(RoundNum round) = 0;
  // Begins the work that the calls above, and those of the state machine, have asked for.
  virtual void flush(Timestamp now) = 0;

  // Null in the replay of a recording.
  [[nodiscard]] virtual StoreLife* life() { return nullptr; }
};

}  // namespace synod

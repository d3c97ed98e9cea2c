// File: disk_machine.hpp
//
// The part of a state on disk that does not depend on its type (ADR 57). Not for applications: see
// docs/how-to/databases.md.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

#include <synod/database.hpp>
#include <synod/limits.hpp>
#include <synod/state_machine.hpp>
#include <synod/tuning.hpp>

namespace synod {

// Where the database works: threads in production, the scheduler in the simulator.
class DatabaseLanes {
 public:
  enum class Lane : std::uint8_t {
    kWrite,       // Gets one job at a time.
    kBackground,  // Syncs, and reads the pieces of snapshots.
    kRead,
  };

  virtual ~DatabaseLanes() = default;
  // Called on the node's thread. Runs `job` after `delay`, and destroys it; then runs `done` on the
  // node's thread.
  virtual void run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
                   absl::AnyInvocable<void()> done) = 0;
  // Runs `done` on the node's thread, never inside this call.
  virtual void answer(absl::AnyInvocable<void()> done) = 0;
  // Waits for the jobs that run, and drops all others, and each `done`.
  virtual void halt() = 0;
};

// A typed state on disk. There are several objects of it: the writer's applies the entries, the
// node has a mirror, and each read gets a copy. Only their fields and components are in memory.
class DiskStateType {
 public:
  virtual ~DiskStateType() = default;

  // --- On any thread. They may throw what the state's constructor throws. ---
  // An initial state. `database` is null unless it is the writer's.
  [[nodiscard]] virtual std::unique_ptr<StateMachine> make(Database* database) const = 0;
  // The state in memory that this one replaces; null if there is none.
  [[nodiscard]] virtual std::unique_ptr<StateMachine> make_previous() const = 0;

  // --- At the writer. They return why they failed. ---
  [[nodiscard]] virtual std::string create(StateMachine& state) const = 0;
  [[nodiscard]] virtual std::string import(StateMachine& state, StateMachine& previous) const = 0;

  // --- On the node's thread ---
  [[nodiscard]] virtual StateMachine& mirror() = 0;
  // Tells the mirror's callers and observers of an entry that the writer has applied.
  virtual void echo(RoundNum round, const Entry& entry, const Payload& outcome) = 0;
};

// What a read sees: one commit.
struct DiskReading {
  RoundNum round;
  const StateMachine& state;  // From DiskStateType::make().
  DatabaseView& view;
};

// From the node's options.
struct DiskReadLimits {
  std::uint64_t readers = 2;
  std::uint64_t reads_max = Limits().reads_max;
  Duration timeout = Tuning().append_timeout;  // Of a read that has none.
};

// Runs a state on disk on its lanes. All calls are on the node's thread, and none blocks.
class DiskMachine : public StateMachine {
 public:
  // Call it once, before the node starts.
  virtual void set_lanes(std::unique_ptr<DatabaseLanes> lanes) = 0;
  virtual void set_limits(const DiskReadLimits& limits) = 0;
  // As Database::needs_own_thread().
  [[nodiscard]] virtual bool needs_own_threads() const { return true; }
  // Calls `function` on a reader's lane, with a commit that has all that the node has applied. Then
  // calls `done` on the node's thread, with an error if the function's result is of no use or if it
  // was not called. Waits for `timeout` at most before the function begins.
  virtual void read(Duration timeout, absl::AnyInvocable<void(const DiskReading&)> function,
                    absl::AnyInvocable<void(absl::Status)> done) = 0;
};

// `database` is not open yet.
[[nodiscard]] std::unique_ptr<DiskMachine> make_disk_machine(std::unique_ptr<DiskStateType> type,
                                                             std::unique_ptr<Database> database);

}  // namespace synod

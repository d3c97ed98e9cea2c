// File: state_on_disk.hpp
//
// What the simulator needs to run a state on disk. Users include synod/simulation/check.hpp.
#pragma once

#include <memory>
#include <string>

#include <synod/database.hpp>
#include <synod/detail/disk_machine.hpp>

namespace synod::simulation {

// A copy of a database's files, which only their DatabaseFiles understand. Null: there are none.
using DatabaseImage = std::shared_ptr<const void>;

// The database of one machine. It outlives the processes that open it.
class DatabaseFiles {
 public:
  virtual ~DatabaseFiles() = default;

  // The result is not open yet. There is at most one at a time.
  [[nodiscard]] virtual std::unique_ptr<Database> connect() = 0;
  // What a kill would leave now.
  [[nodiscard]] virtual DatabaseImage copy() const = 0;
  // Requires: no database is connected.
  virtual void become(const DatabaseImage& image) = 0;
};

// For all nodes of one cluster.
class StateOnDisk {
 public:
  virtual ~StateOnDisk() = default;

  [[nodiscard]] virtual std::unique_ptr<DiskStateType> make_type() = 0;
  // They are empty.
  [[nodiscard]] virtual std::unique_ptr<DatabaseFiles> make_files() = 0;
  // Shows each round of the copy that never crashes, in order. `name` is like "r17 (add 5)".
  virtual void on_round(const DiskReading& /*reading*/, const std::string& /*name*/) {}
  // Hears what that copy notifies; may be null.
  [[nodiscard]] virtual TopicListener* topic_listener() { return nullptr; }
  // Something of a node was compared with that copy. `is_restored`: from a snapshot, just now.
  virtual void on_commit_compared(bool /*is_restored*/) {}
  virtual void on_outcome_compared() {}
  [[nodiscard]] virtual std::string describe_outcome(const Payload& outcome) const {
    return std::string(outcome.text());
  }
};

}  // namespace synod::simulation

// The runner's interface for StorageWork and SnapshotReads.
#pragma once

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>

#include <synod/event.hpp>

namespace synod {

class StorageDriver {
 public:
  // Runs `work` now, and whatever it leads to, as one turn. Only between two turns.
  virtual void run_as_turn(absl::FunctionRef<void()> work) = 0;
  // The same for the end of a write of records, which often leads to nothing.
  virtual void run_end_of_write(absl::FunctionRef<void()> work) { run_as_turn(work); }
  // To the decorations and the observer.
  virtual void show(const Event& event) = 0;
  // Stops the node for good.
  virtual void fail(absl::Status status) = 0;

 protected:
  ~StorageDriver() = default;
};

}  // namespace synod

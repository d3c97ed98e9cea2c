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
  // To the decorations and the observer.
  virtual void show(const Event& event) = 0;
  // Stops the node for good.
  virtual void fail(absl::Status status) = 0;

 protected:
  ~StorageDriver() = default;
};

}  // namespace synod

// Lets a simulation get between the replicas of its thread and their callers.
#pragma once

#include <memory>

#include "protocol/recording/recorder.hpp"

namespace synod::protocol {

class RecorderWrapper {
 public:
  // Returns the recorder through which a new replica works. `inner` keeps the replica's recording,
  // and is null if its options ask for none.
  [[nodiscard]] virtual std::unique_ptr<Recorder> wrap(std::unique_ptr<Recorder> inner, NodeId node,
                                                       StateMachine& state, Voter& voter) = 0;
  // The wrapper for the replicas that this thread constructs, or null.
  static constinit thread_local RecorderWrapper* current;

 protected:
  ~RecorderWrapper() = default;
};

}  // namespace synod::protocol

// File: node_state.hpp
//
// What a node needs of its state machine beyond the core's interface, for every type of state.
#pragma once

#include <synod/state_machine.hpp>

namespace synod {

// Called on the node's thread.
class NodeState : public StateMachine {
 public:
  // False after an ejection, until a snapshot is loaded.
  [[nodiscard]] virtual bool present() const = 0;
};

}  // namespace synod

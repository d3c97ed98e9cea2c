// The part behind the row that CMakeLists.txt adds to the table of a turn. All replicas share it.
#pragma once

#include <synod/types.hpp>

namespace synod::protocol::testing {

struct AddedStep {
  Timestamp due = Timestamp::max();
  int runs = 0;
};

inline AddedStep& added_step() {
  static AddedStep step;
  return step;
}

}  // namespace synod::protocol::testing

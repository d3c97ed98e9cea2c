// File: applying.hpp
//
// Tells a check which entry the user's state is applying, so that a crash can be reported with it.
#pragma once

#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// While one exists, a crash of this thread is blamed on the entry. Outside a check it does nothing.
class Applying {
 public:
  Applying(RoundNum round, const Entry& entry);
  ~Applying();
  Applying(const Applying&) = delete;
  Applying& operator=(const Applying&) = delete;
};

}  // namespace synod::simulation

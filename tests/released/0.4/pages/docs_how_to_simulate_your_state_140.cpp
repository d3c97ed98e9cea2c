#line 140 "docs/how-to/simulate-your-state.md"
#include <cassert>

#include <synod/simulation/register_model.hpp>

int main() {
  using namespace synod::simulation;
  const RegisterHistory history = {
      {.client = 1, .input = write_of(7, 40), .invoked = 1, .returned = 2},
      {.client = 2, .input = write_of(7, 41), .invoked = 3},  // Never answered.
      {.client = 1, .input = read_of(7), .output = 41, .invoked = 4, .returned = 5},
  };
  const LinearizabilityResult result = check_linearizable(RegisterModel(), history);
  assert(result.ok());
}

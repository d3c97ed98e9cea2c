#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_simulate_your_state_125 {
#line 125 "docs/how-to/simulate-your-state.md"
auto make_database(const std::string& directory) {  // For `.database`.
  return synod::sqlite(directory + "/test.db", {.simulated = true});
}
}  // namespace

// A test program that links this runs with the mutant that the variable SYNOD_MUTANT names. It ends
// with status 2 if there is no such mutant.
#include <cstdio>
#include <cstdlib>

#include "base/mutants.hpp"

namespace synod {
namespace {

bool choose_mutant_from_environment() {
  const char* const name = std::getenv("SYNOD_MUTANT");
  if (name == nullptr) return false;
  if (choose_mutant(name)) return true;
  std::fprintf(stderr, "SYNOD_MUTANT: this build has no mutant %s\n", name);
  std::_Exit(2);
}

[[maybe_unused]] const bool kRunsWithMutant = choose_mutant_from_environment();

}  // namespace
}  // namespace synod

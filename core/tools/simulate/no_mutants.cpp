// The answers of a build without SYNOD_MUTANTS.
#include "base/mutants.hpp"

namespace synod {

constinit const std::span<const Mutant> kMutants = {};

bool choose_mutant(std::string_view /*name*/) { return false; }

bool has_mutants() { return false; }

}  // namespace synod

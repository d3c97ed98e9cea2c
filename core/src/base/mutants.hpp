// Seeded bugs: each removes one guard, to show that the tests notice.
//
// Their list and their substitutions are in tests/mutants, which only a build with the CMake option
// SYNOD_MUTANTS compiles. Releases and installation refuse that option, so no installed library
// defines what this header declares. docs/testing/mutants.md explains how to run them.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace synod {

struct Mutant {
  std::string_view name;
  std::string_view guards;  // The hazard, invariant, regression or decoration of its guard.
  std::string_view breaks;  // What goes wrong.
  // The simulator flags that expose the mutant, if the defaults do not.
  std::string_view options = {};
};

extern const std::span<const Mutant> kMutants;

// Activates the named mutant. Returns false if this build has no such mutant.
bool choose_mutant(std::string_view name);
// Whether this build contains the mutants.
[[nodiscard]] bool has_mutants();

// What the changed copies use.
namespace mutants_internal {

// The number of the active mutant, or 0. Only a build with mutants defines it.
extern constinit std::uint64_t chosen;

// FNV-1a. A number does not depend on the list, so a new mutant recompiles only its own copies.
constexpr std::uint64_t number_of(std::string_view name) {
  std::uint64_t number = 0xcbf29ce484222325;
  for (const char letter : name) {
    number = (number ^ static_cast<unsigned char>(letter)) * 0x100000001b3;
  }
  return number;
}

template <std::uint64_t kNumber>
[[nodiscard]] bool is_chosen() {
  return chosen == kNumber;
}

}  // namespace mutants_internal
}  // namespace synod

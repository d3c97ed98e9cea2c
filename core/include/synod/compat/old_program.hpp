// File: old_program.hpp
//
// Finds out before main() whether the program contains a call that only release 0.1 had (ADR 56).
// Not for applications.
#pragma once

#include <concepts>

namespace synod::compat {

// Whether any source of the program has instantiated mark_old_program().
[[nodiscard]] bool is_old_program();
// Returns true.
bool note_old_program() noexcept;

// It exists, and so is initialised, only if the program uses it.
template <class T>
inline const bool kIsNoted = note_old_program();

// Call it from a template that the library never instantiates, with a parameter of that template.
template <class T>
void mark_old_program() {
  (void)&kIsNoted<T>;
}

// The bool `id_minted_here`. A program that sets it anywhere wants its ids kept everywhere.
struct MintedHere {
  MintedHere() = default;
  template <std::convertible_to<bool> T>
  requires(!std::same_as<T, MintedHere>) MintedHere(T given) : value(given) {  // NOLINT: converts.
    mark_old_program<T>();
  }
  operator bool&() { return value; }              // NOLINT: converts.
  operator const bool&() const { return value; }  // NOLINT: converts.

  bool value = true;
};

}  // namespace synod::compat

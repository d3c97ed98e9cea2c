// File: optional_decorations.hpp
//
// What the calculator asks of single decorations. A build may lack any of them.
#pragma once

#include <cstdint>

#include <synod/decorations/recommended.hpp>

namespace calculator {

// Each does nothing if the list lacks its decoration.
void set_lease(synod::DecorationList& decorations, synod::Duration duration);
void set_window(synod::DecorationList& decorations, std::uint64_t rounds);

}  // namespace calculator

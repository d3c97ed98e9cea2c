// File: abbreviations.hpp
//
// Scripts for Synod 0.1 may abbreviate the flags that the calculator had then.
#pragma once

#include <string>
#include <vector>

namespace calculator {

// Writes these flags in full. `arguments` begin with `node` or `client`.
[[nodiscard]] std::vector<std::string> without_abbreviations(std::vector<std::string> arguments);

}  // namespace calculator

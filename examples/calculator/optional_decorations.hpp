// File: optional_decorations.hpp
//
// What the calculator asks of single decorations. A build may lack any of them.
#pragma once

#include <optional>
#include <string>

#include <synod/decorations/recommended.hpp>

namespace synod {
class Verification;
}

namespace calculator {

// Does nothing if the list has no master leases.
void set_lease(synod::DecorationList& decorations, synod::Duration duration);

// Null if the list has no verification.
[[nodiscard]] synod::Verification* verification_in(const synod::DecorationList& decorations);
void verify_now(synod::Verification& verification);
// The answer to `verify`, once there is a result for a later round than `after`.
[[nodiscard]] std::optional<std::string> verdict_line(const synod::Verification& verification,
                                                      synod::RoundNum after);

}  // namespace calculator

// File: duration.hpp
//
// Reads a length of time that a person wrote, as in a flag or a request.
#pragma once

#include <optional>
#include <string_view>

#include <synod/types.hpp>

namespace synod {

// Reads numbers that each have a unit, and adds them: "90us", "500ms", "1.5s", "2m", "1h30m".
// Returns nullopt for anything else, such as a sign, a space or a number without a unit, and for a
// time that a Duration cannot hold exactly: too long, or with a fraction of a microsecond.
[[nodiscard]] std::optional<Duration> parse_duration(std::string_view text);

}  // namespace synod

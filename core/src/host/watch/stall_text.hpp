// The words in which a stall reaches a person.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include <synod/stall.hpp>

namespace synod::watch {

// One word each, for status lines and metrics.
[[nodiscard]] const char* name_of(StallPlace place);
[[nodiscard]] const char* name_of(StallCause cause);
// A moment of a node's clock, by the machine's clock, in whole seconds.
[[nodiscard]] std::chrono::sys_seconds time_of_day(Timestamp moment);
// What is stuck, since when, why, and what to do. `group` is that of WatchOptions.
[[nodiscard]] std::string stall_text(const Stall& stall, std::optional<std::uint64_t> group);
// For a stall that has just ended.
[[nodiscard]] std::string end_text(const Stall& stall);
// For a start whose last process ended at this place. `is_avoided`: this one leaves the call out.
[[nodiscard]] std::string death_text(const Stall& place, bool is_avoided);
// For a reader of a state on disk that takes longer than WatchOptions::stall_after.
[[nodiscard]] std::string long_read_text();
// "synod", and the option that names the group.
[[nodiscard]] std::string command_for(std::optional<std::uint64_t> group);
// The command that voids the entry, in backquotes.
[[nodiscard]] std::string skip_command(RoundNum round, std::optional<std::uint64_t> group);
// The flags with which a server stops before the entry.
[[nodiscard]] std::string hold_flags(RoundNum round, std::optional<std::uint64_t> group);

}  // namespace synod::watch

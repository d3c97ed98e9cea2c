// Decides whether a history is linearizable: whether one list, to which each put adds its message
// at one moment between its start and its end, explains all answers.
#pragma once

#include <string>

#include "chat/harness/history.hpp"

namespace chat {

// The first reason why no such list exists; empty if one does.
[[nodiscard]] std::string find_violation(const History& history);
// Such as "3 puts, 3 gets, one log of 3".
[[nodiscard]] std::string summary_of(const History& history);

}  // namespace chat

// File: status_line.hpp
//
// Formats a node's status as lines of key=value for people and scripts. None contains a newline.
// docs/reference/command.md lists the keys. quote_text() (synod/text.hpp) writes the quoted values.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include <absl/status/status.h>

#include <synod/leader.hpp>
#include <synod/node_status.hpp>

namespace synod {

[[nodiscard]] std::string status_line(const NodeStatus& status);
// Parts of that line.
[[nodiscard]] std::string participation_line(const NodeStatus& status);
[[nodiscard]] std::string leader_line(const Leader& leader);
[[nodiscard]] std::string stall_line(const Stall& stall);
// The entry at which the node's state has failed or holds, with its first bytes.
[[nodiscard]] std::string failed_entry_line(const NodeStatus& status);
// Whether a node of the cluster with this name and identity (0: any) gave this status line.
[[nodiscard]] bool is_status_of(std::string_view line, const std::string& cluster, ClusterId id);

// Why a call failed. If the error is an AppendError, its kind comes first.
[[nodiscard]] std::string reason_line(const absl::Status& status);
// In UTC, such as 2026-01-31T12:00:00.000Z.
[[nodiscard]] std::string time_text(std::chrono::system_clock::time_point time);
// Replaces each control character with a space, and writes bytes that are not UTF-8 as \xNN.
[[nodiscard]] std::string one_line(std::string_view text);

}  // namespace synod

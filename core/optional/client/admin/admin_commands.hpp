// Runs the admin port's commands, or forwards them to the node's decorations.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/decoration.hpp>
#include <synod/detail/node_core.hpp>

namespace synod {

// From any thread. `done` gets one line that begins with ok, failed, unknown or error. While the
// node's thread is stuck, it gets that line inside this call.
void run_admin_command(const NodeCorePtr& core, const std::string& line,
                       absl::AnyInvocable<void(std::string)> done);

// Whether the watchdog finds the node's thread stuck.
[[nodiscard]] bool is_stuck(const NodeCore& core);
// Whether the command is of use even then.
[[nodiscard]] bool works_while_stuck(const std::string& line);

// Whether the command writes to a path that the line names, also after `group ID`.
[[nodiscard]] bool writes_where_it_is_told(const std::string& line);

// --- For a port with further commands ---

inline constexpr std::string_view kBackupForm = "backup DIRECTORY [stale]";

[[nodiscard]] std::vector<std::string> words_of_command(const std::string& typed);
// Whether the command is one of those that change nothing, and that scripts repeat without end.
[[nodiscard]] bool only_shows(const std::vector<std::string>& words);
// As run_admin_command().
void run_admin_words(const NodeCorePtr& core, std::vector<std::string> words,
                     absl::AnyInvocable<void(std::string)> done);
// Its result reaches `done` as a line. After InvalidArgument, that line shows the `forms`.
[[nodiscard]] Command command_of(std::vector<std::string> words,
                                 const std::vector<std::string_view>& forms,
                                 absl::AnyInvocable<void(std::string)> done);
// Reads a command of kBackupForm, and calls `write` inside this call if it makes sense.
using BackupWriter =
    absl::AnyInvocable<void(const std::string& directory, BackupOptions options, bool is_stale,
                            NodeCore::Done<absl::StatusOr<Backup>> done)>;
void run_backup_command(Command command, BackupWriter write);

}  // namespace synod

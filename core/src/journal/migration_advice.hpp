// What to tell a person whose directory was written by Synod 0.1.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include <absl/status/status.h>

namespace synod::journal_format {

inline constexpr std::uint64_t kVersionOf01 = 2;

// Requires: `header` begins with a sound header of a file, of any version.
[[nodiscard]] bool is_of_0_1(std::span<const std::byte> header);
// FailedPrecondition, with the command that migrates the directory. A journal does not know the
// path of its directory, so the command has a placeholder.
[[nodiscard]] absl::Status needs_migration();
// Puts the path into that command. Any other status stays as it is.
[[nodiscard]] absl::Status with_directory(absl::Status status, std::string_view directory);
// `path` as one word for a shell.
[[nodiscard]] std::string shell_word(std::string_view path);

}  // namespace synod::journal_format

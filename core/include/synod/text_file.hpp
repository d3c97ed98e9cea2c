// File: text_file.hpp
//
// Reads a small file that a person may have edited. See docs/reference/command.md.
#pragma once

#include <cstddef>
#include <string>

#include <absl/status/statusor.h>

namespace synod {

// The text, without a UTF-8 byte order mark at its start, and with "\n" for each "\r\n". It blocks,
// on a pipe until that is closed.
//
// Fails with kUnavailable if the system refuses, or if the file has more than `bytes_max` bytes,
// and with kInvalidArgument if it is not text in UTF-8. The message names the file and the cause.
[[nodiscard]] absl::StatusOr<std::string> read_text_file(const std::string& path,
                                                         std::size_t bytes_max = 1u << 20);

}  // namespace synod

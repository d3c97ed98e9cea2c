// The note that a node leaves when it stops with a violation.
#pragma once

#include <filesystem>

#include "journal/format.hpp"
#include "tools/shared/output.hpp"

namespace synod::journal_format {

// Returns whether `directory` has such a note.
inline bool print_violation(const std::filesystem::path& directory, tools::Output& output) {
  const std::filesystem::path note = directory / kViolationName;
  if (std::error_code ignored; !std::filesystem::exists(note, ignored)) return false;
  output.print_line(
      "This node's data contradicts that of another node, so it does not start. Read " +
      note.string() + ", and \"After a violation\" in docs/how-to/recover.md.");
  return true;
}

}  // namespace synod::journal_format

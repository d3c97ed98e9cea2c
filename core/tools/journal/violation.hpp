// The note that a node leaves when it stops with a violation.
#pragma once

#include <filesystem>
#include <iostream>

#include "journal/format.hpp"

namespace synod::journal_format {

// Returns whether `directory` has such a note.
inline bool print_violation(const std::filesystem::path& directory) {
  const std::filesystem::path note = directory / kViolationName;
  if (std::error_code ignored; !std::filesystem::exists(note, ignored)) return false;
  std::cout << "This node's data contradicts that of another node, so it does not start. Read "
            << note.string() << ", and \"After a violation\" in docs/how-to/recover.md.\n";
  return true;
}

}  // namespace synod::journal_format

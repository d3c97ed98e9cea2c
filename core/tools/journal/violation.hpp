// The note that a node leaves when it stops with a violation. A directory is retired with such a
// note too, because every release refuses to start beside it.
#pragma once

#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include <synod/storage.hpp>
#include <synod/text.hpp>

#include "journal/format.hpp"
#include "tools/shared/output.hpp"

namespace synod::journal_format {

// Empty if there is none.
inline std::string first_line_of_note(const std::filesystem::path& directory) {
  std::string line(8192, '\0');
  std::ifstream(directory / kViolationName).getline(line.data(), 8192);
  return line.substr(0, line.find('\0'));
}

// Returns whether `directory` has such a note.
inline bool print_violation(const std::filesystem::path& directory, tools::Output& output) {
  const std::filesystem::path note = directory / kViolationName;
  if (std::error_code ignored; !std::filesystem::exists(note, ignored)) return false;
  if (const std::string line = first_line_of_note(directory); line.starts_with(kRetiredNote)) {
    output.print_line(printable_text(line));
    return true;
  }
  output.print_line(
      "This node's data contradicts that of another node, so it does not start. Read " +
      note.string() + ", and \"After a violation\" in docs/how-to/recover.md.");
  return true;
}

}  // namespace synod::journal_format

// Detects copies of a journal: segments, or a mark, that are not in their original files.
//
// A restored backup is sound in itself, but lacks the votes that the node has cast since. It lies
// in new files, though, and the headers of segments and marks identify the original file. The mark
// needs this too: a tool may keep unchanged segments, and restore only the old mark. Snapshots do
// not: they hold only settled rounds, and the segments say which one is needed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>

#include "journal/format.hpp"

namespace synod::journal_format {

struct CopiedFile {
  std::string name;
  FileIdentity written;  // As its header says.
  FileIdentity found;
};

// Whether `found` is the file that a header names as `written`.
[[nodiscard]] bool is_original(const FileIdentity& written, const FileIdentity& found);

// Finds the files in `written` whose identity has changed. May call `done` before it returns if
// `written` is empty. `files` must outlive the operation.
void find_copies(FileSystem& files, const std::map<std::string, FileIdentity>& written,
                 absl::AnyInvocable<void(absl::StatusOr<std::vector<CopiedFile>>)> done);

// Tells the operator what the node found, and what to do if the copy is the latest.
[[nodiscard]] std::string explain_copy(const Owner& owner, const std::vector<CopiedFile>& copied);

}  // namespace synod::journal_format

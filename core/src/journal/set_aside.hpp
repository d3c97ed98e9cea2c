// Files that a start has set aside, because they are damaged or a copy: `damaged-<n>-<name>` and
// `copied-<n>-<name>`. Each start that sets something aside makes a set with a number of its own.
//
// The files are renamed one by one. As long as `<set>-incomplete` exists, the journal's files that
// are in place belong to the set as well: a start that finds it moves them there, too.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "journal/steps.hpp"

namespace synod::journal_format {

inline constexpr std::string_view kDamaged = "damaged";
inline constexpr std::string_view kCopied = "copied";

struct SetAside {
  std::string set;   // "copied-3"
  std::string name;  // What the file was called before.
};

// Whether the name is one of a segment, a snapshot or the mark.
[[nodiscard]] bool is_of_a_journal(std::string_view name);
// Empty unless a start has set the file aside.
[[nodiscard]] std::optional<SetAside> set_aside_as(std::string_view stored);
[[nodiscard]] std::string set_aside_name(std::string_view set, std::string_view name);

// The set that a start would make now.
[[nodiscard]] std::string next_set(std::string_view kind, const std::vector<std::string>& names);
// The set that does not have all of its files yet.
[[nodiscard]] std::optional<std::string> incomplete_set(const std::vector<std::string>& names);

[[nodiscard]] Step mark_incomplete(FileSystem& files, const std::string& set);
[[nodiscard]] Step mark_complete(FileSystem& files, const std::string& set);

}  // namespace synod::journal_format

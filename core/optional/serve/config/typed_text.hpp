// The slips in a path or a name that would start an empty node in the wrong folder or cluster.
// It needs only synod::base, so the tools use it in a build without synod::settings too.
#pragma once

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <string>
#include <string_view>
#include <system_error>

#include <synod/text.hpp>

namespace synod::typed_text {

[[nodiscard]] inline bool is_letter(char each) {
  return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z');
}

[[nodiscard]] inline bool begins_with_one_of(std::string_view text,
                                             std::initializer_list<std::string_view> starts) {
  return std::ranges::any_of(starts, [text](auto start) { return text.starts_with(start); });
}

[[nodiscard]] inline bool is_there(std::string_view path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

// Where `$NAME`, `${NAME}` or `$(NAME)` begins; npos if there is none.
[[nodiscard]] inline std::size_t find_variable(std::string_view text) {
  for (std::size_t at = 0; at + 1 < text.size(); ++at) {
    const char next = text[at + 1];
    if (text[at] == '$' && (next == '(' || next == '{' || is_letter(next))) return at;
  }
  return std::string_view::npos;
}

// What a shell would have removed or taken apart. Kubernetes, Docker's files of variables and
// scripts that quote twice pass it on.
[[nodiscard]] inline std::string flaw_at_the_ends(std::string_view text) {
  if (begins_with_one_of(text, {"\"", "'"}))
    return "begins with a quotation mark that no shell has removed";
  // These bytes begin U+2000 to U+203F, Unicode's dashes, quotation marks and spaces.
  if (text.starts_with("\xe2\x80")) return "begins with punctuation that is not ASCII";
  if (text.starts_with('=')) return "begins with a stray =";
  return trim_blanks(text) == text ? "" : "begins or ends with a blank";
}

// Why `name` is hardly what its author meant; empty if it may be.
[[nodiscard]] inline std::string flaw_in_name(std::string_view name) {
  if (name.contains("$(") || name.contains("${")) return "has a variable that nothing has replaced";
  return flaw_at_the_ends(name);
}

// The same for a path, with the remedy. A path that exists is meant: it may hold a node's data.
[[nodiscard]] inline std::string flaw_in_path(std::string_view path) {
  std::string flaw =
      path.starts_with('~') ? "begins with a ~ that no shell has replaced" : flaw_at_the_ends(path);
  const std::size_t variable = find_variable(path);
  if (flaw.empty() && variable != path.npos && !is_there(path.substr(0, path.find('/', variable))))
    flaw = "has a variable that nothing has replaced";
  if (flaw.empty() || is_there(path)) return {};
  return flaw + ": write the plain path, or create " + quote_text(path) + " if you mean that name";
}

}  // namespace synod::typed_text

// The slips in what people type that every parser of flags refuses. It needs only synod::base, so
// the tools use it in a build without synod::settings too.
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

// Such a word is no value of the flag before it, even if the program lacks a flag of that name.
[[nodiscard]] inline bool is_long_flag(std::string_view word) {
  return word.starts_with("--") && (word.size() == 2 || is_letter(word[2]));
}

// The complaint about `flag`, which is followed by the flag `next` instead of its value.
[[nodiscard]] inline std::string missing_value(const std::string& flag, const std::string& next) {
  return flag + " has no value, because " + next.substr(0, next.find('=')) +
         " follows it. If that is the value, join the two with =";
}

// Word processors and web pages turn the hyphens of a flag into these.
[[nodiscard]] inline bool begins_with_dash(std::string_view word) {
  return begins_with_one_of(word, {"\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2212"});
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
  if (begins_with_one_of(text, {"\"", "'", "\u2018", "\u2019", "\u201c", "\u201d", "\u201e"}))
    return "begins with a quotation mark that no shell has removed";
  if (text.starts_with('=')) return "begins with a stray =";
  if (begins_with_dash(text)) return "begins with a dash where a flag has two hyphens";
  return trim_blanks(text) == text ? "" : "begins or ends with a blank";
}

// Why `name` is hardly what its author meant; empty if it may be.
[[nodiscard]] inline std::string flaw_in_name(std::string_view name) {
  if (name.find("$(") != name.npos || name.find("${") != name.npos)
    return "has a variable that nothing has replaced";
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

// File: tokens.hpp
//
// The words of a statement, for what SQLite's authorizer does not tell.
#pragma once

#include <initializer_list>
#include <string_view>

namespace synod::detail {

// These ignore the case of `text`.
[[nodiscard]] bool is_word(std::string_view text, std::string_view word);
[[nodiscard]] bool is_among(std::string_view text, std::initializer_list<std::string_view> words);

// Removes and returns the first token. White space and comments give an empty one.
std::string_view take_token(std::string_view& sql);
// The same, but it skips these and semicolons. Empty at the end.
std::string_view take_word(std::string_view& sql);
[[nodiscard]] std::string_view unquoted(std::string_view token);

}  // namespace synod::detail

#include "tools/shared/flags.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <synod/text.hpp>

#include "serve/config/flag_parser.hpp"
#include "serve/config/typed_text.hpp"

namespace synod::tools {
namespace {

bool wants_path(const Flag& flag) {
  return std::ranges::any_of(std::array{"directory", "file", "path"},
                             [&flag](const char* word) { return flag.wants.contains(word); });
}

// Returns the mistake, or an empty text.
std::string read_value(const Flag& flag, const std::optional<std::string>& value) {
  if (flag.wants.empty())
    return value == "true" && flag.read({}) ? "" : flag.name + " takes no value";
  if (!value.has_value()) return flag.name + " needs " + flag.wants;
  if (const std::string flaw = wants_path(flag) ? typed_text::flaw_in_path(*value) : "";
      !flaw.empty())
    return flag.name + ' ' + flaw;
  if (!value->empty() && flag.read(*value)) return {};
  return flag.name + " needs " + flag.wants + ", not `" + *value + "`";
}

// Word processors and web pages turn the hyphens of a flag into a dash. Such a flag and its value
// must not count as operands, such as the names of two users.
std::string flaw_in_operands(const Words& operands, const Syntax& syntax) {
  Words seen;
  for (const std::string& word : operands) {
    if (word >= "\u2010" && word < "\u2016" && !typed_text::is_there(word))
      return quote_text(word) + ' ' + typed_text::flaw_at_the_ends(word);
    seen.push_back(word);
    if (syntax.ends_flags && syntax.ends_flags(seen)) break;
  }
  return {};
}

}  // namespace

Flag switch_flag(std::string name, bool& is_given) {
  return {std::move(name), "", [&is_given](std::string_view) {
            is_given = true;
            return true;
          }};
}

Flag text_flag(std::string name, std::string wants, std::string& text) {
  return {std::move(name), std::move(wants), [&text](std::string_view value) {
            text = value;
            return true;
          }};
}

CommandLine parse_flags(std::span<const std::string> words, const Syntax& syntax) {
  settings_detail::FlagParser parser;
  for (const Flag& flag : syntax.flags)
    parser.add({.flags = flag.name}, flag.wants.empty(), std::bind_front(read_value, flag));
  parser.allow_operands(syntax.ends_flags);
  auto parsed = parser.parse({words.begin(), words.end()});
  for (const std::string& word : words) {
    if (const std::string flaw = flaw_in_argument(word); !flaw.empty())
      return {std::move(parsed.operands), quote_text(word) + ' ' + flaw};
  }
  if (parsed.mistake.empty()) parsed.mistake = flaw_in_operands(parsed.operands, syntax);
  return {std::move(parsed.operands), std::move(parsed.mistake)};
}

bool asks_for_help(const Words& words) {
  return std::any_of(words.begin(), std::ranges::find(words, "--"),
                     [](const std::string& word) { return word == "--help" || word == "-h"; });
}

Words arguments_of(int count, const char* const* arguments) {
  return count > 1 ? Words(arguments + 1, arguments + count) : Words();
}

}  // namespace synod::tools

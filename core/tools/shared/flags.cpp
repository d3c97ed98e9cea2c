#include "tools/shared/flags.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <synod/text.hpp>

#include "serve/config/typed_text.hpp"

namespace synod::tools {
namespace {

// The flags that `name` may stand for. A whole name is never an abbreviation.
std::vector<const Flag*> flags_called(const std::string& name, const Syntax& syntax) {
  const bool may_be_short = syntax.has_abbreviations && name.size() > 2 && name.starts_with("--");
  std::vector<const Flag*> found;
  for (const Flag& flag : syntax.flags) {
    if (flag.name == name) return {&flag};
    if (may_be_short && flag.name.starts_with(name)) found.push_back(&flag);
  }
  return found;
}

std::string ambiguity(const std::string& name, const std::vector<const Flag*>& flags) {
  std::string text = name + " may mean ";
  for (const Flag* flag : flags) text.append(flag == flags[0] ? "" : " or ").append(flag->name);
  return text;
}

std::string take(std::span<const std::string>& words) {
  std::string first = words.front();
  words = words.subspan(1);
  return first;
}

bool is_flag(const std::string& word, const Syntax& syntax) {
  return typed_text::is_long_flag(word) || !flags_called(word, syntax).empty();
}

bool wants_path(const Flag& flag) {
  return std::ranges::any_of(std::array{"directory", "file", "path"}, [&flag](const char* word) {
    return flag.wants.find(word) != std::string::npos;
  });
}

// Returns the mistake, or an empty text.
std::string read_value(const Flag& flag, const std::string& value) {
  if (const std::string flaw = wants_path(flag) ? typed_text::flaw_in_path(value) : "";
      !flaw.empty())
    return flag.name + ' ' + flaw;
  if (!value.empty() && flag.read(value)) return {};
  return flag.name + " needs " + flag.wants + ", not `" + value + "`";
}

// Takes the value from `rest`, unless `word` has it. Returns the mistake, or an empty text.
std::string read_flag(const std::string& word, std::span<const std::string>& rest,
                      const Syntax& syntax) {
  const std::size_t equals = word.find('=');
  const bool has_value = equals != std::string::npos;
  const std::string name = word.substr(0, equals);
  const std::vector<const Flag*> found = flags_called(name, syntax);
  if (found.empty()) return "unknown flag " + name;
  if (found.size() > 1) return ambiguity(name, found);
  const Flag& flag = *found.front();
  if (flag.wants.empty()) {
    if (has_value) return flag.name + " takes no value";
    return flag.read({}) ? "" : flag.name + " cannot be used here";
  }
  if (!has_value && rest.empty()) return flag.name + " needs " + flag.wants;
  if (has_value) return read_value(flag, word.substr(equals + 1));
  if (is_flag(rest.front(), syntax)) return typed_text::missing_value(flag.name, rest.front());
  return read_value(flag, take(rest));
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
  CommandLine line;
  for (const std::string& word : words) {
    const std::string flaw = flaw_in_argument(word);
    if (line.mistake.empty() && !flaw.empty()) line.mistake = quote_text(word) + ' ' + flaw;
  }
  while (!words.empty()) {
    std::string word = take(words);
    if (word == "--") break;
    if (word.size() > 1 && word.front() == '-') {
      std::string mistake = read_flag(word, words, syntax);
      if (line.mistake.empty()) line.mistake = std::move(mistake);
      continue;
    }
    if (line.mistake.empty() && typed_text::begins_with_dash(word) && !typed_text::is_there(word))
      line.mistake = quote_text(word) + ' ' + typed_text::flaw_at_the_ends(word);
    line.operands.push_back(std::move(word));
    if (syntax.ends_flags && syntax.ends_flags(line.operands)) break;
  }
  line.operands.insert(line.operands.end(), words.begin(), words.end());
  return line;
}

bool asks_for_help(const Words& words) {
  return std::any_of(words.begin(), std::ranges::find(words, "--"),
                     [](const std::string& word) { return word == "--help" || word == "-h"; });
}

Words arguments_of(int count, const char* const* arguments) {
  return count > 1 ? Words(arguments + 1, arguments + count) : Words();
}

}  // namespace synod::tools

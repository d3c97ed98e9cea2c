#include "abbreviations.hpp"

#include <string_view>

#include <synod/text.hpp>

namespace calculator {
namespace {

// Empty unless exactly one of `flags` begins with `name`.
std::string_view only_flag_with(std::string_view name, std::string_view flags) {
  std::vector<std::string_view> found = synod::split_words(flags);
  std::erase_if(found, [name](std::string_view flag) { return !flag.starts_with(name); });
  return name.starts_with("--") && found.size() == 1 ? found.front() : std::string_view();
}

}  // namespace

std::vector<std::string> without_abbreviations(std::vector<std::string> arguments) {
  const std::string_view flags = arguments.front() == "node"
                                     ? "--id --cluster --data --clients --found-alone"
                                     : "--connect --timeout";
  for (std::size_t at = 1; at < arguments.size() && arguments[at] != "--"; ++at) {
    std::string& word = arguments[at];
    const std::string name = word.substr(0, word.find('='));
    const std::string_view flag = only_flag_with(name, flags);
    const bool has_value = name != word;
    const bool may_have_value = at + 1 < arguments.size() && !arguments[at + 1].starts_with('-');
    // With a value, this is another flag.
    if (flag.empty() || (name == "--found" && (has_value || may_have_value))) continue;
    word.replace(0, name.size(), flag);
    if (!has_value && flag != "--found-alone") ++at;
  }
  return arguments;
}

}  // namespace calculator

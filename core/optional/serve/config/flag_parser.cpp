#include "flag_parser.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iostream>
#include <span>
#include <utility>

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <CLI/CLI.hpp>

#include "typed_text.hpp"

namespace synod::settings_detail {
namespace {

// CLI11 takes the next word for the value of "--flag=", and takes "[a,b]" apart. A value that ends
// with this byte, which no argument of a process has, reaches its setting as it was typed.
constexpr char kSeal = '\0';

std::string unsealed(std::string value) {
  if (value.ends_with(kSeal)) value.pop_back();
  return value;
}

std::optional<bool> truth_in(const std::string& text) {
  const std::string word = absl::AsciiStrToLower(text);
  const auto is_word = [&word](const char* each) { return word == each; };
  if (std::ranges::any_of(std::array{"true", "yes", "on", "enable", "t", "y", "1"}, is_word))
    return true;
  if (std::ranges::any_of(std::array{"false", "no", "off", "disable", "f", "n", "0"}, is_word))
    return false;
  return std::nullopt;
}

// A flag that needs no value.
struct Switch {
  // Of several uses the last one counts, unless the flag counts them.
  void read() const {
    std::uint64_t times = 0;
    for (const std::string& text : option->results()) {
      const std::optional<bool> truth = truth_in(text);
      std::uint32_t more = 1;
      if (!truth.has_value() && !(counts && absl::SimpleAtoi(text, &more))) refuse(text);
      times = truth.value_or(true) ? times + more : 0;
      *given = {counts ? std::to_string(times) : times > 0 ? "true" : "false"};
    }
  }

  [[noreturn]] void refuse(const std::string& text) const {
    throw CLI::ValidationError(option->get_name() + " needs " +
                               (counts ? "a number" : "true or false") + ", not " +
                               quote_text(unsealed(text)));
  }

  const CLI::Option* option;
  bool counts;
  std::vector<std::string>* given;
};

}  // namespace

struct FlagParser::Parser {
  CLI::Option* add_switch(const Setting& setting, SettingType type,
                          std::vector<std::string>& given) {
    CLI::Option* const added = app.add_flag(setting.flags, setting.help)->take_all();
    switches.push_back({added, type == SettingType::kCount, &given});
    return added;
  }

  CLI::Option* add_value(const Setting& setting, SettingType type,
                         std::vector<std::string>& given) {
    const auto take = [&given](const CLI::results_t& values) {
      given.clear();
      for (const std::string& value : values) given.push_back(unsealed(value));
      return true;
    };
    // The file may give a setting that has a key.
    const bool has_key = !setting.key.empty();
    const std::string help = setting.help + (setting.is_required && has_key ? " (required)" : "");
    CLI::Option* const added = app.add_option(setting.flags, take, help);
    added->type_name(setting.value_name)->required(setting.is_required && !has_key);
    if (!setting.repeats && (type == SettingType::kList || setting.flags == "--config"))
      seem_to_add_up.push_back(added);
    return setting.repeats ? added->expected(1, -1)->allow_extra_args()->take_all()
                           : added->take_last();
  }

  [[nodiscard]] const CLI::Option* short_flag(char letter) const {
    return app.get_option_no_throw(std::string{'-', letter});
  }

  // Such as "--any", or "-vv" if the program has -v.
  [[nodiscard]] bool is_flag(const std::string& word) const {
    const auto is_known = [this](char letter) { return short_flag(letter) != nullptr; };
    return typed_text::is_long_flag(word) || (word.size() > 1 && word.starts_with('-') &&
                                              std::all_of(word.begin() + 1, word.end(), is_known));
  }

  // What a word that begins with a hyphen names; of "-vp", the flag -p.
  struct Use {
    const CLI::Option* option = nullptr;
    bool has_value = false;

    [[nodiscard]] bool takes_value() const {
      return option != nullptr && option->get_items_expected_max() > 0;
    }
  };

  [[nodiscard]] Use use_in(const std::string& word) const {
    const std::size_t equals = word.find('=');
    if (word.starts_with("--"))
      return {app.get_option_no_throw(word.substr(0, equals)), equals != std::string::npos};
    Use use;
    for (std::size_t at = 1; at < word.size() && !use.takes_value(); ++at)
      use = {short_flag(word[at]), at + 1 < word.size()};
    return use;
  }

  // `words` begin with a flag. Returns those after the flag and its values.
  [[nodiscard]] std::span<std::string> seal_values(std::span<std::string> words) const {
    std::string& word = words.front();
    words = words.subspan(1);
    const Use use = use_in(word);
    const bool seems_bare = word.ends_with('=') || word.ends_with("={}");
    if (use.option != nullptr && use.has_value && (use.takes_value() || seems_bare)) word += kSeal;
    if (!use.takes_value()) return words;
    if (!use.has_value && !words.empty()) {
      if (is_flag(words.front()))
        throw CLI::ValidationError(typed_text::missing_value(word, words.front()));
      words.front() += kSeal;
      words = words.subspan(1);
    }
    for (; use.option->get_allow_extra_args() && !words.empty(); words = words.subspan(1)) {
      if (begins_as_flag(words.front())) break;
      words.front() += kSeal;
    }
    return words;
  }

  // "-5" does not.
  [[nodiscard]] static bool begins_as_flag(const std::string& word) {
    return word.size() > 1 && word.starts_with('-') && !absl::ascii_isdigit(word[1]);
  }

  void seal(std::span<std::string> words) const {
    while (!words.empty() && words.front() != "--") {
      const bool is_operand = !begins_as_flag(words.front());
      if (is_operand && rest != nullptr) return;
      words = is_operand ? words.subspan(1) : seal_values(words);
    }
  }

  // CLI11 puts unknown options there too, before the other words.
  void take_rest() {
    *rest = app.remaining();
    if (rest->empty() || rest->front() == "-" || !rest->front().starts_with('-')) return;
    if (rest->front() != "--") throw CLI::ExtrasError(std::vector{rest->front()});
    rest->erase(rest->begin());
  }

  // It is no error, because a later flag may be meant to override that of a script.
  void warn_of_dropped_values() const {
    for (const CLI::Option* option : seem_to_add_up) {
      if (option->count() < 2) continue;
      std::cerr << app.get_name() + ": warning: " + option->get_name() +
                       " is given more than once, and only its last value counts\n";
    }
  }

  CLI::App app;
  std::string heading = "Options";
  std::vector<Switch> switches;
  std::vector<const CLI::Option*> seem_to_add_up;
  std::vector<std::string>* rest = nullptr;
};

FlagParser::FlagParser(std::string program, std::string description, std::string footer)
    : parser_(std::make_unique<Parser>()) {
  parser_->app.name(std::move(program))->description(std::move(description));
  parser_->app.footer(std::move(footer));
}

FlagParser::~FlagParser() = default;

void FlagParser::add(const Setting& setting, SettingType type, std::vector<std::string>& given) {
  const bool has_value = type != SettingType::kSwitch && type != SettingType::kCount;
  CLI::Option* const added = has_value ? parser_->add_value(setting, type, given)
                                       : parser_->add_switch(setting, type, given);
  added->group(parser_->heading);
  if (!setting.variable.empty()) added->envname(setting.variable);
}

void FlagParser::heading(std::string text) { parser_->heading = std::move(text); }

void FlagParser::rest(std::vector<std::string>& target) {
  parser_->app.prefix_command();
  parser_->rest = &target;
}

std::optional<std::string> FlagParser::parse(std::vector<std::string> arguments) {
  try {
    parser_->seal(arguments);
    std::ranges::reverse(arguments);  // As CLI11 wants them.
    parser_->app.parse(std::move(arguments));
    for (const Switch& each : parser_->switches) each.read();
    if (parser_->rest != nullptr) parser_->take_rest();
    parser_->warn_of_dropped_values();
  } catch (const CLI::CallForHelp&) {
    std::cout << parser_->app.help();
    return "";
  } catch (const CLI::ParseError& error) {
    return error.what();
  }
  return std::nullopt;
}

const std::string& FlagParser::program() const { return parser_->app.get_name(); }

}  // namespace synod::settings_detail

#include "flag_parser.hpp"

#include <algorithm>
#include <utility>

// The linker keeps one copy of each inline function. Under its own name, CLI11 would be the
// program's, which may be another release.
#define CLI synod_cli  // NOLINT(readability-identifier-naming): CLI11 chose this name.
#include <CLI/CLI.hpp>

namespace synod::settings_detail {
namespace {

// CLI11 takes the next word for the value of "--flag=", takes "[a,b]" apart, and takes "" and "{}"
// for no value. With this byte at its end, which no argument of a process has, a word stays whole.
constexpr char kSeal = '\0';

void seal(std::string& word) {
  if (word.empty() || std::string_view("=]}").contains(word.back())) word += kSeal;
}

bool looks_like_a_flag(const std::string& word) {
  return word.size() > 1 && word[0] == '-' && !std::string_view("0123456789.").contains(word[1]);
}

std::string unsealed(std::string word) {
  if (word.ends_with(kSeal)) word.pop_back();
  return word;
}

}  // namespace

struct FlagParser::Parser {
  void note(std::string mistake) {
    if (parsed.mistake.empty()) parsed.mistake = std::move(mistake);
  }

  // Reads flags up to the first operand or "--". Returns the unknown flags and the unread words.
  Words read_flags(Words words) {
    std::ranges::reverse(words);  // As CLI11 wants them.
    app.parse(std::move(words));
    return app.remaining();
  }

  void read_all(Words words) {
    while (!(words = read_flags(std::move(words))).empty()) {
      const std::string word = unsealed(words.front());
      words.erase(words.begin());
      if (word == "--") break;
      if (word.size() > 1 && word.starts_with('-')) {
        note("unknown flag " + word.substr(0, word.find('=')));
        continue;
      }
      parsed.operands.push_back(word);
      if (ends_flags && ends_flags(parsed.operands)) break;
    }
    for (const std::string& word : words) parsed.operands.push_back(unsealed(word));
  }

  CLI::App app;
  std::string heading = "Options";
  EndsFlags ends_flags;
  Parsed parsed;
};

FlagParser::FlagParser() : parser_(std::make_unique<Parser>()) { parser_->app.set_help_flag(); }

FlagParser::FlagParser(std::string program, std::string description, std::string footer)
    : parser_(std::make_unique<Parser>()) {
  parser_->app.name(std::move(program))->description(std::move(description));
  parser_->app.footer(std::move(footer));
}

FlagParser::~FlagParser() = default;

void FlagParser::add(const Setting& setting, bool is_switch, Reader read) {
  // CLI11 insists on a value for a flag that may also be an operand, and takes even the next flag.
  const bool is_operand = !setting.flags.starts_with('-');
  const auto take = [parser = parser_.get(), is_operand,
                     reader = std::move(read)](const Words& values) {
    for (const std::string& value : values) {
      const bool is_missing = value.empty() || (is_operand && looks_like_a_flag(value));
      parser->note(reader(is_missing ? std::nullopt : std::optional(unsealed(value))));
    }
    return true;
  };
  // The file may give a setting that has a key.
  const bool has_key = !setting.key.empty();
  const std::string help = setting.help + (setting.is_required && has_key ? " (required)" : "");
  CLI::Option* const added = parser_->app.add_option(setting.flags, take, help);
  if (is_switch) {
    added->expected(0);
  } else {
    // If a flag must have a value, CLI11 takes even the next flag for it.
    added->expected(added->get_positional() ? 1 : 0, setting.repeats ? -1 : 1);
    added->allow_extra_args(setting.repeats)->type_name(setting.value_name);
    added->required(setting.is_required && !has_key);
  }
  added->take_all()->trigger_on_parse()->group(parser_->heading);
  if (!setting.variable.empty()) added->envname(setting.variable);
}

void FlagParser::heading(std::string text) { parser_->heading = std::move(text); }

void FlagParser::allow_operands(EndsFlags ends_flags) {
  parser_->app.prefix_command();
  parser_->ends_flags = std::move(ends_flags);
}

FlagParser::Parsed FlagParser::parse(Words words) {
  std::ranges::for_each(words, seal);
  try {
    parser_->read_all(std::move(words));
  } catch (const CLI::CallForHelp&) {
    parser_->parsed.help = parser_->app.help();
  } catch (const CLI::ParseError& error) {
    parser_->note(error.what());
  }
  return std::exchange(parser_->parsed, {});
}

const std::string& FlagParser::program() const { return parser_->app.get_name(); }

}  // namespace synod::settings_detail

#include "flag_parser.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

#include <CLI/CLI.hpp>

namespace synod::settings_detail {

struct FlagParser::Parser {
  CLI::Option* add_switch(const Setting& setting, SettingType type,
                          std::vector<std::string>& given) {
    const auto take = [type, &given](std::int64_t times) {
      const std::string truth = times > 0 ? "true" : "false";
      given = {type == SettingType::kSwitch ? truth
                                            : std::to_string(std::max<std::int64_t>(times, 0))};
    };
    return app.add_flag_function(setting.flags, take, setting.help);
  }

  CLI::Option* add_value(const Setting& setting, std::vector<std::string>& given) {
    const auto take = [&given](const CLI::results_t& values) {
      given = values;
      return true;
    };
    // The file may give a setting that has a key.
    const bool has_key = !setting.key.empty();
    const std::string help = setting.help + (setting.is_required && has_key ? " (required)" : "");
    CLI::Option* const added = app.add_option(setting.flags, take, help);
    added->type_name(setting.value_name)->required(setting.is_required && !has_key);
    return setting.repeats ? added->expected(1, -1)->allow_extra_args()->take_all()
                           : added->take_last();
  }

  // CLI11 puts unknown options there too, before the other words.
  void take_rest() {
    *rest = app.remaining();
    if (rest->empty() || rest->front() == "-" || !rest->front().starts_with('-')) return;
    if (rest->front() != "--") throw CLI::ExtrasError(std::vector{rest->front()});
    rest->erase(rest->begin());
  }

  CLI::App app;
  std::string heading = "Options";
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
  CLI::Option* const added =
      has_value ? parser_->add_value(setting, given) : parser_->add_switch(setting, type, given);
  added->group(parser_->heading);
  if (!setting.variable.empty()) added->envname(setting.variable);
}

void FlagParser::heading(std::string text) { parser_->heading = std::move(text); }

void FlagParser::rest(std::vector<std::string>& target) {
  parser_->app.prefix_command();
  parser_->rest = &target;
}

std::optional<std::string> FlagParser::parse(std::vector<std::string> arguments) {
  std::ranges::reverse(arguments);  // As CLI11 wants them.
  try {
    parser_->app.parse(std::move(arguments));
    if (parser_->rest != nullptr) parser_->take_rest();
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

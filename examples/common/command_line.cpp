#include "common/command_line.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <iostream>
#include <utility>

#include <absl/strings/str_join.h>
#include <CLI/CLI.hpp>
#include <synod/text.hpp>

#include "common/exit_status.hpp"

namespace examples {
namespace {

template <class Number>
std::optional<Number> parse_within(std::string_view text, Number min, Number max) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && end == text.data() + text.size();
  return is_whole && number >= min && number <= max ? std::optional(number) : std::nullopt;
}

}  // namespace

std::optional<std::uint64_t> parse_number(std::string_view text, std::uint64_t min,
                                          std::uint64_t max) {
  return parse_within(text, min, max);
}

std::optional<double> parse_real(std::string_view text, double min, double max) {
  return parse_within(text, min, max);
}

struct CommandLine::Parser {
  CLI::Option* add(const Option& option, Reader reader) {
    const auto read = [option, reader = std::move(reader)](const CLI::results_t& values) {
      for (const std::string& value : values) {
        const std::string flaw = synod::flaw_in_argument(value);
        const std::string wanted = flaw.empty() ? reader(value) : flaw;
        if (wanted.empty()) continue;
        const std::string name = option.names.substr(option.names.rfind(',') + 1) +
                                 (option.variable.empty() ? "" : " (or " + option.variable + ")");
        if (!flaw.empty()) throw CLI::ValidationError("the value of " + name + " " + flaw);
        throw CLI::ValidationError(name + " needs " + wanted +
                                   (option.is_secret ? "" : ", not " + synod::quote_text(value)));
      }
      return true;
    };
    CLI::Option* const added = app.add_option(option.names, read, option.help);
    added->type_name(option.value)->required(option.is_required)->group(heading);
    return option.variable.empty() ? added : added->envname(option.variable);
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

CommandLine::CommandLine(std::string program, std::string description, std::string footer)
    : parser_(std::make_unique<Parser>()) {
  parser_->app.name(std::move(program))->description(std::move(description));
  parser_->app.footer(std::move(footer));
}

CommandLine::~CommandLine() = default;

void CommandLine::add(const Option& option, Reader reader) {
  parser_->add(option, std::move(reader))->take_last();
}

void CommandLine::text(const Option& option, std::string& target) {
  add(option, [&target](const std::string& value) {
    target = value;
    return value.empty() ? "a value" : "";
  });
}

void CommandLine::texts(const Option& option, std::vector<std::string>& target) {
  const auto append = [&target](const std::string& value) {
    target.push_back(value);
    return "";
  };
  parser_->add(option, append)->expected(1, -1)->allow_extra_args()->take_all();
}

void CommandLine::number(const Option& option, std::uint64_t& target, std::uint64_t min,
                         std::uint64_t max) {
  add(option, [&target, min, max](const std::string& value) -> std::string {
    const std::optional<std::uint64_t> number = parse_number(value, min, max);
    target = number.value_or(target);
    if (number.has_value()) return {};
    return "a number from " + std::to_string(min) + " to " + std::to_string(max);
  });
}

void CommandLine::milliseconds(const Option& option, synod::Duration& target) {
  add(option, [&target](const std::string& value) {
    const std::optional<std::uint64_t> number = parse_number(value, 1, 86'400'000);
    if (number.has_value()) target = std::chrono::milliseconds(*number);
    return number.has_value() ? "" : "a number of milliseconds from 1 to 86400000";
  });
}

void CommandLine::choice(Option option, std::string& target, std::vector<std::string> choices) {
  option.value = absl::StrJoin(choices, "|");
  add(option, [&target, choices = std::move(choices)](const std::string& value) {
    if (std::ranges::count(choices, value) == 0) return "one of " + absl::StrJoin(choices, ", ");
    target = value;
    return std::string();
  });
}

void CommandLine::flag(const std::string& names, const std::string& help, bool& target) {
  parser_->app
      .add_flag_callback(
          names, [&target] { target = true; }, help)
      ->group(parser_->heading);
}

void CommandLine::count(const std::string& names, const std::string& help, std::uint64_t& target) {
  const auto set = [&target](std::int64_t times) { target = std::max<std::int64_t>(times, 0); };
  parser_->app.add_flag_function(names, set, help)->group(parser_->heading);
}

void CommandLine::rest(std::vector<std::string>& target) {
  parser_->app.prefix_command();
  parser_->rest = &target;
}

void CommandLine::heading(std::string text) { parser_->heading = std::move(text); }

std::optional<int> CommandLine::parse(std::vector<std::string> arguments) {
  if (const std::string flaw = arguments.empty() ? "" : synod::flaw_in_argument(arguments.back());
      !flaw.empty()) {
    return refuse("the last argument " + flaw);
  }
  std::ranges::reverse(arguments);  // As CLI11 wants them.
  try {
    parser_->app.parse(std::move(arguments));
    if (parser_->rest != nullptr) parser_->take_rest();
  } catch (const CLI::CallForHelp&) {
    std::cout << parser_->app.help();
    return kFine;
  } catch (const CLI::ParseError& error) {
    return refuse(error.what());
  }
  return std::nullopt;
}

int CommandLine::refuse(const std::string& why) const {
  const std::string& program = parser_->app.get_name();
  std::cerr << program + ": " + why + "\nRun `" + program + " --help` for the options.\n";
  return kWrongUsage;
}

}  // namespace examples

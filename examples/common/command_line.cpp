#include "common/command_line.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <utility>

#include <absl/strings/str_join.h>

namespace examples {
namespace {

template <class Number>
std::optional<Number> parse_within(std::string_view text, Number min, Number max) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && end == text.data() + text.size();
  return is_whole && number >= min && number <= max ? std::optional(number) : std::nullopt;
}

synod::Setting setting_of(const Option& option) {
  return {.flags = option.names,
          .value_name = option.value,
          .help = option.help,
          .variable = option.variable,
          .is_required = option.is_required,
          .is_secret = option.is_secret};
}

}  // namespace

std::optional<std::uint64_t> parse_number(std::string_view text, std::uint64_t min,
                                          std::uint64_t max) {
  return parse_within(text, min, max);
}

std::optional<double> parse_real(std::string_view text, double min, double max) {
  return parse_within(text, min, max);
}

synod::SettingValue milliseconds_setting(synod::Duration& target) {
  const auto read = [&target](const std::string& value) {
    const std::optional<std::uint64_t> number = parse_number(value, 1, 86'400'000);
    if (number.has_value()) target = std::chrono::milliseconds(*number);
    return number.has_value() ? "" : "a number of milliseconds from 1 to 86400000";
  };
  return {synod::SettingType::kNumber, read,
          [&target] { return std::to_string(target / std::chrono::milliseconds(1)); }};
}

CommandLine::CommandLine(std::string program, std::string description, std::string footer)
    : Settings(std::move(program), std::move(description), std::move(footer)) {
  synod::start_log();
}

void CommandLine::add(const Option& option, Reader reader) {
  add(setting_of(option), synod::SettingValue{.read = std::move(reader)});
}

void CommandLine::text(const Option& option, std::string& target) {
  add(setting_of(option), synod::text_setting(target));
}

void CommandLine::texts(const Option& option, std::vector<std::string>& target) {
  const auto append = [&target](const std::string& value) {
    target.push_back(value);
    return "";
  };
  synod::Setting setting = setting_of(option);
  setting.repeats = true;
  add(setting, synod::SettingValue{.read = append});
}

void CommandLine::number(const Option& option, std::uint64_t& target, std::uint64_t min,
                         std::uint64_t max) {
  add(setting_of(option), synod::number_setting(target, min, max));
}

void CommandLine::milliseconds(const Option& option, synod::Duration& target) {
  add(setting_of(option), milliseconds_setting(target));
}

void CommandLine::choice(Option option, std::string& target, std::vector<std::string> choices) {
  option.value = absl::StrJoin(choices, "|");
  add(option, [&target, choices = std::move(choices)](const std::string& value) {
    if (!std::ranges::contains(choices, value)) return "one of " + absl::StrJoin(choices, ", ");
    target = value;
    return std::string();
  });
}

void CommandLine::flag(const std::string& names, const std::string& help, bool& target) {
  add({.flags = names, .help = help}, synod::switch_setting(target));
}

void CommandLine::count(const std::string& names, const std::string& help, std::uint64_t& target) {
  synod::SettingValue value = synod::number_setting(target);
  value.type = synod::SettingType::kCount;
  add({.flags = names, .help = help}, value);
}

}  // namespace examples

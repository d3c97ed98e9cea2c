#include <synod/settings.hpp>

#include <deque>
#include <filesystem>
#include <iostream>
#include <map>
#include <utility>

#include <absl/strings/match.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <synod/detail/check.hpp>
#include <synod/text.hpp>

#include "flag_parser.hpp"
#include "settings_file.hpp"
#include "typed_text.hpp"

namespace synod {
namespace settings_detail {

struct SettingRow {
  Setting setting;
  SettingValue value;
  std::string initial = {};                  // The value before anything was read.
  std::vector<std::string> flags = {};       // The values of its flags, or of its variable.
  std::optional<std::string> assigned = {};  // By --set.
  std::optional<std::string> in_file = {};   // As far as it has been read.

  [[nodiscard]] bool is_overridden() const { return !flags.empty() || assigned.has_value(); }
  [[nodiscard]] std::string flag() const {
    return setting.flags.substr(setting.flags.rfind(',') + 1);
  }

  [[nodiscard]] bool is_path() const {
    return typed_text::begins_with_one_of(setting.value_name, {"DIR", "FILE", "PATH", "SOCKET"});
  }

  // Returns the complaint, which begins with `name`; empty if the value is fine.
  [[nodiscard]] std::string read(const std::string& name, const std::string& text) const {
    if (const std::string flaw = is_path() ? typed_text::flaw_in_path(text) : ""; !flaw.empty())
      return absl::StrCat(name, " ", flaw);
    const std::string wanted =
        value.read(value.type == SettingType::kList ? absl::StrJoin(split_list(text), ",") : text);
    if (wanted.empty()) return {};
    return name + " needs " + wanted + (setting.is_secret ? "" : ", not " + quote_text(text));
  }

  // A shell turns ["a","b"] into [a,b]. The brackets of IPv6 stay.
  [[nodiscard]] std::string without_brackets(const std::string& text) const {
    const bool is_array = value.type == SettingType::kList && text.starts_with('[') &&
                          text.find(']') == text.size() - 1 && !text.contains("::");
    return is_array ? text.substr(1, text.size() - 2) : text;
  }

  // For a value that is not in TOML's quotes, within which any name is meant.
  [[nodiscard]] std::string read_bare(const std::string& name, const std::string& typed) const {
    const std::string text = without_brackets(typed);
    std::vector<std::string> names;
    if (value.type == SettingType::kList) names = split_list(text);
    if (setting.value_name == "NAME") names = {text};
    for (const std::string& each : names) {
      const std::string flaw = typed_text::flaw_in_name(each);
      if (flaw.empty() || setting.key.empty()) continue;
      return absl::StrCat(name, " ", flaw, ". If you mean that, set ", setting.key, " in a file");
    }
    return read(name, text);
  }

  // The value may be written as in the file.
  [[nodiscard]] std::string read_assigned(const std::string& text) const {
    const std::string name = "--set " + setting.key;
    const std::optional<std::string> meant = text_of_toml(text, value.type);
    if (!meant.has_value()) return read_bare(name, text);
    if (is_path() && typed_text::is_there(text))
      return name + ": " + quote_text(text) + " exists, with the quotes in its name: move it";
    return read(name, *meant);
  }

  [[nodiscard]] std::string read_flags() const {
    const std::string name =
        flag() + (setting.variable.empty() ? "" : " (or " + setting.variable + ")");
    const bool joins = value.type == SettingType::kList && !flags.empty();
    for (const std::string& text : joins ? std::vector{absl::StrJoin(flags, ",")} : flags) {
      if (const std::string flaw = flaw_in_argument(text); !flaw.empty())
        return absl::StrCat("the value of ", name, " ", flaw);
      if (std::string why = read_bare(name, text); !why.empty()) return why;
    }
    return {};
  }

  [[nodiscard]] std::string line() const {
    const std::string name = setting.key.substr(setting.key.rfind('.') + 1);
    const std::string shown = value.show();
    if (shown.empty()) return "# " + name + " is not set\n";
    return name + " = " + toml_text(value.type, setting.is_secret ? "not shown" : shown) + "\n";
  }
};

}  // namespace settings_detail

namespace {

using settings_detail::FileValue;
using settings_detail::FileValues;
using settings_detail::SettingRow;

std::optional<std::string> text_in(const FileValues& values, const std::string& key) {
  const auto found = values.find(key);
  return found == values.end() ? std::nullopt : std::optional(found->second.text);
}

// Of several uses the last one counts, unless the flag counts them. Returns what is wrong.
std::string take_switch(const std::string& flag, bool counts, const std::string& text,
                        std::vector<std::string>& given) {
  bool is_on = !absl::EqualsIgnoreCase(text, "off");
  std::uint32_t more = 1;
  if (is_on && !absl::EqualsIgnoreCase(text, "on") && !absl::SimpleAtob(text, &is_on) &&
      !(counts && absl::SimpleAtoi(text, &more)))
    return flag + " needs " + (counts ? "a number" : "true or false") + ", not " + quote_text(text);
  const std::uint64_t before = counts && !given.empty() ? std::stoull(given[0]) : 0;
  given = {counts ? std::to_string(is_on ? before + more : 0) : is_on ? "true" : "false"};
  return {};
}

}  // namespace

class Settings::Implementation {
 public:
  Implementation(std::string program, std::string description, std::string footer)
      : parser(std::move(program), std::move(description), std::move(footer)) {}

  void add(Setting setting, SettingValue value) {
    SYNOD_CHECK(value.read && (setting.key.empty() || value.show),
                "A setting needs its functions.");
    SYNOD_CHECK(setting.key.empty() || types_.emplace(setting.key, value.type).second,
                "Two settings have the same key.");
    SettingRow& row = rows_.emplace_back(SettingRow{std::move(setting), std::move(value)});
    if (!row.setting.flags.empty()) add_flag(row.setting, row.value.type, row.flags);
  }

  void allow_file() {
    add_flag(
        {.flags = "--config", .value_name = "FILE", .help = "Read settings from this TOML file"},
        SettingType::kText, path_);
    add_flag({.flags = "--set",
              .value_name = "KEY=VALUE",
              .help = "Override a setting of the file, such as tuning.quorum_timeout=2s",
              .repeats = true},
             SettingType::kText, assignments_);
    add_flag({.flags = "--check-config", .help = "Print all settings that apply, and exit"},
             SettingType::kSwitch, only_checks_);
  }

  [[nodiscard]] bool only_checks() const {
    return !only_checks_.empty() && only_checks_[0] == "true";
  }

  [[nodiscard]] SettingRow* find(const std::string& key) {
    const auto has_key = [&key](const SettingRow& row) { return row.setting.key == key; };
    const auto found = std::ranges::find_if(rows_, has_key);
    return key.empty() || found == rows_.end() ? nullptr : &*found;
  }

  // Returns what is wrong.
  [[nodiscard]] std::string read_all() {
    for (SettingRow& row : rows_) row.initial = row.value.show ? row.value.show() : "";
    for (const auto step : {&Implementation::read_file, &Implementation::read_assignments,
                            &Implementation::read_flags, &Implementation::find_missing,
                            &Implementation::run_checks}) {
      if (std::string why = (this->*step)(); !why.empty()) return why;
    }
    return {};
  }

  [[nodiscard]] std::string text() const {
    std::vector<std::string> order = {""};
    std::map<std::string, std::string> sections;
    for (const SettingRow& row : rows_) {
      const std::string& key = row.setting.key;
      if (key.empty() || (row.setting.applies && !row.setting.applies())) continue;
      const std::size_t dot = key.rfind('.');
      const std::string section = dot == std::string::npos ? "" : key.substr(0, dot);
      if (!std::ranges::contains(order, section)) order.push_back(section);
      sections[section] += row.line();
    }
    std::string all;
    for (const std::string& name : order)
      all += (name.empty() ? "" : "\n[" + name + "]\n") + sections[name];
    return all;
  }

  [[nodiscard]] absl::StatusOr<Reloaded> reload() {
    if (path_.empty()) return Reloaded();
    std::error_code error;
    // A pipe would block the caller, or be empty.
    if (const auto file = std::filesystem::status(path_[0], error);
        !error && !std::filesystem::is_regular_file(file))
      return absl::FailedPreconditionError(path_[0] + " is not a regular file");
    const absl::StatusOr<FileValues> values = settings_detail::read_settings_file(path_[0], types_);
    if (!values.ok()) return values.status();
    Reloaded found;
    for (const SettingRow& row : rows_) {
      const std::optional<std::string> text = text_in(*values, row.setting.key);
      if (text == row.in_file || row.is_overridden()) continue;
      const bool stays_set = row.setting.reload == Reload::kWhileSet && !row.value.show().empty() &&
                             (text.has_value() || !row.initial.empty());
      const bool reloads = row.setting.reload == Reload::kAlways || stays_set;
      (reloads ? found.changed : found.need_restart).push_back(row.setting.key);
    }
    const std::string why = change(found.changed, *values);
    if (!why.empty()) return absl::InvalidArgumentError(why);
    return found;
  }

  settings_detail::FlagParser parser;
  std::vector<Check> checks;
  std::vector<std::string>* rest = nullptr;

 private:
  // The parser puts the flag's values into `given`, which must stay where it is.
  void add_flag(const Setting& setting, SettingType type, std::vector<std::string>& given) {
    const bool is_switch = type == SettingType::kSwitch || type == SettingType::kCount;
    const std::string flag = setting.flags.substr(setting.flags.rfind(',') + 1);
    const auto take = [=, this, &given, repeats = setting.repeats, implied = setting.implied](
                          const std::optional<std::string>& text) -> std::string {
      if (!text.has_value())
        return flag + " has no value. If that begins with a hyphen, join the two with =";
      if (is_switch) return take_switch(flag, type == SettingType::kCount, *text, given);
      // It is no error, because a later flag may be meant to override that of a script.
      if (!repeats && !given.empty() && (type == SettingType::kList || &given == &path_)) {
        std::cerr << parser.program() + ": warning: " + flag +
                         " is given more than once, and only its last value counts\n";
      }
      if (!repeats) given.clear();
      // The parser reads a flag that stands alone as "true".
      given.push_back(!implied.empty() && *text == "true" ? implied : *text);
      return {};
    };
    parser.add(setting, is_switch || !setting.implied.empty(), take);
  }

  // A value that a flag overrides is read too, so that a mistake in it shows now.
  std::string read_file() {
    if (path_.empty()) return {};
    if (path_[0].empty()) return "--config needs a file";
    const absl::StatusOr<FileValues> values = settings_detail::read_settings_file(path_[0], types_);
    if (!values.ok()) return std::string(values.status().message());
    for (SettingRow& row : rows_) {
      row.in_file = text_in(*values, row.setting.key);
      if (!row.in_file.has_value()) continue;
      const std::string name = values->at(row.setting.key).place + ": " + row.setting.key;
      if (std::string why = row.read(name, *row.in_file); !why.empty()) return why;
    }
    return {};
  }

  std::string read_assignments() {
    for (const std::string& assignment : assignments_) {
      const std::size_t equals = assignment.find('=');
      if (equals == std::string::npos) return "--set needs KEY=VALUE";
      if (const std::string flaw = flaw_in_argument(assignment); !flaw.empty())
        return "--set " + flaw;
      const std::string key(trim_blanks(std::string_view(assignment).substr(0, equals)));
      SettingRow* const row = find(key);
      if (row == nullptr) return "--set: " + settings_detail::unknown_key(key, types_);
      row->assigned = trim_blanks(std::string_view(assignment).substr(equals + 1));
    }
    for (const SettingRow& row : rows_) {
      if (!row.assigned.has_value()) continue;
      if (std::string why = row.read_assigned(*row.assigned); !why.empty()) return why;
    }
    return {};
  }

  std::string read_flags() {
    for (const SettingRow& row : rows_) {
      if (std::string why = row.read_flags(); !why.empty()) return why;
    }
    return {};
  }

  std::string find_missing() {
    for (const SettingRow& row : rows_) {
      const Setting& setting = row.setting;
      if (!setting.is_required || setting.key.empty() || !row.value.show().empty()) continue;
      const std::string in_file = setting.key + " in the configuration file";
      return setting.flags.empty() ? in_file + " is required"
                                   : row.flag() + " is required, or " + in_file;
    }
    return {};
  }

  std::string run_checks() {
    for (const Check& check : checks) {
      if (std::string why = check(); !why.empty()) return why;
    }
    return {};
  }

  // Changes all of `keys`, or none. Returns what is wrong.
  std::string change(const std::vector<std::string>& keys, const FileValues& values) {
    std::vector<std::pair<SettingRow*, std::string>> before;
    std::string why;
    for (const std::string& key : keys) {
      SettingRow* const row = find(key);
      before.emplace_back(row, row->value.show());
      const auto found = values.find(key);
      const FileValue next =
          found != values.end() ? found->second : FileValue{row->initial, path_[0]};
      if (why.empty()) why = row->read(next.place + ": " + key, next.text);
    }
    if (why.empty()) why = run_checks();
    for (const auto& [row, text] : before) {
      if (why.empty()) row->in_file = text_in(values, row->setting.key);
      if (!why.empty()) (void)row->value.read(text);
    }
    return why;
  }

  std::deque<SettingRow> rows_;  // The parser refers to them.
  settings_detail::KeyTypes types_;
  std::vector<std::string> path_;  // At most one.
  std::vector<std::string> assignments_;
  std::vector<std::string> only_checks_;
};

Settings::Settings(std::string program, std::string description, std::string footer)
    : implementation_(std::make_unique<Implementation>(std::move(program), std::move(description),
                                                       std::move(footer))) {}

Settings::~Settings() = default;

void Settings::add(Setting setting, SettingValue value) {
  implementation_->add(std::move(setting), std::move(value));
}
void Settings::add_check(Check check) { implementation_->checks.push_back(std::move(check)); }
void Settings::heading(std::string text) { implementation_->parser.heading(std::move(text)); }
void Settings::allow_file() { implementation_->allow_file(); }

void Settings::rest(std::vector<std::string>& target) {
  implementation_->parser.allow_operands([](const auto& /*operands*/) { return true; });
  implementation_->rest = &target;
}

std::optional<int> Settings::parse(std::vector<std::string> arguments) {
  const std::string flaw = arguments.empty() ? "" : flaw_in_argument(arguments.back());
  if (!flaw.empty()) return refuse("the last argument " + flaw);
  auto [operands, mistake, help] = implementation_->parser.parse(std::move(arguments));
  if (!mistake.empty()) return refuse(mistake);
  if (!help.empty()) {
    std::cout << help;
    return 0;
  }
  if (implementation_->rest != nullptr) *implementation_->rest = std::move(operands);
  const std::string why = implementation_->read_all();
  return why.empty() ? std::nullopt : std::optional(refuse(why));
}

int Settings::refuse(const std::string& why) const {
  const std::string& program = implementation_->parser.program();
  std::cerr << program + ": " + printable_text(why) + "\nRun `" + program +
                   " --help` for the options.\n";
  return kWrongSettings;
}

std::string Settings::set(const std::string& key, const std::string& value) {
  const SettingRow* const row = implementation_->find(key);
  return row != nullptr ? row->value.read(value) : "a program that has the setting " + key;
}

std::string Settings::get(const std::string& key) const {
  const SettingRow* const row = implementation_->find(key);
  return row != nullptr ? row->value.show() : "";
}

bool Settings::is_given(const std::string& key) const {
  const SettingRow* const row = implementation_->find(key);
  return row != nullptr && (row->is_overridden() || row->in_file.has_value());
}

bool Settings::only_checks() const { return implementation_->only_checks(); }
std::string Settings::text() const { return implementation_->text(); }
absl::StatusOr<Reloaded> Settings::reload() { return implementation_->reload(); }

}  // namespace synod

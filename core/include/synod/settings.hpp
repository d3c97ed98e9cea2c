// File: settings.hpp
//
// One table of a program's settings serves its flags, its help, its TOML file and the output of
// --check-config. Link synod::settings.
//
//   synod::Settings settings("shop", "Sells things.");
//   settings.add({.key = "shop.pause", .flags = "--pause", .value_name = "TIME", .help = "…"},
//                synod::time_setting(pause));
//   settings.allow_file();
//   if (const std::optional<int> status = settings.parse(arguments)) return *status;
//
// A server gets its table from synod/config.hpp. See docs/how-to/deploy.md.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/types.hpp>

namespace synod {

// The exit status after wrong flags or a wrong configuration file.
inline constexpr int kWrongSettings = 2;

// How a value is written.
enum class SettingType : std::uint8_t {
  kText,    // A string in the file.
  kNumber,  // An integer in the file, or a string if it has a unit.
  kSwitch,  // A flag without a value; true or false in the file.
  kCount,   // A flag that counts: -vv gives 2.
  kList,    // Items with commas between them; an array in the file.
};

// Connects a setting with a variable, which must outlive the table.
struct SettingValue {
  SettingType type = SettingType::kText;  // How it is written.
  // Takes the value, and returns what it should have been, such as "a port"; empty if it is fine.
  // A switch gets "true" or "false". A list gets its items without blanks, with commas between.
  std::function<std::string(const std::string& value)> read = nullptr;
  // The present value, as `read` takes it; empty if it is not set. Required with a key.
  std::function<std::string()> show = nullptr;
};

// When Settings::reload() takes a new value.
enum class Reload : std::uint8_t {
  kNever,     // It needs a restart.
  kAlways,    // If the key has left the file, the default returns.
  kWhileSet,  // Only setting it for the first time, and removing it, need a restart.
};

// One row of the table. If `value_name` begins with DIR, FILE, PATH or SOCKET, the value is a path.
// Unless that exists, it is refused with what only a shell would replace: a ~, quotes, a variable.
struct Setting {
  std::string key = {};         // In the file, such as "log.level". Empty: it is only a flag.
  std::string flags = {};       // Such as "-i,--id", or "FILE" for a positional one. May be empty.
  std::string value_name = {};  // What the help calls the value.
  std::string help = {};        // One line, for a flag.
  std::string variable = {};    // The environment variable that applies if the flag is not given.
  bool is_required = false;     // Unless the variable already has a value.
  bool is_secret = false;       // No error and no output shows the value.
  // A repeated flag adds to a list, or is read once for each text. Otherwise the last one counts.
  bool repeats = false;
  Reload reload = Reload::kNever;  // Whether a running program can take a new value.
  // Not null, and false: the setting has no effect with the others, so text() omits it.
  std::function<bool()> applies = nullptr;
  // Not empty: the flag alone stands for this value, and takes any other only after a =.
  std::string implied = {};
};

// What a reload has found, by key.
struct Reloaded {
  std::vector<std::string> changed;       // The new values apply.
  std::vector<std::string> need_restart;  // The file differs from what applies.
  SYNOD_PRINTED(changed, need_restart);
};

// A flag or its environment variable overrides --set, which overrides the file, which overrides the
// value that the variable had. Use it on one thread.
class Settings {
 public:
  // Why the values do not fit together; empty if they do.
  using Check = std::function<std::string()>;

  // `description` begins the help, and `footer` ends it.
  Settings(std::string program, std::string description, std::string footer = {});
  ~Settings();
  Settings(const Settings&) = delete;
  Settings& operator=(const Settings&) = delete;

  // Within the file, and within the flags, the settings are read in the order of these calls.
  // Requires: the key and the flags are new.
  void add(Setting setting, SettingValue value);
  // Runs after each reading of the values, in the order of these calls.
  void add_check(Check check);
  // The help lists the following flags under this heading.
  void heading(std::string text);
  // Takes the first word that is no option and all words after it, even those like "-5" or "-inf".
  void rest(std::vector<std::string>& target);
  // Adds the flags --config, --set and --check-config.
  void allow_file();

  // Reads the values. `arguments` do not include the program's name. Returns the exit status if the
  // program is to end now: it has then printed the help, or what is wrong. Call it once.
  [[nodiscard]] std::optional<int> parse(std::vector<std::string> arguments);
  // Prints what is wrong with the settings, and returns kWrongSettings.
  [[nodiscard]] int refuse(const std::string& why) const;
  // Reads a value as if it were in the file, for a flag that stands for other settings. Returns
  // what the value should have been; empty if it is fine.
  [[nodiscard]] std::string set(const std::string& key, const std::string& value);
  // The present value of a key, as set() takes it; empty if there is none.
  [[nodiscard]] std::string get(const std::string& key) const;
  // Whether the file, --set, a flag or a variable gave this key a value.
  [[nodiscard]] bool is_given(const std::string& key) const;
  // Whether --check-config was given. The program should then print text(), and end.
  [[nodiscard]] bool only_checks() const;
  // The values that apply, as a TOML file.
  [[nodiscard]] std::string text() const;
  // Reads the file again. After an error, all values are as before.
  [[nodiscard]] absl::StatusOr<Reloaded> reload();

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

// Any text but an empty one, which may come from a shell variable that is not set.
[[nodiscard]] SettingValue text_setting(std::string& target);
// True or false.
[[nodiscard]] SettingValue switch_setting(bool& target);
// "host:port", "[::1]:port" or ":port".
[[nodiscard]] SettingValue address_setting(std::string& target);
// Such as "500ms" or "1h30m", from `min` to a year. It also takes "never" for Duration::max(), if
// that is the value of `target` now.
[[nodiscard]] SettingValue time_setting(Duration& target, Duration min = Duration::zero());

namespace settings_detail {
// A variable of any integer or enumeration type.
struct Number {
  std::function<std::uint64_t()> get;      // Reads it.
  std::function<void(std::uint64_t)> set;  // Writes it.
};
// Refers to `target`.
template <class Value>
Number number_in(Value& target) {
  return {[&target] { return static_cast<std::uint64_t>(target); },
          [&target](std::uint64_t number) { target = static_cast<Value>(number); }};
}
// For number_setting() and bytes_setting().
SettingValue number(Number target, std::uint64_t min, std::uint64_t max, bool is_bytes);
// For choice_setting().
SettingValue choice(Number target, std::vector<std::string> names);
}  // namespace settings_detail

// A whole number in a range.
template <class Unsigned>
[[nodiscard]] SettingValue number_setting(Unsigned& target, std::uint64_t min = 0,
                                          std::uint64_t max = UINT64_MAX) {
  max = std::min<std::uint64_t>(max, std::numeric_limits<Unsigned>::max());
  return settings_detail::number(settings_detail::number_in(target), min, max, false);
}
// A number of bytes, which may have the unit KiB, MiB or GiB.
template <class Unsigned>
[[nodiscard]] SettingValue bytes_setting(Unsigned& target, std::uint64_t min = 0) {
  return settings_detail::number(settings_detail::number_in(target), min,
                                 std::numeric_limits<Unsigned>::max(), true);
}
// `names` are those of the enumerators 0, 1, 2, ….
template <class Enum>
[[nodiscard]] SettingValue choice_setting(Enum& target, const std::vector<std::string>& names) {
  return settings_detail::choice(settings_detail::number_in(target), names);
}

// Lets spdlog format the log of the process (synod/log.hpp), as text and from the level kInfo on.
void start_log();
// Adds `log.level` and `log.format`, with their flags. They take effect as soon as they are read.
void add_log_settings(Settings& settings);

SYNOD_PRINTS_NAMES(SettingType);
SYNOD_PRINTS_NAMES(Reload);

}  // namespace synod

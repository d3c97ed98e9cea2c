// Reads a program's arguments into its variables: short forms of the rows of synod::Settings.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <synod/settings.hpp>
#include <synod/types.hpp>

namespace examples {

// An option, or a positional argument if its name has no dash.
struct Option {
  std::string names;  // Such as "-i,--id", or "CONFIG".
  std::string value;  // What the help calls its value, such as "FILE".
  std::string help;
  std::string variable = {};  // The environment variable that applies if the option is not given.
  bool is_required = false;
  bool is_secret = false;  // An error does not repeat the value.
};

// The variables must outlive parse(). They keep their values unless an argument sets them.
class CommandLine : public synod::Settings {
 public:
  // `description` begins the help, and `footer` ends it. It also starts the log.
  CommandLine(std::string program, std::string description, std::string footer = {});

  // Takes the value, and returns what it should have been, such as "a port"; empty if it is fine.
  using Reader = std::function<std::string(const std::string& value)>;
  void add(const Option& option, Reader reader);
  using Settings::add;

  void text(const Option& option, std::string& target);
  // The option can be repeated.
  void texts(const Option& option, std::vector<std::string>& target);
  void number(const Option& option, std::uint64_t& target, std::uint64_t min, std::uint64_t max);
  // A whole number of milliseconds, from one to a day.
  void milliseconds(const Option& option, synod::Duration& target);
  // The help shows the choices as the option's value.
  void choice(Option option, std::string& target, std::vector<std::string> choices);
  void flag(const std::string& names, const std::string& help, bool& target);
  // Counts a flag: -vv gives 2.
  void count(const std::string& names, const std::string& help, std::uint64_t& target);
};

// A whole number of milliseconds, from one to a day.
[[nodiscard]] synod::SettingValue milliseconds_setting(synod::Duration& target);

// Nothing unless all of `text` is a number in the range.
[[nodiscard]] std::optional<std::uint64_t> parse_number(std::string_view text, std::uint64_t min,
                                                        std::uint64_t max);
[[nodiscard]] std::optional<double> parse_real(std::string_view text, double min, double max);

}  // namespace examples

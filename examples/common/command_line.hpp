// Reads a program's arguments into its variables. CLI11 does the work. This class keeps its large
// header out of the programs, and gives all of them the same help and the same exit statuses.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
class CommandLine {
 public:
  // `description` begins the help, and `footer` ends it.
  CommandLine(std::string program, std::string description, std::string footer = {});
  ~CommandLine();

  // Takes the value, and returns what it should have been, such as "a port"; empty if it is fine.
  using Reader = std::function<std::string(const std::string& value)>;
  void add(const Option& option, Reader reader);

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
  // Takes the first word that is no option and all words after it, even those like "-5" or "-inf".
  void rest(std::vector<std::string>& target);
  // The help lists the following options under this heading.
  void heading(std::string text);

  // Returns the exit status if the program is to end now. It has then printed the help, or what is
  // wrong. `arguments` do not include the program's name.
  [[nodiscard]] std::optional<int> parse(std::vector<std::string> arguments);
  // Prints what is wrong with the arguments, and returns the exit status.
  [[nodiscard]] int refuse(const std::string& why) const;

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

// Nothing unless all of `text` is a number in the range.
[[nodiscard]] std::optional<std::uint64_t> parse_number(std::string_view text, std::uint64_t min,
                                                        std::uint64_t max);
[[nodiscard]] std::optional<double> parse_real(std::string_view text, double min, double max);

}  // namespace examples

// Splits a program's arguments by flag. CLI11 does the work, and only this source has its header.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/settings.hpp>

namespace synod::settings_detail {

class FlagParser {
 public:
  FlagParser(std::string program, std::string description, std::string footer);
  ~FlagParser();

  // parse() puts the flag's values into `given`, which must stay where it is.
  void add(const Setting& setting, SettingType type, std::vector<std::string>& given);
  void heading(std::string text);
  void rest(std::vector<std::string>& target);

  // Returns what is wrong, which is empty if it has printed the help; nothing if all is well.
  [[nodiscard]] std::optional<std::string> parse(std::vector<std::string> arguments);
  [[nodiscard]] const std::string& program() const;

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

}  // namespace synod::settings_detail

// Splits a program's arguments by flag, for synod::Settings and for the tools. CLI11 does the work,
// and only this source has its header.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/settings.hpp>

namespace synod::settings_detail {

class FlagParser {
 public:
  using Words = std::vector<std::string>;
  // Called at each use of a flag, in order. A switch without a value gets "true", and another flag
  // nothing. Returns what is wrong; empty if all is well.
  using Reader = std::function<std::string(const std::optional<std::string>& value)>;
  // Asked after each operand. If it says yes, all later words are operands too.
  using EndsFlags = std::function<bool(const Words& operands)>;

  struct Parsed {
    Words operands;
    std::string mistake;  // One of them. The flags after it have been read too.
    std::string help;     // Not empty if --help was given.
  };

  // Without --help.
  FlagParser();
  FlagParser(std::string program, std::string description, std::string footer);
  ~FlagParser();

  void add(const Setting& setting, bool is_switch, Reader read);
  void heading(std::string text);
  // Without this call, a word that no positional setting takes is a mistake.
  void allow_operands(EndsFlags ends_flags);

  [[nodiscard]] Parsed parse(Words words);
  [[nodiscard]] const std::string& program() const;

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

}  // namespace synod::settings_detail

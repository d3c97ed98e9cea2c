// The settings that choose a server's decorations and their options.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <synod/decorations/recommended.hpp>
#include <synod/settings.hpp>

namespace synod::config_detail {

// The program's own list is the default, with the options that its decorations have.
class DecorationSettings {
 public:
  // Both arguments must outlive this object, which must not move.
  DecorationSettings(Settings& settings, DecorationList& list);

  // Changes the list. Returns why the settings do not fit together. Call it once.
  [[nodiscard]] std::string finish();

 private:
  template <class T>
  class Section;

  void add_catching_up();
  void add_leadership();
  void add_upkeep();
  [[nodiscard]] std::string choose();
  [[nodiscard]] bool has(const std::string& name) const;

  Settings& settings_;
  DecorationList& list_;
  DecorationChoice choice_;
  std::vector<std::pair<std::string, std::string>> keys_;  // Each with its decoration's name.
  std::vector<std::function<void()>> option_setters_;
};

}  // namespace synod::config_detail

// The settings that say which member of which cluster a server is.
#pragma once

#include <string>

#include <synod/serve.hpp>
#include <synod/settings.hpp>

#include "by_node.hpp"

namespace synod::config_detail {

class MemberSettings {
 public:
  // Both arguments must outlive this object, which must not move.
  MemberSettings(Settings& settings, ServeOptions& options);

  // Puts the members into the options. Returns why the settings do not fit together.
  [[nodiscard]] std::string finish();

 private:
  [[nodiscard]] SettingValue addresses_setting(ByNode& target) const;
  void add_members(Settings& settings);
  void add_places(Settings& settings);

  ServeOptions& options_;
  ByNode members_;
  ByNode roles_;
  ByNode weights_;
  ByNode peers_;
  bool joins_ = false;
};

}  // namespace synod::config_detail

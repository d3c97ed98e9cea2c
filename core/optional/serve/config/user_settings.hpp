// The list of a server's users.
#pragma once

#include <memory>

#include <synod/settings.hpp>
#include <synod/users.hpp>

namespace synod::config_detail {

// Reads "ann,bob:read,carl:HASH". `users` is null while it is not set.
[[nodiscard]] SettingValue users_setting(std::shared_ptr<const Users>& users);

}  // namespace synod::config_detail

#include "user_settings.hpp"

#include <string>
#include <utility>
#include <vector>

#include <absl/strings/str_join.h>

#include <synod/text.hpp>

namespace synod::config_detail {
namespace {

constexpr std::size_t kHashDigits = 64;

bool is_hash(const std::string& text) {
  return text.size() == kHashDigits && text.find_first_not_of("0123456789abcdef") == text.npos;
}

// Returns false unless `text` is a new name, then perhaps ":read" or ":admin", then any hashes.
bool add_user(const std::string& text, Users& users) {
  const std::vector<std::string> parts = split_list(text, ':');
  // A name with a space, or with the length of a hash, is a slip in the list.
  if (parts.empty() || split_words(parts[0]).size() != 1 || parts[0].size() == kHashDigits)
    return false;
  const bool only_reads = parts.size() > 1 && parts[1] == "read";
  const bool is_admin = parts.size() > 1 && parts[1] == "admin";
  const std::vector<std::string> hashes(parts.begin() + (only_reads || is_admin ? 2 : 1),
                                        parts.end());
  const Access access = only_reads ? Access::kRead : is_admin ? Access::kAdmin : Access::kReadWrite;
  return std::ranges::all_of(hashes, is_hash) && users.try_emplace(parts[0], access, hashes).second;
}

std::string users_text(const Users& users) {
  std::vector<std::string> items;
  for (const auto& [name, user] : users) {
    std::string& item = items.emplace_back(name);
    if (user.access == Access::kRead) item += ":read";
    if (user.access == Access::kAdmin) item += ":admin";
    for (const std::string& hash : user.password_hashes) item += ":" + hash;
  }
  return absl::StrJoin(items, ",");
}

}  // namespace

SettingValue users_setting(std::shared_ptr<const Users>& users) {
  const auto read = [&users](const std::string& list) {
    Users listed;
    const auto add = [&listed](const std::string& item) { return add_user(item, listed); };
    if (!std::ranges::all_of(split_list(list), add) || listed.empty()) {
      return "a list like ann:admin,bob:read,carl:HASH, with each name once, and the 64 lower-case "
             "digits that "
             "`synod password` prints";
    }
    users = std::make_shared<const Users>(std::move(listed));
    return "";
  };
  return {SettingType::kList, read, [&users] { return users ? users_text(*users) : ""; }};
}

}  // namespace synod::config_detail

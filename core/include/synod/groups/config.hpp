// File: config.hpp
//
// Gives a server of many groups the flags and the file of synod/config.hpp, and a few more. Link
// synod::groups_config.
//
//   int main(int count, char** words) {
//     return groups::serve(count, words, {.kinds = {groups::kind<Counter>("counter")}});
//   }
//
// See docs/how-to/groups.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <synod/config.hpp>
#include <synod/groups/serve.hpp>

namespace synod::groups {

// Fills GroupServeOptions from flags and a file.
class GroupServerConfig {
 public:
  // As that of ServerConfig.
  GroupServerConfig(Settings& settings, GroupServeOptions defaults, ServerParts parts = {});
  GroupServerConfig(const GroupServerConfig&) = delete;
  GroupServerConfig& operator=(const GroupServerConfig&) = delete;

  // As ServerConfig::read().
  [[nodiscard]] std::optional<int> read(std::vector<std::string> arguments);
  // They are complete after read(). The program may change them before it calls serve().
  [[nodiscard]] GroupServeOptions& options() { return options_; }
  // For the users, reloads and the program's own metrics. Do not use its options().
  [[nodiscard]] ServerConfig& server() { return server_; }

 private:
  [[nodiscard]] std::string check_host();

  GroupServeOptions options_;
  ServerConfig server_;
  bool is_read_ = false;
};

// Runs the server that `config` has read, and takes its options.
[[nodiscard]] int serve(GroupServerConfig& config, GroupServeHooks hooks = {});
// The same, after it has read the arguments of main() and the file that they name.
[[nodiscard]] int serve(int count, const char* const* words, GroupServeOptions defaults,
                        GroupServeHooks hooks = {});

}  // namespace synod::groups

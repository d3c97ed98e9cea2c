// The settings of synod-store.
#pragma once

#include <synod/config.hpp>

#include "store/server/server.hpp"

namespace store {

struct Options {
  synod::NodeId id;
  synod::Duration timeout = std::chrono::seconds(10);
  std::uint64_t gather_microseconds = 1000;
  Settings settings;
};

// Reads the flags and the file. It cannot move, because its settings refer to its members.
class Setup {
 public:
  Setup();

  // Returns the exit status if the program is to end now.
  [[nodiscard]] std::optional<int> read(std::vector<std::string> arguments);
  [[nodiscard]] synod::ServerConfig& config() { return config_; }
  [[nodiscard]] const Options& options() const { return options_; }
  // As of the last reload.
  [[nodiscard]] Accounts accounts();

 private:
  void add_admins();
  void add_limits();
  void add_sentinel();

  Options options_;
  std::set<std::string> admins_;
  synod::Settings line_{"synod-store", "Runs one node of a replicated store for Redis clients."};
  synod::ServerConfig config_;
};

}  // namespace store

// The command line of synod-chat-server.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/config.hpp>

#include "chat/address.hpp"
#include "chat/name.hpp"
#include "common/switches.hpp"

namespace chat {

struct ServerArguments {
  std::uint64_t id = 0;  // From 0. The server's node has this id plus one.
  std::uint64_t count = 0;
  std::string name = kDefaultName;
  Address clients;
  std::vector<Address> peers;  // Of all servers, by id.
  Address own_peer;            // Where this server listens for the others.
  synod::Duration timeout = std::chrono::seconds(1);
  std::uint64_t snapshot_every = 10'000;
  bool is_fresh = false;
  examples::Switches switches;
};

// Reads the flags and the file. It cannot move, because its settings refer to its members.
class ServerSetup {
 public:
  ServerSetup();

  // Returns the exit status if the program is to end now.
  [[nodiscard]] std::optional<int> read(std::vector<std::string> words) {
    return config_.read(std::move(words));
  }
  [[nodiscard]] const ServerArguments& arguments() const { return arguments_; }
  [[nodiscard]] synod::ServerConfig& config() { return config_; }

 private:
  void add_identity();
  void add_addresses();
  void add_storage();
  [[nodiscard]] std::string finish();
  void derive_settings();

  ServerArguments arguments_;
  std::uint64_t peer_port_ = 20'000;
  std::string listen_;
  bool is_finished_ = false;  // A reload runs the checks again.
  examples::CommandLine line_;
  synod::ServerConfig config_;
};

}  // namespace chat

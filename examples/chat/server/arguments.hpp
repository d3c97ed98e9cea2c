// The command line of synod-chat-server.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/types.hpp>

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

// Returns the exit status if the program is to end now.
[[nodiscard]] std::optional<int> parse_arguments(std::vector<std::string> words,
                                                 ServerArguments& arguments);

}  // namespace chat

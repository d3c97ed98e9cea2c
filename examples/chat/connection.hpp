// A synod::Client<Chat>, compiled once for the client and the harness.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <absl/status/statusor.h>
#include <asio/io_context.hpp>
#include <synod/types.hpp>

#include "chat/address.hpp"
#include "chat/list_text.hpp"
#include "chat/name.hpp"

namespace chat {

struct ConnectionOptions {
  std::vector<Address> servers;
  synod::Duration timeout;  // Of a request. The connection leaves a silent server well before.
  std::uint64_t id = 0;     // Names the client in the trace.
  bool is_traced = false;
  std::string name = kDefaultName;
  bool allow_plain = false;  // As in synod::ClientOptions.
};

// It asks one server after the other until one answers. A put takes effect at most once.
class Connection {
 public:
  Connection(asio::io_context& io, const ConnectionOptions& options);
  // Ends the requests that wait, and then the session, while `io` runs.
  ~Connection();

  // Completes with the slot. After an error, synod::append_error() tells the message's fate.
  void put(const std::string& message, synod::Duration timeout,
           std::function<void(absl::StatusOr<std::uint64_t>)> done);
  // The list contains every message that was acknowledged before this call.
  void get(synod::Duration timeout, std::function<void(absl::StatusOr<Messages>)> done);

 private:
  struct Client;
  std::unique_ptr<Client> client_;
};

// Whether a program accepts a connection there within `patience`.
[[nodiscard]] bool is_listening(const Address& address, synod::Duration patience);

}  // namespace chat
